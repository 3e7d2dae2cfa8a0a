// Package mustdecide keeps a test of "no false accusation" from passing on runs that have judged nothing.
package mustdecide

import (
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance/result"
)

// A Tally counts the runs of a test. It is safe for concurrent use.
type Tally struct{ runs, deciding atomic.Int64 }

// Require returns a tally, and fails the test at its end unless at least half of the runs have decided a case.
func Require(t *testing.T) *Tally {
	tally := &Tally{}
	t.Cleanup(func() {
		if runs, deciding := tally.runs.Load(), tally.deciding.Load(); 2*deciding < runs {
			t.Errorf("only %d of %d runs have decided a case", deciding, runs)
		}
	})
	return tally
}

// Add counts a run by the cases that the test is about.
func (t *Tally) Add(cases []result.CaseResult) {
	t.runs.Add(1)
	for _, c := range cases {
		if c.Verdict.Decided() {
			t.deciding.Add(1)
			return
		}
	}
}
