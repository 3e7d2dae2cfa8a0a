package decodecheck

import (
	"bytes"
	"fmt"
	"regexp"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

const reservationLaw = "STOMP-LIMIT-025"

// A Guard keeps large declared lengths from a decoder that would allocate them. It serves all inputs of one decoder.
type Guard struct {
	// Lax, if not nil, is told of a decoder that does.
	Lax func(*parsefuzz.Difference)

	limit    int // the decoder may allocate a length up to this one
	meter    parsefuzz.Meter
	tried    bool
	reserves *parsefuzz.Difference
}

// onlyDeclared returns a frame that ends before its body. Its length is over the limit, and small enough for any machine.
func (g *Guard) onlyDeclared() []byte {
	return fmt.Appendf(nil, "SEND\ncontent-length:%d\n\n", max(32<<20, g.limit+1))
}

// The digits of a length that could exhaust a machine. With more, Go refuses to allocate it, and the panic is a finding.
const fewestDangerous, mostDangerous = 8, 15

// harmless returns the input, or its part before a large length that the decoder would allocate. The input is valid up to from.
func (g *Guard) harmless(input []byte, from int, decode Decode) []byte {
	at := dangerousLength(input[from:])
	if at < 0 {
		return input
	}
	if !g.tried {
		g.meter.Excess(0, func() { decode([]byte("SEND\ncontent-length:1\n\n")) })
		g.reserves = g.excess(g.onlyDeclared(), func() { decode(g.onlyDeclared()) })
		g.tried = true // not before: decode may skip the test
	}
	if g.reserves == nil {
		return input
	}
	return input[:from+at]
}

// excess calls read, and describes an allocation that is out of proportion to the input.
func (g *Guard) excess(input []byte, read func()) *parsefuzz.Difference {
	allocated := g.meter.Excess(len(input), read)
	if allocated == 0 {
		return nil
	}
	d := &parsefuzz.Difference{
		Item: "the decoder", Problem: "allocates memory for bytes that have not come", Law: reservationLaw, Input: input,
		Seen: fmt.Sprintf("%d MiB allocated for an input of %d bytes", allocated>>20, len(input)),
	}
	if g.Lax != nil {
		g.Lax(d)
	}
	return d
}

// declaredLength allows for a decoder that ignores the case of the name, or reads a sign, spaces or another base.
var declaredLength = regexp.MustCompile(`(?i)content-length:[ \t+0x]*([0-9a-f_]*)`)

// dangerousLength returns where the first header with such a length begins, or -1.
func dangerousLength(input []byte) int {
	if !bytes.Contains(input, []byte("h:")) && !bytes.Contains(input, []byte("H:")) {
		return -1 // the search is slow
	}
	for _, match := range declaredLength.FindAllSubmatchIndex(input, -1) {
		if digits := match[3] - match[2]; digits >= fewestDangerous && digits <= mostDangerous {
			return match[0]
		}
	}
	return -1
}
