// These are the fragments of Go in the manual of c62bafb2, each with what it leaves to the reader.
package manual

import (
	"bufio"
	"context"
	"io"
	"maps"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/partstest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/broker/brokertest"
)

// go.md
func TestMyBroker(t *testing.T) {
	stomptest.TestBroker(t, "tcp://"+startMyBroker(t), suitetest.Options{Only: []string{"stomp/server/ack/*"}})
}

func startMyBroker(t *testing.T) string {
	_, address := brokertest.Start(t, broker.Config{})
	return address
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

var contract = partstest.DedupeContract{Retention: time.Second, ForgetsAfter: 2 * time.Second, Concurrent: true}

func TestSeen(t *testing.T) { partstest.TestDedupeTable(t, newTable, contract) }

func FuzzSeen(f *testing.F) { partstest.FuzzDedupeTable(f, newTable, contract) }

// lockstep.md
func FuzzMyBus(f *testing.F) { eventbustest.FuzzBus(f, eventbustest.Reference, suitetest.Options{}) }

// The others need the reader's own software, so they are only compiled.

// go-fuzz.md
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
