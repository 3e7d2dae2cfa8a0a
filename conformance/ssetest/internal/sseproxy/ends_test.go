package sseproxy

import (
	"context"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

// A relay that dies closes its upstream requests too, which says nothing of what it does when a client leaves.
func TestUpstreamClosedByACrashIsNoPass(t *testing.T) {
	t.Parallel()
	for dies, want := range map[bool]int{false: 1, true: 0} {
		var dead atomic.Bool
		res, _ := judge(t, relay{}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Parallel = 2
			cfg.Selection = conformance.Selection{}
			s.Alive = func(_ context.Context, t *conformance.T) {
				if dead.Load() {
					t.Inconclusive("refused")
				}
			}
			leaves := newCase("leaves", "", lawLeave, func(t *T) {
				clientLeaves(t, false)
				dead.Store(dies)
			})
			other := newCase("other", "", lawLeave, func(t *T) { t.Unsupported("it only runs beside the first") })
			return s.WithCases(leaves, other)
		})
		if res.Footer.Counts[conformance.Pass] != want {
			t.Errorf("dies %v: %v, want %d to pass", dies, res.Footer.Counts, want)
		}
	}
}

func TestDyingRelayIsNotAlive(t *testing.T) {
	t.Parallel()
	for dies, want := range map[bool]conformance.Verdict{false: conformance.Pass, true: conformance.Inconclusive} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		go func() {
			c, err := l.Accept()
			if err != nil {
				return
			}
			if dies {
				_ = l.Close()
			}
			_ = c.Close()
		}()
		const id = "sse/proxy/alive"
		suite := Suite(l)
		suite = suite.WithCases(conformance.Case{ID: id, Laws: []string{lawIntact}, Run: suite.Alive})
		suite.Probe, suite.Alive = nil, nil
		cfg := conformance.Config{Target: suitetest.Target(t, "http://"+l.Addr().String())}
		cfg.Profile.Deadlines.Quiet = conformance.Duration(15 * time.Second) // the close ends the wait
		if got := suitetest.One(t, suite, cfg, id); got.Verdict != want {
			t.Errorf("dies %v: %s", dies, suitetest.Told(got))
		}
	}
}

// A relay that dies of a broken upstream would otherwise fail these cases too, by chance.
func TestPromptCasesEndTheirStreamsInOrder(t *testing.T) {
	t.Parallel()
	res, _ := judge(t, relay{}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.Selection.Only = []string{"**/prompt/event"}
		return s
	})
	i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Pass })
	if i < 0 || !strings.Contains(suitetest.Told(res.Cases[i]), "the response ends") {
		t.Errorf("%v: no case has passed with an orderly end", res.Footer.Counts)
	}
}
