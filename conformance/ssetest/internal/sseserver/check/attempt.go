package check

import "github.com/assay/assay/conformance"

// The types of this file are finished attempts: the case does nothing more once it has handed one over.

// Undelivered is an attempt in which events did not arrive as they were published.
type Undelivered struct {
	T     *T
	Break conformance.Break
}

// Damaged is an attempt in which a text has arrived changed.
type Damaged struct {
	T     *T
	Break conformance.Break
	Loose bool
	// Before and After were around the token.
	Before, After string
}

// A Doubt is an attempt that could not be decided, mostly because events did not come.
type Doubt struct {
	T *T
	// Slow says that the case is going to be played again with more time.
	Slow bool
}

// Passed is an attempt of a fixed case that has found nothing.
type Passed struct {
	T   *T
	Run func(*T)
}

// Undelivered ends the case over events that did not arrive as they were published.
func (t *T) Undelivered(b conformance.Break) {
	if t.HTTP().Lossy && b.Symptom.Kind == conformance.SymptomMissing {
		t.Unsupported("an event that the case needs was skipped, which http.lossy allows")
	}
	t.RequireComparableIDs()
	t.Suspect = t.When
	t.handOver(Undelivered{t, b})
	t.Report(b) // if no diagnosis has ended the case
}

// Damaged reports the text that was published as event n, and the feature of it that may be to blame.
func (t *T) Damaged(n int, b conformance.Break, suspect string, loose bool) {
	t.Suspect = suspect
	if !t.handOver(Damaged{T: t, Break: b, Loose: loose, Before: t.Around[n][0], After: t.Around[n][1]}) {
		t.Deviates(b, loose)
	}
}

// handOver reports whether a diagnosis has taken the attempt. A control gets none, and so reports only its bare symptom.
func (t *T) handOver(attempt any) bool { return !t.IsControl && t.Case().Diagnose(attempt) }
