package bridge

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/impl/eventbus/reducer"
	"github.com/assay/assay/impl/eventbus/sse"
)

// parseByReference reads a body chunk by chunk, as the reference's client does, and returns the envelopes in it.
func parseByReference(chunks []driver.ParseChunk) driver.EventsReply {
	reply := driver.EventsReply{Events: []json.RawMessage{}}
	var p sse.Parser
	for _, c := range chunks {
		p.Feed(bytes.Repeat(c.Octets, c.Times))
		for m, ok := p.Next(); ok; m, ok = p.Next() {
			// EVENTBUS-SSE-013: what is no envelope is skipped.
			if e, err := sse.DecodeEnvelope(m.Data); err == nil {
				reply.Events = append(reply.Events, slices.Clone(e.Raw))
			}
		}
	}
	if err := p.Err(); err != nil {
		reply.Error = &driver.ParseError{Name: "SseFramingError", Message: err.Error()}
	}
	return reply
}

// reduceByReference returns the fresh view and the view after each event.
func reduceByReference(dialect string, events []json.RawMessage) ([]json.RawMessage, error) {
	known := map[string]reducer.Dialect{"": reducer.Later, "later": reducer.Later, "bounded": reducer.Later, "seed": reducer.Seed}
	d, ok := known[dialect]
	if !ok {
		return nil, fmt.Errorf("no dialect %q", dialect)
	}
	view := reducer.New(d)
	views := make([]json.RawMessage, 0, len(events)+1)
	for i := range len(events) + 1 {
		if i > 0 {
			e, err := sse.DecodeEnvelope(events[i-1])
			if err != nil {
				bad, _ := errors.AsType[*sse.EnvelopeError](err)
				return nil, &adapter.UnsupportedError{Reason: "the reducer takes envelopes only: " + bad.Error()}
			}
			view = view.After(reducer.Event(e))
		}
		text, err := Encode(view)
		if err != nil {
			return nil, err
		}
		views = append(views, text)
	}
	return views, nil
}
