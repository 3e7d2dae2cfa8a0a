package property

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// longestNodeRun bounds the number of moves in a sequence.
const longestNodeRun = 60

// Cases returns property tests of one node: sequences of frames, losses, crashes, store failures and delays, generated from the run's seed.
// Invariants are checked after every step and completion at the end. A failing sequence is shrunk.
func Cases() []conformance.Case {
	build := func(name, title string, options []string, scene nodeGenState) conformance.Case {
		c := driver.Case("property/"+name, title, invariants(), options, func(t *driver.T) { campaign(t, scene).Judge(t.T) })
		c.Explores = true
		return c
	}
	return []conformance.Case{
		build("crashes", "generated dialogues with losses, crashes, refusals and time", suitedef.Needs(driver.Refusing), nodeGenState{Dies: true}),
		build("pipelines", "generated dialogues with a peer that sends ahead, with losses, refusals and time", suitedef.Needs(driver.Refusing),
			nodeGenState{Early: true}),
	}
}

// Steps is a sequence of moves as stored in a replay file.
type Steps struct {
	Dies  bool   `json:"dies,omitempty"`
	Early bool   `json:"early,omitempty"`
	Moves []Move `json:"moves"`
}

func campaign(t *driver.T, scene nodeGenState) sequence.Campaign[nodeGenState, Move] {
	return sequence.Campaign[nodeGenState, Move]{
		Runs: 120, Shortest: 8, Longest: longestNodeRun, Shrinks: 300, Share: 0.4,
		Begin: func(_ *rand.Rand, moves int) nodeGenState {
			return nodeGenState{Dies: scene.Dies, Early: scene.Early, left: moves}
		},
		Open: func(nodeGenState) sequence.Play[Move] { return play(t) },
		Save: func(s sequence.Sequence[nodeGenState, Move]) any {
			return Steps{s.Begin.Dies, s.Begin.Early, s.Moves}
		},
		Load: func(raw json.RawMessage) (s sequence.Sequence[nodeGenState, Move], err error) {
			var steps Steps
			if err := json.Unmarshal(raw, &steps); err != nil {
				return s, err
			}
			if steps.Dies == steps.Early {
				return s, errors.New("a sequence cannot both crash the node and send ahead")
			}
			s.Begin, s.Moves = nodeGenState{Dies: steps.Dies, Early: steps.Early, left: len(steps.Moves)}, steps.Moves
			return s, nil
		},
	}
}

// A nodeRun runs one sequence on its own node, with a conforming peer and a simulated application.
type nodeRun struct {
	h    *checkedPeer
	objs [nodeSlots]*objectState
}

// play starts a sequence with two live objects, one opened by the peer and one by the node.
func play(t *driver.T) *nodeRun {
	h := newCheckedPeer(t.New(driver.Setup{Store: t.Lasting()}))
	h.connect()
	r := &nodeRun{h: h}
	r.objs[0] = h.object(t.Unique("o"), "session")
	h.queue(r.objs[0], r.objs[0].Make("open", ""))
	h.quiet()
	r.objs[1] = h.object(t.Unique("o"), "session")
	h.call("open", r.objs[1], "")
	h.quiet()
	return r
}

// Play performs one move. A move with nothing to act on does nothing.
func (r *nodeRun) Play(m Move) *conformance.Break {
	h, o := r.h, r.objs[m.Obj]
	switch m.Op {
	case MoveCall:
		h.call(m.Verb, o, fmt.Sprint(len(h.calls)))
	case moveQueue:
		h.queue(o, o.Make(m.Verb, fmt.Sprint(len(o.asked))))
	case moveHear:
		for range m.Count {
			if len(h.toNode) > 0 {
				h.deliverToNode()
			}
		}
	case moveTell:
		for range m.Count {
			if len(h.toPeer) > 0 {
				h.deliverToPeer()
			}
		}
	case moveWork:
		if len(h.given) > 0 {
			h.work()
		}
	case moveLose, moveTwice, moveSwap:
		r.wire(m)
	case moveEarly:
		if len(o.out) > 1 && h.n.Conn != "" {
			h.toNode = append(h.toNode, o.out[min(m.Count, len(o.out)-1)])
		}
	case moveDrop:
		h.disconnect()
	case MoveConnect:
		h.connect()
	case MoveDie:
		h.crash()
	case MoveRefuse:
		h.n.Refuse(m.Count, m.Times)
	case MovePass:
		h.see(h.n.Advance(m.MS))
	case MoveFinish:
		h.quiet()
		h.finish()
	}
	return h.broke
}

// wire loses, duplicates or reorders a frame in transit.
func (r *nodeRun) wire(m Move) {
	queue := &r.h.toNode
	if m.Back {
		queue = &r.h.toPeer
	}
	*queue = applyNetworkFault(m.Op, *queue)
}
