package baseline

import (
	"maps"

	"github.com/assay/assay/conformance/result"
)

// limitOf returns nil for a rough limit, to which no run can be held.
func limitOf(c result.CaseResult) *result.Limit {
	if c.Support == nil || c.Support.Limit != nil && c.Support.Limit.Rough {
		return nil
	}
	return c.Support.Limit
}

// leastOf returns the lowest limit that is as good as the listed one.
func leastOf(c result.CaseResult, listed int) int {
	switch {
	case c.Feature == nil:
		// The buffer of a feed moves on while it is measured, and may be limited by bytes or by age.
		return listed - max(2, listed/5)
	case c.Feature.Unit == result.UnitMessages:
		// A broker that limits the bytes of its messages takes a few less of them once its message ids have grown longer.
		return listed - listed/20
	}
	return listed
}

// hasShrunk reports whether a case has met a limit well below the listed one. One that has stopped short of any limit has shown nothing.
func (b *Baseline) hasShrunk(c result.CaseResult) bool {
	listed := b.Limits[c.ID]
	limit := limitOf(c)
	return limit != nil && limit.Fails > 0 && limit.Fails <= leastOf(c, listed)
}

// limitsAfter returns the limits of b with those that the cases have measured.
func (b *Baseline) limitsAfter(cases []result.CaseResult) map[string]int {
	limits := map[string]int{}
	maps.Copy(limits, b.Limits)
	for _, c := range cases {
		listed := b.Limits[c.ID]
		switch limit := limitOf(c); {
		case c.Verdict == result.Unsupported:
			delete(limits, c.ID)
		case limit == nil || limit.Works < 1:
		case limit.Fails == 0:
			limits[c.ID] = max(listed, limit.Works)
		default:
			limits[c.ID] = limit.Works
		}
	}
	if len(limits) == 0 {
		return nil
	}
	return limits
}
