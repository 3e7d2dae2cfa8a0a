package conformance_test

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// A lateTarget dies a while after it was poisoned.
type lateTarget struct{ diesAt atomic.Pointer[time.Time] }

func (l *lateTarget) poison(context.Context, *conformance.T) {
	l.diesAt.CompareAndSwap(nil, new(time.Now().Add(100*time.Millisecond)))
}

func (l *lateTarget) alive(_ context.Context, t *conformance.T) {
	if at := l.diesAt.Load(); at != nil && !time.Now().Before(*at) {
		t.Inconclusive("refused")
	}
}

// outlast is a case that is innocent, and still running when a poisoned target dies.
func (l *lateTarget) outlast(ctx context.Context, t *conformance.T) {
	t.Rand()
	if at := l.diesAt.Load(); at != nil {
		time.Sleep(time.Until(*at) + time.Millisecond)
	}
	l.alive(ctx, t)
}

func (l *lateTarget) revive(context.Context) error {
	l.diesAt.Store(nil)
	return nil
}

func (l *lateTarget) suite(cases ...conformance.Case) *conformance.Suite {
	for i := range cases {
		cases[i].Laws = []string{"STOMP-SEND-004"}
	}
	return &conformance.Suite{
		Name: "late", Protocol: "stomp", Schemes: []string{"tcp"}, Alive: l.alive, Death: "STOMP-DISCONNECT-004", Cases: cases,
		Probe: func(context.Context, *conformance.T) conformance.Capabilities { return conformance.Capabilities{} },
	}
}

// lateConfig has an address that nothing dials, and settles for 500 ms.
func lateConfig(t *testing.T) conformance.Config {
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1"), Parallel: 1, Out: t.TempDir()}
	cfg.Profile.Deadlines.Close = conformance.Duration(time.Second)
	return cfg
}

func withVerdict(res *conformance.Result, v conformance.Verdict) (ids []string) {
	for _, c := range res.Cases {
		if c.Verdict == v {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

func TestLateDeathIsNotGreen(t *testing.T) {
	t.Parallel()
	for _, by := range []string{"the last case", "the cleanup", "the last case, with a baseline"} {
		virtual.Run(t, by, func(t *testing.T) {
			l, cfg := new(lateTarget), lateConfig(t)
			suite, suspect := l.suite(conformance.Case{ID: "first", Run: l.alive}, conformance.Case{ID: "last", Run: l.poison}), "first: last, first"
			switch by {
			case "the cleanup":
				suite.Cases[1].Run, suspect = l.alive, "first: late/cleanup, last"
				suite.Cleanup = func(ctx context.Context, t *conformance.T) string {
					t.Event("cleanup", "drains")
					l.poison(ctx, t)
					return ""
				}
			case "the last case, with a baseline":
				cfg.Baseline = &conformance.Baseline{}
			}
			f := suitetest.Whole(t, suite, cfg, time.Minute).Footer
			if f.Exit != conformance.ExitInconclusive || !strings.Contains(f.Stopped, "unconfirmed") || !strings.Contains(f.Stopped, suspect) {
				t.Errorf("exit %d: %s", f.Exit, f.Stopped)
			}
		})
	}
}

// As in a replay, and in a load test.
func TestOnlyCaseIsBlamedForALateDeath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := new(lateTarget)
		c := suitetest.One(t, l.suite(conformance.Case{ID: "late/only", Run: l.poison}), lateConfig(t), "late/only")
		if c.Verdict != conformance.Fail || !strings.Contains(c.Findings[0].Seen, "unconfirmed") {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestProbeThatKillsLateIsAnError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := new(lateTarget)
		suite := l.suite(conformance.Case{ID: "none", Run: l.alive})
		suite.Probe = func(ctx context.Context, t *conformance.T) conformance.Capabilities {
			t.Event("probe", "asks")
			l.poison(ctx, t)
			return conformance.Capabilities{}
		}
		if _, err := conformance.Probe(t.Context(), suite, lateConfig(t)); err == nil || !strings.Contains(err.Error(), "no longer answers") {
			t.Errorf("error %v", err)
		}
	})
}

func TestRestartFindsTheCaseOfALateDeath(t *testing.T) {
	for name, next := range map[string]func(*lateTarget) func(context.Context, *conformance.T){
		"after the last case": func(l *lateTarget) func(context.Context, *conformance.T) { return l.alive },
		"under another case":  func(l *lateTarget) func(context.Context, *conformance.T) { return l.outlast },
	} {
		synctest.Test(t, func(t *testing.T) {
			l, cfg := new(lateTarget), lateConfig(t)
			cfg.Revive = l.revive
			suite := l.suite(conformance.Case{ID: "before", Run: l.alive}, conformance.Case{ID: "guilty", Run: l.poison}, conformance.Case{ID: "innocent", Run: next(l)})
			res := suitetest.Whole(t, suite, cfg, time.Minute)
			stored, err := conformance.ReadResultFile(filepath.Join(res.Dir, "result.jsonl"))
			if err != nil || !slices.Equal(withVerdict(stored, conformance.Fail), []string{"guilty"}) || res.Footer.Exit != conformance.ExitBroken || res.Footer.Stopped != "" {
				t.Errorf("%s: %v, exit %d: %s; %v", name, res.Footer.Counts, res.Footer.Exit, res.Footer.Stopped, err)
			}
		})
	}
}

func TestTargetThatDiesByItselfBlamesNobody(t *testing.T) {
	for _, lifetime := range []time.Duration{300 * time.Millisecond, 700 * time.Millisecond, 1200 * time.Millisecond, 4 * time.Second} {
		for _, campaign := range []time.Duration{0, 10 * time.Second} {
			synctest.Test(t, func(t *testing.T) {
				l, cfg := new(lateTarget), lateConfig(t)
				cfg.Revive = func(context.Context) error {
					l.diesAt.Store(new(time.Now().Add(lifetime)))
					return nil
				}
				var cases []conformance.Case
				for i := range 20 {
					cases = append(cases, conformance.Case{ID: fmt.Sprint("case-", i), Run: func(ctx context.Context, t *conformance.T) {
						t.Rand()
						time.Sleep(400 * time.Millisecond)
						l.alive(ctx, t)
					}})
				}
				cfg.For = campaign
				_ = cfg.Revive(t.Context())
				f := suitetest.Whole(t, l.suite(cases...), cfg, time.Hour).Footer
				if f.Counts[conformance.Fail] > 0 || f.Exit != conformance.ExitInconclusive || lifetime < time.Second && !strings.Contains(f.Stopped, "dies by itself") {
					t.Errorf("after %v, in a campaign of %v: %v, exit %d: %s", lifetime, campaign, f.Counts, f.Exit, f.Stopped)
				}
			})
		}
	}
}

func TestCrashByAnExperimentAfterARestartIsNotTheNextCase(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, cfg := new(lateTarget), lateConfig(t)
		cfg.Revive = l.revive
		faulty := func(ctx context.Context, t *conformance.T) {
			t.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
				l.diesAt.Store(new(time.Now().Add(-time.Second)))
				t.Killed()
				l.poison(ctx, t)
				return conformance.Explanation{Symptom: f.Symptom}
			})
			t.Broken(conformance.Break{Law: "STOMP-SEND-004", Reason: "it is faulty"})
		}
		var repeated atomic.Bool
		innocent := func(ctx context.Context, t *conformance.T) {
			if !repeated.Swap(true) {
				t.Inconclusive("a doubt, so that it is judged again")
			}
			l.outlast(ctx, t)
		}
		suite := l.suite(conformance.Case{ID: "faulty", Run: faulty, Alone: true}, conformance.Case{ID: "innocent", Run: innocent, Alone: true})
		if failed := withVerdict(suitetest.Whole(t, suite, cfg, time.Minute), conformance.Fail); !slices.Equal(failed, []string{"faulty"}) {
			t.Errorf("failed: %v", failed)
		}
	})
}

func TestCloseByACrashIsNoPass(t *testing.T) {
	for _, restarts := range []bool{true, false} {
		virtual.Run(t, fmt.Sprint("restarts ", restarts), func(t *testing.T) {
			l, cfg := new(lateTarget), lateConfig(t)
			connected, crashed := make(chan struct{}), make(chan struct{})
			var served atomic.Bool
			cfg.Parallel, cfg.Target = 2, suitetest.Target(t, "tcp://"+virtual.Serve(t, func(c network.Conn) {
				if served.Swap(true) {
					_, _ = io.Copy(io.Discard, c)
					return
				}
				close(connected)
				<-crashed
			}))
			if restarts {
				cfg.Revive = l.revive
			}
			crash := sync.OnceFunc(func() { close(crashed) })
			crashes := func(context.Context, *conformance.T) {
				<-connected
				l.diesAt.Store(new(time.Now()))
				crash()
			}
			expectsClose := func(ctx context.Context, t *conformance.T) {
				c := t.Dial("a")
				c.Next(ctx, time.Now().Add(time.Second))
				if how, _ := c.Ending(); how == conformance.Open {
					t.Broken(conformance.Break{Law: "STOMP-SEND-004", Reason: "it must close"})
				}
			}
			suite := l.suite(conformance.Case{ID: "crashes", Run: crashes}, conformance.Case{ID: "expects-close", Run: expectsClose})
			if res := suitetest.Whole(t, suite, cfg, time.Minute); slices.Contains(withVerdict(res, conformance.Pass), "expects-close") {
				t.Error("it passes")
			}
		})
	}
}

func TestCloseByTheCasesOwnCrashIsNoPass(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		l, cfg := new(lateTarget), lateConfig(t)
		crashes := func(network.Conn) { l.diesAt.Store(new(time.Now())) }
		cfg.Parallel, cfg.Revive, cfg.Target = 2, l.revive, suitetest.Target(t, "tcp://"+virtual.Serve(t, crashes))
		expectsClose := func(ctx context.Context, t *conformance.T) {
			t.Dial("a").Next(ctx, time.Now().Add(time.Minute))
		}
		suite := l.suite(conformance.Case{ID: "other", Run: l.alive}, conformance.Case{ID: "expects-close", Run: expectsClose})
		if failed := withVerdict(suitetest.Whole(t, suite, cfg, time.Minute), conformance.Fail); !slices.Equal(failed, []string{"expects-close"}) {
			t.Errorf("failed: %v", failed)
		}
	})
}

// fuzz plays one round of a generator that poisons with a 7, and with next one of an innocent generator behind it.
func (l *lateTarget) fuzz(t *testing.T, cfg conformance.Config, next bool) *conformance.Result {
	t.Helper()
	inputs := generate.Inputs[[]int]{
		Runs: 8, AtOnce: 1, Draw: func(r *rand.Rand) []int { return generate.UpTo(r, 2, 1, 7) },
		Check: func(digits []int) func(context.Context, *conformance.T) {
			return func(ctx context.Context, t *conformance.T) {
				time.Sleep(time.Millisecond) // or the campaign would never use up its time
				if slices.Contains(digits, 7) {
					l.poison(ctx, t)
				}
			}
		},
	}
	cases := []conformance.Case{{ID: "guilty", Run: func(_ context.Context, t *conformance.T) { inputs.Judge(t) }}}
	if next {
		cases = append(cases, conformance.Case{ID: "innocent", Run: l.outlast})
	}
	cfg.For = 1
	return suitetest.Whole(t, l.suite(cases...), cfg, time.Minute)
}

func TestRestartFindsTheGeneratorOfALateCrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, next := range []bool{true, false} {
			l, cfg := new(lateTarget), lateConfig(t)
			cfg.Revive = l.revive
			if res := l.fuzz(t, cfg, next); !slices.Equal(withVerdict(res, conformance.Fail), []string{"guilty/round-1"}) {
				t.Errorf("with a generator behind it %v: %v fail; %s", next, withVerdict(res, conformance.Fail), res.Footer.Stopped)
			}
		}
	})
}

func TestUnconfirmedCrashBlamesNobodyAndIsNotSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, cfg := new(lateTarget), lateConfig(t)
		cfg.Corpus = t.TempDir()
		res := l.fuzz(t, cfg, true)
		if got := withVerdict(res, conformance.Inconclusive); !slices.Equal(got, []string{"innocent/round-1", "guilty/round-1"}) ||
			res.Footer.Exit != conformance.ExitInconclusive || !strings.Contains(res.Footer.Stopped, "unconfirmed") {
			t.Errorf("suspects %v, exit %d: %s", got, res.Footer.Exit, res.Footer.Stopped)
		}
		if corpus, err := os.ReadFile(filepath.Join(cfg.Corpus, "late-seed-1-shard-1-of-1.json")); err != nil || strings.Contains(string(corpus), "round-1") {
			t.Errorf("corpus %s, %v", corpus, err)
		}
		if replay, err := conformance.ReadReplay(filepath.Join(res.Dir, "replays", "guilty_round-1.json")); err != nil || !strings.Contains(string(replay.Steps), "7") {
			t.Errorf("replay %+v, %v", replay, err)
		}
	})
}

// An interrupt makes every health check fail, which must not be held against the target.
func TestInterruptBlamesNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, parallel := range []int{1, 4} {
			ctx, interrupt := context.WithCancel(t.Context())
			l, cfg := new(lateTarget), lateConfig(t)
			deviates := func(_ context.Context, t *conformance.T) {
				t.Broken(conformance.Break{Law: "STOMP-SEND-004", Reason: "it must", Timed: true})
				interrupt()
			}
			suite := l.suite(conformance.Case{ID: "deviates", Run: deviates}, conformance.Case{ID: "later", Run: l.alive, Alone: true})
			cfg.Parallel = parallel
			res, err := conformance.Run(ctx, suite, cfg)
			if err != nil {
				t.Fatal(err)
			}
			if c := res.Cases; len(c) != 2 || c[0].Verdict != conformance.Inconclusive || !strings.Contains(c[0].Reason, "interrupted before it could be confirmed") ||
				c[1].Verdict != conformance.NotRun {
				t.Errorf("%d at a time: %+v", parallel, c)
			}
		}
	})
}

func TestAStallDoesNotHideThatTheProbeKilledTheTarget(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const address = "127.0.0.1:7000"
		var listener net.Listener
		revive := func(context.Context) (err error) {
			listener, err = network.Listen(virtual.TargetContext(t), address)
			return err
		}
		if err := revive(t.Context()); err != nil {
			t.Fatal(err)
		}
		suite := new(digitTarget).suite()
		suite.Schemes = []string{"tcp"}
		suite.Probe = func(_ context.Context, t *conformance.T) conformance.Capabilities {
			t.Dial("probe")
			time.Sleep(2 * time.Second)
			_ = listener.Close()
			return conformance.Capabilities{}
		}
		virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: 1, After: time.Millisecond, Length: time.Second})
		res, err := conformance.Run(virtual.Context(t), suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address), Revive: revive})
		if err != nil || res.Footer.Exit != conformance.ExitBroken {
			t.Errorf("%v: %+v", err, res.Footer)
		}
	})
}

func TestATargetThatRefusesForAMomentIsNotDead(t *testing.T) {
	for _, c := range []struct {
		name, refusal string
		lasts         time.Duration
		want          conformance.Verdict
	}{
		{"says so", "busy", time.Second, conformance.Pass},
		{"closes", "", 50 * time.Millisecond, conformance.Pass},
		{"for good", "busy", time.Hour, conformance.Fail},
	} {
		virtual.Run(t, c.name, func(t *testing.T) {
			var fullUntil atomic.Int64
			address := virtual.Serve(t, func(conn network.Conn) {
				defer conn.Close()
				answer := "fine"
				if time.Now().UnixNano() < fullUntil.Load() {
					answer = c.refusal
				}
				_, _ = conn.Write([]byte(answer))
			})
			suite := new(lateTarget).suite(conformance.Case{ID: "late/fills", Alone: true, Run: func(_ context.Context, t *conformance.T) {
				t.Step()
				fullUntil.Store(time.Now().Add(c.lasts).UnixNano())
			}})
			suite.Alive = func(_ context.Context, t *conformance.T) {
				if answer, _ := t.Dial("check").Next(t.Context(), time.Now().Add(t.Timing().Reply)); string(answer.Data) != "fine" {
					t.Inconclusive("refused")
				}
			}
			res := suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}, time.Hour)
			if got := res.Cases[0]; got.Verdict != c.want {
				t.Errorf("%s: %s", got.Verdict, got.Reason)
			}
		})
	}
}

func TestCaseThatHangsEndsAtItsDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		suite := new(lateTarget).suite(conformance.Case{ID: "hangs", Run: func(ctx context.Context, _ *conformance.T) { <-ctx.Done() }})
		if c := suitetest.Whole(t, suite, lateConfig(t), time.Hour).Cases[0]; c.Verdict != conformance.Inconclusive || !strings.Contains(c.Reason, "did not end within") {
			t.Errorf("%s: %s", c.Verdict, c.Reason)
		}
	})
}
