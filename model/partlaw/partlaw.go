// Package partlaw holds what the models of the four parts share: the ids of the laws in spec/parts.yaml, and the form of a violation.
// The models are replaymodel, queuemodel, sequencemodel and dedupemodel.
//
// This package serves those models and package partstest. Users need it only to call such a model directly.
//
// A part may do more than it promises, so these models do not predict answers. Each is told a call with its answer, and says whether
// the contract allows that. After a violation a model's state means nothing.
package partlaw

import (
	"fmt"
	"strings"
)

// The laws of spec/parts.yaml.
const (
	ReplayExact = "PARTS-REPLAY-001"
	ReplayGap   = "PARTS-REPLAY-002"
	ReplayIDs   = "PARTS-REPLAY-003"

	QueueDelivery  = "PARTS-QUEUE-001"
	QueuePolicy    = "PARTS-QUEUE-002"
	QueueIsolation = "PARTS-QUEUE-003"
	QueueLeaving   = "PARTS-QUEUE-004"

	SequenceOrder     = "PARTS-SEQ-001"
	SequenceDuplicate = "PARTS-SEQ-002"
	SequenceWindow    = "PARTS-SEQ-003"

	DedupeRepeat   = "PARTS-DEDUPE-001"
	DedupeDistinct = "PARTS-DEDUPE-002"
	DedupeExpiry   = "PARTS-DEDUPE-003"
	DedupeReopen   = "PARTS-DEDUPE-004"

	CallReturns      = "PARTS-CALL-001"
	CallLinearizable = "PARTS-CALL-002"

	Bounded = "PARTS-BOUND-001"
)

// A Fault is a kind of wrong behaviour. Its ID does not depend on the calls that showed it.
type Fault struct {
	ID       string
	Law      string
	Headline string // could be the title of a bug report
}

// A Violation is an answer that a contract does not allow.
type Violation struct {
	Fault
	Expected, Seen string
}

// With returns a violation of this kind.
func (f Fault) With(expected, seen string) *Violation { return &Violation{f, expected, seen} }

// Reached is the set of laws whose situation has occurred. No other law has been tested.
type Reached map[string]bool

// List quotes items for a message. It leaves out the middle of a long list and the end of a long item.
func List(items ...string) string {
	if len(items) == 0 {
		return "nothing"
	}
	if len(items) > 8 {
		return fmt.Sprintf("%s … %s (%d in all)", List(items[:3]...), List(items[len(items)-3:]...), len(items))
	}
	quoted := make([]string, len(items))
	for i, item := range items {
		quoted[i] = fmt.Sprintf("%.40q", item)
		if len(item) > 40 {
			quoted[i] += fmt.Sprintf(" (%d bytes)", len(item))
		}
	}
	return strings.Join(quoted, ", ")
}
