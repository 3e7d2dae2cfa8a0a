// Package parsertest fuzzes a parser of server-sent events against Assay's model of the HTML standard, with go test and go test -fuzz.
//
// Start with [Fuzz]. [FuzzStream] also cuts the input into reads and demands that limits are enforced, and [FuzzDiff] compares two
// parsers. The package needs little of Assay and of other modules, so the first build is quick. docs/go-fuzz.md is the guide.
package parsertest

import (
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/ssetest/internal/parsecheck"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// An Event is what a parser returns: a Type, its Data, and the LastEventID, which stays from earlier events until an id field changes
// it. An empty Type counts as "message".
type Event = ssestream.StreamEvent

// Options state the sizes up to which a parser must accept every event, and the fields that it does not report. A size of 0 means no
// limit. Reconnection times are never compared, so a parser without retry has nothing to state.
type Options struct {
	Line  int // bytes of a line with its line ending; a lone CR counts as two, since a parser looks at the next byte
	Event int // bytes of an event as written: its lines, comments included, and the blank lines before and after them

	// With NoIDs every LastEventID must be empty, and with NoTypes every Type must be empty or "message". The inputs still have such
	// fields, and the parser must read past them.
	NoIDs, NoTypes bool
}

// Fuzz checks a parser against the model. parse returns the events of a body up to its end or first error. On a body that is not UTF-8,
// the only requirement is that the parser does not panic.
//
// Each defect is printed once, with its smallest input. ASSAY_WRITE_BASELINE=1 go test lists the defects in testdata/assay, after which
// only new ones fail.
//
// An event that exceeds a limit of o may be rejected, but must not be truncated. Events at and just over each limit are added to the
// seeds, for limits up to 64 MiB. To demand that the limits are enforced, use [FuzzStream].
func Fuzz(f *testing.F, o Options, parse func(t *testing.T, body []byte) []Event) {
	f.Helper()
	if min(o.Line, o.Event) < 0 {
		testlog.Of(f).Fatalf("limits {Line:%d Event:%d}: a limit cannot be negative; 0 means none", o.Line, o.Event)
	}
	if parse == nil {
		f.Fatal("parse is nil")
	}
	parsefuzz.NoteUntried(f, "Line", o.Line, parsefuzz.MostBytes)
	parsefuzz.NoteUntried(f, "Event", o.Event, parsefuzz.MostBytes)
	limits, lacks := parsecheck.Limits{Line: o.Line, Event: o.Event}, parsecheck.Lacks{IDs: o.NoIDs, Types: o.NoTypes}
	parse = parsefuzz.Guarded(parse)
	parsefuzz.Run(f, parsecheck.Protocol, limits.Seeds, func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return parsecheck.Check(input, limits, lacks, func(body []byte) []Event { return parse(t, body) })
	})
}
