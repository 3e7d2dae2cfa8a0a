package property

import (
	"fmt"
	"math/rand"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// The kinds of move in a generated history.
const (
	MoveWant    = "want"    // a tab subscribes to a topic, or unsubscribes if it is subscribed
	movePublish = "publish" // the application of a tab publishes
	MoveServer  = "server"  // the server publishes
	MoveDeliver = "deliver" // the oldest frame between one sender and receiver is delivered
	moveLose    = "lose"    // like deliver, but the frame is dropped
	moveDrain   = "drain"   // all frames are delivered
	MovePass    = "pass"    // the clock advances
	moveHide    = "hide"    // a tab gets pagehide, or pageshow if it is suspended
	moveLook    = "look"    // a page's visibility toggles
	MoveFreeze  = "freeze"  // a tab freezes or thaws
	moveCrash   = "crash"   // a tab crashes, and a new one replaces it
	moveBreak   = "break"   // a tab's transport fails
	MoveRefuse  = "refuse"  // the storage rejects a tab's next writes
	MoveSync    = "sync"    // the next writes of other tabs become visible to a tab
	MoveFinish  = "finish"  // all faults end, and the cluster gets time to recover
)

const (
	moveTabs   = 3
	moveTopics = 2
)

// A Move is one command of a generated history: a plain value, chosen before anything is played, so that a history can be shrunk, saved
// and played again.
type Move struct {
	Op    string `json:"op"`
	Tab   int    `json:"tab,omitempty"`   // index of the tab, from 0
	Topic int    `json:"topic,omitempty"` // index of the topic, from 0
	Pick  int    `json:"pick,omitempty"`  // the frame's index for deliver and lose; the number of writes for refuse and sync (0 syncs all)
	MS    int64  `json:"ms,omitempty"`
}

// String describes the move in a few words.
func (m Move) String() string {
	switch m.Op {
	case MoveWant, movePublish:
		return fmt.Sprintf("%s: %s topic %d", driver.TabName(m.Tab), m.Op, m.Topic)
	case MoveServer:
		return fmt.Sprintf("the server publishes topic %d", m.Topic)
	case MoveDeliver, moveLose:
		return fmt.Sprintf("%s frame %d", m.Op, m.Pick)
	case MovePass:
		return fmt.Sprintf("%d ms pass", m.MS)
	case moveHide, moveLook, MoveFreeze, moveCrash, moveBreak:
		return driver.TabName(m.Tab) + ": " + m.Op
	case MoveRefuse:
		return fmt.Sprintf("%s: the storage refuses %d writes", driver.TabName(m.Tab), m.Pick)
	case MoveSync:
		if m.Pick > 0 {
			return fmt.Sprintf("%s: sees %d writes of others", driver.TabName(m.Tab), m.Pick)
		}
		return driver.TabName(m.Tab) + ": sees all writes"
	}
	return m.Op
}

// Simpler returns smaller variants of m, for shrinking.
func (m Move) Simpler() []Move {
	if m.Pick > 0 && (m.Op != MoveRefuse || m.Pick > 1) {
		less := m
		less.Pick--
		return []Move{less}
	}
	return nil
}

// A generatorState is the generator's state: the settings of a history, and the tab states that follow from its moves without playing them. It
// is copied by value.
type generatorState struct {
	Faults bool // frames are delayed or lost, tabs freeze, writes fail; otherwise frames arrive at once
	Late   bool // a tab's writes are flushed only before its next task
	Lags   bool // other tabs' writes become visible only through sync moves, in order
	left   int  // number of moves still to generate
	away   [moveTabs]bool
	asleep [moveTabs]bool
	ended  bool
}

// String describes the faults that the history may contain.
func (s generatorState) String() string {
	switch {
	case s.Late:
		return "three tabs with every fault, whose writes come late"
	case s.Lags:
		return "three tabs with every fault, whose views stay behind"
	case s.Faults:
		return "three tabs with every fault"
	}
	return "three tabs whose frames arrive at once"
}

// Allows reports whether m is a valid move in s.
func (s generatorState) Allows(m Move) bool {
	if s.ended || m.Tab < 0 || m.Tab >= moveTabs || m.Topic < 0 || m.Topic >= moveTopics || m.Pick < 0 || m.Pick > 8 {
		return false
	}
	switch m.Op {
	case MoveWant, movePublish, moveCrash, moveLook, moveBreak:
		return !s.asleep[m.Tab] && (!s.away[m.Tab] || m.Op == MoveWant || m.Op == moveCrash)
	case moveHide:
		return !s.asleep[m.Tab]
	case MoveServer, MoveFinish:
		return true
	case MovePass:
		return m.MS > 0 && m.MS <= 2*driver.TTL
	case MoveDeliver, moveLose, moveDrain:
		return s.Faults
	case MoveFreeze:
		return s.Faults && !s.away[m.Tab]
	case MoveRefuse:
		return s.Faults && m.Pick > 0 && !s.asleep[m.Tab]
	case MoveSync:
		return s.Lags
	}
	return false
}

// After returns the generator's state after move m.
func (s generatorState) After(m Move) generatorState {
	s.left--
	switch m.Op {
	case moveHide:
		s.away[m.Tab] = !s.away[m.Tab]
	case MoveFreeze:
		s.asleep[m.Tab] = !s.asleep[m.Tab]
	case moveCrash:
		s.away[m.Tab] = false
	case MoveFinish:
		s.ended = true
	}
	return s
}

// Draw returns a random move that is valid in s. The last move of a history is always MoveFinish.
func (s generatorState) Draw(r *rand.Rand) Move {
	if s.left == 1 {
		return Move{Op: MoveFinish}
	}
	if s.Lags && r.Intn(6) == 0 {
		return Move{Op: MoveSync, Tab: r.Intn(moveTabs), Pick: r.Intn(4)}
	}
	for {
		if m := drawTabMove(r); s.Allows(m) {
			return m
		}
	}
}

// drawTabMove returns a random move, which may be invalid in the generator's current state.
func drawTabMove(r *rand.Rand) Move {
	tab, topic := r.Intn(moveTabs), r.Intn(moveTopics)
	switch n := r.Intn(100); {
	case n < 25:
		return Move{Op: MoveWant, Tab: tab, Topic: topic}
	case n < 29:
		return Move{Op: movePublish, Tab: tab, Topic: topic}
	case n < 36:
		return Move{Op: MoveServer, Topic: topic}
	case n < 56:
		return Move{Op: MoveDeliver, Pick: r.Intn(4)}
	case n < 60:
		return Move{Op: moveLose, Pick: r.Intn(4)}
	case n < 65:
		return Move{Op: moveDrain}
	case n < 77:
		return Move{Op: MovePass, MS: []int64{1, 50, 1000, driver.Heartbeat, driver.Heartbeat, driver.TTL, driver.TTL + 1}[r.Intn(7)]}
	case n < 84:
		return Move{Op: moveHide, Tab: tab}
	case n < 87:
		return Move{Op: moveLook, Tab: tab}
	case n < 91:
		return Move{Op: MoveFreeze, Tab: tab}
	case n < 94:
		return Move{Op: moveCrash, Tab: tab}
	case n < 97:
		return Move{Op: moveBreak, Tab: tab}
	}
	return Move{Op: MoveRefuse, Tab: tab, Pick: 1 + r.Intn(3)}
}
