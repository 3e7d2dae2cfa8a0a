// Package decodecheck compares a STOMP 1.2 decoder with the model on one input.
package decodecheck

import (
	"bytes"
	"slices"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A Decode returns the frames that the decoder under test reads from a stream.
type Decode func(stream []byte) []stompcodec.Frame

// Check returns how many frames of the input the decoder had to return, and its first difference from the model. log is told of
// readings that the laws call lax.
func Check(input []byte, limits Limits, guard *Guard, decode Decode, log func(...any)) (int, *parsefuzz.Difference) {
	all, end := validFrames(input)
	required, d := checkValid(input[:end], all, limits, decode, log)
	if d == nil && (end < len(input) || end == 0) {
		decode(slices.Clone(guard.harmless(input, end, decode)))
	}
	return required, d
}

// checkValid is [Check] for the valid frames at the start of an input.
func checkValid(valid []byte, all []frame, limits Limits, decode Decode, log func(...any)) (int, *parsefuzz.Difference) {
	// The frames that may not be refused get a stream of their own, where no refusal can excuse their absence.
	var required []frame
	var stream []byte
	for _, f := range all {
		if !limits.exceededBy(f) && !f.refusable() {
			required, stream = append(required, f), append(append(stream, f.wire...), f.eols...)
		}
	}
	if len(required) > 0 {
		if d := list(required, limits).Exactly(decode(stream)); d != nil {
			return len(required), d
		}
	}
	// This also leaves a decoder free to refuse an EOL before the first frame (STOMP-FRAME-011).
	if len(valid) > len(stream) {
		got := decode(slices.Clone(valid))
		if d := list(all, limits).WholeOrAbsent(got); d != nil {
			return len(required), d
		}
		for _, f := range all {
			if f.connectWithBackslash() && !slices.ContainsFunc(got, func(g stompcodec.Frame) bool { return same(f.Frame, g) }) {
				log("lax: a " + f.Command + " with a backslash in a header is refused or unescaped (STOMP-ESC-007)")
				break
			}
		}
	}
	return len(required), nil
}

func list(frames []frame, limits Limits) parsefuzz.List[stompcodec.Frame] {
	r := reporter{frames, limits}
	return parsefuzz.List[stompcodec.Frame]{
		Len: len(frames), Changed: r.changed, Missing: r.missing, Extra: r.extra,
		Equal: func(i int, got stompcodec.Frame) bool {
			return slices.ContainsFunc(frames[i].readings(), func(want stompcodec.Frame) bool { return same(want, got) })
		},
	}
}

func same(want, got stompcodec.Frame) bool {
	if want.Command != got.Command || !bytes.Equal(want.Body, got.Body) {
		return false
	}
	_, differs := differentHeader(want, got)
	return !differs
}

// differentHeader returns the first name whose first value is not the same in both frames (STOMP-HDR-009).
func differentHeader(want, got stompcodec.Frame) (name string, differs bool) {
	if slices.Equal(want.Headers, got.Headers) {
		return "", false
	}
	wanted, seen := firstValues(want), firstValues(got)
	for _, h := range slices.Concat(want.Headers, got.Headers) {
		a, inWanted := wanted[h.Name]
		b, inSeen := seen[h.Name]
		if a != b || inWanted != inSeen {
			return h.Name, true
		}
	}
	return "", false
}

func firstValues(f stompcodec.Frame) map[string]string {
	m := make(map[string]string, len(f.Headers))
	for _, h := range slices.Backward(f.Headers) {
		m[h.Name] = h.Value
	}
	delete(m, "content-length") // a decoder may consume it
	return m
}
