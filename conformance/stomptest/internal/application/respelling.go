package application

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// respellings replace each spelling that the steps use by the others of its feature.
func (e *examiner) respellings(sc *scenario.Scenario) (edits []*edit) {
	for _, from := range e.table {
		for _, to := range e.table {
			if from.Scenario == to.Scenario && from != to && !from.Scenario.Separate && !spellsDestination(*from.Spelling) && !spellsDestination(*to.Spelling) {
				edits = append(edits, respelling(sc, *from.Spelling, *to.Spelling))
			}
		}
	}
	return edits
}

func spellsDestination(s scenario.Spelling) bool {
	return slices.ContainsFunc(s.Slots[0], func(f scenario.Frame) bool { return f.Value("destination") != nil || f.Value("ack") != nil })
}

func headersOf(s scenario.Spelling, command string) []scenario.Header {
	return s.Headers(scenario.Frame{Command: command, Slot: 1})
}

// uses reports whether a frame has all that a spelling puts into its command.
func uses(f scenario.Frame, s scenario.Spelling) bool {
	headers := headersOf(s, f.Command)
	return headers != nil && !slices.ContainsFunc(headers, func(h scenario.Header) bool { return f.Value(h.Name.String()) == nil })
}

func respelling(sc *scenario.Scenario, from, to scenario.Spelling) *edit {
	names := map[string]scenario.Text{} // of the subscription, by connection
	destinations := map[string]bool{}
	for _, st := range sc.Steps {
		if uses(st.Frame, from) && !st.Sends("CONNECT", "STOMP", "UNSUBSCRIBE") {
			names[st.Of], destinations[st.Frame.Get("destination")] = nameIn(st.Frame, from), true
		}
	}
	return newEdit(sc, func(st *scenario.Step) {
		f, old := &st.Frame, st.Frame
		isUsed := uses(old, from) && !st.Sends("CONNECT", "STOMP")
		if isUsed {
			f.Headers = slices.DeleteFunc(slices.Clone(f.Headers), func(h scenario.Header) bool {
				return slices.ContainsFunc(headersOf(from, f.Command), named(h.Name.String()))
			})
		}
		for _, h := range headersOf(to, f.Command) {
			name := h.Name.String()
			// What a spelling has in both SEND and SUBSCRIBE declares the queue, and has to be in every frame about it.
			declares := destinations[f.Get("destination")] && slices.ContainsFunc(headersOf(to, "SEND"), sameAs(h)) && slices.ContainsFunc(headersOf(to, "SUBSCRIBE"), sameAs(h))
			if isUsed || declares || st.Sends("CONNECT", "STOMP") && names[st.Of] != nil && f.Value(name) == nil {
				// A header that both spellings have passes its value to no other, although their examples may be equal.
				sources := slices.DeleteFunc(slices.Clone(headersOf(from, f.Command)), func(o scenario.Header) bool {
					return o.Name.String() != name && slices.ContainsFunc(headersOf(to, f.Command), named(o.Name.String()))
				})
				f.Set(name, carriedOver(h, old, sources, names[st.Of]))
			}
		}
	})
}

func named(name string) func(scenario.Header) bool {
	return func(h scenario.Header) bool { return h.Name.String() == name }
}

func sameAs(h scenario.Header) func(scenario.Header) bool {
	return func(other scenario.Header) bool { return other.String() == h.String() }
}

func isName(t scenario.Text) bool {
	return strings.HasPrefix(t.String(), "{unique") || t.String() == "{name}"
}

// nameIn returns what a frame calls its subscription in a spelling, or else makes a name of its id.
func nameIn(f scenario.Frame, s scenario.Spelling) scenario.Text {
	for _, h := range headersOf(s, f.Command) {
		if isName(h.Value) {
			return f.Value(h.Name.String())
		}
	}
	return scenario.Text{{Literal: cmp.Or(f.Get("id"), "name")}, {Name: scenario.Fresh}}
}

// carriedOver returns the application's value for a header of the new spelling. The examples in the two spellings show how their values
// correspond.
func carriedOver(h scenario.Header, old scenario.Frame, oldExamples []scenario.Header, name scenario.Text) scenario.Text {
	example := h.Value.String()
	for _, o := range oldExamples {
		value, oldExample := old.Value(o.Name.String()), o.Value.String()
		was, wasTime := duration(o.Value)
		is, isTime := duration(h.Value)
		own, _ := duration(value)
		switch {
		case value == nil:
		case example == oldExample, isName(h.Value) && isName(o.Value) && !slices.Contains([]string{"CONNECT", "STOMP"}, old.Command):
			return value
		case strings.HasSuffix(example, oldExample) && o.Name.String() == h.Name.String():
			return slices.Concat(scenario.Literal(strings.TrimSuffix(example, oldExample)), value)
		case strings.HasSuffix(oldExample, example) && o.Name.String() == h.Name.String():
			return scenario.Literal(strings.TrimPrefix(value.String(), strings.TrimSuffix(oldExample, example)))
		case was == is && isTime && !wasTime:
			return scenario.FromNow(own)
		case was == is && wasTime && !isTime:
			return scenario.Literal(strconv.FormatInt(own.Milliseconds(), 10))
		}
	}
	if isName(h.Value) && name != nil {
		return name
	}
	return h.Value
}

// duration reads a number as milliseconds. isTime says that the text is a time from now instead.
func duration(t scenario.Text) (d time.Duration, isTime bool) {
	if d, isTime = scenario.Offset(strings.Trim(t.String(), "{}")); isTime {
		return d, true
	}
	n, _ := strconv.Atoi(t.String()) // 0 for any other text
	return time.Duration(n) * time.Millisecond, false
}
