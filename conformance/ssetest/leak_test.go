package ssetest_test

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/ssetest/internal/sseproxy"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A leakyFeed keeps the clients that leave in one way.
type leakyFeed struct {
	keeps string

	mu      sync.Mutex
	events  []string
	clients map[chan string]bool
	kept    int
}

// history is no leak of clients: the feed keeps each event that had a reader, as the SDK of MCP does.
const history = "history"

func (f *leakyFeed) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case "/publish":
		text, _ := io.ReadAll(r.Body)
		f.publish(string(text))
	case "/stats":
		f.mu.Lock()
		defer f.mu.Unlock()
		fmt.Fprintf(w, "# TYPE feed_clients gauge\nfeed_clients{token=\"k7Qz9XwP2mLr8Vb4\"} %d\n", len(f.clients)+f.kept)
	default:
		if how := f.stream(w, r); how == f.keeps {
			f.mu.Lock()
			defer f.mu.Unlock()
			f.kept++
		}
	}
}

func (f *leakyFeed) publish(text string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.keeps == history && len(f.clients) > 0 {
		f.kept++
	}
	event := fmt.Sprintf("id: %d\ndata: %s\n\n", len(f.events)+1, text)
	if f.events = append(f.events, event); len(f.events) > 100 {
		f.events[len(f.events)-101] = ""
	}
	for queue := range f.clients {
		select {
		case queue <- event:
		default:
			delete(f.clients, queue)
			close(queue)
		}
	}
}

// stream returns how the client has left.
func (f *leakyFeed) stream(w http.ResponseWriter, r *http.Request) string {
	queue, missed := make(chan string, 64), []string(nil)
	f.mu.Lock()
	f.clients[queue] = true
	if id, err := strconv.Atoi(r.Header.Get("Last-Event-ID")); err == nil && id >= 0 && id < len(f.events) {
		missed = append(missed, f.events[id:]...)
	}
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		delete(f.clients, queue)
	}()
	w.Header().Set("Content-Type", "text/event-stream")
	write := func(event string) bool {
		_, err := io.WriteString(w, event)
		return err == nil && http.NewResponseController(w).Flush() == nil
	}
	write("")
	for _, event := range missed {
		if !write(event) {
			return "replaying"
		}
	}
	for {
		select {
		case event, open := <-queue:
			if !open {
				return "evicted"
			} else if written := write(event); !written && len(event) > 1000 {
				return "unread"
			} else if !written {
				return "closes" // a small event has met a client that had just left
			}
		case <-r.Context().Done():
			return "closes"
		}
	}
}

func leakConfig(t *testing.T, address string) conformance.Config {
	cfg := conformance.Config{Target: suitetest.Target(t, "http://"+address+"/events")}
	cfg.Profile.Leak.Release = conformance.Duration(time.Second)
	return cfg
}

func requireLeak(t *testing.T, res conformance.CaseResult, cycle string) {
	t.Helper()
	if cycle == "" && res.Verdict != conformance.Pass || cycle != "" && (res.Verdict != conformance.Fail || res.Findings[0].Check != cycle) {
		t.Errorf("want a leak of %q, got %s", cycle, suitetest.Told(res))
	}
}

// The buffers of real sockets are what these cycles fill.
func TestEachCycleOfAFeedReachesItsSituation(t *testing.T) {
	testtier.Slow(t)
	for _, keeps := range testtier.Pick([]string{history, "unread"}, []string{"", history, "closes", "unread", "evicted", "replaying"}) {
		t.Run("keeps-"+keeps, func(t *testing.T) {
			t.Parallel()
			address, stop, err := sseserver.Serve(t.Context(), &leakyFeed{keeps: keeps, clients: map[chan string]bool{}})
			if err != nil {
				t.Fatal(err)
			}
			defer stop()
			cfg := leakConfig(t, address)
			cfg.Profile.Leak.Metrics = "http://" + address + "/stats"
			cfg.Profile.Sections = []conformance.Section{ssetest.Section{HTTP: ssetest.HTTP{Publish: ssetest.Request{Method: "POST", Path: "/publish", Body: "{text}"}}}}
			res := suitetest.One(t, sseserver.Suite(), cfg, "sse/server/leak/departures")
			requireLeak(t, res, strings.TrimPrefix(keeps, history))
			if keeps != "" && strings.Contains(fmt.Sprint(res), "k7Qz9XwP2mLr8Vb4") {
				t.Error("a label's token is in the result")
			}
		})
	}
}

func TestGoroutinesOfAProxyInThisProcess(t *testing.T) {
	testtier.Slow(t)
	for _, cycle := range []string{"", "completes"} {
		proxy, err := sseproxy.Serve(t.Context(), func(upstream *url.URL) http.Handler {
			relay := httputil.NewSingleHostReverseProxy(upstream)
			relay.ErrorLog = log.New(io.Discard, "", 0)
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if cycle != "" {
					go func() { <-t.Context().Done() }()
				}
				relay.ServeHTTP(w, r)
			})
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(proxy.Stop)
		cfg := leakConfig(t, proxy.Address)
		cfg.InProcess = true
		requireLeak(t, suitetest.One(t, sseproxy.Suite(proxy.Upstream), cfg, "sse/proxy/leak/departures"), cycle)
	}
}
