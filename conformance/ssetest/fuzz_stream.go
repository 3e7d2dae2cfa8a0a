package ssetest

import (
	"cmp"
	"io"
	"testing"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/conformance/ssetest/internal/parsecheck"
	"github.com/assay/assay/model/eventbusmodel"
)

// StreamLimits are what a parser must enforce, up to 16 MiB. A field that is 0 states nothing. A parser may count a CR, comments and the
// other fields of an event or not, so only the data lines decide that an event has to be refused.
type StreamLimits struct {
	Line  int // bytes of a line as written, without its ending
	Data  int // bytes of an event's data, with the LFs that join its lines
	Event int // bytes of an event as written, with its line endings and its blank line
}

// FuzzStreamParser is [FuzzParser] for a parser that reads a stream, in pieces that the fuzzer chooses, and that must enforce limits.
// parse returns the events up to the end of r or the first error. It must hand r itself to the parser, since Assay watches how far
// that reads.
//
// An event at a limit must be returned. One beyond it must be refused before the rest of it has come, or dropped without being kept
// in memory.
func FuzzStreamParser(f *testing.F, limits StreamLimits, parse func(t *testing.T, r io.Reader) []eventbusmodel.StreamEvent) {
	f.Helper()
	stream := streamOf(f, Parser{Limits: limits, Parse: parse})
	parsefuzz.RunStream(f, "sse", stream.Seeds(), func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (int, *parsefuzz.Difference) {
		return stream.Check(input, pieces, func(r io.Reader) []eventbusmodel.StreamEvent { return parse(t, r) })
	})
}

// A Parser is one side of a [ParserDiff].
type Parser struct {
	Name string
	// Limits are those that are known. An input that is over one is not compared.
	Limits StreamLimits
	// Parse is as for [FuzzStreamParser].
	Parse func(t *testing.T, r io.Reader) []eventbusmodel.StreamEvent
}

// A ParserDiff is two parsers to compare.
type ParserDiff struct {
	A, B Parser
	// OnlyDecided leaves out the differences on a body that is not UTF-8, for which neither parser is blamed.
	OnlyDecided bool
}

// FuzzParserDiff fails if two parsers read a body differently. It shrinks the body, and says which parser the model agrees with.
func FuzzParserDiff(f *testing.F, d ParserDiff) {
	f.Helper()
	d.A.Name, d.B.Name = cmp.Or(d.A.Name, "A"), cmp.Or(d.B.Name, "B")
	diff := parsecheck.Diff([2]parsecheck.Side{{Stream: streamOf(f, d.A), Read: d.A.Parse}, {Stream: streamOf(f, d.B), Read: d.B.Parse}})
	diff.Names, diff.OnlyDecided = [2]string{d.A.Name, d.B.Name}, d.OnlyDecided
	diff.Run(f)
}

func streamOf(f *testing.F, p Parser) *parsecheck.Stream {
	f.Helper()
	if p.Parse == nil {
		f.Fatal("the function that parses is nil")
	}
	stream, err := parsecheck.NewStream(parsecheck.Enforced(p.Limits), parsefuzz.Lax(f, p.Name))
	if err != nil {
		f.Fatal(err)
	}
	return stream
}
