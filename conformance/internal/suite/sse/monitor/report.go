package monitor

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// With is [conformance.With] for a suite that has a monitor: end is called when a case is over, also if it has stopped early.
func With[C any](begin func(*conformance.T) C, end func(C)) func(run func(C)) func(context.Context, *conformance.T) {
	return func(run func(C)) func(context.Context, *conformance.T) {
		return func(_ context.Context, t *conformance.T) {
			c := begin(t)
			Finally(t, func() { run(c) }, func() { end(c) })
		}
	}
}

// Finally calls run, and then end unless the case is out of time. Either may stop the case.
func Finally(t *conformance.T, run, end func()) {
	defer func() {
		// If end stopped the case, a panic would be lost.
		if fault := recover(); fault != nil {
			panic(fault)
		}
		if t.Context().Err() == nil {
			end()
		}
	}()
	run()
}

// DoubtSplit is for the end of a case whose target stalled while it was given pieces. A finding stands, but a pass has tested nothing.
func DoubtSplit(t *conformance.T) {
	if t.Verdict() == conformance.Pass {
		t.OutOfTime("the target read nothing for %v, so it may have read several pieces as one; raise deadlines.reply", t.Timing().Reply/2)
	}
}

// A Policy says which findings of a monitor a case adds to its own.
type Policy struct {
	// Cites is the law that the case is about.
	Cites string
	// Everything is for crossed cases and generators.
	Everything bool
	// Known are the headlines of the plainest exchange, which every case would show again.
	Known []string
}

// Select returns the first finding for each law of which the case has said nothing. Unless the case is about that law, it must be
// a failure that the plainest exchange does not show, in a case that has none yet.
func (p Policy) Select(t *conformance.T, all []Finding) (selected []Finding) {
	for _, f := range all {
		news := !f.Loose && !f.Timed && isMust(f.Law) && !slices.Contains(p.Known, f.Symptom.Headline) && t.Verdict() != conformance.Fail
		said := t.Found(f.Law) || slices.ContainsFunc(selected, func(other Finding) bool { return other.Law == f.Law })
		if !said && (news || p.Everything || f.Law == p.Cites) {
			selected = append(selected, f)
		}
	}
	return selected
}

func isMust(id string) bool {
	laws, err := spec.Load()
	if err != nil {
		panic(err) // the run has loaded them
	}
	law, _ := laws.Law(id)
	return law.Level == spec.Must
}

// Headlines returns those of all findings so far.
func (m *Monitor) Headlines() (all []string) {
	for _, f := range m.Findings() {
		all = append(all, f.Symptom.Headline)
	}
	return all
}
