package parsecheck

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A reporter words the differences from the events of one body, and picks their laws.
type reporter struct {
	blocks []block
	events []event
}

// leadingTo returns the blocks between event i-1 and event i, with that of event i if there is one.
func (r reporter) leadingTo(i int) []block {
	from, to := 0, len(r.blocks)
	if i > 0 {
		from = r.events[i-1].block + 1
	}
	if i < len(r.events) {
		to = r.events[i].block + 1
	}
	return r.blocks[from:to]
}

func (r reporter) about(i int) *parsefuzz.Difference {
	d := &parsefuzz.Difference{Item: fmt.Sprintf("event %d of %d", i+1, len(r.events))}
	for _, b := range r.leadingTo(i) {
		d.Input = append(d.Input, b.wire...)
	}
	return d
}

const stateItsLimit = "If the parser refuses such a size on purpose, state its limit in parsertest.Options."

func (r reporter) missing(i int) *parsefuzz.Difference {
	d := r.about(i)
	d.Problem, d.Law, d.Expected = "was not returned", "SSE-WHATWG-009", describe(r.events[i].StreamEvent)
	if r.events[i].Data == "" {
		d.Law = "SSE-WHATWG-013"
	}
	line, size := 0, 0
	for _, b := range r.leadingTo(i) {
		line, size = max(line, b.longestLine), max(size, len(b.wire))
	}
	if size > parsefuzz.SmallItem {
		d.Notes = append(d.Notes, fmt.Sprintf("Its sizes are Line: %d, Event: %d.", line, size), stateItsLimit)
	}
	return d
}

func (r reporter) extra(i int, got ssestream.StreamEvent) *parsefuzz.Difference {
	d, blocks := r.about(i), r.leadingTo(i)
	d.Item, d.Problem, d.Law, d.Seen = "an event", "was returned that is not in the input", "SSE-WHATWG-009", describe(got)
	if i < len(r.events) {
		d.Item += fmt.Sprintf(" before event %d of %d", i+1, len(r.events))
	} else if i > 0 {
		d.Item += fmt.Sprintf(" behind event %d of %d", i, i)
	}
	switch {
	case slices.ContainsFunc(blocks, func(b block) bool { return b.hasData && !b.finished }):
		d.Problem, d.Law = "was returned though no blank line ends it", "SSE-WHATWG-016"
	case got.Data == "":
		d.Problem, d.Law = "was returned that has no data field", "SSE-WHATWG-012"
	}
	return d
}

func (r reporter) changed(i int, got ssestream.StreamEvent) *parsefuzz.Difference {
	e, d := r.events[i], r.about(i)
	b := r.blocks[e.block]
	var want, seen string
	switch {
	case e.Data != got.Data:
		d.Field, d.Law, want, seen = "Data", "SSE-WHATWG-011", e.Data, got.Data
	case e.Type != typeOf(got):
		d.Field, d.Law, want, seen = "Type", "SSE-WHATWG-014", e.Type, typeOf(got)
		if i > 0 && seen != "message" && seen == r.events[i-1].Type {
			d.Law = "SSE-WHATWG-015"
		}
	default:
		d.Field, d.Law, want, seen = "LastEventID", "SSE-WHATWG-017", e.LastEventID, got.LastEventID
		if strings.Contains(seen, "\x00") {
			d.Law = "SSE-WHATWG-018"
		} else if want == "" && len(b.ids) > 0 {
			d.Law = "SSE-WHATWG-019"
		}
	}
	d.Values(want, seen)
	withoutSpaces := strings.NewReplacer(" ", "", "\t", "").Replace
	switch {
	case b.beyond:
		d.Law = "SSE-WHATWG-038"
		d.Notes = append(d.Notes, "The event is beyond the stated limits: the parser may refuse it, but not return a part of it.")
	case strings.Contains(seen, "\r") && bytes.Contains(b.wire, []byte("\r")):
		d.Law = "SSE-WHATWG-003"
	case withoutSpaces(want) == withoutSpaces(seen):
		d.Law = "SSE-WHATWG-006"
	case strings.Count(seen, string(utf8.RuneError)) > strings.Count(want, string(utf8.RuneError)):
		d.Law = "SSE-WHATWG-004"
	}
	returnedBefore := func(has func(event) bool) bool { return slices.ContainsFunc(r.events[:i], has) }
	switch {
	case d.Field == "LastEventID" && seen == "" && !returnedBefore(func(e event) bool { return e.LastEventID != "" }):
		d.Notes = append(d.Notes, "If the parser reports no ids at all, state NoIDs in the options of parsertest.")
	case d.Field == "Type" && seen == "message" && !returnedBefore(func(e event) bool { return e.Type != "message" }):
		d.Notes = append(d.Notes, "If the parser reports no types at all, state NoTypes in the options of parsertest.")
	}
	return d
}

func describe(e ssestream.StreamEvent) string {
	return fmt.Sprintf("Type %s, Data %s, LastEventID %s", parsefuzz.Clip(typeOf(e), 0), parsefuzz.Clip(e.Data, 0), parsefuzz.Clip(e.LastEventID, 0))
}
