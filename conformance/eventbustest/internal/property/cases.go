package property

import (
	"encoding/json"
	"fmt"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// longestBusRun is how many moves no sequence has.
const longestBusRun = 40

// Cases are runs of one bus that are generated from the run's seed, compared with the model step by step, and made as
// small as they can be when the two part.
func Cases() []conformance.Case {
	build := func(name, title string, dialects []string, f features) conformance.Case {
		return conformance.Case{
			ID: "eventbus/bus/property/" + name, Title: title, Laws: laws(f.bounds), Versions: dialects, Explores: true,
			Run: driver.Run(func(b *driver.T) { campaign(b, f).Judge(b.T) }),
		}
	}
	return []conformance.Case{
		build("resumes", "generated publishes, resumes, slow readers and departures, in lockstep with the model",
			driver.AllDialects, features{}),
		build("history", "the same with seeded history, replay budgets, wrong epoch tokens, unserialisable events and the end of the bus",
			driver.AllDialects, features{history: true}),
		build("bounds", "the same with bounds on the ring's bytes and age, retained events, canReplayFrom, closed clients and MCP apps",
			driver.SinceBounded, features{history: true, bounds: true}),
	}
}

// Steps are what a replay file keeps of a sequence.
type Steps struct {
	RingSize             int    `json:"ringSize"`
	MaxSubscribers       int    `json:"maxSubscribers,omitempty"`
	MaxQueuedBytes       int    `json:"maxQueuedBytes,omitempty"`
	ReplayBudgetBytes    int    `json:"replayBudgetBytes,omitempty"`
	MaxRingBytes         int    `json:"maxRingBytes,omitempty"`
	OversizedBytes       int    `json:"oversizedFrameThresholdBytes,omitempty"`
	MaxOversizedBytes    int    `json:"maxOversizedRingBytes,omitempty"`
	OversizedRetentionMs int    `json:"oversizedFrameRetentionMs,omitempty"`
	Moves                []Move `json:"moves"`
}

// sharedTransitions spares a fuzzer making them for each input.
func sharedTransitions(b *driver.T, f features) []sequence.Transition {
	shared := casecontext.Shared[struct {
		once sync.Once
		all  []sequence.Transition
	}](b.Context(), f)
	shared.once.Do(func() { shared.all = f.transitions() })
	return shared.all
}

func campaign(b *driver.T, f features) sequence.Campaign[busScene, Move] {
	_, seedless := b.Hello.Options[driver.Seeding]
	_, clockless := b.Hello.Options[driver.Clock]
	f.later, f.port = b.Version() != "seed", b.Port()
	f.seeds, f.waits = f.history && f.later && !seedless, f.bounds && !clockless
	return sequence.Campaign[busScene, Move]{
		Runs: 100, Shortest: 6, Longest: longestBusRun, Shrinks: 200, Share: 0.4,
		Transitions: sharedTransitions(b, f),
		Begin:       f.drawScene,
		Open:        func(s busScene) sequence.Play[Move] { return newLockstep(b, s.settings, f.waits) },
		Save: func(s sequence.Sequence[busScene, Move]) any {
			bus := s.Begin.settings
			return Steps{
				bus.RingSize, bus.MaxSubscribers, bus.MaxQueuedBytes, bus.ReplayBudgetBytes,
				bus.MaxRingBytes, bus.OversizedBytes, bus.MaxOversizedBytes, bus.OversizedRetentionMs, s.Moves,
			}
		},
		Load: func(raw json.RawMessage) (s sequence.Sequence[busScene, Move], err error) {
			var steps Steps
			if err := json.Unmarshal(raw, &steps); err != nil {
				return s, err
			}
			if steps.RingSize < 1 {
				return s, fmt.Errorf("a ring of %d", steps.RingSize)
			}
			s.Moves = steps.Moves
			s.Begin = busScene{features: f, left: len(steps.Moves), settings: driver.BusSettings{
				RingSize: steps.RingSize, MaxSubscribers: steps.MaxSubscribers, MaxQueuedBytes: steps.MaxQueuedBytes, ReplayBudgetBytes: steps.ReplayBudgetBytes,
				MaxRingBytes: steps.MaxRingBytes, OversizedBytes: steps.OversizedBytes, MaxOversizedBytes: steps.MaxOversizedBytes,
				OversizedRetentionMs: steps.OversizedRetentionMs,
			}}
			return s, nil
		},
	}
}
