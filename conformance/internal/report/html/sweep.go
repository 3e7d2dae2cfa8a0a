package html

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// A pageStrip is a sweep as a row of cells over its whole range. Neighbours with one outcome are joined, and what was not played is blank.
type pageStrip struct {
	Name, Range string
	Width       int
	Cells       []stripCell
}

type stripCell struct {
	From, N      int
	Class, Title string
}

// A pageSweeps is the sweeps of one case.
type pageSweeps struct {
	Title  string
	Strips []pageStrip
}

var sweepClasses = map[string]conformance.Verdict{
	conformance.SweepClean: conformance.Pass, conformance.SweepAllowed: conformance.Info,
	conformance.SweepUndecided: conformance.Inconclusive, conformance.SweepSkipped: conformance.NotRun,
}

func sweepClass(outcome string) string {
	if outcome == string(conformance.SymptomDuplicate) || outcome == string(conformance.SymptomReordered) {
		return outcome
	}
	return string(cmp.Or(sweepClasses[outcome], conformance.Fail))
}

func sweeps(t *view.Target) (all []pageSweeps) {
	for _, c := range t.Cases {
		out := pageSweeps{Title: oneline.Safe(c.Title)}
		for _, s := range c.Sweeps {
			if len(s.Points) > 0 {
				out.Strips = append(out.Strips, strip(s))
			}
		}
		if out.Strips != nil {
			all = append(all, out)
		}
	}
	return all
}

// thinnestCell is the share of a strip that a cell takes at least, so that one offset of thousands can be seen.
const thinnestCell = 400

func strip(s conformance.Sweep) pageStrip {
	first, last := s.Points[0].At, max(s.Last, s.Points[len(s.Points)-1].At)
	played := slices.DeleteFunc(slices.Clone(s.Points), func(p conformance.SweepPoint) bool { return p.Outcome == conformance.SweepSkipped })
	out := pageStrip{Name: oneline.Safe(s.Name), Width: max(1, last-first+1), Range: fmt.Sprintf("%d in %d to %d", len(played), first, last)}
	for from, to := 0, 1; from < len(played); from, to = to, to+1 {
		p := played[from]
		for to < len(played) && played[to].Outcome == p.Outcome && played[to].At == played[to-1].At+1 {
			to++
		}
		n := max(to-from, out.Width/thinnestCell)
		out.Cells = append(out.Cells, stripCell{
			min(p.At-first, out.Width-n), n, sweepClass(p.Outcome), fmt.Sprintf("%d to %d: %s", p.At, played[to-1].At, oneline.Safe(p.Outcome)),
		})
	}
	return out
}
