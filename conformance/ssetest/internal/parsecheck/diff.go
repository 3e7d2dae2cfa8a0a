package parsecheck

import (
	"io"
	"slices"
	"testing"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A Side is one of two parsers that are compared.
type Side struct {
	Stream *Stream
	Read   func(*testing.T, io.Reader) []ssestream.StreamEvent
}

func (s Side) play(t *testing.T, pieces parsefuzz.Pieces) play {
	return play{s.Stream, pieces, func(r io.Reader) []ssestream.StreamEvent { return s.Read(t, r) }}
}

// Diff returns the comparison of two parsers. It leaves out what is over a limit of either, and the fields that either lacks, since the
// user knows of those differences.
func Diff(sides [2]Side) parsefuzz.Diff[ssestream.StreamEvent] {
	a, b := sides[0].Stream.lacks, sides[1].Stream.lacks
	either := Lacks{IDs: a.IDs || b.IDs, Types: a.Types || b.Types}
	return parsefuzz.Diff[ssestream.StreamEvent]{
		Protocol: Protocol, Describe: describe,
		Same: func(a, b ssestream.StreamEvent) bool {
			a, b = either.strip(a), either.strip(b)
			return typeOf(a) == typeOf(b) && a.Data == b.Data && a.LastEventID == b.LastEventID
		},
		Model: func(input []byte) (events []ssestream.StreamEvent, open parsefuzz.Open) {
			if !utf8.Valid(input) {
				open = parsefuzz.Open{ID: "not-utf-8", Text: "the input is not UTF-8"}
			}
			return ssestream.ParseStream(input).Events, open
		},
		Read: func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (both [2][]ssestream.StreamEvent, ok bool) {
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
			if _, d := Check(input, p.within, p.lacks, p.parse); d != nil {
				return p.explain(d)
			}
			return nil
		},
	}
}
