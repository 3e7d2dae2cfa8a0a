// Package lockstep steps a node and [substratemodel.Node] together through the adapter. The model plays the node's peer, so every
// difference is the node's own.
package lockstep

import (
	"encoding/json"
	"math/rand"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/model/substratemodel"
)

// A generator is one mix of moves.
type generator struct {
	name, title string
	// weights says how likely each kind of move is. Others are never drawn.
	weights map[string]int
	setup   func(*rand.Rand) setup
}

var generators = []generator{
	{
		name: "sequence", title: "the node follows the model through gaps, resyncs and the edge of the window",
		weights: map[string]int{
			opArrive: 8, opTell: 5, opCall: 4, opHandle: 8, opConnect: 30, opSend: 22, opCopy: 6, opWait: 14, opBase: 4, opLose: 3, opOvertake: 3,
			opDisconnect: 2, opTakeover: 1, opRestart: 2, opPeerRestart: 2, opOtherObject: 1, opOpen: 2, opClose: 1,
		},
		setup: func(r *rand.Rand) setup {
			return setup{
				Script: script(r, "send", "send", "send", "req"), Flight: oneOf[uint8](r, 0, 2, 4), Volatile: r.Intn(2) == 0,
				Window: oneOf[uint8](r, 0, 0, 2, 3), Bodies: oneOf[uint8](r, 0, 0, 0, 1, 2),
			}
		},
	},
	{
		name: "dedupe", title: "the node follows the model through duplicates, restarts, denials and days",
		weights: map[string]int{
			opArrive: 16, opTell: 10, opCall: 10, opHandle: 8, opConnect: 30, opSend: 6, opCopy: 16, opCopyElsewhere: 2, opCopyEarlier: 2, opWait: 8,
			opDisconnect: 2, opRestart: 6, opPeerRestart: 2, opDeny: 4, opClose: 1, opOpen: 2, opOtherPeer: 1, opArriveFails: 2,
		},
		setup: func(r *rand.Rand) setup {
			return setup{Script: script(r, "send", "send", "req", "close", "open"), Volatile: r.Intn(2) == 0}
		},
	},
	{
		name: "outbox", title: "the node follows the model as a sender whose frames are lost, refused and asked for again",
		weights: map[string]int{
			opArrive: 16, opTell: 14, opCall: 16, opHandle: 8, opConnect: 30, opWait: 8, opResync: 8, opLose: 2, opTellFails: 3, opCallFails: 2, opDeny: 3,
			opStaleAck: 2, opDisconnect: 2, opTakeover: 2, opArriveOld: 6, opRestart: 3, opOtherObject: 1, opAsk: 3, opCopy: 1,
		},
		setup: func(r *rand.Rand) setup {
			return setup{Calls: true, Script: script(r, "send", "send", "req"), Fails: r.Intn(4) == 0, Asks: true, Outbox: oneOf[uint8](r, 0, 0, 0, 1, 2)}
		},
	},
	{
		name: "objects", title: "the node follows the model while both sides open, close and fill one object",
		weights: map[string]int{
			opArrive: 20, opTell: 20, opCall: 14, opHandle: 12, opConnect: 30, opOpen: 6, opClose: 4, opAsk: 8, opWait: 3, opLose: 1, opOvertake: 2, opCopy: 3,
			opPeerResend: 2, opDeny: 1, opDisconnect: 1, opTakeover: 1, opArriveOld: 6, opRestart: 2, opPeerRestart: 1, opArriveFails: 1, opTellFails: 1,
		},
		setup: func(r *rand.Rand) setup {
			s := setup{
				Calls: r.Intn(2) == 0, Script: script(r, "send", "req", "req", "open", "close"), Unopened: r.Intn(2) == 0, Fails: r.Intn(3) == 0,
				Asks: r.Intn(3) == 0, Inbox: oneOf[uint8](r, 0, 0, 1, 2), Outbox: oneOf[uint8](r, 0, 0, 1, 2),
			}
			if s.Unopened {
				s.Script[0] = oneOf(r, "open", "open", "send")
			}
			return s
		},
	},
}

func oneOf[V any](r *rand.Rand, choices ...V) V { return choices[r.Intn(len(choices))] }

// script returns an open and as many further calls as the model has room for.
func script(r *rand.Rand, verbs ...string) []string {
	calls := []string{substratemodel.KindOpen.String()}
	for range 4 {
		calls = append(calls, oneOf(r, verbs...))
	}
	return calls
}

// Cases returns the generators.
func Cases() (cases []conformance.Case) {
	for _, g := range generators {
		c := driver.Case("model/"+g.name, g.title, laws(), nil, func(t *driver.T) { g.campaign(t).Judge(t.T) })
		c.Explores = true
		cases = append(cases, c)
	}
	return cases
}

// steps is a sequence as a replay file stores it.
type steps struct {
	Setup setup  `json:"setup"`
	Moves []move `json:"moves"`
}

func (g generator) campaign(t *driver.T) sequence.Campaign[scene, move] {
	var deck []string
	for _, op := range supportedOps(t) {
		deck = append(deck, slices.Repeat([]string{op}, g.weights[op])...)
	}
	return sequence.Campaign[scene, move]{
		Runs: 40, Shortest: 12, Longest: 50, Shrinks: 100, Share: 0.4,
		Transitions: transitions(g.name, deck, !lacks(t, driver.Lowered)),
		Begin: func(r *rand.Rand, _ int) scene {
			drawn := g.setup(r)
			if lacks(t, driver.Lowered) {
				drawn.Window, drawn.Bodies, drawn.Inbox, drawn.Outbox = 0, 0, 0, 0
			}
			s, err := newScene(drawn, deck)
			if err != nil {
				panic(err) // a generator draws only valid setups
			}
			return s
		},
		Open: func(s scene) sequence.Play[move] { return open(t, s) },
		Save: func(s sequence.Sequence[scene, move]) any { return steps{s.Begin.setup, s.Moves} },
		Load: func(raw json.RawMessage) (s sequence.Sequence[scene, move], err error) {
			var saved steps
			if err := json.Unmarshal(raw, &saved); err != nil {
				return s, err
			}
			s.Moves = saved.Moves
			s.Begin, err = newScene(saved.Setup, supportedOps(t))
			return s, err
		},
	}
}

// lacks reports whether the adapter or the profile declares an option unsupported.
func lacks(t *driver.T, option string) bool {
	_, declared := t.Profile().Unsupported[option]
	return declared || t.Lacks(option)
}
