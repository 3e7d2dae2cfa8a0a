package scripted

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A mismatch is one way in which a frame is not as a pattern says.
type mismatch struct {
	header         string // empty: the body, or the bytes on the wire
	onWire         bool
	want           *string // nil: the header is only to be there or not
	expected, seen string
}

const shownValue = 200

// mismatches returns only that of the body if there is one: the frame is then probably another message.
func (x *player) mismatches(pattern scenario.Frame, f *wire.Frame) (all []mismatch) {
	if want := x.text(pattern.Body); pattern.Body != nil && want != string(f.Body) {
		return []mismatch{{want: &want, expected: wire.Quoted(want, shownValue), seen: wire.Quoted(string(f.Body), shownValue)}}
	}
	for _, h := range pattern.Headers {
		name, want := x.text(h.Name), x.text(h.Value)
		switch got, present := f.Lookup(name); {
		case h.Absent && present:
			all = append(all, mismatch{header: name, expected: "no such header", seen: wire.Quoted(got, shownValue)})
		case !h.Absent && !present:
			all = append(all, mismatch{header: name, expected: "header " + wire.Quoted(name, shownValue), seen: "no such header in " + f.String()})
		case !h.Absent && !h.Any && got != want:
			all = append(all, mismatch{header: name, want: &want, expected: wire.Quoted(want, shownValue), seen: wire.Quoted(got, shownValue)})
		}
	}
	for i, text := range slices.Concat(pattern.Contains, pattern.Lacks) {
		want, wanted := x.text(text), i < len(pattern.Contains)
		if onWire(f, want) != wanted {
			expected := map[bool]string{false: "no "}[wanted] + wire.Quoted(want, shownValue) + " on the wire"
			all = append(all, mismatch{onWire: true, want: &want, expected: expected, seen: conformance.EscapeMax(f.Raw, 2*shownValue)})
		}
	}
	return all
}

// onWire also takes lines that end with CR LF. Raw has only the beginning of a large frame.
func onWire(f *wire.Frame, text string) bool {
	head := strings.TrimRight(strings.ReplaceAll(f.Head, "\r\n", "\n"), "\r\n")
	return strings.Contains(string(f.Raw), text) || strings.Contains(head+"\n\n"+string(f.Body)+"\x00", text)
}

func (x *player) fits(pattern scenario.Frame, f *wire.Frame) bool {
	return f != nil && (pattern.Command == "" || pattern.Command == f.Command) && x.mismatches(pattern, f) == nil
}

// anyOf matches the frames that a step looks at.
func (x *player) anyOf(st *scenario.Step) wire.Match {
	// A match is also used after the case, when no name can be made any more.
	for _, o := range st.Outcomes {
		x.mismatches(o.Frame, wire.NewFrame("").Carrying(x.text(o.Frame.Body)))
	}
	onlyNothing := len(st.Outcomes) == 1 && (st.Outcomes[0].Event == scenario.Nothing || st.Outcomes[0].Event == scenario.Anything)
	return func(f *wire.Frame) bool {
		return onlyNothing || slices.ContainsFunc(st.Outcomes, func(o scenario.Outcome) bool {
			return o.Event == "" && o.Frame.Command == f.Command && (st.Quantity == scenario.Next || x.fits(o.Frame, f))
		})
	}
}

// outcomeOf returns the first alternative that a reply is; nil if it is none.
func (x *player) outcomeOf(st *scenario.Step, r wire.Reply) *scenario.Outcome {
	closed := r.Ended != conformance.Open
	for i, o := range st.Outcomes {
		happened := map[scenario.Event]bool{
			scenario.Closes: closed, scenario.Nothing: r.Timed, scenario.Anything: true,
			scenario.Beats: r.Frame == beats, scenario.Accepted: r.Frame != nil, scenario.Refused: r.Error != nil || closed,
		}
		early := o.After > 0 && r.Frame != nil && r.Frame.At.Sub(x.sentAt) < o.After
		if happened[o.Event] || o.Event == "" && !early && (x.fits(o.Frame, r.Frame) || x.fits(o.Frame, r.Error)) {
			return &st.Outcomes[i]
		}
	}
	return nil
}

func hasEvent(st *scenario.Step, events ...scenario.Event) bool {
	return slices.ContainsFunc(st.Outcomes, func(o scenario.Outcome) bool { return slices.Contains(events, o.Event) })
}

func asksAnswer(st *scenario.Step) bool { return hasEvent(st, scenario.Accepted, scenario.Refused) }
