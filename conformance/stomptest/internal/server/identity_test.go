package server

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func losesTheNinthReceipt() fault {
	return fault{"ninth-receipt", "^Sends no RECEIPT (when a connection has carried many frames|for SEND when 9 messages are sent)$", perLink(func(receipts *int, _ *link, f *passing) {
		if f.is("RECEIPT") {
			*receipts++
			f.drop = *receipts == 9
		}
	})}
}

// givesLargeBodiesToOne delivers a large message of a topic to only one of its subscriptions.
func givesLargeBodiesToOne() fault {
	var given sync.Map
	return fault{"large-to-one", "Does not deliver a message", on("MESSAGE", func(_ *link, f *passing) {
		if topic := f.Get("destination"); strings.HasPrefix(topic, "/topic/") && len(f.Body) > 100<<10 {
			_, f.drop = given.LoadOrStore(topic+string(f.Body[:100]), nil)
		}
	})}
}

// night plays one round of some generators, so that its budget is in sessions.
func night(t *testing.T, cfg conformance.Config, faults ...fault) (*conformance.Result, []report.Defect) {
	t.Helper()
	cfg.Target, cfg.For = faulty(t, faults...), max(cfg.For, 1)
	res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)
	return res, report.Join(nil, res).Summary().Targets[0].Defects
}

func TestAFaultThatCountsFramesBlamesNoKindOfFrame(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for seed := range testtier.Pick[uint64](2, 10) {
		virtual.Test(t, func(t *testing.T) {
			f := losesTheNinthReceipt()
			_, defects := night(t, conformance.Config{Seed: seed + 1, Selection: conformance.Selection{Only: []string{"fuzz/sessions@1.2"}}}, f)
			if len(defects) != 1 || defects[0].Headline != "Sends no RECEIPT when a connection has carried many frames" {
				t.Errorf("seed %d:%s", seed+1, headlines(defects))
			}
		})
	}
}

// Assay waits on connection 1 for the RECEIPT of BEGIN, which a broker may hold back, while connection 0 is owed a message.
func TestAMissingReceiptIsNoLossOnAnotherConnection(t *testing.T) {
	t.Parallel()
	const (
		subscribes = `{"op":"subscribe","conn":0,"mode":"auto"},`
		holdsFive  = `{"op":"subscribe","sub":1,"dest":1,"mode":"client"},{"op":"send","dest":1,"more":4},`
		ending     = `{"op":"send","conn":2},{"op":"begin","conn":1,"tx":1},{"op":"end"}`
	)
	eightReceipts := strings.Repeat(`{"op":"begin","conn":1,"tx":1},{"op":"abort","conn":1,"tx":1},`, 4)
	losesTheNinthMessage := fault{apply: perLink(func(messages *int, _ *link, f *passing) {
		if f.is("MESSAGE") {
			*messages++
			f.drop = f.drop || *messages == 9
		}
	})}
	type standstill struct {
		messages int
		held     []byte
	}
	// The standstill ends with the client's next frame, so that it outlasts every deadline.
	standsStillAtTheNinthMessage := fault{apply: perLink(func(s *standstill, l *link, f *passing) {
		switch {
		case f.is("MESSAGE"):
			if s.messages++; s.messages == 9 {
				f.drop, s.held = true, f.Encode(l.version)
			}
		case s.held != nil:
			_, _ = l.client.Write(s.held)
			s.held = nil
		}
	})}
	// A slow round trip casts doubt on the silence before it, even if the message never comes.
	slowAfterTheNinthMessage := fault{apply: perLink(func(messages *int, _ *link, f *passing) {
		if f.is("MESSAGE") {
			*messages++
		} else if f.is("SEND") && *messages == 9 {
			time.Sleep(500 * time.Millisecond)
		}
	})}
	for name, c := range map[string]struct {
		faults []fault
		first  string
		want   conformance.Verdict
	}{
		"it arrives":                    {nil, "", conformance.Inconclusive},
		"a prefetch limit withholds it": {[]fault{whileHolding(5, 0)}, holdsFive, conformance.Inconclusive},
		"it is lost":                    {[]fault{losesTheNinthMessage}, `{"op":"send","more":7},`, conformance.Fail},
		"its connection stands still":   {[]fault{standsStillAtTheNinthMessage}, `{"op":"send","more":7},`, conformance.Inconclusive},
		"its connection is slow":        {[]fault{slowAfterTheNinthMessage, losesTheNinthMessage}, `{"op":"send","more":7},`, conformance.Inconclusive},
		"one is withheld and another is lost": {
			[]fault{whileHolding(5, 0), losesTheNinthMessage},
			`{"op":"subscribe","sub":1,"dest":2,"mode":"client"},{"op":"send","dest":2,"more":4},{"op":"send"},
			{"op":"subscribe","conn":2,"dest":1,"mode":"auto"},{"op":"send","conn":2,"dest":1,"more":8},`,
			conformance.Fail,
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			steps := "[[" + subscribes + c.first + eightReceipts + ending + "]]"
			cfg := conformance.Config{Target: faulty(t, append(c.faults, losesTheNinthReceipt())...), Steps: []byte(steps)}
			got := suitetest.One(t, Suite(), cfg, "stomp/server/varied/sessions")
			if got.Verdict != c.want || c.want == conformance.Inconclusive && !strings.Contains(got.Reason, "no RECEIPT of BEGIN") {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestAReplayThatAnotherDefectCutsShortDoesNotPass(t *testing.T) {
	t.Parallel()
	const steps = `{"law":"STOMP-RECEIPT-001","moves":[{"op":"subscribe","mode":"auto"},{"op":"begin","tx":1},{"op":"send","tx":1},
		{"op":"abort","tx":1},{"op":"watch"},{"op":"disconnect"},{"op":"end"}]}`
	for name, reason := range map[string]string{"abort-commits": "another defect came first", "refuses-abort": "after c0 > ABORT transaction:t1"} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := conformance.Config{Target: faulty(t, faultNamed(name)), Steps: []byte(steps)}
			got := suitetest.One(t, Suite(), cfg, "stomp/server/varied/sessions")
			if got.Verdict != conformance.Inconclusive || !strings.Contains(got.Reason, reason) {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestALargeMessageThatOneSubscriberMissesIsFound(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for seed := range testtier.Pick[uint64](1, 3) {
		virtual.Test(t, func(t *testing.T) {
			f := givesLargeBodiesToOne()
			_, defects := night(t, conformance.Config{Seed: seed + 1, Sessions: 12, Selection: conformance.Selection{Only: []string{"fuzz/deliveries@1.2"}}}, f)
			if len(defects) != 1 || !strings.HasPrefix(defects[0].Headline, f.headline) {
				t.Errorf("seed %d:%s", seed+1, headlines(defects))
			}
		})
	}
}

func TestTheBaselineOfOneSeedExcusesTheOthers(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	single := []fault{losesTheNinthReceipt()}
	for name := range strings.FieldsSeq(`twice truncates abort-commits send-outside-transaction ignores-ack lower-case-names refuses-nack
		drops-user-headers drops-large-messages refuses-nul receipts-twice commit-aborts latin-1-headers appends-lf refuses-abort
		trims cuts-at-nul ignores-unsubscribe does-not-escape no-receipt-for-unsubscribe`) {
		single = append(single, faultNamed(name))
	}
	second := faultNamed("receipt-with-body")
	if !testtier.Exhaustive() {
		single = single[:1]
	}
	for _, f := range single {
		virtual.Run(t, f.name, func(t *testing.T) {
			cfg := conformance.Config{Seed: 1, Sessions: testtier.Pick(20, 200)}
			cfg.Selection.Only = testtier.Pick([]string{"fuzz/{sessions,messages}@1.2"}, []string{"fuzz/{sessions,messages,acks}@1.2", "varied/cases"})
			first, known := night(t, cfg, f)
			if len(known) == 0 {
				t.Fatal("the fault is not found")
			}
			cfg.Baseline, cfg.Sessions = new(conformance.Baseline).UpdateDefects("", first.Cases), 20
			for cfg.Seed = 2; cfg.Seed <= testtier.Pick[uint64](3, 10); cfg.Seed++ {
				if res, defects := night(t, cfg, f); res.Footer.Exit != conformance.ExitHeld {
					defects = slices.DeleteFunc(defects, func(d report.Defect) bool { return d.Known })
					t.Errorf("seed %d exits %d for %v:%s\nlisted: %v", cfg.Seed, res.Footer.Exit, res.Footer.Baseline.New, headlines(defects), cfg.Baseline.Defects)
				}
			}
			if res, defects := night(t, cfg, second, f); res.Footer.Exit != conformance.ExitBroken {
				t.Errorf("a second fault exits %d:%s", res.Footer.Exit, headlines(defects))
			}
		})
	}
}

func TestANewBugWithTheKeyOfAListedOneIsRed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	known := faultNamed("no-receipt-for-unsubscribe")
	virtual.Test(t, func(t *testing.T) {
		cfg := conformance.Config{Seed: 1, Sessions: 200, Selection: conformance.Selection{Only: []string{"fuzz/sessions@1.2"}}}
		first, _ := night(t, cfg, known)
		cfg.Baseline, cfg.Seed = new(conformance.Baseline).UpdateDefects("", first.Cases), 2
		for want, faults := range map[int][]fault{conformance.ExitHeld: {known}, conformance.ExitBroken: {known, losesTheNinthReceipt()}} {
			if res, defects := night(t, cfg, faults...); res.Footer.Exit != want || len(defects) == 0 {
				t.Errorf("%d faults exit %d:%s\nlisted: %v", len(faults), res.Footer.Exit, headlines(defects), cfg.Baseline.Defects)
			}
		}
	})
}

func TestARefusedAckIsNotPutDownToAHeaderThatItDoesNotUse(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		drops := fault{apply: on("ACK", func(l *link, f *passing) {
			f.drop = true
			_ = l.client.CloseWrite()
		})}
		found := headlines(defectsOf(t, []string{"{ack,subscribe}/*@1.0"}, drops, faultNamed("no-subscription-header")))
		if !strings.Contains(found, "Drops the connection on a valid ACK") || !strings.Contains(found, "no subscription header") {
			t.Error(found)
		}
	})
}

func TestAnOvertakenReceiptIsConfirmedAndMarkedWithoutTheLongWait(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := conformance.Config{Sessions: 200, Out: t.TempDir(), Selection: conformance.Selection{Only: []string{"fuzz/sessions@1.2"}}}
		res, defects := night(t, cfg, faultNamed("no-receipt-for-unsubscribe"))
		if len(defects) != 1 {
			t.Fatal(headlines(defects))
		}
		found := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })]
		if found.Attempts != 2 || found.Millis > 6000 {
			t.Errorf("attempt %d took %.0f ms", found.Attempts, found.Millis)
		}
		if !slices.ContainsFunc(defects[0].Exchange, func(s report.Step) bool { return s.Mark != "" && strings.HasPrefix(s.Text, "UNSUBSCRIBE") }) {
			t.Errorf("the UNSUBSCRIBE is not marked: %+v", defects[0].Exchange)
		}
	})
}

func TestABrokerThatWorksThroughManySubscriptionsIsNotAccused(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		slow := func(read, _ []byte) (fatal bool) {
			time.Sleep(time.Duration(strings.Count(string(read), "id:smore")) * 200 * time.Millisecond)
			return false
		}
		cfg := conformance.Config{Target: readingLate(t, slow)}
		cfg.Steps = []byte(`{"moves":[{"op":"subscribe","conn":0,"mode":"auto","more":128},{"op":"end"}]}`)
		const id = "stomp/server/fuzz/sessions/round-1@1.2"
		cfg.Selection.Only = []string{id}
		res := suitetest.Whole(t, Suite().ForReplay(id), cfg, time.Hour)
		got := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == id })]
		if got.Verdict != conformance.Pass && !got.OutOfTime {
			t.Errorf("%s: %s", got.Verdict, got.Reason)
		}
	})
}

func TestTheHeadlineNamesTheFrameThatIsAtFault(t *testing.T) {
	t.Parallel()
	copies := fault{apply: on("MESSAGE", func(l *link, f *passing) {
		if len(f.Body) == 0 {
			first := l.encode(f.Frame)
			f.set("message-id", "copy")
			f.out = []string{first, l.encode(f.Frame)}
		}
	})}
	for want, c := range map[string]struct {
		fault fault
		play  func(p *check.Conn, queue string)
	}{
		"Answers a valid ABORT with ERROR": {faultNamed("refuses-abort"), func(p *check.Conn, queue string) {
			p.SendAll(wire.NewFrame("ABORT", "transaction", "t", "receipt", "r"), wire.NewFrame("SEND", "destination", queue).Carrying("behind"))
		}},
		"Delivers a message twice": {copies, func(p *check.Conn, queue string) {
			p.Subscribe("s", queue, "auto")
			p.SendAll(wire.NewFrame("SEND", "destination", queue, "transaction", "t").Carrying("\x01j"), wire.NewFrame("SEND", "destination", queue))
		}},
	} {
		virtual.Run(t, want, func(t *testing.T) {
			session := check.Run(func(s *check.T) {
				s.Generated = true
				p := s.Connect("a")
				p.Confirmed(wire.NewFrame("BEGIN", "transaction", "t"))
				c.play(p, s.Queue())
				p.Ends(s.Timing().Quiet)
			})
			// As in a generator, the session is a trial, whose headline no later experiment corrects.
			var got conformance.CaseResult
			one := conformance.Case{ID: "stomp/server/test/session", Laws: []string{"STOMP-SEND-004"}, Monitored: true}
			one.Run = func(_ context.Context, t *conformance.T) { got = t.Try(session) }
			suitetest.One(t, Suite().WithCases(one), conformance.Config{Target: faulty(t, c.fault)}, one.ID)
			if len(got.Findings) != 1 || got.Findings[0].Base() != want {
				t.Errorf("%s: %+v", got.Verdict, got.Findings)
			}
		})
	}
}
