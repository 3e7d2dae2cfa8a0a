// Package junit writes a report as JUnit XML.
package junit

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
)

// Write writes one test suite for each target and one test case for each case. A fail is a failure,
// inconclusive and blocked are errors, unsupported and notrun are skipped with their reason; pass, lax and
// info have passed, the latter two with what was found as output. What a baseline excuses is skipped too, with the reason
// that it gives: a CI system is red for the rest. Any other difference from the baseline is a failure, and a run that is
// red for no case's sake gets a test case "outcome" with an error.
func Write(w io.Writer, m *view.Matrix) error {
	suites := junit.Testsuites{Name: "assay"}
	total := 0.0
	for i, t := range m.Targets {
		s := junit.Testsuite{Name: t.Header.Suite + " on " + t.Label, ID: i, Package: t.Header.Suite}
		seconds := 0.0
		for _, r := range t.Runs {
			seconds += r.Millis / 1000
		}
		total += seconds
		s.Time = fmt.Sprintf("%.3f", seconds)
		if len(t.Runs) > 0 && !t.Runs[0].Started.IsZero() {
			s.SetTimestamp(t.Runs[0].Started.UTC())
		}
		for _, p := range [][2]string{
			{"target", t.Header.Target},
			{"kind", t.Header.Kind},
			{"software", t.Header.Software},
			{"versions", strings.Join(t.Header.Versions, ", ")},
			{"profile", t.Header.Profile},
			{"calibration", view.CalibrationLine(t.Header)},
			{"exit", view.ExitSentence(t)},
			{"caveat", t.Caveat},
			{"stopped", t.Stopped},
			{"missing", t.MissingText()},
		} {
			if p[1] != "" {
				s.AddProperty(p[0], p[1])
			}
		}
		for _, r := range t.Runs {
			s.AddProperty("seed", fmt.Sprint(r.Seed))
		}
		if unread := t.UnreadText(); unread != "" {
			s.AddTestcase(junit.Testcase{Name: "unread traffic", Classname: "assay", Time: "0.000", Skipped: &junit.Result{Message: unread}})
		}
		for _, c := range t.Cases {
			s.AddTestcase(testcase(m, t, c))
		}
		if t.Exit != conformance.ExitHeld && s.Failures+s.Errors == 0 {
			s.AddTestcase(junit.Testcase{Name: "outcome", Classname: "assay", Time: "0.000", Error: &junit.Result{Message: view.ExitSentence(t), Type: "exit"}})
		}
		suites.AddSuite(s)
	}
	suites.Time = fmt.Sprintf("%.3f", total)
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	return suites.WriteXML(w)
}

func testcase(m *view.Matrix, t *view.Target, c view.Case) junit.Testcase {
	class := c.ID
	name := c.ID
	if i := strings.LastIndexByte(c.ID, '/'); i >= 0 {
		class, name = c.ID[:i], c.ID[i+1:]
	}
	if name == "" {
		name = c.ID
	}
	if name == "" {
		name, class = "(no id)", "(no id)"
	}
	tc := junit.Testcase{
		Name: name, Classname: strings.ReplaceAll(strings.Trim(class, "/"), "/", "."),
		Time: fmt.Sprintf("%.3f", c.Millis/1000), Status: string(c.Verdict),
	}
	if tc.Classname == "" {
		tc.Classname = name
	}
	out := &junit.Result{Message: cmp.Or(c.Reason, view.Meaning(c.Verdict)), Type: strings.Join(c.Laws, " "), Data: caseText(m, t, c)}
	if known := c.Known(); known != "" && c.Verdict != conformance.Lax {
		out.Message, out.Type = string(c.Verdict)+", "+known, ""
		tc.Skipped = out
		return tc
	}
	switch c.Verdict {
	case conformance.Fail:
		for _, f := range c.Findings {
			if f.Verdict == conformance.Fail {
				out.Message, out.Type = cmp.Or(f.Law+": "+cmp.Or(f.Headline, f.Reason), out.Message), f.Law
				break
			}
		}
		tc.Failure = out
	case conformance.Inconclusive, conformance.Blocked:
		out.Message, out.Type = string(c.Verdict)+": "+out.Message, string(c.Verdict)
		tc.Error = out
	case conformance.Unsupported, conformance.NotRun:
		out.Message, out.Type = string(c.Verdict)+": "+out.Message, ""
		tc.Skipped = out
	case conformance.Lax, conformance.Info:
		tc.SystemOut = &junit.Output{Data: caseText(m, t, c)}
	}
	if why := t.Difference(c.ID); why != "" && tc.Failure == nil && tc.Error == nil {
		out.Message, out.Type = why+": "+out.Message, "baseline"
		tc.Failure, tc.Skipped, tc.SystemOut = out, nil, nil
	}
	return tc
}

// caseText is everything about one case as plain text that stands alone.
func caseText(m *view.Matrix, t *view.Target, c view.Case) string {
	var b strings.Builder
	line := func(name, value string) {
		if value != "" {
			fmt.Fprintf(&b, "%-12s%s\n", name, value)
		}
	}
	line("verdict", string(c.Verdict))
	line("case", c.ID)
	line("title", c.Title)
	line("target", t.Header.Name+" at "+t.Header.Target)
	line("reason", c.Reason)
	line("known", c.Known())
	line("laws", strings.Join(c.Laws, " "))
	for _, f := range c.Findings {
		b.WriteByte('\n')
		line("law", f.Law+" "+f.Level+" "+string(f.Verdict))
		if l, ok := m.Law(f.Law); ok {
			line("", l.Statement)
			line("source", l.Source)
		}
		if f.Step > 0 {
			line("step", fmt.Sprint(f.Step))
		}
		line("symptom", f.Headline)
		line("reason", view.CheckReason(f))
		line("expected", f.Expected)
		line("seen", f.Seen)
	}
	for _, n := range c.Notes {
		line("note", n.Key+": "+n.Value)
	}
	for _, text := range c.Output {
		line("output", text)
	}
	if c.Varies != nil {
		line("varies", view.VariesText(c.Varies))
	}
	line("timing", c.Timing)
	line("window", view.WindowText(c))
	replay, command := view.Again(c)
	line("replay", replay)
	line("run again", command)
	return b.String()
}
