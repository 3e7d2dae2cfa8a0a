package report

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// scheduleConn marks the first record of an exchange from a sweep, which has been shortened already and ends with its history.
const scheduleConn = "schedule"

// A pageStrip is a sweep as a row of cells, in which neighbours with one outcome are joined.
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

func sweeps(t *Target) (all []pageSweeps) {
	for _, c := range t.Cases {
		out := pageSweeps{Title: Line(c.Title)}
		for _, s := range c.Sweeps {
			if len(s.Points) == 0 {
				continue
			}
			strip := pageStrip{Name: Line(s.Name), Width: len(s.Points), Range: fmt.Sprintf("%d to %d", s.Points[0].At, s.Points[len(s.Points)-1].At)}
			for from, to := 0, 0; from < len(s.Points); from = to {
				first := s.Points[from]
				for to < len(s.Points) && s.Points[to].Outcome == first.Outcome {
					to++
				}
				strip.Cells = append(strip.Cells, stripCell{
					from, to - from, sweepClass(first.Outcome), fmt.Sprintf("%d to %d: %s", first.At, s.Points[to-1].At, Line(first.Outcome)),
				})
			}
			out.Strips = append(out.Strips, strip)
		}
		if out.Strips != nil {
			all = append(all, out)
		}
	}
	return all
}

// countPoints counts the points of the cases' sweeps for which match reports true.
func countPoints(cases []Case, match func(c Case, outcome string) bool) (n int) {
	for _, c := range cases {
		for _, s := range c.Sweeps {
			for _, p := range s.Points {
				if match(c, p.Outcome) {
					n++
				}
			}
		}
	}
	return n
}

// sweepLine says how many schedules a run has played; empty if it has no sweeps.
func sweepLine(t *Target) string {
	with := func(outcome string) int {
		return countPoints(t.Cases, func(_ Case, o string) bool { return o == outcome })
	}
	all := countPoints(t.Cases, func(Case, string) bool { return true })
	if all == 0 {
		return ""
	}
	skipped := with(conformance.SweepSkipped)
	line := fmt.Sprintf("%s played, %d of them clean", count(all-skipped, "schedule"), with(conformance.SweepClean))
	if n := with(conformance.SweepAllowed); n > 0 {
		line += fmt.Sprintf(", %d with anomalies that are allowed or announced", n)
	}
	if n := with(conformance.SweepUndecided); n > 0 {
		line += fmt.Sprintf(", %d undecided", n)
	}
	if skipped > 0 && t.Stopped == "" {
		line += fmt.Sprintf("; %d more were not (deadlines.case in a profile gives more time)", skipped)
	}
	return line + "."
}

// sweepLines returns the sweepLine, and each allowed anomaly once.
func sweepLines(t *Target) (lines []string) {
	if line := sweepLine(t); line != "" {
		lines = []string{line}
	}
	for _, c := range t.Cases {
		for _, f := range c.Findings {
			if line := "info: " + f.Reason; c.Sweeps != nil && f.Verdict == conformance.Info && !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

// sweepShare says how many schedules show a defect, among those of all cases in the same groups as its own.
func sweepShare(t *Target, own []Deviation, kind conformance.SymptomKind) string {
	groups := map[string]bool{}
	for _, d := range own {
		groups[path.Dir(d.Case.ID)] = true
	}
	shown := countPoints(t.Cases, func(c Case, outcome string) bool {
		return groups[path.Dir(c.ID)] && slices.Contains(strings.Fields(outcome), string(kind))
	})
	if shown == 0 {
		return ""
	}
	played := countPoints(t.Cases, func(c Case, outcome string) bool {
		return groups[path.Dir(c.ID)] && outcome != conformance.SweepSkipped
	})
	return fmt.Sprintf("%d of %s", shown, count(played, "schedule"))
}
