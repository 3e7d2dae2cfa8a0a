package decodecheck

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A Side is one of two decoders that are compared.
type Side struct {
	Stream *Stream
	Read   func(*testing.T, io.Reader) []stompcodec.Frame
}

func (s Side) play(t *testing.T, pieces parsefuzz.Pieces) play {
	return play{s.Stream, pieces, func(r io.Reader) []stompcodec.Frame { return s.Read(t, r) }}
}

// Diff returns the comparison of two decoders. It leaves out what is over a limit of either, since the user knows of that difference.
func Diff(sides [2]Side) parsefuzz.Diff[stompcodec.Frame] {
	return parsefuzz.Diff[stompcodec.Frame]{
		Protocol: Protocol, Same: same, Describe: describe, Model: modelled,
		Read: func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (both [2][]stompcodec.Frame, ok bool) {
			if sides[0].Stream.overLimit(input) || sides[1].Stream.overLimit(input) {
				return both, false
			}
			if dangerousLength(input) >= 0 {
				_, end := validFrames(input)
				for _, s := range sides {
					input = s.Stream.guard.harmless(input, end, s.play(t, pieces).decode)
				}
			}
			return [2][]stompcodec.Frame{sides[0].play(t, pieces).decode(input), sides[1].play(t, pieces).decode(input)}, true
		},
		Judge: func(t *testing.T, side int, input []byte, pieces parsefuzz.Pieces) *parsefuzz.Difference {
			all, end := validFrames(input)
			p := sides[side].play(t, pieces)
			_, d := checkValid(input[:end], all, p.within, p.decode, func(...any) {})
			if d != nil {
				return p.explain(d, all)
			}
			return nil
		},
	}
}

func (s *Stream) overLimit(input []byte) bool {
	if s.within == (Limits{}) {
		return false
	}
	fault := s.fault(input)
	return fault != nil && framelimits.ByRule[fault.Rule] != ""
}

func modelled(input []byte) (frames []stompcodec.Frame, open parsefuzz.Open) {
	all, end := validFrames(input)
	for _, f := range all {
		frames = append(frames, f.Frame)
	}
	decoded, _ := stompcodec.Decode(unlimited, [][]byte{input}, true) // the settings are constant
	switch e := decoded.Err; {
	case bytes.HasPrefix(input[end:], []byte("CONNECTED")), len(all) > 0 && end < len(input) && asksForOlderVersion(all[len(all)-1].Frame):
		open = parsefuzz.Open{ID: "other-version", Text: "a handshake is not for version 1.2"}
	case e != nil:
		open = parsefuzz.Open{ID: fmt.Sprint(e.Rule), Text: fmt.Sprintf("the input is invalid (%s, %s)", e.Rule, e.Rule.Law())}
	case slices.ContainsFunc(all, func(f frame) bool { return f.refusable() || len(f.readings()) > 1 }):
		open = parsefuzz.Open{ID: "choice", Text: "a decoder has a choice"}
	}
	return frames, open
}

func describe(f stompcodec.Frame) string {
	const most = 6
	parts := []string{parsefuzz.Clip(f.Command, 0)}
	for _, h := range f.Headers[:min(len(f.Headers), most)] {
		parts = append(parts, parsefuzz.Clip(h.Name, 0)+":"+parsefuzz.Clip(h.Value, 0))
	}
	if n := len(f.Headers) - most; n > 0 {
		parts = append(parts, fmt.Sprintf("and %d headers more", n))
	}
	return strings.Join(append(parts, "body "+parsefuzz.Clip(string(f.Body), 0)), ", ")
}
