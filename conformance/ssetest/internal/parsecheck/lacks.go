package parsecheck

import (
	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// Lacks are the fields that a parser is stated not to report.
type Lacks struct{ IDs, Types bool }

// strip returns an event without those fields.
func (l Lacks) strip(e ssestream.StreamEvent) ssestream.StreamEvent {
	if l.IDs {
		e.LastEventID = ""
	}
	if l.Types {
		e.Type = "message"
	}
	return e
}

// contradictedBy describes a field that is returned although it is stated to be absent. Such a statement would leave the field untested.
func (l Lacks) contradictedBy(events []ssestream.StreamEvent) *parsefuzz.Difference {
	for _, e := range events {
		d := &parsefuzz.Difference{Item: "an event"}
		switch {
		case l.IDs && e.LastEventID != "":
			d.ID, d.Field, d.Problem = "option:NoIDs", "LastEventID", "is set, although the options state NoIDs"
		case l.Types && typeOf(e) != "message":
			d.ID, d.Field, d.Problem = "option:NoTypes", "Type", "is set, although the options state NoTypes"
		default:
			continue
		}
		d.Seen, d.Notes = describe(e), []string{"Remove the option to have the field tested, or leave the field empty."}
		return d
	}
	return nil
}
