// Package mutanttest shows that each invariant of a model can fail. The mutants are source edits in the model's testdata/mutants, which
// the tests of fuzz/mutants lay over it. They then run each test whose name ends in CanFail, once for every mutant.
package mutanttest

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/model"
)

// selected names the mutant that this process has; empty for the model as it is written.
var selected = flag.String("assay.mutant", "", "the mutant of a model that this build has")

// A Row says in which scope a mutant shows, and which one invariant must see it.
type Row[C any] struct {
	mutant     string
	config     C
	law, title string // both empty for the liveness
	steps      int    // of the shortest counterexample
}

// Breaks returns the row of a mutant that breaks the invariant of a law whose title has that part.
func Breaks[C any](mutant string, config C, law, title string, steps int) Row[C] {
	return Row[C]{mutant, config, law, title, steps}
}

// Stuck returns the row of a mutant that breaks the liveness of a [model.Lively].
func Stuck[C any](mutant string, config C, steps int) Row[C] {
	return Row[C]{mutant: mutant, config: config, steps: steps}
}

func (r Row[C]) names(law, title string) bool {
	return law == r.law && strings.Contains(title, r.title)
}

// With runs a subtest if the process has the mutant.
func With(t *testing.T, mutant string, caught func(*testing.T)) {
	t.Helper()
	if *selected == mutant {
		t.Run(mutant, caught)
	}
}

// Run is [Catch] for the rows of the mutant that the process has, and otherwise [Sound].
func Run[C any, M model.Checked[S, A, O], S, A, O any](t *testing.T, sound model.Bounds, build func(C) M, rows []Row[C]) {
	t.Helper()
	for _, row := range rows {
		With(t, row.mutant, func(t *testing.T) { Catch(t, build(row.config), row) })
	}
	if *selected == "" {
		Sound(t, sound, build, rows)
	}
}

// Catch requires that the invariant of a row alone finds a counterexample of its length in a faulty model.
func Catch[C, S, A, O any](t *testing.T, faulty model.Checked[S, A, O], row Row[C]) {
	t.Helper()
	var cfg model.ExhaustConfig[S, A, O]
	if row.law != "" {
		cfg.Bounds = model.Bounds{Depth: row.steps}
		cfg.Invariants = slices.DeleteFunc(slices.Clone(faulty.Invariants()), func(i model.Invariant[S]) bool { return !row.names(i.Law, i.Title) })
		cfg.EdgeInvariants = slices.DeleteFunc(slices.Clone(faulty.EdgeInvariants()), func(i model.EdgeInvariant[S, A, O]) bool {
			return !row.names(i.Law, i.Title)
		})
		if n := len(cfg.Invariants) + len(cfg.EdgeInvariants); n != 1 {
			t.Fatalf("%d invariants match %s %q, want one", n, row.law, row.title)
		}
	}
	r := Explore(t, faulty, cfg, row.law == "")
	if r.Counterexample == nil {
		t.Fatalf("the fault was not found by %s %q: %v", row.law, row.title, r)
	}
	if n := len(r.Counterexample.Trace); n != row.steps {
		t.Errorf("want %d steps, found %d:\n%v", row.steps, n, r.Counterexample)
	}
}

// Sound requires that each invariant has a row, and that the model holds in the scope of each row, as far as the bounds go.
func Sound[C any, M model.Checked[S, A, O], S, A, O any](t *testing.T, bounds model.Bounds, build func(C) M, rows []Row[C]) {
	t.Helper()
	explored := map[string]bool{}
	for _, row := range rows {
		scope := fmt.Sprintf("%t %+v", row.law == "", row.config)
		if explored[scope] {
			continue
		}
		explored[scope] = true
		t.Run("without "+row.mutant, func(t *testing.T) {
			t.Parallel()
			m := build(row.config)
			cfg := model.ExhaustConfig[S, A, O]{Bounds: bounds, Invariants: m.Invariants(), EdgeInvariants: m.EdgeInvariants()}
			if r := Explore(t, m, cfg, row.law == ""); r.Counterexample != nil {
				t.Fatalf("without the fault: %v", r)
			}
		})
	}
	require := func(law, title string) {
		if !slices.ContainsFunc(rows, func(row Row[C]) bool { return row.names(law, title) }) {
			t.Errorf("no fault is seeded for %s", strings.TrimPrefix(law+": "+title, ": "))
		}
	}
	var zero C
	m := build(zero)
	for _, i := range m.Invariants() {
		require(i.Law, i.Title)
	}
	for _, i := range m.EdgeInvariants() {
		require(i.Law, i.Title)
	}
	if _, lively := any(m).(model.Lively[S, A, O]); lively {
		require("", "the liveness")
	}
}

// Explore checks the invariants of cfg, or else the liveness within its bounds.
func Explore[S, A, O any](t *testing.T, m model.Checked[S, A, O], cfg model.ExhaustConfig[S, A, O], liveness bool) (r model.Result[S, A, O]) {
	t.Helper()
	var err error
	if liveness {
		lively := m.(model.Lively[S, A, O])
		r, err = model.Live(t.Context(), lively, lively.Liveness(), cfg.Bounds)
	} else {
		r, err = model.Exhaust(t.Context(), m, cfg)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}
