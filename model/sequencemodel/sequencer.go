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

// A Sequencer is the history of one sequencer.
type Sequencer struct {
	Reached partlaw.Reached

	contract Contract
	released uint64
	held     map[uint64]string
	ignored  map[string]partlaw.Fault // by data: what it would be to release that message
}

// New returns the model of a sequencer that expects c.First.
func New(c Contract) *Sequencer {
	return &Sequencer{Reached: partlaw.Reached{}, contract: c, held: map[uint64]string{}, ignored: map[string]partlaw.Fault{}}
}

// Clone returns a copy that shares only Reached with s.
func (s *Sequencer) Clone() *Sequencer {
	c := *s
	c.held, c.ignored = maps.Clone(s.held), maps.Clone(s.ignored)
	return &c
}

// Released returns how many messages have had their turn.
func (s *Sequencer) Released() uint64 { return s.released }

// Classify returns the class of a number.
func (s *Sequencer) Classify(number uint64) Class {
	c := s.contract
	expected := c.Number(s.released)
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

// Push judges what was released when a message arrived. It also returns what was due.
func (s *Sequencer) Push(number uint64, data string, got []string) (due []string, _ *partlaw.Violation) {
	due = s.accept(number, data)
	if slices.Equal(got, due) {
		return due, nil
	}
	fault := Withheld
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
	return due, fault.With(partlaw.List(due...), partlaw.List(got...))
}

func (s *Sequencer) accept(number uint64, data string) (due []string) {
	switch s.Classify(number) {
	case Duplicate:
		s.Reached[partlaw.SequenceDuplicate] = true
		s.ignored[data] = KeepsDuplicate
		if first, held := s.held[number]; held && first != data {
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
		expected := s.contract.Number(s.released)
		message, held := s.held[expected]
		if !held {
			break
		}
		delete(s.held, expected)
		due = append(due, message)
		s.released++
	}
	if len(due) > 1 || s.contract.Accepted() == 1 {
		s.Reached[partlaw.SequenceOrder] = true
	}
	return due
}
