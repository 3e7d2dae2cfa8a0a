package parsertest

import (
	"cmp"
	"io"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/ssetest/internal/parsecheck"
)

// StreamOptions state the limits that a parser must enforce, up to 64 MiB, and the fields that it does not report. A size of 0 states
// nothing. A parser may count a CR, comments and the other fields of an event or not, so only the data lines decide that an event has to
// be refused.
type StreamOptions struct {
	Line  int // bytes of a line as written, without its ending
	Data  int // bytes of an event's data, with the LFs that join its lines
	Event int // bytes of an event as written, with its line endings and its blank line

	NoIDs, NoTypes bool // as in [Options]
}

// FuzzStream is [Fuzz] for a parser that reads a stream, in pieces that the fuzzer chooses, and that must enforce limits. parse returns
// the events up to the end of r or the first error. It must hand r itself to the parser, since Assay watches how far that reads.
//
// r also does what io.Reader allows: it returns its last bytes together with io.EOF, returns nothing, and writes behind what it returns.
//
// An event at a limit must be returned. One beyond it must be refused before the rest of it has come, or dropped without being kept
// in memory.
func FuzzStream(f *testing.F, o StreamOptions, parse func(t *testing.T, r io.Reader) []Event) {
	f.Helper()
	stream := streamOf(f, Parser{Options: o, Parse: parse})
	parse = parsefuzz.Guarded(parse)
	parsefuzz.RunStream(f, parsecheck.Protocol, stream.Seeds, func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (int, *parsefuzz.Difference) {
		return stream.Check(input, pieces, func(r io.Reader) []Event { return parse(t, r) })
	})
}

// A Parser is one side of a [Diff].
type Parser struct {
	Name string
	// Options have the limits that are known. An input that is over one is not compared, and neither is a field that one of the two
	// parsers does not report.
	Options StreamOptions
	// Parse is as for [FuzzStream].
	Parse func(t *testing.T, r io.Reader) []Event
}

// A Diff is two parsers to compare.
type Diff struct {
	A, B Parser
	// OnlyDecided leaves out the differences on a body that is not UTF-8, for which neither parser is blamed.
	OnlyDecided bool
}

// FuzzDiff fails if two parsers read a body differently. It shrinks the body, and says which parser the model agrees with.
func FuzzDiff(f *testing.F, d Diff) {
	f.Helper()
	d.A.Name, d.B.Name = cmp.Or(d.A.Name, "A"), cmp.Or(d.B.Name, "B")
	diff := parsecheck.Diff([2]parsecheck.Side{
		{Stream: streamOf(f, d.A), Read: parsefuzz.Guarded(d.A.Parse)}, {Stream: streamOf(f, d.B), Read: parsefuzz.Guarded(d.B.Parse)},
	})
	diff.Names, diff.OnlyDecided = [2]string{d.A.Name, d.B.Name}, d.OnlyDecided
	diff.Run(f)
}

func streamOf(f *testing.F, p Parser) *parsecheck.Stream {
	f.Helper()
	if p.Parse == nil {
		f.Fatal("the function that parses is nil")
	}
	o := p.Options
	limits, lacks := parsecheck.Enforced{Line: o.Line, Data: o.Data, Event: o.Event}, parsecheck.Lacks{IDs: o.NoIDs, Types: o.NoTypes}
	stream, err := parsecheck.NewStream(limits, lacks, parsefuzz.Lax(f, p.Name))
	if err != nil {
		testlog.Of(f).Fatal(err)
	}
	return stream
}
