// Package parsecheck compares an SSE parser with the model on one input.
package parsecheck

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// Check returns how many events of the input the parser had to return, and its first difference from the model.
func Check(input []byte, limits Limits, lacks Lacks, parse func([]byte) []ssestream.StreamEvent) (int, *parsefuzz.Difference) {
	if !utf8.Valid(input) {
		parse(slices.Clone(input))
		return 0, nil
	}
	all := split(input, limits)
	// What comes before the first block that may be refused gets a body of its own, where no refusal can excuse an absence.
	required, end := all, len(input)
	if i := slices.IndexFunc(all, func(b block) bool { return b.beyond }); i >= 0 {
		required, end = all[:i], all[i].start
	}
	exact, got := list(input[:end], required, lacks), parse(slices.Clone(input[:end]))
	d := cmp.Or(lacks.contradictedBy(got), exact.Exactly(got))
	if d == nil && end < len(input) {
		got = parse(slices.Clone(input))
		d = cmp.Or(lacks.contradictedBy(got), list(input, all, lacks).WholeOrAbsent(got))
	}
	return exact.Len, d
}

// An event is the model's reading of a block.
type event struct {
	ssestream.StreamEvent
	block int
	// otherIDs are the last event ids that a parser has here if it refused earlier blocks, or parts of them.
	otherIDs []string
}

func (e event) allowsID(id string) bool {
	return id == e.LastEventID || slices.Contains(e.otherIDs, id)
}

func typeOf(e ssestream.StreamEvent) string { return cmp.Or(e.Type, "message") }

func list(body []byte, blocks []block, lacks Lacks) parsefuzz.List[ssestream.StreamEvent] {
	r := reporter{blocks: blocks}
	modelled := ssestream.ParseStream(body).Events
	ids := []string{""}
	for i, b := range blocks {
		if len(b.ids) > 0 && !b.beyond {
			ids = []string{b.ids[len(b.ids)-1]}
		} else {
			ids = append(ids, b.ids...)
		}
		if b.hasData && b.finished {
			e := event{StreamEvent: lacks.strip(modelled[len(r.events)]), block: i}
			if len(b.ids) == 0 {
				e.otherIDs = ids
			}
			r.events = append(r.events, e)
		}
	}
	return parsefuzz.List[ssestream.StreamEvent]{
		Len: len(modelled), Changed: r.changed, Missing: r.missing, Extra: r.extra,
		Equal: func(i int, got ssestream.StreamEvent) bool {
			e := r.events[i]
			return e.Type == typeOf(got) && e.Data == got.Data && e.allowsID(got.LastEventID)
		},
	}
}
