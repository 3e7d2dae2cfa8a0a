package server

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/cases"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

const stoppageHeadline = "A destination stops working after its last subscriber has left"

var quickDeadlines = conformance.ProfileDeadlines{
	Reply: conformance.Duration(400 * time.Millisecond), Close: conformance.Duration(400 * time.Millisecond), Quiet: conformance.Duration(80 * time.Millisecond),
}

// vanishing is a target whose destinations with that prefix are gone once a subscriber has left by UNSUBSCRIBE or DISCONNECT.
type vanishing struct {
	prefix string
	silent bool // it takes a SEND to one that is gone, and refuses nothing

	mu         sync.Mutex
	subscribed map[*link][]string
	gone       []string
}

func (v *vanishing) restart(context.Context) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.gone = nil
	return nil
}

func (v *vanishing) apply(l *link, f *passing) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.subscribed == nil {
		v.subscribed = map[*link][]string{}
	}
	switch name := f.Get("destination"); {
	case f.is("UNSUBSCRIBE", "DISCONNECT"):
		v.gone, v.subscribed[l] = append(v.gone, v.subscribed[l]...), nil
	case slices.Contains(v.gone, name) && v.silent:
		ignoring("SEND")(l, f)
	case slices.Contains(v.gone, name) && f.is("SEND", "SUBSCRIBE"):
		l.refuse(f)
	case f.is("SUBSCRIBE") && strings.HasPrefix(name, v.prefix):
		v.subscribed[l] = append(v.subscribed[l], name)
	}
}

func configOf(t *testing.T, apply func(*link, *passing), only ...string) conformance.Config {
	cfg := conformance.Config{Target: faulty(t, fault{apply: apply}), Selection: conformance.Selection{Only: only}, Out: t.TempDir()}
	cfg.Profile.Deadlines = quickDeadlines
	return cfg
}

// stored returns the result as its file has it, and its defects.
func stored(t *testing.T, cfg conformance.Config) (*conformance.Result, []report.Defect) {
	t.Helper()
	if _, err := conformance.Run(virtual.Context(t), Suite(), cfg); err != nil {
		t.Fatal(err)
	}
	res, err := conformance.ReadResultFile(filepath.Join(cfg.Out, "result.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	return res, report.Join(nil, res).Summary().Targets[0].Defects
}

// Not parallel: a script has fixed pauses, and tests on virtual time would starve its broker.
func TestADestinationThatStopsWorkingIsOneDefect(t *testing.T) {
	testtier.Slow(t)
	queues, topics := []string{"/queue/a", "/queue/b", "/queue/c"}, []string{"/topic/a", "/topic/b"}
	for name, c := range map[string]struct {
		target  *vanishing
		listed  *traits.Destinations
		verdict conformance.Verdict
	}{
		"refused topic":      {&vanishing{prefix: "/topic/"}, nil, conformance.Lax},
		"silent topic":       {&vanishing{prefix: "/topic/", silent: true}, nil, conformance.Fail},
		"refused queue":      {&vanishing{prefix: "/queue/"}, nil, conformance.Lax},
		"listed topics":      {&vanishing{prefix: "/topic/"}, &traits.Destinations{Queues: queues, Topics: topics}, conformance.Lax},
		"only listed topics": {&vanishing{prefix: "/topic/"}, &traits.Destinations{Topics: topics}, conformance.Lax},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cfg := configOf(t, c.target.apply, "subscribe/after-*", "header/first-destination-wins@1.2", "unsubscribe/no-message-after-the-receipt@1.2")
			cfg.Profile.Sections, cfg.Revive = []conformance.Section{traits.Section{Destinations: c.listed}}, c.target.restart
			res, defects := stored(t, cfg)
			if len(defects) != 1 || !strings.HasPrefix(defects[0].Headline, stoppageHeadline) || defects[0].Verdict != c.verdict || res.Footer.Stopped != "" {
				t.Fatalf("want one %s about the destination; stopped: %q%s", c.verdict, res.Footer.Stopped, headlines(defects))
			}
			script := scripttest.Of(t, res)
			_ = c.target.restart(t.Context())
			script.Exits(t, 1, cfg.Target.Spec)
			script.Exits(t, 0, faulty(t).Spec)
			if c.listed != nil {
				script.Exits(t, 2, cfg.Target.Spec) // the destination does not even work at first
			}
		})
	}
}

func TestARepeatedProbeKnowsThatADestinationHasWorked(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		cfg := configOf(t, (&vanishing{prefix: "/topic/"}).apply, "subscribe/after-*")
		cfg.Profile.Sections = []conformance.Section{traits.Section{Destinations: &traits.Destinations{Topics: []string{"/topic/a", "/topic/b"}}}}
		virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: 1, After: time.Millisecond, Length: 200 * time.Millisecond})
		if res, defects := stored(t, cfg); len(defects) != 1 || !strings.HasPrefix(defects[0].Headline, stoppageHeadline) {
			t.Errorf("stopped: %q%s", res.Footer.Stopped, headlines(defects))
		}
	})
}

// Not parallel: a script has fixed pauses, and tests on virtual time would starve its broker.
func TestARefusedSetUpCannotTell(t *testing.T) {
	testtier.Slow(t)
	for name, c := range map[string]struct{ only, refused string }{
		"twice":         {"send/is-delivered@1.2", "SUBSCRIBE"},
		"refuses-abort": {"transaction/abort-drops@1.1", "BEGIN"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cfg := configOf(t, faultNamed(name).apply, c.only)
			res, _ := stored(t, cfg)
			script := scripttest.Of(t, res)
			script.Exits(t, 1, cfg.Target.Spec)
			script.Exits(t, 0, faulty(t).Spec)
			script.Exits(t, 2, faulty(t, fault{apply: refusingIf(func(_ *link, f *passing) bool { return f.is(c.refused) })}).Spec)
		})
	}
}

func TestAScriptDoesNotBlameAnotherRefusal(t *testing.T) {
	t.Parallel()
	suite := Suite().WithCases(conformance.Case{
		ID: "stomp/server/header/twice", Title: "twice", Laws: []string{"STOMP-HDR-009"}, Versions: traits.Only12,
		Run: check.Run(func(s *check.T) {
			cases.RepeatHeader(s, cases.ClientFrame{Command: "UNSUBSCRIBE", Valid: func(p *check.Conn) *wire.Frame {
				p.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Queue()))
				return wire.NewFrame("UNSUBSCRIBE", "id", "1")
			}}, "id")
		}),
	})
	for name, c := range map[string]struct {
		refusesSubscribe bool
		late             time.Duration
	}{
		"no other refusal":        {},
		"at once":                 {refusesSubscribe: true},
		"behind the next write":   {refusesSubscribe: true, late: 150 * time.Millisecond},
		"just before the verdict": {refusesSubscribe: true, late: 450 * time.Millisecond},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			// The case sees its repeated header refused. By the time that a script is sought, every SUBSCRIBE is.
			var refused syncatomic.Int32
			cfg := configOf(t, refusingIf(func(_ *link, f *passing) bool {
				if f.is("UNSUBSCRIBE") && len(f.Headers) > 1 && f.Headers[1].Name == "id" {
					refused.Add(1)
					return true
				}
				if !c.refusesSubscribe || !f.is("SUBSCRIBE") || refused.Load() < 2 {
					return false
				}
				time.Sleep(c.late) // the behaviour under test
				return true
			}))
			res, err := conformance.Run(virtual.Context(t), suite, cfg)
			if err != nil {
				t.Fatal(err)
			}
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			if len(defects) != 1 {
				t.Fatalf("want one defect:%s", headlines(defects))
			}
			if d := defects[0]; (d.Repro == "") != c.refusesSubscribe || (d.NoRepro != "") != c.refusesSubscribe {
				t.Errorf("script %q; reason for none %q", d.Repro, d.NoRepro)
			}
		})
	}
}

func TestAScriptIsTriedOnARestartedTarget(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, cured := range map[string]bool{"the fault stays": false, "the fault needs state": true} {
		virtual.Run(t, name, func(t *testing.T) {
			var restarts syncatomic.Int32
			cfg := configOf(t, refusingIf(func(_ *link, f *passing) bool { return f.is("ABORT") && (!cured || restarts.Load() == 0) }), "transaction/abort-drops")
			cfg.Revive = func(context.Context) error { restarts.Add(1); return nil }
			res, defects := stored(t, cfg)
			if len(defects) != 1 || (defects[0].Repro == "") != cured || strings.Contains(defects[0].NoRepro, "restarted") != cured {
				t.Errorf("want one defect, with a script unless a restart cures it: %+v", defects)
			}
			if restarts.Load() != 1 || res.Footer.Stopped != "" {
				t.Errorf("%d restarts, and stopped: %q; want one that is no death", restarts.Load(), res.Footer.Stopped)
			}
		})
	}
}

func TestACrashCostsNoOtherDefectItsHeadlineOrScript(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	late := time.Duration(quickDeadlines.Close) / 4
	for name, c := range map[string]struct {
		delay  time.Duration
		greets bool // the dead target does, before it drops a connection
	}{"at once": {0, false}, "late": {late, false}, "late, and greets": {late, true}} {
		virtual.Run(t, name, func(t *testing.T) {
			var diesAt syncatomic.Pointer[time.Time]
			refusesAbort := faultNamed("refuses-abort").apply
			cfg := configOf(t, func(l *link, f *passing) {
				fatal := f.is("SUBSCRIBE") && f.Get("destination") == ""
				if fatal {
					diesAt.CompareAndSwap(nil, new(time.Now().Add(c.delay)))
				}
				// Behind a port forwarder a dead target still accepts connections.
				at := diesAt.Load()
				if dead := at != nil && !time.Now().Before(*at); fatal || dead && !(c.greets && f.is("CONNECT")) {
					if f.is("CONNECTED") && c.greets {
						_, _ = l.client.Write([]byte(l.encode(f.Frame)))
					}
					f.drop = true
					_ = l.client.Close()
					return
				}
				refusesAbort(l, f)
			}, "error/failed-subscribe-disconnects-in-1.1", "transaction/abort-drops@1.2")
			cfg.Revive = func(context.Context) error { diesAt.Store(nil); return nil }
			res, defects := stored(t, cfg)
			if res.Footer.Stopped != "" {
				t.Errorf("stopped: %s", res.Footer.Stopped)
			}
			for headline, needsScript := range map[string]bool{
				"Answers a valid ABORT with ERROR":                                true,
				"Stops serving all clients after a SUBSCRIBE without destination": c.delay == 0, // a script does not wait for a death
			} {
				if !slices.ContainsFunc(defects, func(d report.Defect) bool { return d.Headline == headline && (d.Repro != "" || !needsScript) }) {
					t.Errorf("want %q, with a script: %v%s", headline, needsScript, headlines(defects))
				}
			}
		})
	}
}

func TestADeathWithoutRestartIsNoRefusalOfConnect(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		// The target dies of the first experiment, whose ABORT is the third after the case's message: the case is played twice.
		var aborts syncatomic.Int32
		var begun syncatomic.Bool
		refusesAbort := faultNamed("refuses-abort").apply
		_, defects := stored(t, configOf(t, func(l *link, f *passing) {
			begun.CompareAndSwap(false, string(f.Body) == "aborted")
			if begun.Load() && f.is("ABORT") {
				aborts.Add(1)
			}
			if f.drop = aborts.Load() > 2; f.drop {
				_ = l.client.Close()
				return
			}
			refusesAbort(l, f)
		}, "transaction/abort-drops@1.2"))
		if len(defects) != 1 || !strings.HasPrefix(defects[0].Headline, "Answers a valid ABORT with ERROR") {
			t.Errorf("want the refusal of ABORT alone:%s", headlines(defects))
		}
	})
}

func TestVariantsThatAreLeftOutLeaveTheLawsUntested(t *testing.T) {
	t.Parallel()
	for name, answers := range map[string]bool{"all are tried": true, "some are left out": false} {
		virtual.Run(t, name, func(t *testing.T) {
			var muted sync.Map
			cfg := configOf(t, func(l *link, f *passing) {
				if !answers && f.is("SEND") && f.Get("mute") != "" {
					muted.Store(l, true)
				}
				_, f.drop = muted.Load(l)
			})
			c := conformance.Case{
				ID: "stomp/server/header/three", Versions: traits.Only12, Laws: []string{"STOMP-HDR-003", "STOMP-SEND-001"},
				Run: check.Run(func(s *check.T) {
					r := cases.NewRelay(s)
					r.Try(r.Lines("a", "mute:a\n"), r.Lines("b", "mute:b\n"), r.Lines("c", "mute:c\n"))
				}),
			}
			got := suitetest.One(t, Suite().WithCases(c), cfg, c.ID+"@1.2")
			if answers && !slices.Equal(got.Laws, c.Laws) || !answers && len(got.Laws) > 0 {
				t.Errorf("laws %v: %s", got.Laws, suitetest.Told(got))
			}
		})
	}
}

func TestAFailedRestartIsNoFaultOfTheTarget(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := configOf(t, faultNamed("refuses-abort").apply, "transaction/abort-drops@1.2")
		cfg.Revive = func(context.Context) error { return os.ErrPermission }
		if res, defects := stored(t, cfg); len(defects) != 1 || !strings.Contains(res.Footer.Stopped, "did not start again") {
			t.Errorf("stopped: %q%s", res.Footer.Stopped, headlines(defects))
		}
	})
}

func TestALossInABurstIsADefect(t *testing.T) {
	t.Parallel()
	inBurst := func(f *passing) bool { return f.is("MESSAGE") && strings.HasSuffix(string(f.Body), "77") }
	for name, c := range map[string]struct {
		apply func(*link, *passing)
		want  conformance.Verdict
	}{
		"lost": {func(_ *link, f *passing) { f.drop = inBurst(f) }, conformance.Fail},
		"lost, and others come twice": {func(l *link, f *passing) {
			if f.drop = inBurst(f); f.is("MESSAGE") && strings.HasSuffix(string(f.Body), "78") {
				f.out = []string{l.encode(f.Frame), l.encode(f.Frame)}
			}
		}, conformance.Fail},
		"late": {func(l *link, f *passing) {
			if f.drop = inBurst(f); f.drop {
				late := []byte(l.encode(f.Frame))
				time.AfterFunc(3*time.Duration(quickDeadlines.Reply)/2, func() { _, _ = l.client.Write(late) })
			}
		}, conformance.Info},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			res, defects := stored(t, configOf(t, c.apply, "ambiguity/order-in-a-burst"))
			lost := slices.ContainsFunc(defects, func(d report.Defect) bool { return strings.HasPrefix(d.Headline, "Loses messages") })
			if res.Footer.Counts[c.want] != 1 || lost != (c.want == conformance.Fail) {
				t.Errorf("%v, want %s:%s", res.Footer.Counts, c.want, headlines(defects))
			}
		})
	}
}
