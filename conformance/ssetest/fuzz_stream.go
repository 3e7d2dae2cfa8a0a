package ssetest

import (
	"io"
	"testing"

	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/model/eventbusmodel"
)

// StreamLimits are what a parser must enforce, up to 64 MiB. A field that is 0 states nothing. A parser may count a CR, comments and the
// other fields of an event or not, so only the data lines decide that an event has to be refused.
type StreamLimits struct {
	Line  int // bytes of a line as written, without its ending
	Data  int // bytes of an event's data, with the LFs that join its lines
	Event int // bytes of an event as written, with its line endings and its blank line
}

func (l StreamLimits) options() parsertest.StreamOptions {
	return parsertest.StreamOptions{Line: l.Line, Data: l.Data, Event: l.Event}
}

// FuzzStreamParser calls [parsertest.FuzzStream].
func FuzzStreamParser(f *testing.F, limits StreamLimits, parse func(t *testing.T, r io.Reader) []eventbusmodel.StreamEvent) {
	f.Helper()
	parsertest.FuzzStream(f, limits.options(), parse)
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

// FuzzParserDiff calls [parsertest.FuzzDiff].
func FuzzParserDiff(f *testing.F, d ParserDiff) {
	f.Helper()
	parsertest.FuzzDiff(f, parsertest.Diff{
		A:           parsertest.Parser{Name: d.A.Name, Options: d.A.Limits.options(), Parse: d.A.Parse},
		B:           parsertest.Parser{Name: d.B.Name, Options: d.B.Limits.options(), Parse: d.B.Parse},
		OnlyDecided: d.OnlyDecided,
	})
}
