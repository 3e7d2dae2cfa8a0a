package confirm

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance/result"
)

// establishedAfter is in how many cases a fault has to be confirmed before a further one that shows it is believed at once.
const establishedAfter = 2

// Causes counts the cases in which each fault has been confirmed.
type Causes map[Cause]int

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

// With returns the counts with one more case, in which these have been confirmed. It leaves c as it is.
func (c Causes) With(found []Cause) Causes {
	more := Causes{}
	maps.Copy(more, c)
	for _, one := range found {
		more[one]++
	}
	return more
}

// Established reports whether other cases have confirmed each of them often enough.
func (c Causes) Established(found []Cause) bool {
	return found != nil && !slices.ContainsFunc(found, func(one Cause) bool { return one.headline == "" || c[one] < establishedAfter })
}
