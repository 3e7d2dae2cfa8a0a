package report

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/spec"
)

// A Matrix is any number of runs, joined: one target per thing that was judged, one row per law that a
// case cites. All its texts are clean: one line, visible, bounded.
//
//	m.Targets     what was judged, each with its Header, Cases, Counts and Exit
//	m.Defects(t)  the defects of a target, new before known and fail before lax
//	m.Summary()   the value that [JSON] writes
//	m.Exit()      the worst exit status of all targets
type Matrix = view.Matrix

// A Defect is the findings of one target that appear to have one cause, shown by the simplest of them. Its Headline says what the
// target did, Law and Rule what it should have done, Cases where, and Exchange has the steps that show it. Known is set if the
// baseline excuses it.
type Defect = view.Defect

// A Step is one frame, or other record, of the exchange that shows a defect. It has the Conn, Dir and Text of a transcript, and
// the offending line of Text in Mark.
type Step = wireview.Step

// Join joins results into a matrix. Results belong to one target when protocol, target, kind, profile,
// name and law set are the same and the software is, where both name it; seed and nonce do not matter.
// Of one case's verdicts a case that ran wins over notrun, and of two that differ the worse stays and is
// marked. A law that neither the catalogue, which may be nil, nor a result has stays without text.
//
// Parts of a run (--shard) that no result holds make a target inconclusive.
func Join(laws *spec.Catalogue, results ...*conformance.Result) *Matrix {
	return view.Options{Laws: laws}.Join(results...)
}

// Line returns a text from a target or a file as one line that neither a terminal nor a CI system takes for a command.
func Line(s string) string { return oneline.Safe(s) }

// Explored says in a few words how far a campaign has come.
func Explored(s conformance.Search) string { return view.Explored(s) }
