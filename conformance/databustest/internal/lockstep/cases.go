// Package lockstep steps the tabs of a data bus and [databusmodel.Cluster] together through the adapter. After each step the storage, the
// subscriptions at the server, the posted frames and the handler calls must be those of a state that the model allows.
package lockstep

import (
	"encoding/json"
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Cases returns the generators.
func Cases() []conformance.Case {
	build := func(name, title string, late bool, options []string) conformance.Case {
		c := driver.Case("model/"+name, title, laws(), options, func(t *driver.T) { campaign(t, late).Judge(t.T) })
		c.Explores = true
		return c
	}
	return []conformance.Case{
		build("tabs", "the tabs follow the model through lost frames, handoffs, freezes and crashes", false, nil),
		build("late-writes", "the tabs follow the model while others act between a task and its flush", true, suitedef.Needs(driver.ManualFlush)),
	}
}

// steps is a sequence as a replay file stores it.
type steps struct {
	Setup scene  `json:"setup"`
	Moves []move `json:"moves"`
}

func campaign(t *driver.T, late bool) sequence.Campaign[scene, move] {
	_, absent := t.Hello.Options[driver.Freezes]
	_, declared := t.Profile().Unsupported[driver.Freezes]
	freezes := !absent && !declared
	return sequence.Campaign[scene, move]{
		Runs: 25, Shortest: 20, Longest: 90, Shrinks: 100, Share: 0.4,
		Transitions: transitions(t.Version(), late, freezes),
		Begin: func(r *rand.Rand, _ int) scene {
			return scene{Tabs: uint8(2 + r.Intn(maxTabs-1)), Topics: uint8(1 + r.Intn(len(topics))), late: late, freezes: freezes}
		},
		Open: func(s scene) sequence.Play[move] { return open(t, s) },
		Save: func(s sequence.Sequence[scene, move]) any { return steps{s.Begin, s.Moves} },
		Load: func(raw json.RawMessage) (s sequence.Sequence[scene, move], err error) {
			saved := steps{Setup: scene{late: late, freezes: freezes}}
			if err := json.Unmarshal(raw, &saved); err != nil {
				return s, err
			}
			s.Begin, s.Moves = saved.Setup, saved.Moves
			if s.Begin.Tabs < 2 || s.Begin.Tabs > maxTabs || s.Begin.Topics < 1 || int(s.Begin.Topics) > len(topics) || len(s.Moves) > maxMoves {
				return s, fmt.Errorf("a sequence has 2 to %d tabs, 1 to %d topics and at most %d moves", maxTabs, len(topics), maxMoves)
			}
			return s, nil
		},
	}
}
