package decodecheck

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A Read returns the frames that the decoder under test reads from r.
type Read func(r io.Reader) []stompcodec.Frame

// A Stream checks a decoder that reads a stream and must enforce its limits. It serves all inputs of that decoder.
type Stream struct {
	limits framelimits.Sizes
	within Limits
	guard  Guard
	lax    func(*parsefuzz.Difference)
}

// mostEvents is the largest limit of events that can be tried. The model keeps each event in memory.
const mostEvents = 16 << 20

// NewStream returns the check, or an error for limits that it cannot try. lax is told of what fails no test.
func NewStream(l framelimits.Sizes, lax func(*parsefuzz.Difference)) (*Stream, error) {
	if min(l.Line, l.Headers, l.Body, l.Frame, l.Events) < 0 {
		return nil, fmt.Errorf("limits %+v: a limit cannot be negative; 0 states none", l)
	}
	if max(l.Line, l.Body, l.Frame) > parsefuzz.MostBytes || l.Headers > mostHeaders || l.Events > mostEvents {
		return nil, fmt.Errorf("limits can be tried up to %d MiB, %d headers and %d events; give the decoder lower ones for this test",
			parsefuzz.MostBytes>>20, mostHeaders, mostEvents)
	}
	s := &Stream{limits: l, within: Limits{Line: l.Line, Headers: l.Headers, Body: l.Body, Frame: l.Frame}, lax: lax}
	if l.Line > 0 {
		s.within.Line += len("\n")
	}
	s.guard.limit = max(l.Body, l.Frame)
	if !s.boundsBodies() {
		s.guard.Lax = lax
	}
	return s, nil
}

func (s *Stream) boundsBodies() bool { return s.limits.Body > 0 || s.limits.Frame > 0 }

// marker is a frame within any limit that lets a SEND through.
const marker = "ACK\n\n\x00"

func isMarker(f stompcodec.Frame) bool { return same(stompcodec.Frame{Command: "ACK"}, f) }

// Seeds returns streams with a frame at a limit, and with one just beyond it.
func (s *Stream) Seeds() (seeds [][]byte) {
	for _, name := range framelimits.Received {
		if s.limits.Of(name) == 0 {
			continue
		}
		for _, form := range s.limits.Forms(name) {
			taken, refused := s.limits.Around(framelimits.Shape{Part: name, Form: form, Size: s.limits.Of(name)})
			seeds = append(seeds, append(taken.Bytes("SEND"), marker...), append(refused.Bytes("SEND"), marker...))
		}
	}
	if s.limits.Events > 0 {
		seeds = append(seeds, eventsInARow(s.limits.Events+1))
	}
	return seeds
}

// Check returns how many frames of the input the decoder had to return, and its first difference from the model.
func (s *Stream) Check(input []byte, pieces parsefuzz.Pieces, read Read, log func(...any)) (int, *parsefuzz.Difference) {
	p := play{s, pieces, read}
	all, end := validFrames(input)
	required, d := checkValid(input[:end], all, s.within, p.decode, log)
	if d != nil {
		return required, p.explain(d, all)
	}
	if end < len(input) || end == 0 {
		p.decode(s.guard.harmless(input, end, p.decode))
	}
	if reserves := s.guard.reserves; reserves != nil && s.boundsBodies() && dangerousLength(input[end:]) >= 0 {
		d := *reserves
		d.ID, d.Problem, d.Law = "allocates-declared", "allocates a declared length that is over its limit Body or Frame", earlyLaw
		return required, &d
	}
	if n := s.limits.Events; n > 0 && len(all) > 0 && bytes.Count(input, []byte{'\n'}) >= n {
		if d := p.checkEvents(); d != nil {
			return required, d
		}
	}
	// A decoder may stop at the first frame that is over a limit.
	if i := slices.IndexFunc(all, s.within.exceededBy); i >= 0 {
		return required, p.checkRefusal(all[i].wire, true)
	}
	return required, p.checkRefusal(input[end:], false)
}

// A play is one input on a decoder.
type play struct {
	*Stream
	pieces parsefuzz.Pieces
	read   Read
}

// decode completes no more events in one read than the decoder takes.
func (p play) decode(input []byte) (frames []stompcodec.Frame) {
	p.guard.excess(input, func() {
		stream := p.pieces.Stream(input)
		stream.Ends = p.limits.Events
		frames = p.read(stream)
	})
	return frames
}

// explain names the limit, if a frame is missing for its size.
func (p play) explain(d *parsefuzz.Difference, all []frame) *parsefuzz.Difference {
	i := slices.IndexFunc(all, func(f frame) bool { return bytes.Equal(f.wire, d.Input) })
	if d.Field != "" || i < 0 {
		return d
	}
	f := all[i]
	sizes := map[framelimits.Name]int{
		framelimits.Line: f.longestLine() - len("\n"), framelimits.Headers: len(f.Headers), framelimits.Body: len(f.Body), framelimits.Frame: len(f.wire),
	}
	for _, name := range framelimits.Received {
		if size := sizes[name]; size <= p.limits.Of(name) && p.refusesForSize(name, size) {
			return &parsefuzz.Difference{
				Item: "a frame", Problem: "within the limit " + field(name) + " is refused", Law: exactLaw, Input: f.wire,
				ID:       "refused-within:" + field(name),
				Expected: fmt.Sprintf("%s of up to %d", field(name), p.limits.Of(name)), Seen: fmt.Sprintf("%d is refused", size),
			}
		}
	}
	if at := slices.Index(d.Notes, f.sizes(f.longestLine())); at >= 0 {
		d.Notes = append(d.Notes[:at], f.sizes(sizes[framelimits.Line]), "If the decoder refuses such a size on purpose, state its limit.")
	}
	return d
}

// refusesForSize reports whether the decoder refuses a frame of that size that is within the limits, and takes a smaller one of its form.
func (p play) refusesForSize(name framelimits.Name, size int) bool {
	return slices.ContainsFunc(p.limits.Forms(name), func(form framelimits.Form) bool {
		large, small := framelimits.Shape{Part: name, Form: form, Size: size}.Bytes("SEND"), framelimits.Shape{Part: name, Form: form}.Bytes("SEND")
		return p.fault(large) == nil && len(p.decode(large)) == 0 && len(p.decode(small)) > 0
	})
}

// field returns the name of a limit in Go.
func field(name framelimits.Name) string { return strings.ToUpper(string(name[:1])) + string(name[1:]) }
