// These are the fragments of Go in the manual of 6701c7f1, each with what it leaves to the reader.
package manual

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/partstest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/broker/brokertest"
	"github.com/assay/assay/impl/stomp/client"
)

// README.md and go.md, with the reference in place of the reader's broker, and a few of the cases
func TestBroker(t *testing.T) {
	t.Parallel()
	stomptest.TestListener(t, serveBroker, suitetest.Options{Only: []string{"stomp/server/ack/*@1.2"}})
}

func serveBroker(t testing.TB, l net.Listener) {
	b, err := broker.New(broker.Config{})
	if err != nil {
		t.Error(err)
		return
	}
	_ = b.Serve(t.Context(), l)
}

// README.md, go.md and go-test-reference.md
func TestFeed(t *testing.T) {
	ssetest.TestServer(t, newMux(t), "/events", feedOptions())
}

func TestFeedOfAFactory(t *testing.T) {
	t.Parallel()
	ssetest.TestHandler(t, func(t testing.TB) http.Handler { return newMux(t) }, "/events", feedOptions())
}

func feedOptions() suitetest.Options {
	options := ssetest.PublishAt("/publish?text={text}")
	options.Only = []string{"sse/server/stream/*"}
	return options
}

func newMux(testing.TB) http.Handler {
	var streams sync.Map
	mux := http.NewServeMux()
	mux.HandleFunc("/publish", func(_ http.ResponseWriter, r *http.Request) {
		for events, gone := range streams.Range {
			select {
			case events.(chan string) <- r.FormValue("text"):
			case <-gone.(context.Context).Done():
			}
		}
	})
	mux.HandleFunc("/events", func(w http.ResponseWriter, r *http.Request) {
		events := make(chan string)
		streams.Store(events, r.Context())
		defer streams.Delete(events)
		w.Header().Set("Content-Type", "text/event-stream")
		for {
			w.(http.Flusher).Flush()
			select {
			case text := <-events:
				fmt.Fprintf(w, "data: %s\n\n", strings.NewReplacer("\r\n", "\ndata: ", "\r", "\ndata: ", "\n", "\ndata: ").Replace(text))
			case <-r.Context().Done():
				return
			}
		}
	})
	return mux
}

// go-client.md
func takeJobs(ctx context.Context, url string, work func([]byte)) error {
	c, err := client.Dial(ctx, url, client.Config{})
	if err != nil {
		return err
	}
	defer c.Close()
	jobs, err := c.Subscribe(ctx, "/queue/jobs", client.SubscribeOptions{Ack: client.AckIndividual})
	if err != nil {
		return err
	}
	for job, err := range jobs.Messages(ctx) {
		if err != nil {
			return err
		}
		work(job.Body())
		if err := job.Ack(ctx); err != nil {
			return err
		}
	}
	return nil
}

func TestWorker(t *testing.T) {
	_, address := brokertest.Start(t, broker.Config{})
	producer, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	defer producer.Close()
	const send = "SEND\ndestination:/queue/jobs\n\n%s\x00"
	fmt.Fprintf(producer, "CONNECT\naccept-version:1.2\nhost:localhost\n\n\x00"+send+send, "first", "last")
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	defer stop()
	var done []string
	err = takeJobs(ctx, "tcp://"+address, func(job []byte) {
		if done = append(done, string(job)); len(done) == 2 {
			stop()
		}
	})
	if !slices.Equal(done, []string{"first", "last"}) {
		t.Errorf("took %q: %v", done, err)
	}
}

// README.md and parts.md, with a map in place of Redis
type table struct {
	prefix  string
	mu      sync.Mutex
	claimed map[[2]string]time.Time
	swept   time.Time
}

func (t *table) Claim(peer, id string) (first bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if time.Since(t.swept) > time.Second {
		maps.DeleteFunc(t.claimed, func(_ [2]string, at time.Time) bool { return time.Since(at) > time.Second })
		t.swept = time.Now()
	}
	key := [2]string{t.prefix + peer, id}
	if at, seen := t.claimed[key]; seen && time.Since(at) <= time.Second {
		return false, nil
	}
	t.claimed[key] = time.Now()
	return true, nil
}

func newTable(testing.TB) partstest.DedupeTable {
	return &table{prefix: partstest.Namespace(), claimed: map[[2]string]time.Time{}}
}

var contract = partstest.DedupeContract{Retention: time.Second, ForgetsAfter: 2 * time.Second, Concurrent: true, Volume: 5000}

func TestSeen(t *testing.T) { partstest.TestDedupeTable(t, newTable, contract) }

func FuzzSeen(f *testing.F) { partstest.FuzzDedupeTable(f, newTable, contract) }

// lockstep.md
func FuzzMyBus(f *testing.F) { eventbustest.FuzzBus(f, eventbustest.Reference, suitetest.Options{}) }

// The others need the reader's own software, so they are only compiled.

// go-fuzz.md
func _(f *testing.F) { stomptest.FuzzListener(f, serveBroker, suitetest.Options{}) }

func _(f *testing.F, decode func(*testing.T, []byte) []decodertest.Frame, parse func(*testing.T, []byte) []parsertest.Event) {
	decodertest.Fuzz(f, decodertest.Options{Line: 8 << 10, Headers: 128, Body: 32 << 20}, decode)
	parsertest.Fuzz(f, parsertest.Options{Line: bufio.MaxScanTokenSize}, parse)
	parsertest.Fuzz(f, parsertest.Options{NoIDs: true, NoTypes: true}, parse)
}

func _(f *testing.F, decode func(*testing.T, io.Reader) []decodertest.Frame, parse func(*testing.T, io.Reader) []parsertest.Event) {
	decodertest.FuzzStream(f, decodertest.StreamOptions{Line: 8192, Headers: 128, Body: 1 << 20}, decode)
	parsertest.FuzzStream(f, parsertest.StreamOptions{Event: 32 << 20, NoIDs: true}, parse)
	decodertest.FuzzDiff(f, decodertest.Diff{
		A: decodertest.Decoder{Name: "old", Decode: decode},
		B: decodertest.Decoder{Name: "new", Decode: decode},
	})
}

// limits.md and scenarios.md
func _(t *testing.T, testee []string) {
	limits := stomptest.Limits{Line: 1023, Headers: 64}
	stomptest.TestClient(t, testee, suitetest.Options{
		Profile: conformance.Profile{Sections: []conformance.Section{stomptest.ClientSection{Limits: limits}}},
	})
	stomptest.TestBroker(t, "tcp://127.0.0.1:61613", suitetest.Options{Scenarios: "scenarios"})
}

// writing-a-suite.md
func ping(ctx context.Context, t *conformance.T) {
	conn := t.Dial("client")
	_, _ = conn.Write([]byte("*1\r\n$4\r\nPING\r\n"))
	finding := conformance.Break{
		Law: "RESP-PING-001", Reason: "PING is answered with PONG", Symptom: conformance.Symptom{Headline: "Does not answer PING"},
	}
	chunk, ok := conn.Next(ctx, time.Now().Add(t.Timing().Reply))
	if !ok {
		end, _ := conn.Ending()
		t.Missed(finding, end)
	}
	t.Expect(chunk.Data[0] == '+', finding)
}

var _ = &conformance.Suite{
	Name: "resp", Protocol: "resp", Title: "RESP server", Schemes: []string{"tcp"},
	Cases: []conformance.Case{{ID: "resp/server/ping", Title: "PING", Laws: []string{"RESP-PING-001"}, Run: ping}},
}

func _(ctx context.Context, suite *conformance.Suite, target conformance.Target) error {
	cfg := conformance.Config{Target: target, Out: "assay-report", For: time.Minute}
	server, err := conformance.Launch(ctx, suite, &cfg, conformance.LaunchOptions{Command: "redis-server"})
	if err != nil {
		return err
	}
	defer server.Stop()
	res, err := conformance.Run(ctx, suite.Campaign(), cfg)
	if err != nil {
		return err
	}
	if err := new(conformance.Baseline).UpdateDefects("redis", res.Cases).Write("known.yaml"); err != nil {
		return err
	}
	_, err = report.WriteFiles(cfg.Out, []string{"html", "junit"}, report.Options{}, res)
	return err
}
