package view

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// Symbol returns the sign of a verdict. It always stands beside the word or a legend.
func Symbol(v conformance.Verdict) string {
	switch v {
	case conformance.Fail:
		return "✗"
	case conformance.Lax:
		return "≈"
	case conformance.Inconclusive:
		return "?"
	case conformance.Blocked:
		return "⊘"
	case conformance.Unsupported:
		return "–"
	case conformance.Info:
		return "i"
	case conformance.Pass:
		return "✓"
	default:
		return "·"
	}
}

// Abbreviation returns a short word for a verdict where there is no room for the whole one.
func Abbreviation(v conformance.Verdict) string {
	switch v {
	case conformance.Inconclusive:
		return "inconcl."
	case conformance.Unsupported:
		return "unsupp."
	default:
		return string(v)
	}
}

// Meaning returns what a verdict says, in one clause.
func Meaning(v conformance.Verdict) string {
	switch v {
	case conformance.Fail:
		return "a MUST is broken"
	case conformance.Lax:
		return "a SHOULD is broken, or a MUST is met loosely where the specification leaves room"
	case conformance.Inconclusive:
		return "Assay could not decide"
	case conformance.Blocked:
		return "a prerequisite failed, so this was not reached"
	case conformance.Unsupported:
		return "the profile or the target says that it does not have this"
	case conformance.Info:
		return "the specification leaves this open; the choice is recorded"
	case conformance.Pass:
		return "every check held"
	default:
		return "not selected, or decided by no case that ran"
	}
}

// exitMeaning returns what an exit status of a run says.
func exitMeaning(code int) string {
	switch code {
	case conformance.ExitHeld:
		return "every law that was decided held"
	case conformance.ExitBroken:
		return "a law is broken"
	case conformance.ExitInconclusive:
		return "something could not be decided"
	case conformance.ExitBaseline:
		return "the baseline is stale or expired"
	default:
		return "the command line or a file given on it is wrong"
	}
}

func stoppedMeaning(t *Target) string {
	if t.Header.Watched {
		return "inconclusive"
	}
	return "the run ended early"
}

// ExitSentence explains a target's exit status, with the baseline's part in it.
func ExitSentence(t *Target) string { return fmt.Sprintf("exit %d: %s", t.Exit, ExitReason(t)) }

// ExitReason says why a target has its exit status.
func ExitReason(t *Target) string {
	m := exitMeaning(t.Exit)
	if t.Baseline != nil {
		switch t.Exit {
		case conformance.ExitHeld:
			m = "nothing differs from the baseline"
		case conformance.ExitBroken:
			m = "a deviation is new or has changed against the baseline"
			if len(t.lost()) == len(t.Baseline.New)+len(t.Baseline.Changed) {
				m = cmp.Or(t.lostText(), m)
			}
			if changed := t.Baseline.Changed; t.Baseline.New == nil && len(changed) == 1 && t.hasShrunk(changed[0]) {
				m = "a limit is lower than in the baseline"
			}
		case conformance.ExitInconclusive:
			if t.Stopped != "" {
				m = stoppedMeaning(t)
			}
		}
	} else if t.Exit == conformance.ExitHeld && t.Counts[conformance.Lax] > 0 {
		m = fmt.Sprintf("no law is broken, %s lax", plain.Count(t.Counts[conformance.Lax], "case"))
	} else if t.Exit == conformance.ExitInconclusive && t.Stopped != "" {
		m = stoppedMeaning(t)
	} else if t.Exit == conformance.ExitInconclusive && t.Counts[conformance.Inconclusive]+t.Counts[conformance.Blocked] == 0 {
		m = "the run decided nothing"
	}
	if len(t.Unspoken) > 0 && t.Exit == conformance.ExitInconclusive {
		m = "version " + strings.Join(t.Unspoken, ", ") + " was asked for and not judged"
	}
	if missing := t.MissingText(); missing != "" {
		if t.Exit == conformance.ExitInconclusive && t.Stopped == "" && t.Counts[conformance.Inconclusive]+t.Counts[conformance.Blocked] == 0 {
			m = missing
		} else {
			m += "; " + missing
		}
	}
	if unread := t.UnreadText(); unread != "" {
		m += "; " + unread
	}
	if played := sweepCoverage(t); played != "" && t.Exit == conformance.ExitHeld {
		m += ", in " + played
	}
	return m
}

// UnjudgedText says what a baseline was not compared with.
func UnjudgedText(n int) string {
	return plain.Count(n, "case") + " not compared: the run ended before they were decided"
}

// Sum writes the totals as the addition that they are, with every verdict in it.
func Sum(c conformance.Counts) string {
	parts := make([]string, 0, len(conformance.Verdicts()))
	for _, v := range conformance.Verdicts() {
		parts = append(parts, fmt.Sprintf("%d %s", c[v], v))
	}
	return fmt.Sprintf("%s = %s", plain.Count(c.Total(), "case"), strings.Join(parts, " + "))
}

// Brief lists the verdicts that occur.
func Brief(c conformance.Counts) string {
	var parts []string
	for _, v := range conformance.Verdicts() {
		if c[v] > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", c[v], v))
		}
	}
	if parts == nil {
		return "no cases"
	}
	return strings.Join(parts, ", ")
}

// CalibrationShort says whether the instrument was proven to work before it judged.
func CalibrationShort(h conformance.Header) string {
	switch h.Calibration.Reference {
	case "green":
		return "Assay's self-test passed"
	case "red":
		return "Assay's self-test FAILED: trust no verdict of this run"
	case "self":
		return "the target is the reference itself"
	default:
		return "the self-test was not run"
	}
}

// CalibrationLine is CalibrationShort with what was compared.
func CalibrationLine(h conformance.Header) string {
	c := h.Calibration
	var b strings.Builder
	b.WriteString(CalibrationShort(h))
	if c.Cases > 0 {
		fmt.Fprintf(&b, " (%s", plain.Count(c.Cases, "case"))
		if c.At != "" {
			b.WriteString(", " + c.At)
		}
		b.WriteString(")")
	}
	if c.Laws != "" {
		b.WriteString("; laws " + abbreviate(c.Laws))
	}
	if c.Binary != "" {
		b.WriteString("; binary " + abbreviate(c.Binary))
	}
	if c.Platform != "" {
		b.WriteString("; " + c.Platform)
	}
	return b.String()
}

// WindowText says how long was watched before it was said that nothing arrived; empty when nothing of
// the kind was said.
//
// STOMP-INTEROP-002: every such statement names its window.
func WindowText(c Case) string {
	if c.WindowMS <= 0 {
		return ""
	}
	return fmt.Sprintf("%d ms for everything that did not arrive", c.WindowMS)
}

// abbreviate shortens a hash to what a person compares.
func abbreviate(hash string) string { return hash[:min(12, len(hash))] }

// TimingLine says how patient the run was.
func TimingLine(h conformance.Header) string {
	t := h.Timing
	s := fmt.Sprintf("reply %v, close %v, quiet %v, case %v", t.Reply, t.Close, t.Quiet, t.Case)
	if t.RTT > 0 {
		s += fmt.Sprintf("; round trip %v", t.RTT.Round(10*time.Microsecond))
	}
	return s
}

// Bounds of what a report in text lists of one kind; the result file has all.
const (
	MaxBlocks  = 200
	MaxReasons = 40
	MaxCases   = 8
)

// VariesText lists the verdicts of runs that disagree.
func VariesText(list []conformance.Verdict) string {
	words := make([]string, len(list))
	for i, v := range list {
		words[i] = string(v)
	}
	return "runs disagree: " + strings.Join(words, ", ")
}
