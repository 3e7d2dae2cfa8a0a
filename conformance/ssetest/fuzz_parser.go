package ssetest

import (
	"testing"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/conformance/ssetest/internal/parsecheck"
	"github.com/assay/assay/model/eventbusmodel"
)

// ParserLimits are the sizes up to which a parser must accept every event. 0 means no limit.
type ParserLimits struct {
	Line  int // bytes of a line with its line ending; a lone CR counts as two, since a parser looks at the next byte
	Event int // bytes of an event as written: its lines, comments included, and the blank lines before and after them
}

// FuzzParser checks an SSE parser against a model of the HTML standard. For a parser with size limits, use [FuzzParserWithin]. parse
// returns the events of a body up to its end or first error; it may skip t for a known defect.
//
// Bodies are compared in full, whatever their size. An empty type counts as "message". On a body that is not UTF-8, the only
// requirement is that the parser does not panic.
func FuzzParser(f *testing.F, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	FuzzParserWithin(f, ParserLimits{}, parse)
}

// FuzzParserWithin is [FuzzParser] for a parser with size limits. An event that exceeds a limit may be rejected, but must not be
// truncated. Events at and just over each limit are added to the seed corpus, up to 16 MiB. To demand that the limits are enforced, use
// [FuzzStreamParser].
func FuzzParserWithin(f *testing.F, limits ParserLimits, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	if min(limits.Line, limits.Event) < 0 {
		f.Fatalf("ParserLimits%+v: a limit cannot be negative; 0 means none", limits)
	}
	if parse == nil {
		f.Fatal("parse is nil")
	}
	l := parsecheck.Limits{Line: limits.Line, Event: limits.Event}
	parsefuzz.Run(f, "sse", l.Seeds(), func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return parsecheck.Check(input, l, func(body []byte) []eventbusmodel.StreamEvent { return parse(t, body) })
	})
}
