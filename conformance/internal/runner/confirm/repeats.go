package confirm

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/result"
)

// maxClaims is how often a repeat may bring another result that needs confirming, as when a doubt turns into a finding.
const maxClaims = 3

// cleanRepeats is how often a finding that more patience has cleared must stay away at the usual deadlines too.
const cleanRepeats = 2

// Repeats are those of a case whose first result is suspicious. A finding stands if it comes again with the patience that it calls for.
// They are a value: play the case with [Repeats.Patience], and pass the result to [Repeats.After].
type Repeats struct {
	question question
	claim    result.CaseResult
	claims   int
	with     Patience
	change   string // how the verdict has changed with more patience
	clean    int    // repeats at the usual deadlines since then
}

// A question is what the next repeat is to find out.
type question int

const (
	// leftovers: has the claim come from what earlier cases left in a reused process?
	leftovers question = iota
	// recurrence: does it come again?
	recurrence
	// recurrenceAfterDoubt is recurrence once more, since a doubt neither confirms nor refutes.
	recurrenceAfterDoubt
	// pause: has the target stood still once, or is it slower than the usual deadlines allow?
	pause
)

// An Outcome is the end of the repeats.
type Outcome struct {
	Result result.CaseResult
	// Moved says that the claim has not come again, which is never a fail.
	Moved bool
}

// Begin returns the repeats of a suspicious result.
func Begin(claim result.CaseResult) Repeats {
	if claim.Reused {
		return Repeats{question: leftovers, claim: claim}
	}
	return Repeats{}.of(claim)
}

func (r Repeats) of(claim result.CaseResult) Repeats {
	return Repeats{question: recurrence, claim: claim, claims: r.claims + 1, with: needed(claim)}
}

// Patience returns that of the next repeat.
func (r Repeats) Patience() Patience { return r.with }

// After returns the outcome after one more repeat or, if that is nil, the repeats that are still needed.
func (r Repeats) After(next result.CaseResult) (Repeats, *Outcome) {
	switch {
	case r.question == leftovers && Suspicious(next):
		return r.of(next), nil
	case r.question == leftovers:
		return r, noted(next, "reused process", fmt.Sprintf("%s in a process that had run other cases: %s", r.claim.Verdict, r.claim.Reason))
	case r.question == pause:
		return r.afterClearing(next)
	case r.question == recurrence && Unsure(next) && !Unsure(r.claim):
		r.question, r.with = recurrenceAfterDoubt, Patience{degree: utmost}
		return r, nil
	}
	change := fmt.Sprintf("%s at first, %s at %v", r.claim.Verdict, next.Verdict, r.with)
	switch same := next.Verdict == r.claim.Verdict; {
	case Unsure(r.claim) && !Suspicious(next):
		return r, &Outcome{Result: next}
	case same && needed(next).degree <= r.with.degree:
		if Timed(next) {
			next.Timing = "steady"
		}
		return r, &Outcome{Result: next}
	case r.claims < maxClaims && (same || Unsure(r.claim) || Suspicious(next) && Timed(r.claim)):
		return r.of(next), nil
	case Timed(r.claim) && !Suspicious(next):
		r.question, r.with, r.change = pause, Usual, change
		return r, nil
	}
	return r, &Outcome{Result: Moved(r.claim, next, change), Moved: true}
}

func (r Repeats) afterClearing(next result.CaseResult) (Repeats, *Outcome) {
	if Suspicious(next) {
		return r, &Outcome{Result: Moved(r.claim, next, r.change), Moved: true}
	}
	if r.clean++; r.clean < cleanRepeats {
		return r, nil
	}
	next.Timing = "sensitive"
	return r, noted(next, "stall", r.change+", and twice at the usual deadlines")
}

func noted(res result.CaseResult, key, value string) *Outcome {
	res.Notes = append(slices.Clip(res.Notes), result.Note{Key: key, Value: value})
	return &Outcome{Result: res}
}
