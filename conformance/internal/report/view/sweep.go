package view

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// ScheduleConn marks the first record of an exchange from a sweep, which has been shortened already and ends with its history.
const ScheduleConn = "schedule"

// backedOffNote is the key of the note that a driver could not serve as many runs as it was given.
const backedOffNote = "backed off"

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
	return fmt.Sprintf(" Of %s, %d failed and %d had no answer when their run ended.", plain.Count(sum.Sends, "send"), sum.Failed, sum.Unanswered)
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

// SweepLine says how many schedules a run has played; empty if it has no sweeps.
func SweepLine(t *Target) string {
	with := func(outcome string) int {
		return countPoints(t.Cases, func(_ Case, o string) bool { return o == outcome })
	}
	all := countPoints(t.Cases, func(Case, string) bool { return true })
	if all == 0 {
		return ""
	}
	skipped := with(conformance.SweepSkipped)
	noun := "schedule"
	if t.Fuzzed() {
		noun = "fixed schedule" // the random ones are the sessions of the SearchLine
	}
	line := fmt.Sprintf("%s played, %d of them clean", plain.Count(all-skipped, noun), with(conformance.SweepClean))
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

// SweepLines returns the SweepLine, and each allowed anomaly once.
func SweepLines(t *Target) (lines []string) {
	if line := SweepLine(t); line != "" {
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
	return fmt.Sprintf("%d of %s", shown, plain.Count(played, "schedule"))
}
