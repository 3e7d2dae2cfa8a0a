package report

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// How many defects a brief report shows with evidence, and how many in all.
const (
	briefInFull = 8
	briefInAll  = 30
)

// brief writes the outcome and the defects that the baseline does not know.
func (p *terminal) brief(t *Target) {
	h, defects := t.Header, p.m.Defects(t)
	title := h.Suite + ": " + h.Name
	if h.Software != "" && h.Software != h.Name {
		title += " (" + short(h.Software, 60) + ")"
	}
	p.line(p.paint(bold, title))
	p.line(defectLine(t, defects))
	if h.Calibration.Reference == "red" {
		p.line(p.paint(red, calibrationShort(h)))
	}
	for _, n := range h.Behaviour {
		if slices.Contains([]string{"order", "redelivery", "replay"}, n.Key) {
			p.clipped(n.Key + ": " + n.Value)
		}
	}
	for _, c := range t.Cases {
		if len(c.Timeline) > 0 {
			for _, n := range c.Notes {
				p.line(n.Key + ": " + n.Value)
			}
		}
	}
	defects = slices.DeleteFunc(defects, func(d Defect) bool { return d.Known })
	spaced := true
	for i, d := range defects[:min(len(defects), briefInAll)] {
		if spaced {
			p.line("")
		}
		label := p.paint(hue(d.Verdict)+";"+bold, fmt.Sprintf("%-5s", strings.ToUpper(string(d.Verdict))))
		if spaced = i < briefInFull && (d.Verdict == conformance.Fail || len(defects) <= briefInFull); !spaced {
			p.line(label + d.Headline + p.paint(dim, " ("+d.Law+": "+short(d.Rule, 70)+")"))
			continue
		}
		p.line(label + p.paint(bold, d.Headline))
		p.evidence(d)
	}
	if n := len(defects) - briefInAll; n > 0 {
		p.line(fmt.Sprintf("… and %d more", n))
	}
	p.line("")
	p.undecided(t)
	if t.Exit != conformance.ExitHeld {
		p.baseline(t)
	}
	if len(defects) > 0 {
		p.line(p.paint(dim, "The HTML report has each exchange; --verbose lists every finding."))
	}
}

func (p *terminal) clipped(s string) { p.line(short(s, p.o.width()-1)) }

func (p *terminal) evidence(d Defect) {
	const indent = "     "
	p.line(indent + short(d.Rule, 200) + " " + p.paint(dim, "("+d.Law+"; "+d.scope()+")"))
	if _, doubt, ok := strings.Cut(d.Seen, ". The blame is "); ok && d.Consequence == crash {
		p.line(indent + "The blame is " + doubt)
	}
	// Two lines help only where they are the request and the offending answer.
	var shown []Step
	if n := len(d.Exchange); n >= 2 && d.Exchange[n-2].Dir == ">" && d.Exchange[n-1].Mark != "" {
		shown = d.Exchange[n-2:]
	} else if symptomOf(conformance.Finding{Seen: d.Seen}).kind == crash {
		shown = beforeCrash(d.Exchange)
	}
	for _, s := range shown {
		p.clipped(indent + s.Dir + " " + generated.ReplaceAllString(routineLines.ReplaceAllString(s.Text, "…"), "…"))
	}
	if d.Command != "" {
		p.line(indent + d.Command)
	}
}

// beforeCrash returns the last steps of an exchange, without those that were sent to a target already gone.
func beforeCrash(steps []Step) []Step {
	end := len(steps)
	for i := end - 1; i > 0 && steps[i].Dir != "<"; i-- {
		if steps[i].Dir == "-" {
			end = i + 1
		}
	}
	return steps[max(0, end-3):end]
}

// undecided gives the commonest reasons for which cases were not judged.
func (p *terminal) undecided(t *Target) {
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		list := t.Reasons(v)
		if v == conformance.Unsupported && 2*t.Counts[v] < t.Counts.Total()-t.Counts[conformance.NotRun] {
			continue
		}
		list = slices.DeleteFunc(list, func(r Reason) bool {
			return !slices.ContainsFunc(r.Cases, func(c Case) bool { return c.Excuse == nil })
		})
		slices.SortStableFunc(list, func(a, b Reason) int { return len(b.Cases) - len(a.Cases) })
		for _, r := range list[:min(len(list), 3)] {
			which := r.Cases[0].ID
			if len(r.Cases) > 1 {
				which = count(len(r.Cases), "case")
			}
			p.line(p.paint(hue(v), string(v)) + " (" + which + "): " + short(r.Text, 300))
		}
	}
}

// routineLines are headers that would push the evidence off a terminal's line.
var routineLines = regexp.MustCompile(`(\\n(destination|message-id|redelivered|expires|x-expires|timestamp|priority|persistent):[^\\]*)+`)
