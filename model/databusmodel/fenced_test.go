package databusmodel

import (
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

// fencedRaces says what becomes of each race in the fenced version within the bounds of its scope: it is impossible, or it still happens
// and a topic that a tab wants is not as it should be for so many seconds at most. DATABUS-RACE-013 is left as it is: nobody wants what
// its tab keeps alive (DATABUS-GC-005).
var fencedRaces = []fencedRace{
	{"DATABUS-RACE-001", false, 0},
	{"DATABUS-RACE-002", true, 0},
	{"DATABUS-RACE-003", false, 0},
	{"DATABUS-RACE-004", false, 0},
	{"DATABUS-RACE-005", false, 0},
	{"DATABUS-RACE-006", false, 0},
	{"DATABUS-RACE-007", false, 0},
	{"DATABUS-RACE-008", false, 0},
	{"DATABUS-RACE-009", false, 0},
	{"DATABUS-RACE-010", true, 12},
	{"DATABUS-RACE-011", true, 12},
	{"DATABUS-RACE-012", true, 3},
	{"DATABUS-RACE-013", true, 0},
	{"DATABUS-RACE-014", false, 0},
	{"DATABUS-RACE-015", true, 3},
	{"DATABUS-RACE-016", true, 12},
	{"DATABUS-RACE-017", true, 6},
	{"DATABUS-RACE-018", false, 0},
}

type fencedRace struct {
	law     string
	happens bool
	seconds int64
}

// String returns the words of the trace that is kept.
func (r fencedRace) String() string {
	switch {
	case !r.happens:
		return "impossible"
	case r.seconds == 0:
		return "possible, and no topic that is wanted is wrong for as long as a second"
	}
	return fmt.Sprintf("possible, and a topic that is wanted is wrong for %d s at most", r.seconds)
}

// TestRacesInFenced explores the scope of each race with the fenced rules to its end, or to the race.
func TestRacesInFenced(t *testing.T) {
	testtier.Long(t)
	if len(fencedRaces) != len(Races()) {
		t.Errorf("%d races, want %d", len(fencedRaces), len(Races()))
	}
	for _, tc := range fencedRaces {
		t.Run(tc.law, func(t *testing.T) {
			cfg := machinetest.Named(t, RaceScopes(), tc.law[len("DATABUS-"):])
			cfg.Rules = Fenced()
			r := exhaust(t, mustCluster(t, cfg), model.Bounds{})
			if happens := r.Counterexample != nil; happens != tc.happens || !happens && !r.Complete {
				t.Errorf("the race happens: %t: %v", happens, r)
			}
			if !tc.happens {
				return
			}
			cfg.Race, cfg.Clock, cfg.Watch = "", true, true
			cfg.Budgets.Publish = 0
			if worst := worstCase(t, mustCluster(t, cfg)); worst != tc.seconds {
				t.Errorf("a topic is not as it should be for %d s, want %d", worst, tc.seconds)
			}
		})
	}
}

// worstCase returns the longest time in seconds for which the first topic is wanted and not as it should be.
func worstCase(t *testing.T, m *Cluster) int64 {
	t.Helper()
	var worst atomic.Int64
	_, err := model.Exhaust(t.Context(), m, model.ExhaustConfig[State, Action, Outcome]{Invariants: []model.Invariant[State]{{
		Law: "DATABUS-LIVE-005", Holds: func(s State) error {
			for old := worst.Load(); m.wanted(&s, 0) && int64(s.idle[0]) > old && !worst.CompareAndSwap(old, int64(s.idle[0])); old = worst.Load() {
			}
			return nil
		},
	}}})
	if err != nil {
		t.Fatal(err)
	}
	return worst.Load()
}

// TestFencedIsLeast takes each rule of the fenced version away, and comes to where a topic is never as it should be, or not while the same
// few frames go round without end. What the documented version has already is taken away as well.
func TestFencedIsLeast(t *testing.T) {
	testtier.Long(t)
	for _, tc := range []struct {
		name    string
		without func(r *Rules)
		scope   string
		steps   int
	}{
		// DATABUS-FENCE-001
		{"AuthorizeUnsubscribe", func(r *Rules) { r.AuthorizeUnsubscribe = false }, "users", 3},
		{"AuthorizeUnsubscribe, with generations instead", func(r *Rules) {
			r.AuthorizeUnsubscribe, r.CarryGeneration, r.MarkReleased = false, true, true
		}, "users", 5},
		{"AuthorizeUnsubscribe, with Reclaim instead", func(r *Rules) { r.AuthorizeUnsubscribe, r.Reclaim = false, true }, "both freeze", 13},
		{"AuthorizeUnsubscribe, while views are behind", func(r *Rules) { r.AuthorizeUnsubscribe = false }, "lag", 3},
		// DATABUS-FENCE-002
		{"AuthorizeByRoute", func(r *Rules) { r.AuthorizeByRoute = false }, "refused user", 23},
		// DATABUS-FENCE-003
		{"RestoreRecord", func(r *Rules) { r.RestoreRecord = false }, "both freeze", 46},
		// DATABUS-HANDOFF-008
		{"Gone", func(r *Rules) { r.Gone = GoneNever }, "lossy close", 1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			cfg := machinetest.Named(t, FencedScopes(), tc.scope)
			tc.without(&cfg.Rules)
			m := mustCluster(t, cfg)
			r, err := model.Live(t.Context(), m, m.Liveness(), model.Bounds{})
			if err != nil {
				t.Fatal(err)
			}
			if r.Counterexample == nil || len(r.Counterexample.Trace) != tc.steps {
				t.Errorf("want a way of %d steps to where it is needed: %v", tc.steps, r)
			}
		})
	}
}

// TestFencedKeepsTheGeneration: what the documented version has and 0.1.0 has inverted is needed where other tabs read while a page
// leaves. DATABUS-HANDOFF-003, DATABUS-GENERATION-003
func TestFencedKeepsTheGeneration(t *testing.T) {
	testtier.Long(t)
	for test, steps := range map[GenerationTest]int{GenerationEqual: 0, GenerationNotOlder: 0, GenerationInverted: 18} {
		cfg := machinetest.Named(t, FencedScopes(), "stall in two")
		cfg.Rules.Release = test
		r := exhaust(t, mustCluster(t, cfg), model.Bounds{})
		switch {
		case steps == 0 && !r.Complete:
			t.Error(r)
		case steps > 0 && (r.Counterexample == nil || r.Counterexample.Law != "DATABUS-HANDOFF-003" || len(r.Counterexample.Trace) != steps):
			t.Errorf("want a way of %d steps to where two transports are subscribed: %v", steps, r)
		}
	}
}

// TestFencedNeedsNoMore adds each rule that the fenced version does without: the scopes in which a race is most at home stay as live as
// they are, but with DiscardAtTeardown, which loses the deletion of a subscriber record, so that a topic that nobody wants is served for
// ever.
func TestFencedNeedsNoMore(t *testing.T) {
	testtier.Long(t)
	for _, tc := range []struct {
		name string
		with func(r *Rules)
		live bool
	}{
		{"Reclaim", func(r *Rules) { r.Reclaim = true }, true},
		{"CarryGeneration", func(r *Rules) { r.CarryGeneration = true }, true},
		{"MarkReleased", func(r *Rules) { r.MarkReleased = true }, true},
		{"LookAgain", func(r *Rules) { r.LookAgain = true }, true},
		{"DropStaleRetries", func(r *Rules) { r.DropStaleRetries = true }, true},
		{"GoneTTL", func(r *Rules) { r.Gone = GoneTTL }, true},
		{"GenerationNotOlder", func(r *Rules) { r.Release = GenerationNotOlder }, true},
		{"GenerationInverted", func(r *Rules) { r.Release = GenerationInverted }, true},
		{"DiscardAtTeardown", func(r *Rules) { r.DiscardAtTeardown = true }, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			live := true
			for _, scope := range []string{"users", "handoff", "lossy close", "refusal", "refused user", "hide and lose", "late flush", "lag and hiding", "lag of a handoff"} {
				cfg := machinetest.Named(t, FencedScopes(), scope)
				tc.with(&cfg.Rules)
				m := mustCluster(t, cfg)
				r, err := model.Live(t.Context(), m, m.Liveness(), model.Bounds{})
				if err != nil {
					t.Fatal(err)
				}
				live = live && r.Complete
			}
			if live != tc.live {
				t.Errorf("live: %t, want %t", live, tc.live)
			}
		})
	}
}
