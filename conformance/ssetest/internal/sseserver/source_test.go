package sseserver

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A product is a feed with the habits of a real application, which keeps every event.
type product struct {
	habit string
	journal[string]

	subscribed sync.Map // a channel by client, which is closed by its request to subscribe
	clients    journal[struct{}]
}

func (p *product) id(n int) string {
	switch p.habit {
	case "an id for each two":
		return strconv.Itoa(n - n%2)
	case "times as ids":
		return fmt.Sprintf("%d-0", time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()+int64(n))
	}
	return strconv.Itoa(n)
}

func (p *product) block(n int, texts ...string) string {
	data, _ := json.Marshal(map[string][]string{"texts": texts})
	return fmt.Sprintf("id: %s\ndata: %s\n\n", p.id(n), data)
}

func (p *product) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, _ := io.ReadAll(r.Body)
	switch {
	case r.URL.Path == "/subscribe":
		ready, _ := p.subscribed.Load(string(body))
		close(ready.(chan struct{}))
	case r.Method == http.MethodPost && p.habit == "an id for each two":
		p.log(string(body), fmt.Sprint("done ", len(p.log())))
	case r.Method == http.MethodPost:
		if p.habit == "slow" {
			time.Sleep(400 * time.Millisecond)
		}
		p.log(string(body))
	default:
		p.stream(w, r)
	}
}

func (p *product) stream(w http.ResponseWriter, r *http.Request) {
	write := func(text string) {
		io.WriteString(w, text)
		w.(http.Flusher).Flush()
	}
	w.Header().Set("Content-Type", "text/event-stream")
	if p.habit == "subscribes" {
		name, ready := fmt.Sprint("client", len(p.clients.log(struct{}{}))), make(chan struct{})
		p.subscribed.Store(name, ready)
		defer func() { p.subscribed.Delete(name) }()
		next := len(p.log())
		write(`data: {"clientId":"` + name + "\"}\n\n")
		select {
		case <-ready:
			p.follow(r, next, write)
		case <-r.Context().Done():
		}
		return
	}
	all, id := p.log(), r.Header.Get("Last-Event-ID")
	next, had := len(all), len(all)
	for had > 0 && id != "" && p.id(had) != id {
		had--
	}
	switch above, _ := strconv.Atoi(id); {
	case above > len(all) && p.habit == "counts back from its newest id":
		had = min(above-len(all), len(all))
	case had == 0:
		had = len(all)
	}
	var blocks []string
	for n := had; n < len(all); n++ {
		blocks = append(blocks, p.block(n+1, all[n]))
	}
	switch {
	case p.habit == "replays in one event" && len(blocks) > 0:
		blocks = []string{p.block(len(all), all[had:]...)}
	case p.habit == "reorders a replay" && len(blocks) > 1:
		// The first comes last, and only after a moment and a new event.
		first := blocks[0]
		write(strings.Join(blocks[1:], ""))
		var once sync.Once
		p.follow(r, next, func(text string) {
			write(text)
			once.Do(func() {
				time.Sleep(20 * time.Millisecond)
				write(first)
			})
		})
		return
	}
	write(strings.Join(blocks, ""))
	p.follow(r, next, write)
}

func (p *product) follow(r *http.Request, next int, write func(string)) {
	for ; r.Context().Err() == nil; p.await(r, next) {
		for _, text := range p.log()[next:] {
			next++
			start := time.Now()
			write(p.block(next, text))
			if p.habit == "pauses and drops" && time.Since(start) > 0 {
				time.Sleep(9 * time.Second)
				next = len(p.log())
				break
			}
		}
	}
}

var byBody = wire.HTTP{Publish: wire.Request{Method: "POST", Path: "/", Body: "{text}"}}

func only(globs ...string) conformance.Selection { return conformance.Selection{Only: globs} }

func caseOf(res *conformance.Result, id string) conformance.CaseResult {
	return res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == "sse/server/"+id })]
}

func TestTheHabitsOfApplicationsGetTrueReports(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	unordered, subscribing, twoEvents := byBody, byBody, byBody
	unordered.Unordered, twoEvents.Publish.Events = true, 2
	subscribing.Subscribe = wire.Request{Method: "POST", Path: "/subscribe", Body: "{first.clientId}"}
	const replays = "{resume/{missed-events,from-a-replayed-event,every-id},crossed/literals,session/mixed}"
	for _, want := range []struct {
		habit                string
		profile              wire.HTTP
		cases, defect, holds string
	}{
		{"replays in one event", byBody, replays, "", "crossed/literals"},
		{"reorders a replay", byBody, replays, "fail reordered:replay", "crossed/literals"},
		{"reorders a replay", unordered, replays, "", "resume/missed-events"},
		{"an id for each two", twoEvents, "resume/{missed-events,every-id}", "fail duplicate:id", "resume/missed-events"},
		{"subscribes", subscribing, "delivery/*", "", "delivery/every-subscriber"},
	} {
		t.Run(want.habit, func(t *testing.T) {
			res := judgeServer(t, Suite(), &product{habit: want.habit}, want.profile, only(want.cases))
			expectDefect(t, res, want.defect)
			if c := caseOf(res, want.holds); c.Verdict != conformance.Pass {
				t.Errorf("%s is %.700s", c.ID, suitetest.Told(c))
			}
		})
	}
}

func TestAFeedThatPausesAndGoesOnHasLostEvents(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	p := byBody
	p.Subscribers, p.Limits.Events = 1, 10
	server := &product{habit: "pauses and drops"}
	res := judgeServer(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength > feed.StallEvent {
			time.Sleep(time.Millisecond) // so that a blocked write takes time
		}
		server.ServeHTTP(w, r)
	}), p, only("stall/no-silent-gap"))
	expectDefect(t, res, "fail missing")
}

func TestWhatACaseSaysOfAFeed(t *testing.T) {
	t.Parallel()
	for _, want := range []struct{ habit, id, says string }{
		{"counts back from its newest id", "session/restart", "older events, then new ones, if it is just above"},
		{"times as ids", "session/longer-id", "the ids are times"},
		{"slow", "stall/no-silent-gap", "deadlines: {case: "},
		{"subscribes", "stream/events-arrive", "{first.clientId}"},
	} {
		c := caseOf(judgeServer(t, Suite(), &product{habit: want.habit}, byBody, only(want.id)), want.id)
		if told := suitetest.Told(c); !strings.Contains(told, want.says) || c.Verdict == conformance.Unsupported && c.Millis > 1000 {
			t.Errorf("%s: after %v ms, %s is %.700s", want.habit, c.Millis, want.id, told)
		}
	}
}

func TestPublishingOnAnotherOrigin(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		feed := &product{}
		publisher, stop, err := Serve(virtual.TargetContext(t), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "" || r.Header.Get("X-Own") != "yes" || r.URL.Path != "/publish" {
				t.Errorf("%s with %v", r.URL, r.Header)
			}
			feed.ServeHTTP(w, r)
		}))
		if err != nil {
			t.Fatal(err)
		}
		defer stop()
		readOnly := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { feed.stream(w, r) })
		p := wire.HTTP{Header: appProfile.Header, Publish: wire.Request{Method: "POST", Body: "{text}", Header: map[string]string{"X-Own": "yes"}}}
		p.Publish.Path = "http://" + publisher + "/publish"
		if c := caseOf(serveAndJudge(t, Suite(), readOnly, p, conformance.Config{Selection: only("delivery/in-order")}), "delivery/in-order"); c.Verdict != conformance.Pass {
			t.Error(suitetest.Told(c))
		}
		p.Publish.Path = "http://elsewhere.invalid/publish"
		if res := serveAndJudge(t, Suite(), readOnly, p, conformance.Config{}); !strings.Contains(res.Footer.Stopped, "--allow-remote") {
			t.Errorf("a run that would publish on another host: %+v", res.Footer)
		}
	})
}

func TestARelayIsNotBlamedForThePublishersFraming(t *testing.T) {
	t.Parallel()
	var events journal[string]
	relay := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); r.Method == http.MethodPost {
			events.log(string(body))
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		for next := len(events.log()); r.Context().Err() == nil; events.await(r, next) {
			fresh := events.log()[next:]
			next += len(fresh)
			io.WriteString(w, strings.Join(fresh, ""))
			w.(http.Flusher).Flush()
		}
	})
	expect(t, relay, wire.HTTP{Publish: wire.Request{Method: "POST", Path: "/", Body: "data: {text}\n\n"}}, verdicts{
		"data/line-feed": conformance.Pass, "data/blank-line": conformance.Pass, "data/cannot-forge-with-lf": conformance.Unsupported,
	})
}
