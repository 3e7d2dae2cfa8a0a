// Package sequencemodel judges a sequencer: a buffer that takes numbered messages in any order, and releases them in order.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use partstest.
package sequencemodel

import (
	"maps"
	"math"
	"math/bits"
	"slices"

	"github.com/assay/assay/model/partlaw"
)

// A Contract describes the numbers that a sequencer accepts.
type Contract struct {
	// Window is how many numbers are accepted, from the expected one on. 0 is all of them, or half if they wrap around.
	Window    int
	First     uint64
	WrapAfter uint64 // the number that is followed by 0; 0: there is none
	// HoldBack is how many of the newest messages whose turn has come may stay unreleased.
	HoldBack int
}

// Number returns the number of the message at a position, counted from 0.
func (c Contract) Number(position uint64) uint64 {
	sum, carry := bits.Add64(c.First, position, 0)
	if c.WrapAfter == 0 || c.WrapAfter == math.MaxUint64 {
		return sum
	}
	return bits.Rem64(carry, sum, c.WrapAfter+1)
}

// Accepted returns how many numbers are accepted, from the expected one on.
func (c Contract) Accepted() uint64 {
	switch {
	case c.Window > 0:
		return uint64(c.Window)
	case c.WrapAfter > 0:
		return c.WrapAfter - c.WrapAfter/2
	}
	return math.MaxUint64
}

// SurelyAccepted returns how many numbers are accepted from the first missing one on, even if the window begins at the oldest message
// that is held back. A number from there up to [Contract.Accepted] may be accepted or ignored, so the model cannot follow its push.
func (c Contract) SurelyAccepted() uint64 { return c.Accepted() - uint64(c.HoldBack) }

// A Class says what a number is to a sequencer at present.
type Class int

// The classes of numbers.
const (
	Fresh     Class = iota // within the window, and not yet seen
	Duplicate              // held, or before the expected one
	Beyond                 // after the window
)

// The faults of a sequencer.
var (
	Withheld       = partlaw.Fault{ID: "withheld", Law: partlaw.SequenceOrder, Headline: "Does not release a message whose turn has come"}
	OutOfTurn      = partlaw.Fault{ID: "out-of-turn", Law: partlaw.SequenceOrder, Headline: "Releases a message out of turn"}
	KeepsDuplicate = partlaw.Fault{ID: "duplicate", Law: partlaw.SequenceDuplicate, Headline: "Releases a duplicate"}
	Replaces       = partlaw.Fault{ID: "replaces", Law: partlaw.SequenceDuplicate, Headline: "Lets a duplicate replace the message that it holds"}
	KeepsBeyond    = partlaw.Fault{ID: "beyond", Law: partlaw.SequenceWindow, Headline: "Releases a message that came beyond its window"}
)

// These take the place of Withheld under a hold-back.
var (
	HeldTooLong = partlaw.Fault{ID: "withheld", Law: partlaw.SequenceOrder, Headline: "Holds a message back for longer than it promises"}
	HeldAtWrap  = partlaw.Fault{ID: "withheld", Law: partlaw.SequenceOrder, Headline: HeldTooLong.Headline + ", where its numbers wrap around"}
)

// A Sequencer is the history of one sequencer.
type Sequencer struct {
	Reached partlaw.Reached

	contract Contract
	turns    uint64
	held     map[uint64]string
	heldBack []string                 // have had their turn and are not yet released, oldest first
	ignored  map[string]partlaw.Fault // by data: what it would be to release that message
}

// New returns the model of a sequencer that expects c.First.
func New(c Contract) *Sequencer {
	return &Sequencer{Reached: partlaw.Reached{}, contract: c, held: map[uint64]string{}, ignored: map[string]partlaw.Fault{}}
}

// Clone returns a copy that shares only Reached with s.
func (s *Sequencer) Clone() *Sequencer {
	c := *s
	c.held, c.heldBack, c.ignored = maps.Clone(s.held), slices.Clone(s.heldBack), maps.Clone(s.ignored)
	return &c
}

// Released returns how many messages have had their turn, those that are held back included.
func (s *Sequencer) Released() uint64 { return s.turns }

// Classify returns the class of a number.
func (s *Sequencer) Classify(number uint64) Class {
	c := s.contract
	expected := c.Number(s.turns)
	if _, held := s.held[number]; held || number < expected && c.WrapAfter == 0 {
		return Duplicate
	}
	ahead := number - expected
	if number < expected {
		ahead += c.WrapAfter + 1
	}
	switch {
	case ahead < c.Accepted():
		return Fresh
	case c.WrapAfter > 0 && ahead > c.WrapAfter/2:
		return Duplicate
	}
	return Beyond
}

// Push judges what was released when a message arrived. It also returns the legal answer that is nearest to that.
func (s *Sequencer) Push(number uint64, data string, got []string) (due []string, _ *partlaw.Violation) {
	ready := append(s.heldBack, s.accept(number, data)...)
	least := max(0, len(ready)-s.contract.HoldBack)
	count := min(max(least, len(got)), len(ready))
	due, s.heldBack = ready[:count:count], ready[count:]
	if slices.Equal(got, due) {
		return due, nil
	}
	fault := s.withheld(s.turns - uint64(len(ready)-min(len(got), count)))
	for i, message := range got {
		if i < len(due) && message == due[i] {
			continue
		}
		fault = OutOfTurn
		if cause, ignored := s.ignored[message]; ignored && !slices.Contains(due, message) {
			fault = cause
		}
		if fault == Replaces && len(got) != len(due) {
			fault = KeepsDuplicate
		}
		break
	}
	expected := partlaw.List(due...)
	if len(got) < least && s.contract.HoldBack > 0 {
		expected = "at least " + expected
	}
	return due, fault.With(expected, partlaw.List(got...))
}

// withheld returns what it is to keep the message at a position for too long.
func (s *Sequencer) withheld(position uint64) partlaw.Fault {
	switch {
	case s.contract.HoldBack == 0:
		return Withheld
	case s.spansWrap(position):
		return HeldAtWrap
	}
	return HeldTooLong
}

// spansWrap reports whether the messages that have come, from a position on, reach the last number or begin just after it.
func (s *Sequencer) spansWrap(position uint64) bool {
	last, number := s.contract.WrapAfter, s.contract.Number(position)
	if last == 0 {
		return false
	}
	for held := range s.held {
		if held == last || held < number {
			return true
		}
	}
	return last-number < s.turns-position || number == 0 && position > 0
}

// waiting returns the data of the message with a number, if that has come and is not yet released.
func (s *Sequencer) waiting(number uint64) (data string, found bool) {
	oldest := s.turns - uint64(len(s.heldBack))
	for i, data := range s.heldBack {
		if s.contract.Number(oldest+uint64(i)) == number {
			return data, true
		}
	}
	data, found = s.held[number]
	return data, found
}

func (s *Sequencer) accept(number uint64, data string) (due []string) {
	switch s.Classify(number) {
	case Duplicate:
		s.Reached[partlaw.SequenceDuplicate] = true
		s.ignored[data] = KeepsDuplicate
		if first, held := s.waiting(number); held && first != data {
			s.ignored[data] = Replaces
		}
		return nil
	case Beyond:
		s.Reached[partlaw.SequenceWindow] = true
		s.ignored[data] = KeepsBeyond
		return nil
	}
	s.held[number] = data
	for {
		expected := s.contract.Number(s.turns)
		message, held := s.held[expected]
		if !held {
			break
		}
		delete(s.held, expected)
		due = append(due, message)
		s.turns++
	}
	if len(due) > 1 || s.contract.SurelyAccepted() == 1 {
		s.Reached[partlaw.SequenceOrder] = true
	}
	return due
}
