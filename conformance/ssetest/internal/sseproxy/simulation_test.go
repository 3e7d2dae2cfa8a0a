package sseproxy

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/ssetest/internal/simulation"
	"github.com/assay/assay/spec/testtier"
)

// simulatedFaults have the cases that show them, by their ids without sse/proxy/.
var simulatedFaults = []struct {
	name string
	relay
	path, cases string
}{
	{"passes on no header", relay{noHeaders: true}, "/", "forward/last-event-id"},
	{"answers 200 to all", relay{noStatus: true}, "/", "forward/status-204 forward/status-429"},
	{"buffers", relay{noFlush: true}, "/", "prompt/event prompt/head"},
	{"does not cancel", relay{noCancel: true}, "/", "end/client-leaves end/client-leaves-while-idle"},
	{"hides a break", relay{noAbort: true}, "/", "end/broken-upstream"},
	{"drops comments", relay{pass: replacing(`(?m)^:.*\n`, "")}, "/", "prompt/comment"},
	{"decodes each read", relay{pass: eachRead(func(s string) string { return string([]rune(s)) })}, "/", "intact/split-character"},
	{"flushes the rest", relay{pass: eachBlock(true, func(block string) string { return block })}, "/", "end/broken-inside-a-line end/ended-before-the-blank-line"},
	{"drops ids", relay{pass: replacing(`(?m)^id:.*\n`, "")}, "/", "intact/ids crossed/numbers"},
	{"loses an event", relay{pass: replacing(`^data: ?two\n\n`, "")}, "/", "intact/plain intact/crlf intact/many-in-a-chunk intact/no-space intact/gzip"},
	{"repeats the last event", relay{pass: replacing(`^data: three\n\n`, "$0$0")}, "/", "intact/plain intact/cr intact/gzip"},
	{"repeats the last event late", relay{pass: repeatsLate}, "/", "intact/plain intact/crlf"},
	{"splits at U+2028", relay{pass: replacing("\u2028", "\ndata: ")}, "/", "intact/separators"},
	{"drops a call's id", relay{pass: replacing(`"id":"call_assay\d",`, "")}, chat, "llm/openai/tool-calls"},
}

// repeatsLate sends the event "three" again when the upstream has ended, and later than the quiet window.
func repeatsLate() func(string, bool) string {
	var seen bool
	return func(read string, last bool) string {
		seen = seen || strings.Contains(read, "three")
		if last && seen {
			time.Sleep(700 * time.Millisecond) // the behaviour under test
			read += "data: three\n\n"
		}
		return read
	}
}

func TestSimulation(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	// That one moves megabytes.
	light := slices.DeleteFunc(Suite(nil).Cases, func(c conformance.Case) bool { return strings.HasSuffix(c.ID, "/stalled-client") })
	virtual.Simulate(t, testtier.Seeds(20, 2000), func(t *testing.T, r *rand.Rand) {
		y, path, only := relay{}, []string{"/", "/", chat, messages}[r.IntN(4)], simulation.Some(r, 2, light)
		faulty := r.IntN(2) == 0
		if faulty {
			f := simulatedFaults[r.IntN(len(simulatedFaults))]
			t.Log(f.name)
			cases := strings.Fields(f.cases)
			y, path, only = f.relay, f.path, []string{"sse/proxy/" + cases[r.IntN(len(cases))]}
		}
		simulation.Check(t, r, faulty, func() *conformance.Result {
			res, _ := serveAndJudge(t, y, path, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
				cfg.Selection, cfg.Profile.Deadlines = conformance.Selection{Only: only}, conformance.ProfileDeadlines{}
				return s
			})
			return res
		})
	})
}

func TestARelayThatEndsEveryResponseLateIsWatchedToTheEnd(t *testing.T) {
	t.Parallel()
	endsLate := func() func(string, bool) string {
		repeat := repeatsLate()
		return func(read string, last bool) string {
			if last {
				time.Sleep(700 * time.Millisecond) // the behaviour under test
			}
			return repeat(read, last)
		}
	}
	virtual.Test(t, func(t *testing.T) {
		res, _ := serveAndJudge(t, relay{pass: endsLate}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Selection, cfg.Profile.Deadlines = conformance.Selection{Only: []string{"sse/proxy/intact/plain"}}, conformance.ProfileDeadlines{}
			return s
		})
		if res.Footer.Counts[conformance.Fail] != 1 {
			t.Errorf("the repeated event is missed: %v", res.Footer.Counts)
		}
	})
}
