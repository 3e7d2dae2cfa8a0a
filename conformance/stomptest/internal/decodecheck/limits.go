package decodecheck

import (
	"fmt"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

// Limits are decodertest.Options.
type Limits struct{ Line, Headers, Body, Frame int }

// mostHeaders is the largest limit of headers that gets seeds. The model's time grows with the square of their number.
const mostHeaders = 4096

func (l Limits) exceededBy(f frame) bool {
	return parsefuzz.Beyond(f.longestLine(), l.Line) || parsefuzz.Beyond(len(f.Headers), l.Headers) ||
		parsefuzz.Beyond(len(f.Body), l.Body) || parsefuzz.Beyond(len(f.wire), l.Frame)
}

// NoteUntried prints the limits that are too large to get seeds.
func (l Limits) NoteUntried(f *testing.F) {
	parsefuzz.NoteUntried(f, "Line", l.Line, parsefuzz.MostBytes)
	parsefuzz.NoteUntried(f, "Headers", l.Headers, mostHeaders)
	parsefuzz.NoteUntried(f, "Body", l.Body, parsefuzz.MostBytes)
	parsefuzz.NoteUntried(f, "Frame", l.Frame, parsefuzz.MostBytes)
}

// Seeds returns streams with a frame at or just beyond a limit, and a small one behind it.
func (l Limits) Seeds() (seeds [][]byte) {
	const head = "SEND\ndestination:/q\n"
	add := func(rest string) { seeds = append(seeds, []byte(head+rest+"\x00"+head+"\nlast\x00")) }
	for _, n := range parsefuzz.SizesAround(l.Line, parsefuzz.MostBytes) {
		add("k:" + parsefuzz.Filler(n-len("k:\n")) + "\n\n")
	}
	for _, n := range parsefuzz.SizesAround(l.Headers, mostHeaders) {
		var lines []byte
		for i := range n - 1 {
			lines = fmt.Appendf(lines, "h%d:v\n", i)
		}
		add(string(lines) + "\n")
	}
	for _, n := range parsefuzz.SizesAround(l.Body, parsefuzz.MostBytes) {
		add("\n" + parsefuzz.Filler(n))
		add(fmt.Sprintf("content-length:%d\n\n%s", n, parsefuzz.Filler(n)))
	}
	for _, n := range parsefuzz.SizesAround(l.Frame, parsefuzz.MostBytes) {
		add("\n" + parsefuzz.Filler(n-len(head+"\n\x00")))
	}
	return seeds
}
