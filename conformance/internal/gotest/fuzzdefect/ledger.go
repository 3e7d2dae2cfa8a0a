// Package fuzzdefect decides what a failed session means for a fuzz test: a defect that the baseline lists, one that the test has shown
// already, or a new one.
package fuzzdefect

import (
	"cmp"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/known"
	"github.com/assay/assay/conformance/internal/gotest/postmortem"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/result"
)

// A Ledger has the defects of one fuzz test in one process. [Ledger.Knows] is safe for concurrent use.
type Ledger struct {
	// Note, if not nil, gets each defect that fails the test.
	Note *postmortem.Note

	test string
	// tell writes out a whole result.
	tell func(result.CaseResult) string

	mu     sync.Mutex
	listed *baseline.Baseline // nil: the test has none
	shown  *baseline.Baseline // what has failed the test so far
	// named has what experiments have made of each finding as a session shows it. A baseline may list either.
	named map[sighting]result.Finding

	excused int // sessions
}

// A sighting identifies a finding before any experiment, as the command does when it passes over what it has reported.
type sighting struct{ law, reason, headline string }

func sightingOf(f result.Finding) sighting { return sighting{f.Law, f.Reason, f.Headline} }

// Open returns the ledger of a fuzz test with the baseline given, or else the test's own. A helper calls it once.
func Open(f *testing.F, call second.Call, given *baseline.Baseline, tell func(result.CaseResult) string) *Ledger {
	f.Helper()
	listed := known.Load(f, call, given)
	return &Ledger{test: f.Name(), tell: tell, listed: listed, shown: &baseline.Baseline{}, named: map[sighting]result.Finding{}}
}

// Baseline returns the test's baseline together with the defects that it has shown, which need no more time either.
func (l *Ledger) Baseline() *baseline.Baseline {
	both := *cmp.Or(l.listed, &baseline.Baseline{})
	both.Defects = slices.Concat(both.Defects, l.shown.Defects)
	return &both
}

// ListsCrash reports whether the baseline excuses a crash.
func (l *Ledger) ListsCrash() bool { return l.listed.ListsCrash() }

// Knows reports whether a finding is listed or has been shown.
func (l *Ledger) Knows(f result.Finding) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.excuses(l.listed, f) || l.excuses(l.shown, f)
}

func (l *Ledger) excuses(b *baseline.Baseline, f result.Finding) bool {
	named, isNamed := l.named[sightingOf(f)]
	if lists(b, f) || isNamed && lists(b, named) {
		return true
	}
	// The command has the time to find out what a failure needs, and an input does not. So nothing tells a failure without conditions from
	// a listed one that has the same symptom.
	named.Unexplained = true
	return isNamed && !named.Conditional && !named.Always && lists(b, named)
}

// lists also minds the day on which an entry expires.
func lists(b *baseline.Baseline, f result.Finding) bool {
	return b.Knows(f) != baseline.Unlisted && b.CompareDefects(alone(f), time.Now(), false).Known > 0
}

func alone(f result.Finding) []result.CaseResult {
	return []result.CaseResult{{Verdict: result.Fail, Findings: []result.Finding{f}}}
}

// Judge fails t for each new defect of a session, or adds it to the baseline if the user has asked for that. explain returns the result
// with what experiments have made of each finding; it is called only for a new defect, and is nil if they have been made.
func (l *Ledger) Judge(t *testing.T, res result.CaseResult, explain func(result.CaseResult) result.CaseResult) {
	t.Helper()
	isNew := func(f result.Finding) bool { return f.Verdict == result.Fail && !l.Knows(f) }
	explained := res
	if explain != nil && slices.ContainsFunc(res.Findings, isNew) {
		explained = explain(res)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	repeated := ""
	for i, f := range res.Findings {
		if f.Verdict != result.Fail {
			continue
		}
		named := explained.Findings[i]
		if _, isNamed := l.named[sightingOf(f)]; explain != nil && !isNamed {
			l.named[sightingOf(f)] = named
		}
		if defects.Writing() && !l.excuses(l.listed, f) {
			l.write(t, named)
		}
		switch {
		case l.excuses(l.listed, f):
		case l.excuses(l.shown, f):
			repeated = headline(named)
		default:
			l.show(t, explained, named)
		}
	}
	switch {
	case t.Failed():
	case repeated != "":
		testlog.Of(t).Skip("the test has failed for this already: " + repeated)
	default:
		l.excused++
	}
}

func (l *Ledger) write(t *testing.T, f result.Finding) {
	t.Helper()
	// The file may hold more by now, from another worker.
	now, err := known.Update(l.listed, func(b *baseline.Baseline) *baseline.Baseline {
		return b.UpdateDefects(cmp.Or(b.Target, l.test), alone(f))
	})
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	now.File = l.listed.File
	l.listed = now
}

func (l *Ledger) show(t *testing.T, res result.CaseResult, f result.Finding) {
	t.Helper()
	text := summary(res, f)
	if l.listed.Knows(f) != baseline.Unlisted {
		text += indent + "its entry in " + known.Shown(l.listed) + " has expired\n"
	}
	text += indent + keep(t, l.tell(res)) + "\n"
	if seedrun.IsWorker() {
		// Go names the input only once it has saved it, and must see it fail again while it minimises. No Close follows a failure.
		testlog.Fail(t, text+l.advice())
		return
	}
	l.Note.Found("FAIL  "+headline(f), t.Name())
	l.shown = l.shown.UpdateDefects("", alone(f))
	testlog.Fail(t, text+indent+second.Command(t.Name()))
}

func (l *Ledger) advice() string { return defects.Advice(second.Command(l.test)) }

// Close ends the output of the test.
func (l *Ledger) Close(f *testing.F) {
	f.Helper()
	if len(l.shown.Defects) > 0 {
		testlog.Fail(f, l.advice())
	} else if l.excused > 0 {
		testlog.Of(f).Logf("%d sessions have ended at a defect that the baseline lists", l.excused)
	}
}
