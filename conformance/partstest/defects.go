package partstest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

type finding = defects.Finding[[]parts.Step, *parts.Failure]

const deathPrefix = "crash:"

func deathKey(site string) string { return deathPrefix + cmp.Or(site, parts.Exits.ID) }

// findingOf returns nil for nil.
func (x *tester) findingOf(f *parts.Failure) *finding {
	if f == nil {
		return nil
	}
	id := defects.Identity{Key: f.ID, Kind: f.ID}
	switch f.Fault {
	case parts.Exits:
		id = defects.Identity{Key: deathKey(f.Key)}
	case parts.Panics:
		id = defects.Identity{Key: f.Key}
	}
	// One missing lock gives now a wrong result, now a panic and now a fatal error, and a baseline must match them all.
	if id.Kind == "" && f.Threads != nil && !x.knows(id.Key) {
		id = defects.Identity{Key: parts.NotLinearizable.ID, Kind: parts.NotLinearizable.ID}
	}
	return &finding{Identity: id, Input: f.Steps, Detail: f}
}

func (x *tester) knows(key string) bool {
	return x.list != nil && x.list.Knows(func(known string) bool { return known == key })
}

// experiments tell defects apart until a deadline.
func (x *tester) experiments(play func([]parts.Step) parts.Outcome, deadline time.Time) defects.Search[[]parts.Step, *parts.Failure] {
	return defects.Search[[]parts.Step, *parts.Failure]{
		List: cmp.Or(x.list, &defects.List{}), Triggers: x.Triggers,
		Play: func(steps []parts.Step) *finding { return x.findingOf(play(steps).Failure) },
		More: func() bool { return !x.Spinning() && time.Now().Before(deadline) },
	}
}

// mostDefects is how many new defects are written to a baseline for one sequence.
const mostDefects = 8

// sift reports the new defect that a failure shows. It returns whether the search goes on, as it does behind a defect of the baseline.
func (x *tester) sift(t *testing.T, f *parts.Failure, play func([]parts.Step) parts.Outcome, deadline time.Time) (goOn bool) {
	for range mostDefects {
		unknown, met := x.experiments(play, deadline).Unknown(x.findingOf(f))
		x.met, x.cutShort = append(x.met, met...), x.cutShort || play != nil && time.Now().After(deadline)
		if unknown == nil {
			return x.list.Pointer(met) == ""
		}
		if report := x.diagnose(t, unknown.Detail); !x.list.Add(t, report) {
			x.note.Found("FAIL  "+report.Headline, t.Name())
			return false
		}
		if seedrun.IsWorker() {
			break // Go gives an input ten seconds, and another will show what is left
		}
	}
	return true
}

// isKnown reports whether a known defect may explain a failure.
func (x *tester) isKnown(f *parts.Failure) bool {
	return f != nil && x.experiments(nil, time.Time{}).IsKnown(x.findingOf(f))
}

// siftStrays reports the deaths that belong to no sequence of a check, unless a check has shown them too.
func (x *tester) siftStrays(t *testing.T) {
	if x.supervisor == nil {
		return
	}
	strays := x.supervisor.Strays
	x.supervisor.Strays = nil
	for _, f := range strays {
		x.sift(t, f, nil, time.Time{})
	}
}

func (x *tester) diagnose(t *testing.T, f *parts.Failure) defects.Report {
	f = x.shrink(t, f)
	found := x.findingOf(f)
	r := defects.Report{Identity: found.Identity, Headline: f.Headline, Law: f.Law, Details: x.describe(t, f), Intermittent: x.isIntermittent(t, f)}
	// An experiment that passes says nothing about a failure that comes by chance.
	if !r.Intermittent {
		r.Needs = x.experiments(nil, time.Time{}).Needs(found)
	} else if f.Threads != nil {
		r.Needs = []string{parts.ConcurrentCalls}
	}
	// Whether a call comes at the moment that shows it depends on the machine.
	r.Intermittent = r.Intermittent || x.Clock == parts.RealClock && !f.Shrinks()
	switch {
	case f.Key != "":
		r.Headline = "Crashes with a " + f.Key
	case r.Needs != nil && f.Fault != parts.NotLinearizable:
		r.Headline += "; needs " + defects.InWords(r.Needs)
	}
	if f.Fault == parts.Hangs {
		x.budget.confirm = x.budget.suspect // the part is known to hang
	}
	return r
}

func (x *tester) isIntermittent(t *testing.T, f *parts.Failure) bool {
	if f.Threads != nil || f.Untraced {
		return true
	}
	if !f.Shrinks() || f.Fault == parts.Hangs {
		return false // it has been played again already, and each time is slow
	}
	limits := x.shrinkLimits(f)
	for range 3 {
		if out := x.play(t, f.Steps, limits); out.Failure == nil && out.Undecided == nil {
			return true
		}
	}
	return false
}

func (x *tester) shrinkLimits(f *parts.Failure) parts.Limits {
	limits := within(x.budget.shrink, x.budget.suspect)
	limits.Traced = f.Fault == parts.Exits
	if f.Fault == parts.Hangs {
		limits.Patience /= 20
	}
	return limits
}

// shrink returns a failure of the same defect with few calls, and only the triggers that it needs.
func (x *tester) shrink(t *testing.T, f *parts.Failure) *parts.Failure {
	if !f.Shrinks() {
		return f
	}
	limits := x.shrinkLimits(f)
	search := x.experiments(func(steps []parts.Step) parts.Outcome { return x.play(t, steps, limits) }, limits.Deadline)
	shrunk := f
	// Triggers go first, since that takes few tries and a baseline depends on it.
	for before := []parts.Step(nil); !slices.Equal(before, shrunk.Steps); {
		found := search.Simplify(x.findingOf(shrunk))
		if before != nil && found.Detail == shrunk {
			break
		}
		before, shrunk = found.Input, parts.Shrink(found.Detail, func(steps []parts.Step) parts.Outcome {
			if other := search.Play(steps); search.Same(found, other) {
				return parts.Outcome{Failure: other.Detail}
			}
			return parts.Outcome{}
		}, search.More)
	}
	if f.Fault == parts.Hangs && shrunk != f {
		// Shrinking has little patience, and may have taken a slow call for the hang.
		return cmp.Or(x.play(t, shrunk.Steps, within(x.budget.search, x.budget.suspect)).Failure, f)
	}
	return shrunk
}

func (x *tester) describe(t *testing.T, f *parts.Failure) string {
	lines := []string{fmt.Sprintf("expected: %s (%s)", f.Expected, f.Law), "seen:     " + f.Seen}
	for _, frame := range f.Stack {
		lines = append(lines, "          "+frame)
	}
	if f.Steps != nil || !f.Untraced {
		lines = append(lines, "", x.Code(f, x.factory), "")
	}
	switch {
	case f.Untraced:
		lines = append(lines, "The process did not die again of its last calls, so it may have died of earlier ones, or by chance.")
	case x.passesWithDelay(t, f):
		lines = append(lines, "These calls pass if time goes by after each. If the queues are meant to wait for a timer, state Delay.")
	case x.Hint(f) != "":
		lines = append(lines, x.Hint(f))
	}
	return strings.Join(lines, "\n")
}

func (x *tester) passesWithDelay(t *testing.T, f *parts.Failure) bool {
	if x.Role != parts.Queues || !x.InBubble() || x.Delay > 0 || f.Threads != nil || slices.Contains([]string{parts.Hangs.ID, parts.Grows.ID, parts.Exits.ID}, f.ID) {
		return false
	}
	limits := within(x.budget.suspect, x.budget.suspect)
	delayed := func() parts.Outcome {
		defer func() { x.Delay = 0 }()
		x.Delay = 30 * time.Second
		return x.play(t, f.Steps, limits)
	}
	// A failure that depends on the order of goroutines or of a map passes now and then without any delay.
	for range 10 {
		if out := delayed(); out.Failure != nil || out.Undecided != nil || x.play(t, f.Steps, limits).Failure == nil {
			return false
		}
	}
	return true
}
