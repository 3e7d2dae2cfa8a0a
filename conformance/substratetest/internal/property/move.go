package property

import (
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// The kinds of moves.
const (
	MoveCall    = "call"    // the node's application makes a send or a req
	moveQueue   = "queue"   // the peer queues a send or a req
	moveHear    = "hear"    // the node receives frames in transit
	moveTell    = "tell"    // the peer receives frames in transit
	moveWork    = "work"    // the application handles a delivery
	moveLose    = "lose"    // a frame is lost
	moveTwice   = "twice"   // a frame is duplicated
	moveSwap    = "swap"    // a frame is overtaken by the next
	moveEarly   = "early"   // the peer sends an op before the previous one is acked
	moveDrop    = "drop"    // the connection ends
	MoveConnect = "connect" // a new connection starts
	MoveDie     = "die"     // the process of the node is killed
	MoveRefuse  = "refuse"  // the store refuses commits
	MovePass    = "pass"    // time passes
	MoveFinish  = "finish"  // the faults stop, and the final checks run
)

// nodeSlots is the number of objects that a sequence uses.
const nodeSlots = 2

// mostDays bounds the duration of a sequence, so that no row or ledger entry expires.
const mostDays = 5

// A Move is one command of a generated run: a plain value, chosen before anything is played, so that a sequence can be shrunk, saved
// and played again.
type Move struct {
	Op    string `json:"op"`
	Obj   int    `json:"obj,omitempty"`   // index of the object, from 0
	Verb  string `json:"verb,omitempty"`  // send or req
	Count int    `json:"count,omitempty"` // depending on the move: frames to deliver, commits that still succeed, or how far ahead to send
	Times int    `json:"times,omitempty"` // commits that fail
	Back  bool   `json:"back,omitempty"`  // affect a frame in transit to the peer, not to the node
	MS    int64  `json:"ms,omitempty"`
}

// String describes the move briefly.
func (m Move) String() string {
	switch m.Op {
	case MoveCall:
		return fmt.Sprintf("the node: %s on object %d", m.Verb, m.Obj)
	case moveQueue:
		return fmt.Sprintf("the peer: %s on object %d", m.Verb, m.Obj)
	case moveHear, moveTell:
		return fmt.Sprintf("%s %d", m.Op, m.Count)
	case moveLose, moveTwice, moveSwap:
		if m.Back {
			return m.Op + " on the way to the peer"
		}
		return m.Op + " on the way to the node"
	case moveEarly:
		return fmt.Sprintf("the peer sends %d ahead on object %d", m.Count, m.Obj)
	case MoveRefuse:
		return fmt.Sprintf("after %d commits %d are refused", m.Count, m.Times)
	case MovePass:
		return fmt.Sprintf("%d ms pass", m.MS)
	}
	return m.Op
}

// Simpler returns smaller variants of m, for shrinking.
func (m Move) Simpler() []Move {
	var out []Move
	if m.Count > 1 {
		less := m
		less.Count--
		out = append(out, less)
	}
	if m.Times > 1 {
		less := m
		less.Times--
		out = append(out, less)
	}
	if m.Verb == "req" {
		send := m
		send.Verb = "send"
		out = append(out, send)
	}
	return out
}

// A nodeGenState is the generator's state: what is known about a sequence without running it. It is a plain value.
type nodeGenState struct {
	Dies, Early bool
	left        int // moves still to come
	days        int
	ended       bool
}

// String describes the scenario.
func (s nodeGenState) String() string {
	if s.Dies {
		return "a process that may die"
	}
	return "a peer that sends ahead"
}

// Allows reports whether m is valid in s.
func (s nodeGenState) Allows(m Move) bool {
	if s.ended || m.Obj < 0 || m.Obj >= nodeSlots || m.Count < 0 || m.Count > 8 {
		return false
	}
	switch m.Op {
	case MoveCall, moveQueue:
		return m.Verb == "send" || m.Verb == "req"
	case moveHear, moveTell:
		return m.Count >= 1
	case moveWork, moveLose, moveTwice, moveSwap, moveDrop, MoveConnect, MoveFinish:
		return true
	case moveEarly:
		// Never combined with crashes: a restarted receiver accepts any seq as the next one (SUBSTRATE-SEQ-010).
		return s.Early && m.Count >= 1
	case MoveDie:
		return s.Dies
	case MoveRefuse:
		return m.Times >= 0 && m.Times <= 4
	case MovePass:
		return m.MS > 0 && (m.MS < driver.Day || m.MS == driver.Day && s.days < mostDays)
	}
	return false
}

// After returns the generator's state after m.
func (s nodeGenState) After(m Move) nodeGenState {
	s.left--
	switch {
	case m.Op == MoveFinish:
		s.ended = true
	case m.Op == MovePass && m.MS == driver.Day:
		s.days++
	}
	return s
}

// Draw returns a random move that is valid in s. The last move of a sequence is MoveFinish.
func (s nodeGenState) Draw(r *rand.Rand) Move {
	if s.left == 1 {
		return Move{Op: MoveFinish}
	}
	for {
		if m := drawNodeMove(r); s.Allows(m) {
			return m
		}
	}
}

// drawNodeMove returns a random move, which may be invalid.
func drawNodeMove(r *rand.Rand) Move {
	obj, verb := r.Intn(nodeSlots), []string{"send", "send", "req"}[r.Intn(3)]
	switch n := r.Intn(100); {
	case n < 14:
		return Move{Op: MoveCall, Obj: obj, Verb: verb}
	case n < 28:
		return Move{Op: moveQueue, Obj: obj, Verb: verb}
	case n < 46:
		return Move{Op: moveHear, Count: 1 + r.Intn(4)}
	case n < 60:
		return Move{Op: moveTell, Count: 1 + r.Intn(4)}
	case n < 70:
		return Move{Op: moveWork}
	case n < 78:
		return Move{Op: []string{moveLose, moveTwice, moveSwap}[r.Intn(3)], Back: r.Intn(2) == 0}
	case n < 83:
		return Move{Op: moveEarly, Obj: obj, Count: 1 + r.Intn(2)}
	case n < 88:
		return Move{Op: MoveConnect}
	case n < 90:
		return Move{Op: moveDrop}
	case n < 94:
		return Move{Op: MoveDie}
	case n < 97:
		return Move{Op: MoveRefuse, Count: r.Intn(3), Times: r.Intn(4)}
	}
	return Move{Op: MovePass, MS: []int64{1_000, 10_000, 30_001, 61_000, driver.Day}[r.Intn(5)]}
}
