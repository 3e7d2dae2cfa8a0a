package llmmodel

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
)

// A Fault is one way in which a stream departs from its format. It holds nothing of the answer, so it can be shown to anybody.
type Fault struct {
	Kind  Kind
	Level Level
	// Event is the type of the event, or of the one that is missing. Chunks of chat completions have none.
	Event string
	// Field is the path of the field in the event's JSON, with [] for any element of a list.
	Field string
	// Detail is what its Kind says.
	Detail string
	// Part is the part of the answer that the reader could not restore.
	Part Part
	// At is the number of the event that shows the fault, from 0. At the end of the stream it is the number of events.
	At int
}

// Name returns the field, or else the event, that the fault concerns; empty if it concerns neither.
func (f Fault) Name() string { return cmp.Or(f.Field, f.Event) }

// A Level says whom a fault hurts.
type Level int

// The levels.
const (
	// Remark: a schema asks for it, and clients have no use for it.
	Remark Level = iota + 1
	// Deviates: the documentation or one SDK asks for it, but the SDKs still get the answer.
	Deviates
	// Breaks: an SDK raises an error, or assembles another answer.
	Breaks
)

// A Kind classifies a fault.
type Kind int

// The kinds.
const (
	// NotJSON: the data is no JSON object, or the Field does not add up to JSON.
	NotJSON Kind = iota + 1
	// Unnamed: the event has no event field.
	Unnamed
	// Misnamed: the event field differs from the type in the data.
	Misnamed
	// UnknownEvent: the format has no event of this type.
	UnknownEvent
	// MissingEvent: Event has not come when it was due.
	MissingEvent
	// RepeatedEvent: Event has come before, and may come only once.
	RepeatedEvent
	// LateEvent: it follows Detail, which should have been the last of its kind.
	LateEvent
	// Omitted: the Field is absent, null, or an empty name or id.
	Omitted
	// Miscased: the Field is there as Detail, in other letter case.
	Miscased
	// WrongType: the Field is not of the JSON type in Detail.
	WrongType
	// WrongValue: the Field has a value that the format does not have there. Detail, if any, is the only right one.
	WrongValue
	// WrongIndex: the Field does not count from 0 without gaps.
	WrongIndex
	// Shared: two calls or items have the same value in the Field. Detail, if any, is the type of the later block.
	Shared
	// Repeated: the Field comes again in a later chunk, and Python's SDK joins the two.
	Repeated
	// Erased: a later event lacks the Field or has null there, which an SDK takes for its new value.
	Erased
	// Inconsistent: the Field differs from what earlier events have said.
	Inconsistent
	// NotIncreasing: the Field is not greater than in the event before.
	NotIncreasing
	// LoneSurrogate: the Field has half of a UTF-16 surrogate pair. Python does not join two halves, and cannot encode one.
	LoneSurrogate
	// Unopened: Event closes a text, and none is open.
	Unopened
)

// Derails reports whether a reader has to guess, from the fault on, where events belong. Later faults may then be its consequences.
func (f Fault) Derails() bool {
	return f.Level == Breaks && slices.Contains([]Kind{NotJSON, MissingEvent, RepeatedEvent, LateEvent, WrongIndex, Shared, Inconsistent, Unopened}, f.Kind)
}

// Values returns what the data of an event has in the fault's field, each value as JSON.
func (f Fault) Values(data string) (texts []string) {
	values := make([]any, 1)
	if json.Unmarshal([]byte(data), &values[0]) != nil {
		return nil
	}
	for step := range strings.SplitSeq(f.Field, ".") {
		key, isList := strings.CutSuffix(step, "[]")
		var next []any
		for _, v := range values {
			members, _ := v.(map[string]any)
			member, found := members[key]
			if list, _ := member.([]any); isList {
				next = append(next, list...)
			} else if found {
				next = append(next, member)
			}
		}
		values = next
	}
	for _, v := range values {
		texts = append(texts, encode(v))
	}
	return texts
}
