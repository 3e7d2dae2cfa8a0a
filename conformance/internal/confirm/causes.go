package confirm

import (
	"slices"
	"sync"

	"github.com/assay/assay/conformance/result"
)

// establishedAfter is in how many cases a fault has to be confirmed before a further one that shows it is believed at once.
const establishedAfter = 2

// Causes counts the cases in which each fault has been confirmed.
type Causes struct {
	mu        sync.Mutex
	confirmed map[Cause]int
}

// A Cause is what a finding says of its fault, before or after the experiments that explain it.
type Cause struct {
	explained       bool
	verdict         result.Verdict
	headline, group string
}

// CausesOf returns those of the deviations of a result.
func CausesOf(res result.CaseResult, explained bool) (all []Cause) {
	for _, f := range res.Findings {
		c := Cause{explained, f.Verdict, f.Headline, f.Cause}
		if explained && f.Conditional && f.Cause != "" {
			c.headline = f.When // the same input may show in several ways
		}
		if f.Verdict.Deviation() && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

// Add counts a case in which they have been confirmed.
func (c *Causes) Add(found []Cause) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.confirmed == nil {
		c.confirmed = map[Cause]int{}
	}
	for _, one := range found {
		c.confirmed[one]++
	}
}

// Established reports whether other cases have confirmed each of them often enough.
func (c *Causes) Established(found []Cause) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return found != nil && !slices.ContainsFunc(found, func(one Cause) bool { return one.headline == "" || c.confirmed[one] < establishedAfter })
}
