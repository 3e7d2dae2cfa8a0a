package sseserver

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"iter"
	"math/rand/v2"
	"net/http"
	"net/http/httputil"
	"path"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/sabotage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/simulation"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// responses is the [sabotage.Protocol] of a server whose streams are chunked, and whose other answers have a length. Each block of a
// stream becomes a chunk of its own.
func responses(r *bufio.Reader) iter.Seq[sabotage.Unit] {
	return func(yield func(sabotage.Unit) bool) {
		head, err := readThrough(r, "\r\n\r\n")
		for ; err == nil && !bytes.Contains(head, []byte("Transfer-Encoding: chunked")); head, err = readThrough(r, "\r\n\r\n") {
			length := 0
			if _, value, found := bytes.Cut(head, []byte("Content-Length:")); found {
				fmt.Sscan(string(value), &length)
			}
			body, _ := io.ReadAll(io.LimitReader(r, int64(length)))
			// The answer to a request to publish says nothing of what a stream gets, and so may go on among noise.
			if !yield(sabotage.Unit{Bytes: append(head, body...), Role: sabotage.Greeting}) {
				return
			}
		}
		if err != nil || !yield(sabotage.Unit{Bytes: head, Role: sabotage.Greeting, Noise: chunk([]byte(": noise\n\n"))}) {
			return
		}
		// Nobody can tell the loss of a stream's first event from a subscription that has begun later.
		role := sabotage.Answer
		for body := bufio.NewReader(httputil.NewChunkedReader(r)); ; {
			block, err := readThrough(body, "\n\n")
			unit := sabotage.Unit{Bytes: chunk(block), Role: sabotage.Filler}
			switch {
			case err == io.EOF:
				yield(sabotage.Unit{Bytes: chunk(nil), Role: sabotage.Filler}) // the server ends a stream only when its client has left
				return
			case err != nil:
				return
			case bytes.HasPrefix(block, []byte("id:")):
				unit.Role, role = role, sabotage.Message
			case bytes.Contains(block, []byte("data:")):
				unit.Role = sabotage.Answer
			}
			if !yield(unit) {
				return
			}
		}
	}
}

func readThrough(r *bufio.Reader, end string) (read []byte, err error) {
	for err == nil && !bytes.HasSuffix(read, []byte(end)) {
		var line []byte
		line, err = r.ReadBytes('\n')
		read = append(read, line...)
	}
	return read, err
}

func chunk(p []byte) []byte { return fmt.Appendf(nil, "%x\r\n%s\r\n", len(p), p) }

// A soundServer starts a server that obeys every law, and returns its address and its profile.
type soundServer func(t *testing.T) (string, wire.HTTP)

func serveUntilTheEnd(t *testing.T, h http.Handler) (address string) {
	address, stop, err := Serve(virtual.TargetContext(t), h)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	return address
}

func takesEvents(t *testing.T) (string, wire.HTTP) {
	ref, err := reference(virtual.TargetContext(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	return ref.Address, conformance.SectionOf[wire.Section](ref.Profile).HTTP
}

func makesEvents(t *testing.T) (string, wire.HTTP) {
	f, stop := &ticker{}, make(chan struct{})
	f.restart()
	go f.run(stop)
	t.Cleanup(func() { close(stop) })
	return serveUntilTheEnd(t, f), wire.HTTP{}
}

// sabotaged plays a suite on a new server behind a saboteur.
func sabotaged(t *testing.T, start soundServer, f sabotage.Fault, suite *conformance.Suite, cfg conformance.Config) (run *sabotage.Run, units int) {
	s := sabotage.New(f)
	address, p := start(t)
	cfg.Target, cfg.Profile.Sections = suitetest.Target(t, "http://"+s.Relay(t, address, responses)), []conformance.Section{wire.Section{HTTP: p}}
	return s.Run(t, suite, cfg), s.Units()
}

// lightCases returns some cases that apply to a server, and neither move megabytes nor publish a thousand events.
func lightCases(r *rand.Rand, suite *conformance.Suite, publishes bool) []string {
	heavy := []string{"buffer-size", "churn", "longer-id", "keep-alive", "stalled-reader", "no-silent-gap", "growth", "sessions", "recoveries"}
	return simulation.Some(r, 3, slices.DeleteFunc(slices.Clone(suite.Cases), func(c conformance.Case) bool {
		group := path.Base(path.Dir(c.ID))
		if slices.Contains(heavy, path.Base(c.ID)) || slices.Contains([]string{"stall", "leak", "llm", "once"}, group) {
			return true
		}
		if publishes {
			return slices.Contains(c.Needs.Options, feed.HasWitness)
		}
		return slices.Contains(c.Needs.Options, feed.HasPublish) || path.Base(c.ID) == "workers"
	}))
}

// sabotageOnce plays some cases calmly and then with a fault, and holds the second run to the rules.
func sabotageOnce(t *testing.T, r *rand.Rand, kind sabotage.Kind, suite *conformance.Suite, cfg conformance.Config, publishes bool) {
	start := soundServer(makesEvents)
	if publishes {
		start = takesEvents
	}
	if cfg.Accept = r.IntN(3) == 0; cfg.Accept {
		cfg.Baseline = &conformance.Baseline{}
	}
	cfg.Selection.Only = lightCases(r, suite, publishes)
	calm, units := sabotaged(t, start, sabotage.Fault{}, suite, cfg)
	if calm.Footer.Exit != conformance.ExitHeld && calm.Footer.Counts[conformance.Inconclusive] > 0 {
		t.Fatalf("without a fault: %+v", calm.Footer)
	}
	run, _ := sabotaged(t, start, sabotage.Draw(r, kind, 1, units), suite, cfg)
	for i, c := range run.Cases {
		if c.Verdict != conformance.NotRun {
			t.Log(c.ID, c.Verdict, c.Attempts, c.Reason)
		}
		// The fault does begin only after some use.
		for j := range run.Cases[i].Findings {
			f := &run.Cases[i].Findings[j]
			f.Conditional = f.Conditional && f.When != basic.OnceInUse
		}
	}
	// Streams get events for which nobody waits: those of a feed, and markers that others have been sent.
	if !publishes || kind == sabotage.Drop {
		run.OnlyAwaited(calm, time.Second)
	}
	// A generator plays its inputs as trials, after which nobody listens. So it takes a single silence or loss that no input repeats for a pause.
	if cfg.For > 0 && (kind == sabotage.Drop || kind == sabotage.Freeze) {
		run.OnlyAwaited(calm, time.Hour)
	}
	// If every other event is dropped, two streams have none in common, as with workers that each have a feed. One of them may get none at
	// all, and each attempt then waits for the end of an outage.
	starves, patience := !publishes && kind == sabotage.Drop && run.Fault.Every == 2, 90*time.Second
	if starves {
		patience *= 3
	}
	run.Forgive(func(c conformance.CaseResult, missed sabotage.Unit) bool {
		apart := starves && (c.Verdict == conformance.Unsupported || c.OutOfTime)
		// Nobody reads the streams that are only there to leave. The case is repeated if another one stands still.
		unread := kind == sabotage.Freeze && path.Base(c.ID) == "together" && c.Attempts == 1
		// A server may hold up a request to publish, so an answer that stays away once says nothing of its streams.
		heldUp := kind == sabotage.Freeze && bytes.Contains(missed.Bytes, []byte("Content-Length:"))
		return apart || unread || heldUp
	})
	run.Check(t, calm, calm.Took+patience)
}

func TestSabotagedRuns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, c := range map[string]struct {
		suite     *conformance.Suite
		cfg       conformance.Config
		publishes bool
		seeds     uint64
	}{
		"test, publish": {Suite(), conformance.Config{}, true, testtier.Seeds(2, 100)},
		"test, feed":    {Suite(), conformance.Config{}, false, testtier.Seeds(2, 100)},
		"fuzz, publish": {Suite().Campaign(), conformance.Config{For: 1, Sessions: 2}, true, testtier.Seeds(1, 30)},
		"fuzz, feed":    {Suite().Campaign(), conformance.Config{For: 1}, false, testtier.Seeds(1, 30)},
	} {
		for i, kind := range sabotage.Kinds() {
			t.Run(name+" "+string(kind), func(t *testing.T) {
				t.Parallel()
				virtual.Simulate(t, c.seeds, func(t *testing.T, r *rand.Rand) {
					r = rand.New(rand.NewPCG(r.Uint64(), uint64(i)))
					cfg := c.cfg
					cfg.Seed = r.Uint64()
					sabotageOnce(t, r, kind, c.suite, cfg, c.publishes)
				})
			})
		}
	}
}
