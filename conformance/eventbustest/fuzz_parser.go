package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance/eventbustest/internal/parsecheck"
	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel"
)

// ParserLimits are the sizes up to which a parser reads every event. 0 means no limit.
type ParserLimits struct {
	Line  int // bytes of a line with its line ending; a lone CR counts as two, since a parser looks at the byte behind it
	Event int // bytes of an event as written: its lines, comments included, and the blank lines before and behind them
}

// FuzzParser checks an SSE parser that has no size limits against the model of the HTML standard; for one that has, use
// [FuzzParserWithin]. parse returns the events of a body up to its end or first error; it may skip t for a known defect.
//
// Bodies are compared whole, whatever their size. An empty type counts as "message". On a body that is not UTF-8 the parser must
// only not panic.
func FuzzParser(f *testing.F, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	FuzzParserWithin(f, ParserLimits{}, parse)
}

// FuzzParserWithin is [FuzzParser] for a parser with size limits. An event beyond one of them may be refused, but if it is returned
// it must be whole. Events at and just beyond each limit are added to the seeds, up to 16 MiB.
func FuzzParserWithin(f *testing.F, limits ParserLimits, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	if min(limits.Line, limits.Event) < 0 {
		f.Fatalf("ParserLimits%+v: a limit cannot be negative; 0 means none", limits)
	}
	if parse == nil {
		f.Fatal("parse is nil")
	}
	l := parsecheck.Limits(limits)
	parsefuzz.Run(f, "sse", l.Seeds(), func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return parsecheck.Check(input, l, func(body []byte) []eventbusmodel.StreamEvent { return parse(t, body) })
	})
}
