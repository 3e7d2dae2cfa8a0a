package fuzz

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/model/databusmodel"

	"github.com/assay/assay/spec/testtier"
)

// databusSteps bounds a walk. Every step moves the clock of the reference by a millisecond, which must not add up to a second.
const databusSteps = 60

// leastCompared is about two thirds of the steps that two walks through each scope compare. The rig cannot play some scopes.
const leastCompared = 2000

// setupOf returns what the tabs of a scope begin with, or false if the tabs of the rig cannot do what happens in it.
func setupOf(c *databusmodel.Config) (s raceSetup, ok bool) {
	// A leave is one task, a second is longer than all steps of a walk, and all tabs see one storage.
	if c.Split || c.Fine || c.Lag > 0 {
		return s, false
	}
	s = raceSetup{tabs: int(c.Tabs), tabIDs: map[string]string{}, lossy: c.LossyClose, late: c.Late}
	name := func(i uint8) string { return string(rune('A' + i)) }
	for i := range c.Tabs {
		s.tabIDs[name(i)] = name(c.TabIDs[i])
		if c.Absent&(1<<i) != 0 {
			s.absent = name(i)
		}
	}
	for _, a := range c.Setup {
		s.first = append(s.first, a.String())
	}
	return s, true
}

// walkDatabus takes one random way through a scope on both sides. It ends where the two speak of different things, with an error that is
// apart.
func walkDatabus(w *databusWalk, rng *rand.Rand) (steps int, err error) {
	for ; steps < databusSteps; steps++ {
		actions := w.possible()
		if len(actions) == 0 {
			break
		}
		if _, err := w.take(actions[rng.IntN(len(actions))]); err != nil {
			return steps, err
		}
	}
	return steps, nil
}

// roles returns the role of each worker.
func (r *raceRig) roles() string {
	var roles []string
	for _, t := range r.tabs {
		roles = append(roles, string(t.c.Snapshot().Self.Role))
	}
	return fmt.Sprint(roles)
}

// stepDatabus takes so many walks through a scope, and returns the first difference between the machine and the reference with these rules.
// It compares no steps if the tabs of the rig cannot do what happens in the scope.
func stepDatabus(t *testing.T, cfg databusmodel.Config, rules cluster.Rules, walks uint64) (compared int, differs error) {
	t.Helper()
	m, err := databusmodel.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	for seed := range walks {
		w, ok, err := enterDatabus(m, rules)
		if err != nil {
			t.Fatal(err)
		}
		if !ok {
			return 0, nil
		}
		steps, err := walkDatabus(w, rand.New(rand.NewPCG(seed, 0)))
		if compared += steps; err != nil && !apart(err) {
			return compared, fmt.Errorf("seed %d, %q: %w", seed, w.way, err)
		}
	}
	return compared, nil
}

// TestDatabusLockstepSwitches: model and reference agree on the switches that no adapter can select, each added to the documented and to the fenced
// version. Generations in CONTROL, and routes that wait for their owner to delete them, are repairs that the machine alone has, to show
// that they are none (see package databusmodel).
func TestDatabusLockstepSwitches(t *testing.T) {
	testtier.Long(t)
	for _, c := range databusSwitches() {
		for _, fenced := range []bool{false, true} {
			m, rules := databusmodel.V010(), cluster.V010()
			if fenced {
				m, rules = databusmodel.Fenced(), cluster.Fenced()
			}
			c.machine(&m)
			c.reference(&rules)
			compared := 0
			for _, scope := range databusmodel.FencedScopes() {
				scope.Config.Rules = m
				steps, differs := stepDatabus(t, scope.Config, rules, 2)
				if compared += steps; differs != nil {
					t.Errorf("%s, fenced %t, %s: %v", c.name, fenced, scope.Name, differs)
				}
			}
			if compared < leastCompared {
				t.Errorf("%s, fenced %t: only %d steps were compared", c.name, fenced, compared)
			}
		}
	}
}
