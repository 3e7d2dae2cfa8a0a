// Package parsecheck compares an SSE parser with the model on one input.
package parsecheck

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel"
)

// Check returns how many events of the input the parser had to return, and its first difference from the model.
func Check(input []byte, limits Limits, parse func([]byte) []eventbusmodel.StreamEvent) (int, *parsefuzz.Difference) {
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
	exact := list(input[:end], required)
	d := exact.Exactly(parse(slices.Clone(input[:end])))
	if d == nil && end < len(input) {
		d = list(input, all).WholeOrAbsent(parse(slices.Clone(input)))
	}
	return exact.Len, d
}

// An event is the model's reading of a block.
type event struct {
	eventbusmodel.StreamEvent
	block int
	// otherIDs are the last event ids that a parser has here if it refused earlier blocks, or parts of them.
	otherIDs []string
}

func (e event) allowsID(id string) bool {
	return id == e.LastEventID || slices.Contains(e.otherIDs, id)
}

func typeOf(e eventbusmodel.StreamEvent) string { return cmp.Or(e.Type, "message") }

func list(body []byte, blocks []block) parsefuzz.List[eventbusmodel.StreamEvent] {
	r := reporter{blocks: blocks}
	modelled := eventbusmodel.ParseStream(body).Events
	ids := []string{""}
	for i, b := range blocks {
		if len(b.ids) > 0 && !b.beyond {
			ids = []string{b.ids[len(b.ids)-1]}
		} else {
			ids = append(ids, b.ids...)
		}
		if b.hasData && b.finished {
			e := event{StreamEvent: modelled[len(r.events)], block: i}
			if len(b.ids) == 0 {
				e.otherIDs = ids
			}
			r.events = append(r.events, e)
		}
	}
	return parsefuzz.List[eventbusmodel.StreamEvent]{
		Len: len(modelled), Changed: r.changed, Missing: r.missing, Extra: r.extra,
		Equal: func(i int, got eventbusmodel.StreamEvent) bool {
			e := r.events[i]
			return e.Type == typeOf(got) && e.Data == got.Data && e.allowsID(got.LastEventID)
		},
	}
}
