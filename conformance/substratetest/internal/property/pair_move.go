package property

import (
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// moveRefuseIt is like moveWork, but the application rejects an open or fails a req.
const moveRefuseIt = "refuse-it"

// A pairMove is one command of a generated run of two nodes.
type pairMove struct {
	Op    string `json:"op"`
	Side  int    `json:"side,omitempty"`
	Obj   int    `json:"obj,omitempty"`
	Verb  string `json:"verb,omitempty"`
	Count int    `json:"count,omitempty"`
	MS    int64  `json:"ms,omitempty"`
}

// String describes the move briefly.
func (m pairMove) String() string {
	side := [2]string{"left", "right"}[m.Side&1]
	switch m.Op {
	case MoveCall:
		return fmt.Sprintf("%s: %s on object %d", side, m.Verb, m.Obj)
	case moveHear:
		return fmt.Sprintf("%s hears %d", side, m.Count)
	case moveWork, moveRefuseIt, MoveDie, moveLose, moveTwice, moveSwap:
		return side + ": " + m.Op
	case MovePass:
		return fmt.Sprintf("%d ms pass", m.MS)
	}
	return m.Op
}

// Simpler returns smaller variants of m, for shrinking.
func (m pairMove) Simpler() []pairMove {
	if m.Count > 1 {
		m.Count--
		return []pairMove{m}
	}
	return nil
}

// A pairGenState is the generator's state for a sequence of pairMoves. It is a plain value.
type pairGenState struct {
	Dies  bool
	left  int
	ended bool
}

// String describes the scenario.
func (s pairGenState) String() string {
	if s.Dies {
		return "two nodes that may die"
	}
	return "two nodes"
}

// Allows reports whether m is valid in s.
func (s pairGenState) Allows(m pairMove) bool {
	if s.ended || m.Side < 0 || m.Side > 1 || m.Obj < 0 || m.Obj >= nodeSlots || m.Count < 0 || m.Count > 8 {
		return false
	}
	switch m.Op {
	case MoveCall:
		return m.Verb == "open" || m.Verb == "send" || m.Verb == "req" || m.Verb == "close"
	case moveHear:
		return m.Count >= 1
	case moveWork, moveRefuseIt, moveLose, moveTwice, moveSwap, moveDrop, MoveConnect, MoveFinish:
		return true
	case MoveDie:
		return s.Dies
	case MovePass:
		return m.MS > 0 && m.MS < driver.Day
	}
	return false
}

// After returns the generator's state after m.
func (s pairGenState) After(m pairMove) pairGenState {
	s.left--
	s.ended = m.Op == MoveFinish
	return s
}

// Draw returns a random move that is valid in s. The last move of a sequence is MoveFinish.
func (s pairGenState) Draw(r *rand.Rand) pairMove {
	if s.left == 1 {
		return pairMove{Op: MoveFinish}
	}
	for {
		if m := drawPairMove(r); s.Allows(m) {
			return m
		}
	}
}

// drawPairMove returns a random move, which may be invalid.
func drawPairMove(r *rand.Rand) pairMove {
	m := pairMove{Side: r.Intn(2)}
	switch n := r.Intn(100); {
	case n < 40:
		// Three calls in four use object 0, so that the two sides often conflict.
		m.Op, m.Obj, m.Verb = MoveCall, r.Intn(4)/3, []string{"open", "open", "open", "send", "req", "close", "close"}[r.Intn(7)]
	case n < 72:
		m.Op, m.Count = moveHear, 1+r.Intn(3)
	case n < 84:
		m.Op = moveWork
	case n < 88:
		m.Op = moveRefuseIt
	case n < 90:
		m.Op = []string{moveLose, moveTwice, moveSwap}[r.Intn(3)]
	case n < 92:
		m.Op = MoveConnect
	case n < 94:
		m.Op = moveDrop
	case n < 97:
		m.Op = MoveDie
	default:
		m.Op, m.MS = MovePass, []int64{1_000, 10_000, 30_001, 61_000}[r.Intn(4)]
	}
	return m
}

// Play performs one move. A move with nothing to act on does nothing.
func (r *pairRun) Play(m pairMove) *conformance.Break {
	s := r.sides[m.Side]
	switch m.Op {
	case MoveCall:
		r.call(m.Side, m.Verb, r.objs[m.Obj])
	case moveHear:
		for range m.Count {
			if len(s.wire) > 0 {
				r.hear(m.Side)
			}
		}
	case moveWork, moveRefuseIt:
		if len(s.given) > 0 {
			r.work(m.Side, m.Op == moveRefuseIt)
		}
	case moveLose, moveTwice, moveSwap:
		s.wire = applyNetworkFault(m.Op, s.wire)
	case moveDrop:
		r.disconnect()
	case MoveConnect:
		r.connect()
	case MoveDie:
		r.die(m.Side)
	case MovePass:
		for i, s := range r.sides {
			r.absorb(i, s.Advance(m.MS))
		}
	case MoveFinish:
		r.quiet()
		r.finish()
	}
	return r.broke
}

// applyNetworkFault loses, duplicates or delays the first frame in transit.
func applyNetworkFault(op string, q []*wire.Frame) []*wire.Frame {
	switch {
	case len(q) == 0:
	case op == moveLose:
		return q[1:]
	case op == moveTwice:
		return append(q, q[0])
	case op == moveSwap && len(q) > 1:
		q[0], q[1] = q[1], q[0]
	}
	return q
}
