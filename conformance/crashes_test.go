package conformance_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
)

// A process is a started target on virtual time.
type process struct {
	lateTarget
	mu    sync.Mutex
	exits []child.ExitError
}

func panicIn(function string) child.ExitError {
	return child.ExitError{Code: 2, Output: "panic: no\n\ngoroutine 1 [running]:\nmain." + function + "()\n\t/app/main.go:1\n"}
}

func (p *process) end(exit child.ExitError) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.diesAt.CompareAndSwap(nil, &time.Time{}) {
		p.exits = append(p.exits, exit)
	}
}

func (p *process) config(t *testing.T) conformance.Config {
	cfg := lateConfig(t)
	cfg.Revive = p.revive
	cfg.Exits = func() (exits []child.ExitError) {
		p.mu.Lock()
		defer p.mu.Unlock()
		exits, p.exits = p.exits, nil
		return exits
	}
	return cfg
}

// ends is a case that ends the process so many times, and then sees its connection closed.
func (p *process) ends(id string, exit child.ExitError, times int32) conformance.Case {
	var played atomic.Int32
	return conformance.Case{ID: id, Run: func(_ context.Context, t *conformance.T) {
		t.Rand()
		time.Sleep(time.Second)
		if played.Add(1) <= times {
			p.end(exit)
		}
		if p.diesAt.Load() != nil {
			closes := conformance.Symptom{Kind: conformance.SymptomCloses, Headline: "Closes the connection"}
			t.Broken(conformance.Break{Law: "STOMP-SEND-004", Reason: "it stays open", Symptom: closes})
		}
	}}
}

func (p *process) harmless(id string) conformance.Case { return p.ends(id, child.ExitError{}, 0) }

const always = 1 << 30

func headlinesOf(res *conformance.Result) string {
	var all []string
	m := report.Join(nil, res)
	for _, d := range m.Defects(m.Targets[0]) {
		all = append(all, d.Headline)
	}
	slices.Sort(all)
	return strings.Join(all, "; ")
}

func TestEachCrashIsOneDefect(t *testing.T) {
	for name, adjust := range map[string]func(*conformance.Config, *conformance.Suite){
		"one by one":   func(*conformance.Config, *conformance.Suite) {},
		"side by side": func(cfg *conformance.Config, _ *conformance.Suite) { cfg.Parallel = 4 },
		"campaign":     func(cfg *conformance.Config, _ *conformance.Suite) { cfg.Parallel, cfg.For = 4, time.Minute },
		"load":         func(_ *conformance.Config, s *conformance.Suite) { s.Cases[0].Lasts = time.Minute },
	} {
		for _, times := range []int32{1, always} {
			synctest.Test(t, func(t *testing.T) {
				p := new(process)
				cfg, suite := p.config(t), p.suite(p.ends("a", panicIn("route"), times), p.harmless("b"))
				want := "Crashes with panic in main.route"
				if times == always {
					suite = p.suite(append(suite.Cases, p.ends("c", panicIn("route"), times), p.ends("d", panicIn("store"), times))...)
					want += "; Crashes with panic in main.store"
				}
				adjust(&cfg, suite)
				res := suitetest.Whole(t, suite, cfg, time.Hour)
				f := res.Footer
				if got := headlinesOf(res); got != want || f.Exit != conformance.ExitBroken || f.Stopped != "" || f.Counts[conformance.Inconclusive] > 0 {
					t.Errorf("%s, %d times: %q, %v, exit %d: %s", name, times, got, f.Counts, f.Exit, f.Stopped)
				}
				if cfg.For > 0 && f.Millis > 95_000 {
					t.Errorf("a campaign of a minute took %.0f ms", f.Millis)
				}
			})
		}
	}
}

// A case that still runs may reach the new process before the health check does.
func TestACrashRightAfterARestartDoesNotEndTheRun(t *testing.T) {
	for crashes, goesOn := range map[int32]bool{1: true, always: false} {
		synctest.Test(t, func(t *testing.T) {
			p := new(process)
			var restarts atomic.Int32
			cfg := p.config(t)
			cfg.Revive = func(ctx context.Context) error {
				err := p.revive(ctx)
				if restarts.Add(1) <= crashes {
					p.end(panicIn("route"))
				}
				return err
			}
			res := suitetest.Whole(t, p.suite(p.ends("a", panicIn("route"), 1), p.harmless("b")), cfg, time.Hour)
			if f := res.Footer; (f.Stopped == "") != goesOn || restarts.Load() > 3 || goesOn && headlinesOf(res) != "Crashes with panic in main.route" {
				t.Errorf("%d crashes: %q, %v, %d restarts: %s", crashes, headlinesOf(res), f.Counts, restarts.Load(), f.Stopped)
			}
		})
	}
}

func TestAKillFromOutsideIsNoDefect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := new(process)
		res := suitetest.Whole(t, p.suite(p.ends("a", child.ExitError{Code: 137}, 1), p.harmless("b")), p.config(t), time.Hour)
		if headlinesOf(res) != "" || res.Footer.Exit != conformance.ExitInconclusive {
			t.Errorf("%q, exit %d", headlinesOf(res), res.Footer.Exit)
		}
	})
}

func TestTheSearchForATriggerGetsAThirdOfTheRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := new(process)
		var cases []conformance.Case
		for i := range 40 {
			cases = append(cases, p.harmless(fmt.Sprint("case-", i)))
		}
		var searched time.Duration
		fatal := p.ends("fatal", panicIn("route"), always)
		cases = append(cases, conformance.Case{ID: "fatal", Run: func(ctx context.Context, t *conformance.T) {
			t.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
				for ; t.CanRevive() && searched < time.Minute; searched += time.Second {
					time.Sleep(time.Second)
				}
				return conformance.Explanation{Symptom: f.Symptom}
			})
			fatal.Run(ctx, t)
		}})
		f := suitetest.Whole(t, p.suite(cases...), p.config(t), time.Hour).Footer
		if share := float64(searched.Milliseconds()) / f.Millis; share < 0.25 || share > 0.35 {
			t.Errorf("%v of %.0f ms", searched, f.Millis)
		}
	})
}

func TestABaselineKnowsACrashInAnyCase(t *testing.T) {
	type run struct {
		in, function string
		times        int32
		unkeyed      bool // as in a release that did not read the crash
	}
	steady, once, unkeyed := run{"a", "route", always, false}, run{"a", "route", 1, false}, run{"a", "route", always, true}
	for name, c := range map[string]struct {
		listed, seen run
		exit         int
	}{
		"the same":            {steady, steady, conformance.ExitHeld},
		"in another case":     {steady, run{"b", "route", always, false}, conformance.ExitHeld},
		"not traced":          {steady, once, conformance.ExitHeld},
		"traced now":          {once, steady, conformance.ExitHeld},
		"a race stays away":   {once, run{}, conformance.ExitHeld},
		"fixed":               {steady, run{}, conformance.ExitBaseline},
		"another crash":       {steady, run{"a", "store", always, false}, conformance.ExitBroken},
		"another race":        {once, run{"a", "store", 1, false}, conformance.ExitBroken},
		"unkeyed":             {unkeyed, steady, conformance.ExitHeld},
		"unkeyed, not traced": {unkeyed, once, conformance.ExitHeld},
	} {
		for _, campaign := range []time.Duration{0, 20 * time.Second} {
			synctest.Test(t, func(t *testing.T) {
				play := func(r run, known *conformance.Baseline) *conformance.Result {
					p, times := new(process), map[string]int32{r.in: r.times}
					cfg := p.config(t)
					cfg.Baseline, cfg.For = known, campaign
					if r.unkeyed {
						cfg.Exits = nil
					}
					return suitetest.Whole(t, p.suite(p.ends("a", panicIn(r.function), times["a"]), p.ends("b", panicIn(r.function), times["b"])), cfg, time.Hour)
				}
				update, want := new(conformance.Baseline).Update, c.exit
				if campaign > 0 {
					update = new(conformance.Baseline).UpdateDefects
				}
				if campaign > 0 && want == conformance.ExitBaseline {
					want = conformance.ExitHeld
				}
				if f := play(c.seen, update("", play(c.listed, nil).Cases)).Footer; f.Exit != want {
					t.Errorf("%s, in a campaign of %v: exit %d, %+v", name, campaign, f.Exit, f.Baseline)
				}
			})
		}
	}
}

func TestTheHealthCheckIsAClientToo(t *testing.T) {
	for idleTimeout, want := range map[bool]string{false: "Stops serving all clients a while after a client has left", true: ""} {
		synctest.Test(t, func(t *testing.T) {
			p := new(process)
			visit := func(ctx context.Context, t *conformance.T) {
				p.alive(ctx, t)
				if idleTimeout || p.diesAt.Load() == nil {
					p.diesAt.Store(new(time.Now().Add(5 * time.Second)))
				}
			}
			suite := p.suite(conformance.Case{ID: "short", Run: visit}, conformance.Case{ID: "long", Run: func(ctx context.Context, t *conformance.T) {
				time.Sleep(6 * time.Second)
				visit(ctx, t)
			}})
			suite.Alive = visit
			res := suitetest.Whole(t, suite, p.config(t), time.Hour)
			if got := headlinesOf(res); got != want || !strings.Contains(res.Footer.Stopped, "client has left") {
				t.Errorf("%q: %s", got, res.Footer.Stopped)
			}
		})
	}
}

func TestOnlyALeakWearsATargetOut(t *testing.T) {
	for name, c := range map[string]struct {
		refuses func(served int32, age time.Duration) bool
		refusal string
		want    string
	}{
		"leak":     {func(n int32, _ time.Duration) bool { return n > 100 }, "full", "Stops serving all clients after 100 connections, each closed before the next"},
		"quota":    {func(n int32, _ time.Duration) bool { return n > 100 }, "HTTP/1.1 429 Too Many Requests", ""},
		"recovers": {func(n int32, age time.Duration) bool { return n > 100 && age < time.Minute }, "full", ""},
		"timer":    {func(_ int32, age time.Duration) bool { return age > time.Second }, "full", ""},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			var served atomic.Int32
			var started atomic.Pointer[time.Time]
			address := virtual.Serve(t, func(conn network.Conn) {
				defer conn.Close()
				time.Sleep(10 * time.Millisecond)
				answer := "fine"
				if c.refuses(served.Add(1), time.Since(*started.Load())) {
					answer = c.refusal
				}
				_, _ = conn.Write([]byte(answer))
			})
			visit := func(ctx context.Context, t *conformance.T) {
				if answer, _ := t.Dial("a").Next(ctx, time.Now().Add(t.Timing().Reply)); string(answer.Data) != "fine" {
					t.Inconclusive("refused")
				}
			}
			var cases []conformance.Case
			for i := range 70 {
				cases = append(cases, conformance.Case{ID: fmt.Sprint("case-", i), Run: visit})
			}
			suite := new(lateTarget).suite(cases...)
			suite.Alive = visit
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+address), Parallel: 1, Revive: func(context.Context) error {
				served.Store(0)
				started.Store(new(time.Now()))
				return nil
			}}
			_ = cfg.Revive(t.Context())
			res := suitetest.Whole(t, suite, cfg, time.Hour)
			if got := headlinesOf(res); got != c.want || res.Footer.Exit == conformance.ExitHeld {
				t.Errorf("%q, exit %d", got, res.Footer.Exit)
			}
		})
	}
}
