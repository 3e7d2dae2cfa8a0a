package casecontext

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/result"
)

// Search is what the generators of a run share.
type Search struct {
	Coverage *campaign.Coverage
	Corpus   *campaign.Corpus
	Shared   *syncmap.Map // see [Shared]
	Words    *words.Dictionary
	// Parallel is how many cases the user allows at a time, however slow the target is at the moment.
	Parallel int
	// Until is when the round starts no more sessions; zero: it plays a number of them.
	Until time.Time
	// End is when a campaign that has an Until is over, so that a session which is still under way is not worth the wait.
	End time.Time
	// Bound has the latest times of a campaign.
	Bound campaign.Bound
	// Earlier is set for the cases that come last.
	Earlier Earlier
	// Listed reports whether the baseline of a campaign excuses a finding, whatever it turns out to need. Under a fuzz helper it also
	// holds for what the test has shown already, and for what does not fail it.
	Listed func(result.Finding) bool
}

// SearchOf returns that of the run of a context.
func SearchOf(ctx context.Context) Search { return from[Search](ctx) }

// ShrinkUntil returns the deadline for shrinking a finding, which usually may take that long. A listed one gets none of the time that
// comes on top of the search.
func (s Search) ShrinkUntil(f result.Finding, usually time.Duration) time.Time {
	if !s.Until.IsZero() && s.Listed(f) {
		usually = min(usually/2, time.Until(s.End))
	}
	return campaign.Earlier(time.Now().Add(usually), s.Bound.Shrinking)
}

// TooLateFor reports whether a finding is listed, and the search is over.
func (s Search) TooLateFor(f result.Finding) bool { return s.Over() && s.Listed(f) }

// Over reports whether the time of the campaign has passed.
func (s Search) Over() bool { return !s.Until.IsZero() && !time.Now().Before(s.End) }

// Shared returns the value that all cases of the run have under a key. It is zero at first.
func Shared[V any](ctx context.Context, key any) *V {
	v, _ := SearchOf(ctx).Shared.LoadOrStore(key, new(V))
	return v.(*V)
}

// Earlier is what the other cases of a run have found, and what its baseline lists for them.
type Earlier struct {
	Cases     []string // the ids of those that deviate
	Laws      []string
	Headlines []string // without their conditions
}

// Breaks reports whether a law is broken whose id begins with one of the prefixes.
func (e Earlier) Breaks(prefixes ...string) bool {
	return slices.ContainsFunc(e.Laws, func(law string) bool {
		return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(law, prefix) })
	})
}

// Words returns the dictionary of the run.
func Words(ctx context.Context) *words.Dictionary { return SearchOf(ctx).Words }
