package parsecheck

import (
	"io"
	"slices"
	"testing"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel"
)

// A Side is one of two parsers that are compared.
type Side struct {
	Stream *Stream
	Read   func(*testing.T, io.Reader) []eventbusmodel.StreamEvent
}

func (s Side) play(t *testing.T, pieces parsefuzz.Pieces) play {
	return play{s.Stream, pieces, func(r io.Reader) []eventbusmodel.StreamEvent { return s.Read(t, r) }}
}

// Diff returns the comparison of two parsers. It leaves out what is over a limit of either, since the user knows of that difference.
func Diff(sides [2]Side) parsefuzz.Diff[eventbusmodel.StreamEvent] {
	return parsefuzz.Diff[eventbusmodel.StreamEvent]{
		Protocol: "sse", Describe: describe,
		Same: func(a, b eventbusmodel.StreamEvent) bool {
			return typeOf(a) == typeOf(b) && a.Data == b.Data && a.LastEventID == b.LastEventID
		},
		Model: func(input []byte) (events []eventbusmodel.StreamEvent, fault string) {
			if !utf8.Valid(input) {
				fault = "the input is not UTF-8"
			}
			return eventbusmodel.ParseStream(input).Events, fault
		},
		Read: func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (both [2][]eventbusmodel.StreamEvent, ok bool) {
			for i, s := range sides {
				if slices.ContainsFunc(split(input, s.Stream.within), func(b block) bool { return b.beyond }) {
					return both, false
				}
				both[i] = s.play(t, pieces).parse(input)
			}
			return both, true
		},
		Judge: func(t *testing.T, side int, input []byte, pieces parsefuzz.Pieces) *parsefuzz.Difference {
			p := sides[side].play(t, pieces)
			if _, d := Check(input, p.within, p.parse); d != nil {
				return p.explain(d)
			}
			return nil
		},
	}
}
