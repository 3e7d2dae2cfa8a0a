package leak_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/suitetest"
)

const law = "SSE-DELIVERY-011"

// A server is the past of a simulated target, of which a gauge is a function.
type server struct {
	began   time.Time
	present int
	left    []departure
	events  int
	refuses func(*server) bool
	random  *rand.Rand
	memory  collector
}

type departure struct {
	cycle string
	at    time.Time
}

// count returns how many clients of a cycle, or with "" of any, have left since then.
func (s *server) count(cycle string, since time.Time) (n float64) {
	for _, d := range s.left {
		if (cycle == "" || d.cycle == cycle) && !d.at.Before(since) {
			n++
		}
	}
	return n
}

func (s *server) all() float64 { return float64(len(s.left)) }

// unswept returns the clients of a cycle that have left since the latest sweep.
func (s *server) unswept(cycle string, every time.Duration) float64 {
	return s.count(cycle, s.began.Add(time.Since(s.began).Truncate(every)))
}

// A collector lets the heap grow to a multiple of what was in use at its last collection, and returns no memory to the system.
type collector struct {
	factor, garbage      float64 // garbage: bytes that each client allocates
	inUse                func(*server) float64
	heap, goal, resident float64
}

const baseHeap = 20 << 20

func (c *collector) allocate(s *server) {
	if c.inUse == nil {
		return
	}
	if c.heap = max(c.heap, baseHeap) + c.garbage; c.heap > c.goal {
		c.heap = baseHeap + c.inUse(s)
		c.goal = c.factor * c.heap
	}
	c.resident = max(c.resident, c.heap)
}

func (s *server) cycle(id string) leak.Cycle {
	return leak.Cycle{
		ID: id, Each: "client that " + id, Plural: "clients", AtOnce: 25, Round: 100,
		Play: func(n int, present func()) (int, error) {
			if s.refuses != nil && s.refuses(s) {
				return 0, errors.New("429")
			}
			s.present, s.events = n, s.events+1
			present()
			time.Sleep(time.Duration(n) * time.Millisecond)
			s.present = 0
			for range n {
				s.left = append(s.left, departure{id, time.Now()})
				s.memory.allocate(s)
			}
			return n, nil
		},
		Control: func(calls, n int) error {
			s.events += calls * n
			return nil
		},
	}
}

type trial struct {
	gauge   gauge.Gauge // without its value
	value   func(*server) float64
	server  server
	release time.Duration
	name    string        // of the gauge; empty: g
	refresh time.Duration // of the gauge, by a timer
	alone   bool          // no gauge of the open connections is beside it
	stir    func(*server)
}

func (x trial) play(t *testing.T, seed uint64) (res conformance.CaseResult, took time.Duration) {
	s := &x.server
	s.began, s.random = time.Now(), rand.New(rand.NewPCG(seed, 1))
	value := func() float64 { return x.value(s) }
	if x.refresh > 0 {
		value = refreshed(s, x.refresh, seed, x.value)
	}
	meter := &gauge.Meter{Sources: []gauge.Source{func(context.Context) (gauge.Reading, error) {
		g := x.gauge
		g.Value = value()
		reading := gauge.Reading{cmp.Or(x.name, "g"): g}
		if !x.alone {
			reading["open"] = gauge.Gauge{Value: float64(s.present), Meaning: gauge.Held}
		}
		return reading, nil
	}}}
	c := leak.Case("sse/server/leak/departures", law, conformance.Needs{}, func(*conformance.T) leak.Server {
		played := leak.Server{Cycles: []leak.Cycle{s.cycle("closes"), s.cycle("resets"), s.cycle("lags")}}
		if x.stir != nil {
			played.Stir = func() error { x.stir(s); return nil }
		}
		return played
	})
	run := c.Run
	c.Run = func(ctx context.Context, t *conformance.T) {
		// The case takes its meter from the runner, which has none that is simulated.
		*casecontext.ServerOf(ctx).Meter() = *meter
		run(ctx, t)
	}
	suite := &conformance.Suite{Name: "simulated", Protocol: "eventbus", Schemes: []string{"http"}, Cases: []conformance.Case{c}}
	cfg := conformance.Config{Target: suitetest.Target(t, "http://127.0.0.1:1/")}
	cfg.Profile.Leak.Release = conformance.Duration(x.release)
	res = suitetest.One(t, suite, cfg, c.ID)
	return res, time.Since(s.began)
}

// refreshed returns a gauge that keeps its value between the ticks of a timer. The seed sets the time of the first tick.
func refreshed(s *server, every time.Duration, seed uint64, value func(*server) float64) func() float64 {
	sample, next := 0.0, s.began.Add(time.Duration(seed)*20*time.Millisecond%every)
	return func() float64 {
		for ; !next.After(time.Now()); next = next.Add(every) {
			then := *s
			then.left = slices.DeleteFunc(slices.Clone(s.left), func(d departure) bool { return d.at.After(next) })
			sample = value(&then)
		}
		return sample
	}
}

var (
	held     = gauge.Gauge{Meaning: gauge.Held}
	named    = gauge.Gauge{Meaning: gauge.Held, Named: true}
	live     = gauge.Gauge{Meaning: gauge.Held, Bytes: true, Collected: true}
	resident = gauge.Gauge{Meaning: gauge.Held, Bytes: true}
)

func ofCycle(id string) func(*server) float64 {
	return func(s *server) float64 { return float64(s.present) + s.count(id, time.Time{}) }
}

func withMemory(factor float64, release time.Duration, clients func(*server) float64) trial {
	memory := collector{factor: factor, garbage: 120e3, inUse: func(s *server) float64 { return 100e3 * clients(s) }}
	return trial{gauge: resident, release: release, server: server{memory: memory}, value: func(s *server) float64 { return max(baseHeap, s.memory.resident) }}
}

func TestLeaksAreFoundUnderTheirCycle(t *testing.T) {
	for name, x := range map[string]struct {
		trial
		verdict conformance.Verdict
		cycle   string
	}{
		"of every client":       {trial{gauge: held, value: ofCycle("")}, conformance.Lax, "closes"},
		"of one kind of client": {trial{gauge: held, value: ofCycle("lags")}, conformance.Lax, "lags"},
		"in a named gauge":      {trial{gauge: named, value: ofCycle("resets")}, conformance.Fail, "resets"},
		"with a stated release": {trial{gauge: held, value: ofCycle(""), release: time.Second}, conformance.Fail, "closes"},
		"of one client in ten":  {trial{gauge: held, value: func(s *server) float64 { return s.all() / 10 }}, conformance.Lax, "closes"},
		"in a number that has fallen when other clients left": {trial{value: ofCycle("lags")}, conformance.Lax, "lags"},
		"in one that falls only for a later kind of client":   {trial{value: ofCycle("closes"), alone: true}, conformance.Lax, "closes"},
		"beside what a sweep takes": {
			trial{gauge: held, value: func(s *server) float64 { return s.unswept("closes", 20*time.Second) + s.count("lags", time.Time{}) }},
			conformance.Lax, "lags",
		},
		"beside a cache": {
			trial{gauge: held, value: func(s *server) float64 {
				return min(2000, s.count("closes", time.Time{})) + s.count("lags", time.Time{})
			}},
			conformance.Lax, "lags",
		},
		"in a noisy live heap": {
			trial{gauge: live, value: func(s *server) float64 { return 9e6 + 700*s.count("resets", time.Time{}) + 8e3*s.random.Float64() }},
			conformance.Lax, "resets",
		},
		"that uses up the server": {
			trial{gauge: held, value: ofCycle(""), server: server{refuses: func(s *server) bool { return s.all() > 500 }}}, conformance.Lax, "closes",
		},
		"in resident memory, under Go's collector": {withMemory(2, 0, (*server).all), conformance.Lax, "closes"},
		"in resident memory, under V8's":           {withMemory(4, 3*time.Second, (*server).all), conformance.Fail, "closes"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			res, _ := x.play(t, 1)
			if res.Verdict != x.verdict || len(res.Findings) != 1 || res.Findings[0].Headline != "Keeps something of each client that "+x.cycle {
				t.Errorf("want one %s for a client that %s, got %s", x.verdict, x.cycle, suitetest.Told(res))
			}
		})
	}
}

func TestWhatIsNoLeakPasses(t *testing.T) {
	type quiet struct {
		trial
		quick bool
	}
	all := map[string]quiet{
		"a sound server":             {trial{gauge: held, value: func(s *server) float64 { return float64(s.present) }}, true},
		"a counter":                  {trial{gauge: gauge.Gauge{Meaning: gauge.Growing}, value: ofCycle("")}, true},
		"a number of unknown kind":   {trial{value: ofCycle("")}, true},
		"a clock":                    {trial{gauge: named, value: func(s *server) float64 { return float64(time.Since(s.began).Milliseconds()) }}, true},
		"a history of events":        {trial{gauge: named, value: func(s *server) float64 { return float64(s.events) }}, true},
		"a heap of a lazy collector": {trial{gauge: gauge.Gauge{Meaning: gauge.Held, Bytes: true, Lazy: true}, value: func(s *server) float64 { return 2e5 * s.all() }}, true},
		"a slow growth of memory":    {trial{gauge: resident, value: func(s *server) float64 { return 5e3 * s.all() }}, true},
		"garbage":                    {withMemory(4, 0, func(*server) float64 { return 0 }), true},
		"a release after a minute":   {trial{gauge: named, value: func(s *server) float64 { return s.count("", time.Now().Add(-time.Minute)) }}, false},
		"a cache in memory":          {withMemory(2, 0, func(s *server) float64 { return min(s.all(), 1500) }), false},
		"a short sweep under V8":     {withMemory(4, 3*time.Second, func(s *server) float64 { return s.unswept("", 2500*time.Millisecond) }), false},
		"a long sweep under Go":      {withMemory(2, 0, func(s *server) float64 { return s.unswept("", time.Minute) }), false},
	}
	for _, size := range []float64{50, 500, 1000, 4096, 10_000} {
		all[fmt.Sprint("a cache of ", size)] = quiet{trial{gauge: named, value: func(s *server) float64 { return min(s.all(), size) }}, size <= 500}
	}
	for _, every := range []time.Duration{time.Second, 10 * time.Second, time.Minute} {
		all[fmt.Sprint("a sweep every ", every)] = quiet{trial{gauge: named, value: func(s *server) float64 { return s.unswept("", every) }}, false}
	}
	for name, x := range all {
		virtual.Run(t, name, func(t *testing.T) {
			res, took := x.play(t, 1)
			if res.Verdict != conformance.Pass {
				t.Error(suitetest.Told(res))
			}
			if x.quick && took > 5*time.Second {
				t.Errorf("it took %v of virtual time", took)
			}
		})
	}
}

func TestNoiseAccusesNobody(t *testing.T) {
	for seed := range uint64(60) {
		virtual.Run(t, fmt.Sprint("seed-", seed), func(t *testing.T) {
			walk := 0.0
			x := trial{gauge: named, value: func(s *server) float64 {
				walk += 50 * s.random.NormFloat64()
				return walk
			}}
			if res, _ := x.play(t, seed); res.Verdict != conformance.Pass {
				t.Error(suitetest.Told(res))
			}
		})
	}
}

func TestANumberOfUnknownKindIsShown(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		res, _ := trial{value: ofCycle("")}.play(t, 1)
		if !slices.ContainsFunc(res.Notes, func(n conformance.Note) bool { return n.Key == leak.NoteKey && strings.HasPrefix(n.Value, "g grew") }) {
			t.Error(suitetest.Told(res))
		}
	})
}

func TestAServerIsNotDrivenToItsCeiling(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		most := 0.0
		x := trial{gauge: gauge.Gauge{Meaning: gauge.Held, Ceiling: 1024}, value: func(s *server) float64 {
			most = max(most, ofCycle("")(s))
			return ofCycle("")(s)
		}}
		if res, _ := x.play(t, 1); res.Verdict != conformance.Lax || most >= 1024 {
			t.Errorf("the gauge has reached %v: %s", most, suitetest.Told(res))
		}
	})
}

func TestAServerThatRefusesTheRoundsDoesNotPass(t *testing.T) {
	for _, taken := range []float64{-1, 30} {
		virtual.Run(t, fmt.Sprint("after ", taken), func(t *testing.T) {
			x := trial{gauge: held, value: ofCycle(""), server: server{refuses: func(s *server) bool { return s.all() > taken }}}
			if res, _ := x.play(t, 1); res.Verdict != conformance.Unsupported {
				t.Error(suitetest.Told(res))
			}
		})
	}
}

func TestAGaugeThatATimerRefreshesIsAwaited(t *testing.T) {
	values := map[string]func(*server) float64{
		"closes": ofCycle(""), "lags": ofCycle("lags"), "": ofCycle("none"),
	}
	for cycle, value := range values {
		for _, every := range []time.Duration{time.Second, 5 * time.Second, 10 * time.Second} {
			for _, seed := range []uint64{0, 1, 2, 3, 20, 199} {
				virtual.Run(t, fmt.Sprint(cycle, "-", every, "-", seed), func(t *testing.T) {
					res, _ := trial{gauge: held, name: "subscribers", refresh: every, alone: seed%2 == 0, value: value}.play(t, seed)
					if cycle == "" && res.Verdict != conformance.Pass || cycle != "" && (res.Verdict != conformance.Lax || res.Findings[0].Check != cycle) {
						t.Error(suitetest.Told(res))
					}
				})
			}
		}
	}
}

func TestACacheBehindATimerIsNoLeak(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		x := trial{gauge: named, refresh: 10 * time.Second, value: func(s *server) float64 { return min(s.all(), 10_000) }}
		if res, _ := x.play(t, 30); res.Verdict != conformance.Pass {
			t.Error(suitetest.Told(res))
		}
	})
}

func TestAGaugeThatNeverMovesEarnsNoPass(t *testing.T) {
	for name, g := range map[string]gauge.Gauge{"held": held, "named": named} {
		virtual.Run(t, name, func(t *testing.T) {
			x := trial{gauge: g, alone: true, value: func(*server) float64 { return 7 }}
			if res, _ := x.play(t, 1); res.Verdict != conformance.Unsupported {
				t.Error(suitetest.Told(res))
			}
		})
	}
}

func TestClientsThatGoOnlyWithTrafficAreNoted(t *testing.T) {
	for _, waitsForTraffic := range []bool{false, true} {
		virtual.Run(t, fmt.Sprint(waitsForTraffic), func(t *testing.T) {
			noticed := 0.0
			x := trial{gauge: held, stir: func(s *server) { noticed = s.all() }, value: func(s *server) float64 {
				if !waitsForTraffic {
					noticed = s.all()
				}
				return float64(s.present) + s.all() - noticed
			}}
			res, _ := x.play(t, 1)
			noted := slices.ContainsFunc(res.Notes, func(n conformance.Note) bool { return n.Key == leak.NoteKey })
			if res.Verdict != conformance.Pass || noted != waitsForTraffic {
				t.Error(suitetest.Told(res), res.Notes)
			}
		})
	}
}
