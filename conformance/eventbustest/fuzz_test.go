package eventbustest_test

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/eventbusmodel"
	"github.com/assay/assay/spec/testtier"
)

func FuzzPort(f *testing.F) {
	eventbustest.FuzzBus(f, portChoices{rearmsOnRead: true}.newBus, suitetest.Options{})
}

func configFor(f eventbustest.Factory, only ...string) conformance.Config {
	cfg := suitetest.Options{Only: only, Profile: conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}}.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", f, bridge.Extras{})
	return cfg
}

func newFuzzer(tb testing.TB, f eventbustest.Factory) *conformance.Fuzzer {
	fuzzer, err := conformance.NewFuzzer(tb.Context(), bus.Suite().Campaign(), configFor(f))
	if err != nil {
		tb.Fatal(err)
	}
	fuzzer.Direct, fuzzer.Brief = bridge.Open("a bus in Go", f, bridge.Extras{}), true
	tb.Cleanup(func() {
		if err := fuzzer.Close(context.Background()); err != nil {
			tb.Error(err)
		}
	})
	return fuzzer
}

// randomInputs returns a function that plays one more fuzz input.
func randomInputs(tb testing.TB, fuzzer *conformance.Fuzzer) func() conformance.CaseResult {
	r, generators := rand.NewChaCha8([32]byte{}), fuzzer.Generators()
	return func() conformance.CaseResult {
		input := make([]byte, 60)
		_, _ = r.Read(input)
		res, err := fuzzer.Play(tb.Context(), generators[r.Uint64()%uint64(len(generators))], input)
		if err != nil {
			tb.Fatal(err)
		}
		return res
	}
}

func TestAFaultHasOneKeyWhateverInputFindsIt(t *testing.T) {
	testtier.Slow(t)
	for bug, key := range map[string]string{
		"never warns": "changed:warning", "warns again": "changed:warning", "never re-arms": "changed:warning", "never evicts": "changed:eviction",
		"short ring": "changed:replay", "silent gap": "changed:replay", "panics": "refused:next",
	} {
		t.Run(bug, func(t *testing.T) {
			play := randomInputs(t, newFuzzer(t, portChoices{bug: bug}.newBus))
			for inputs, found := 0, 0; found < testtier.Pick(2, 10); inputs++ {
				if inputs == 1000 {
					t.Fatalf("%d of %d inputs fail", found, inputs)
				}
				if res := play(); res.Verdict != conformance.Pass {
					found++
					if res.Verdict != conformance.Fail || res.Findings[0].Key() != key || len(suitetest.Asked(res)) > 20 {
						t.Fatal(suitetest.Told(res))
					}
				}
			}
		})
	}
}

// A bus that never warns or evicts passes some sequences, and none of them may count for those laws.
func TestOnlyLawsThatWereReachedPass(t *testing.T) {
	for bug, law := range map[string]string{"never warns": "EVENTBUS-WARN-001", "never evicts": "EVENTBUS-QUEUE-001"} {
		cfg := configFor(portChoices{bug: bug}.newBus)
		// The queue fills, and nobody reads it.
		cfg.Steps = []byte(`{"ringSize":1,"moves":[{"op":"subscribe","live":true,"maxQueued":2},{"op":"publish","count":2},{"op":"abort"}]}`)
		res := suitetest.One(t, bus.Suite(), cfg, "eventbus/bus/property/resumes@seed")
		if res.Verdict != conformance.Pass || slices.Contains(res.Laws, law) || !slices.Contains(res.Laws, "EVENTBUS-ABORT-001") {
			t.Errorf("%s: passes %v: %s", bug, res.Laws, suitetest.Told(res))
		}
	}
}

func TestAnUnserialisableEventBehindAnOversizedOneMayEvict(t *testing.T) {
	for _, weighsAll := range []bool{false, true} {
		cfg := configFor(portChoices{weighsAll: weighsAll}.newBus)
		cfg.Steps = []byte(`{"ringSize":4,"maxQueuedBytes":200,"moves":[{"op":"subscribe","live":true},{"op":"publish","count":1,"size":400},` +
			`{"op":"publish","count":1,"unserialisable":true},{"op":"take","count":9}]}`)
		res := suitetest.One(t, bus.Suite(), cfg, "eventbus/bus/property/history@seed")
		if evicted := slices.Contains(res.Laws, "EVENTBUS-EVICT-002"); res.Verdict != conformance.Pass || evicted != weighsAll {
			t.Errorf("%t: %v: %s", weighsAll, res.Laws, suitetest.Told(res))
		}
	}
}

// everyChoice returns a port for each way to read the description.
func everyChoice() (all []portChoices) {
	for _, r := range eventbusmodel.BusReadings() {
		all = append(all, portChoices{
			rearmsOnRead: r.Rearm == eventbusmodel.RearmOnRead, rearmsOnHand: r.Rearm == eventbusmodel.RearmOnPublish, rearmsBelow: r.RearmBelow,
			framesFirst: !r.BytesFirst, weighsAll: r.RefusesUnsized,
		})
	}
	return all
}

// Here the subscriber count is the first thing to show which choice a bus has made.
func TestAChoiceThatShowsInTheCountIsAllowed(t *testing.T) {
	for _, choices := range everyChoice() {
		cfg := configFor(choices.newBus)
		cfg.Steps = []byte(`{"ringSize":6,"maxQueuedBytes":400,"moves":[{"op":"subscribe","live":true,"maxQueued":1},` +
			`{"op":"subscribe","sub":2,"live":true,"maxQueued":2},{"op":"take","sub":2,"count":1},{"op":"publish","count":1},` +
			`{"op":"publish","count":1,"size":450},{"op":"publish","count":1,"unserialisable":true},{"op":"abort"},{"op":"end"}]}`)
		if res := suitetest.One(t, bus.Suite(), cfg, "eventbus/bus/property/history@seed"); res.Verdict != conformance.Pass {
			t.Errorf("%+v: %s", choices, suitetest.Told(res))
		}
	}
}

func TestFuzzingAccusesNoAllowedChoice(t *testing.T) {
	testtier.Slow(t)
	for _, choices := range everyChoice() {
		play := randomInputs(t, newFuzzer(t, choices.newBus))
		for range testtier.Pick(15, 1500) {
			if res := play(); res.Verdict != conformance.Pass {
				t.Fatalf("%+v: %s", choices, suitetest.Told(res))
			}
		}
	}
}

func TestEveryTransitionIsReached(t *testing.T) {
	testtier.Long(t)
	cfg := configFor(eventbustest.Reference)
	cfg.Sessions = 500
	for _, in := range conformance.Instances(bus.Suite().Campaign().Cases) {
		res := suitetest.One(t, bus.Suite(), cfg, in.ID())
		if res.Verdict != conformance.Pass || slices.ContainsFunc(res.Notes, func(n conformance.Note) bool { return n.Key == "not reached" }) {
			t.Errorf("%s is %s: %v", in.ID(), res.Verdict, res.Notes)
		}
	}
}

func TestAPortIsLaxOnceForEachDetail(t *testing.T) {
	testtier.Slow(t)
	check := func(t *testing.T, choices portChoices, only string, details int) {
		res, err := conformance.Run(t.Context(), bus.Suite(), configFor(choices.newBus, only))
		if err != nil {
			t.Fatal(err)
		}
		var keys []string
		for _, c := range res.Cases {
			if c.Verdict == conformance.Lax && strings.Contains(c.Reason, "the original's code") && !slices.Contains(keys, c.Findings[0].Key()) {
				keys = append(keys, c.Findings[0].Key())
			} else if c.Verdict.Deviation() {
				t.Errorf("%s: %s", c.ID, suitetest.Told(c))
			}
		}
		if len(keys) != details {
			t.Errorf("%d details, want %d: %v", len(keys), details, keys)
		}
	}
	check(t, portChoices{rearmsOnRead: true}, "eventbus/bus/evict/{dropped,exact}-*", 1)
	check(t, portChoices{}, "EVENTBUS-PUBLISH-007", 0)
	t.Run("every case", func(t *testing.T) {
		testtier.Long(t)
		check(t, portChoices{rearmsOnRead: true}, "eventbus/bus/**", 13)
		check(t, portChoices{rearmsBelow: true}, "eventbus/bus/**", 13)
	})
}

func TestEveryLawHasAHeadline(t *testing.T) {
	suite := eventbustest.Suite()
	for _, c := range suite.Cases {
		for _, law := range c.Laws {
			if s := suite.Symptoms[law]; s.Headline == "" || s.Key() == "" {
				t.Errorf("%s of %s has none", law, c.ID)
			}
		}
	}
}

// BenchmarkFuzzBus plays inputs of 20 moves. Its peer is one round of every generator, which a stored uint64 input plays.
func BenchmarkFuzzBus(b *testing.B) {
	play := randomInputs(b, newFuzzer(b, eventbustest.Reference))
	for b.Loop() {
		if res := play(); res.Verdict != conformance.Pass {
			b.Fatal(suitetest.Told(res))
		}
	}
	rate, start, cfg := float64(b.N)/b.Elapsed().Seconds(), time.Now(), configFor(eventbustest.Reference)
	cfg.For, cfg.Sessions = 1, 3
	if _, err := conformance.Run(b.Context(), bus.Suite().Campaign(), cfg); err != nil {
		b.Fatal(err)
	}
	b.ReportMetric(rate, "inputs/s")
	b.ReportMetric(rate*time.Since(start).Seconds(), "inputs/round")
}
