package machinetest

import (
	"fmt"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
)

// A Fault is a bug that a test seeds into a machine, the scope in which it shows, and the one invariant that must see it.
type Fault[C any, B ~uint8] struct {
	Bug    B
	Config C
	// Law and Title name the invariant: its law, and a part of its title that no other invariant of that law has. Both are empty for a fault that only what
	// comes to be in the end shows, which model.Live finds.
	Law, Title string
	// Steps is the length of the shortest counterexample.
	Steps int
}

// Seed returns a Fault: a row of a table.
func Seed[C any, B ~uint8](bug B, config C, law, title string, steps int) Fault[C, B] {
	return Fault[C, B]{bug, config, law, title, steps}
}

// Stuck returns a Fault that breaks the liveness of a machine, which is a model.Lively.
func Stuck[C any, B ~uint8](bug B, config C, steps int) Fault[C, B] {
	return Fault[C, B]{Bug: bug, Config: config, Steps: steps}
}

// Faults shows that every invariant of a machine can fail, and that every bug from 1 below count is seen. For each fault, its invariant alone finds a
// counterexample of so many steps in the machine that build makes with the bug, and none is found by all of them in the one without, which is bug 0. The
// latter is explored as far as sound says. The liveness of a machine that is a model.Lively counts as one more invariant.
func Faults[C any, B ~uint8, M model.Checked[S, A, O], S, A, O any](t *testing.T, sound model.Bounds, count B, build func(C, B) M, faults []Fault[C, B]) {
	t.Helper()
	var rows []mutanttest.Row[C]
	seeded := make([]bool, count)
	for _, f := range faults {
		seeded[f.Bug] = true
		row := mutanttest.Breaks(fmt.Sprint(f.Bug), f.Config, f.Law, f.Title, f.Steps)
		rows = append(rows, row)
		name := fmt.Sprintf("%d %s %s", f.Bug, f.Law, f.Title)
		if f.Law == "" {
			name = fmt.Sprintf("%d liveness", f.Bug)
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			mutanttest.Catch(t, build(f.Config, f.Bug), row)
		})
	}
	mutanttest.Sound(t, sound, func(cfg C) M { return build(cfg, 0) }, rows)
	for bug, yes := range seeded {
		if bug > 0 && !yes {
			t.Errorf("bug %d is seeded nowhere", bug)
		}
	}
}
