package baseline

import (
	"maps"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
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

// listedLimit returns the limit that b has for a case, under its id or the one that reports show.
func (b *Baseline) listedLimit(c result.CaseResult) (key string, limit int) {
	for _, key := range []string{c.ID, spec.Display(c.ID)} {
		if limit, listed := b.Limits[key]; listed {
			return key, limit
		}
	}
	return c.ID, 0
}

// hasShrunk reports whether a case has met a limit well below the listed one. One that has stopped short of any limit has shown nothing.
func (b *Baseline) hasShrunk(c result.CaseResult) bool {
	_, listed := b.listedLimit(c)
	limit := limitOf(c)
	return limit != nil && limit.Fails > 0 && limit.Fails <= leastOf(c, listed)
}

// limitsAfter returns the limits of b with those that the cases have measured.
func (b *Baseline) limitsAfter(cases []result.CaseResult) map[string]int {
	limits := map[string]int{}
	maps.Copy(limits, b.Limits)
	for _, c := range cases {
		key, listed := b.listedLimit(c)
		switch limit := limitOf(c); {
		case c.Verdict == result.Unsupported:
			delete(limits, key)
		case limit == nil || limit.Works < 1:
		case limit.Fails == 0:
			limits[key] = max(listed, limit.Works)
		default:
			limits[key] = limit.Works
		}
	}
	if len(limits) == 0 {
		return nil
	}
	return limits
}
