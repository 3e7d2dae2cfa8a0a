package ssetest

import (
	"testing"

	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/model/eventbusmodel"
)

// ParserLimits are the sizes up to which a parser must accept every event. 0 means no limit.
type ParserLimits struct {
	Line  int // bytes of a line with its line ending; a lone CR counts as two, since a parser looks at the next byte
	Event int // bytes of an event as written: its lines, comments included, and the blank lines before and after them
}

// FuzzParser calls [parsertest.Fuzz] without options. That package builds much faster than this one.
func FuzzParser(f *testing.F, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	parsertest.Fuzz(f, parsertest.Options{}, parse)
}

// FuzzParserWithin calls [parsertest.Fuzz].
func FuzzParserWithin(f *testing.F, limits ParserLimits, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	f.Helper()
	parsertest.Fuzz(f, parsertest.Options{Line: limits.Line, Event: limits.Event}, parse)
}
