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

// backedOffNote is the key of the note that a driver could not serve as many runs as it was given.
const backedOffNote = "backed off"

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

func sweeps(t *Target) (all []pageSweeps) {
	for _, c := range t.Cases {
		out := pageSweeps{Title: Line(c.Title)}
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
	out := pageStrip{Name: Line(s.Name), Width: max(1, last-first+1), Range: fmt.Sprintf("%d in %d to %d", len(played), first, last)}
	for from, to := 0, 1; from < len(played); from, to = to, to+1 {
		p := played[from]
		for to < len(played) && played[to].Outcome == p.Outcome && played[to].At == played[to-1].At+1 {
			to++
		}
		n := max(to-from, out.Width/thinnestCell)
		out.Cells = append(out.Cells, stripCell{
			min(p.At-first, out.Width-n), n, sweepClass(p.Outcome), fmt.Sprintf("%d to %d: %s", p.At, played[to-1].At, Line(p.Outcome)),
		})
	}
	return out
}

// sweepCoverage says how many of the planned schedules were played; empty if all were.
func sweepCoverage(t *Target) string {
	all := countPoints(t.Cases, func(Case, string) bool { return true })
	played := countPoints(t.Cases, func(_ Case, outcome string) bool { return outcome != conformance.SweepSkipped })
	if played == all {
		return ""
	}
	return fmt.Sprintf("%d of %d schedules (%d%%)", played, all, 100*played/all)
}

// sweepTotals adds up the counts of all sweeps.
func sweepTotals(t *Target) (sum conformance.Sweep) {
	for _, c := range t.Cases {
		for _, s := range c.Sweeps {
			sum.Sends, sum.Failed, sum.Unanswered, sum.Missed = sum.Sends+s.Sends, sum.Failed+s.Failed, sum.Unanswered+s.Unanswered, sum.Missed+s.Missed
			sum.NeededMS = max(sum.NeededMS, s.NeededMS)
		}
	}
	return sum
}

// failedShare says how many of the sends have failed; empty if none has.
func failedShare(t *Target) string {
	sum := sweepTotals(t)
	switch {
	case sum.Failed == 0:
		return ""
	case 100*sum.Failed < sum.Sends:
		return "under 1% of the sends failed"
	}
	return fmt.Sprintf("%d%% of the sends failed", 100*sum.Failed/max(1, sum.Sends))
}

// sendLine says how many sends were not acknowledged; empty if all were.
func sendLine(t *Target) string {
	sum := sweepTotals(t)
	if sum.Failed+sum.Unanswered == 0 {
		return ""
	}
	return fmt.Sprintf(" Of %s, %d failed and %d had no answer when their run ended.", count(sum.Sends, "send"), sum.Failed, sum.Unanswered)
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
	noun := "schedule"
	if t.fuzzed() {
		noun = "fixed schedule" // the random ones are the sessions of the searchLine
	}
	line := fmt.Sprintf("%s played, %d of them clean", count(all-skipped, noun), with(conformance.SweepClean))
	if n := with(conformance.SweepAllowed); n > 0 {
		line += fmt.Sprintf(", %d with anomalies that are allowed or announced", n)
	}
	if n := with(conformance.SweepUndecided); n > 0 {
		line += fmt.Sprintf(", %d undecided", n)
	}
	missed := sweepTotals(t).Missed
	if skipped > missed && t.Stopped == "" {
		line += fmt.Sprintf("; %d more were not", skipped-missed)
		if needed := sweepTotals(t).NeededMS; needed > 0 {
			line += fmt.Sprintf(" (all of them would take about --for %dm)", needed/60_000+1)
		}
	}
	if missed > 0 {
		line += fmt.Sprintf("; not counted: %d whose fault missed its byte or its handler", missed)
	}
	return line + "." + sendLine(t)
}

// sweepLines returns the sweepLine, and each allowed anomaly once.
func sweepLines(t *Target) (lines []string) {
	if line := sweepLine(t); line != "" {
		lines = []string{line}
	}
	backedOff := ""
	for _, c := range t.Cases {
		playsSchedules := c.Sweeps != nil || strings.HasPrefix(c.ID, "delivery/fuzz/")
		for _, n := range c.Notes {
			if n.Key == backedOffNote && playsSchedules {
				backedOff = "note: " + n.Value
			}
		}
		for _, f := range c.Findings {
			if line := "info: " + f.Reason; playsSchedules && f.Verdict == conformance.Info && !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	if backedOff != "" {
		lines = append(lines, backedOff)
	}
	return lines
}

// sweepShare says how many schedules show a defect, among those of all cases in the same groups as its own.
func sweepShare(swept []Case, own []Deviation, kind conformance.SymptomKind) string {
	groups := map[string]bool{}
	for _, d := range own {
		groups[path.Dir(d.Case.ID)] = true
	}
	shown := countPoints(swept, func(c Case, outcome string) bool {
		return groups[path.Dir(c.ID)] && slices.Contains(strings.Fields(outcome), string(kind))
	})
	if shown == 0 {
		return ""
	}
	played := countPoints(swept, func(c Case, outcome string) bool {
		return groups[path.Dir(c.ID)] && outcome != conformance.SweepSkipped
	})
	return fmt.Sprintf("%d of %s", shown, count(played, "schedule"))
}
