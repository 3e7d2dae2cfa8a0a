package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// Opening returns the first words of a report on the target: its outcome, its defects, and how much of the suite they rest on.
func Opening(t *Target, defects []Defect) string {
	var sentences []string
	for _, s := range []string{outcome(t, defects), DefectCount(t, defects), coverage(t), t.Caveat} {
		if s != "" {
			sentences = append(sentences, strings.TrimSuffix(s, ".")+".")
		}
	}
	if t.Wear != "" && (t.Exit != conformance.ExitInconclusive || t.Stopped != "") {
		sentences = append(sentences, "Besides, "+t.Wear+".")
	}
	return strings.Join(sentences, " ")
}

// outcome follows from the exit status alone, so that the two cannot disagree. It is empty where the count of defects says it all.
func outcome(t *Target, defects []Defect) string {
	switch {
	case t.Exit == conformance.ExitInconclusive:
		return "Inconclusive: " + whyInconclusive(t)
	case t.Exit == conformance.ExitBaseline:
		return "The baseline is stale" + changeCounts(t)
	case t.Exit == conformance.ExitBroken && t.Baseline != nil:
		return "Differs from the baseline" + changeCounts(t)
	case t.Exit == conformance.ExitHeld && t.Baseline != nil && len(defects)+t.Baseline.Known > 0:
		return "Nothing new"
	}
	return ""
}

// DefectCount says "No defects" only of a green run in which nothing was excused.
func DefectCount(t *Target, defects []Defect) string {
	n, known := conformance.Counts{}, 0
	for _, d := range defects {
		n[d.Verdict]++
		if d.Known {
			known++
		}
	}
	var s string
	switch {
	case len(defects) > 0:
		s = fmt.Sprintf("%s (%s)", plain.Count(len(defects), "defect"), Brief(n))
		if known > 0 {
			s += fmt.Sprintf(", %d in the baseline", known)
		}
		if t.Stopped != "" && !t.Header.Watched {
			s += ", before the run ended early"
		}
	case outcome(t, defects) != "" || t.Exit != conformance.ExitHeld:
		return failedShare(t)
	case t.Unread > 0:
		s = "No defects in what was read"
	default:
		s = "No defects"
	}
	if failed := failedShare(t); failed != "" {
		s += "; " + failed
	}
	return s
}

// decided counts the cases that have a verdict, and those that could have had one.
func (t *Target) decided() (decided, applicable int) {
	unfinished := min(t.Unfinished, t.Counts[conformance.NotRun]) // another run may have judged them
	judged := t.Counts.Total() - t.Counts[conformance.NotRun] - t.Counts[conformance.Unsupported]
	return judged - t.Counts[conformance.Blocked] - t.Counts[conformance.Inconclusive], judged + unfinished + len(t.untried())
}

// untried returns the cases that apply, and that Assay could not test.
func (t *Target) untried() []Case {
	return slices.DeleteFunc(slices.Clone(t.Cases), func(c Case) bool { return c.Verdict != conformance.Unsupported || !c.Applies })
}

func coverage(t *Target) string {
	decided, applicable := t.decided()
	if t.Header.Watched {
		return fmt.Sprintf("The traffic exercised %d of %d checks", decided, t.Counts.Total())
	}
	if played := sweepCoverage(t); played != "" {
		return fmt.Sprintf("Played %s, in %d of %d applicable cases", played, decided, applicable)
	}
	share := fmt.Sprintf("Decided %d of %d applicable cases (%d%%)", decided, applicable, 100*decided/max(1, applicable))
	if untried := t.untried(); len(untried) > 0 {
		share += fmt.Sprintf("; %d could not be tested (%s)", len(untried), firstReason(untried))
	}
	return share
}

func whyInconclusive(t *Target) string {
	var undecided []Case
	outOfTime := 0
	for _, c := range t.Cases {
		if c.Verdict.Deviation() && !c.Verdict.Decided() && c.Excuse == nil {
			undecided = append(undecided, c)
			if c.OutOfTime {
				outOfTime++
			}
		}
	}
	switch decided, _ := t.decided(); {
	case t.Stopped != "":
		return StoppedLead(t) + gistOf(t.Stopped)
	case t.Wear != "":
		return t.Wear
	case decided == 0:
		return gistOf(whyNothingDecided(t))
	case t.Silent != "":
		return plain.Short(t.Silent, 300)
	case undecided != nil && outOfTime == len(undecided):
		return fmt.Sprintf("%s ran out of time (%s)", plain.Count(outOfTime, "case"), firstReason(undecided))
	case undecided != nil:
		return fmt.Sprintf("%s could not be decided (%s)", plain.Count(len(undecided), "case"), firstReason(undecided))
	}
	return cmp.Or(t.MissingText(), ExitReason(t))
}

func firstReason(cases []Case) string {
	reason := gistOf(cmp.Or(cases[0].Reason, cases[0].ID))
	if len(cases) > 1 {
		return "the first: " + reason
	}
	return reason
}

// StoppedLead stands before the reason why a run has no verdict. A watch has no end of its own to fall short of.
func StoppedLead(t *Target) string {
	if t.Header.Watched {
		return ""
	}
	return "the run ended early: "
}

// gistOf shortens a reason for the opening line. The end of the report has all of it.
func gistOf(reason string) string { return strings.TrimSuffix(plain.Short(reason, 160), ".") }

// whyNothingDecided returns the commonest reason of the verdict that says most about it. The reason of a case that was played says more
// than that of one which the probe has ruled out, however many of those there are.
func whyNothingDecided(t *Target) string {
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		if reasons := t.Reasons(v); len(reasons) > 0 {
			return slices.MaxFunc(reasons, func(a, b Reason) int {
				return cmp.Or(falseFirst(a.Cases[0].Attempts > 0, b.Cases[0].Attempts > 0), len(a.Cases)-len(b.Cases))
			}).Text
		}
	}
	return "no case was run"
}
