package html

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/markdown"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

type pageTarget struct {
	Remarks                                                                            []string
	Timeline                                                                           *pageTimeline
	Searches                                                                           []pageSearch
	Sweeps                                                                             []pageSweeps
	SweepLine                                                                          string
	Label, Software, Versions, Brief, Cases, ExitText, Stopped, Calibration, Reference string

	Output                 []string
	DeviationLine, RunLine string
	Untested               string
	Exit, Total            int
	FewDeviations, Watched bool
	Bar                    []pageBar
	Defects                []pageDefect
	Undecided              []pageUndecided
	Baseline, Commands     []string
	Facts                  []pageFact
}

type pageBar struct {
	Verdict conformance.Verdict
	From, N int
	Cases   string // N in words
}

type pageDefect struct {
	view.Defect
	Symbol, Scope, Report, Rests string
	Script, ScriptNeeds          string // the command that runs it, and what that has to be given
	Steps                        []pageStep
	Excuses                      []string
}

type pageStep struct {
	Class, Conn string
	Lines       []wireview.StepLine
}

type pageUndecided struct {
	Verdict       conformance.Verdict
	Symbol, Count string
	Reasons       []pageReason
	Open          bool
}

type pageReason struct {
	Text, Cases string
}

type pageFact struct{ Name, Value string }

func newPageTarget(m *view.Matrix, t *view.Target) pageTarget {
	h := t.Header
	out := pageTarget{
		Label: t.Label, Software: plain.Short(h.Software, 120), Versions: strings.Join(h.Versions, ", "), Brief: view.Brief(t.Counts),
		Cases: plain.Count(t.Counts.Total(), "case"), ExitText: exitText(m, t), Stopped: t.Stopped, Output: t.Output, Calibration: view.CalibrationShort(h), Reference: h.Calibration.Reference,
		Exit: t.Exit, Total: max(1, t.Counts.Total()), Commands: view.ReproduceCommands(t),
		RunLine: plain.Count(len(t.Runs), "run") + ", " + h.Target, Watched: h.Watched,
	}
	if out.Software == t.Label {
		out.Software = ""
	}
	from := 0
	for _, v := range []conformance.Verdict{
		conformance.Pass, conformance.Info, conformance.Lax, conformance.Fail, conformance.Inconclusive, conformance.Blocked,
		conformance.Unsupported, conformance.NotRun,
	} {
		if n := t.Counts[v]; n > 0 {
			out.Bar = append(out.Bar, pageBar{v, from, n, plain.Count(n, "case")})
			from += n
		}
	}
	out.defects(m, t)
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		list := t.Reasons(v)
		if len(list) == 0 {
			continue
		}
		u := pageUndecided{Verdict: v, Symbol: view.Symbol(v), Count: plain.Count(t.Counts[v], "case")}
		u.Open = v != conformance.Unsupported || out.Defects == nil // defects are what the reader has come for
		for i, r := range list {
			if i == maxPageReasons {
				u.Reasons = append(u.Reasons, pageReason{Text: fmt.Sprintf("… and %d more reasons", len(list)-i)})
				break
			}
			u.Reasons = append(u.Reasons, pageReason{plain.Short(r.Text, 400), plain.Count(len(r.Cases), "case")})
		}
		out.Undecided = append(out.Undecided, u)
	}
	out.Untested, out.Remarks = m.UntestedLine(t), m.Remarks(t)
	out.baseline(t)
	out.facts(t)
	out.Searches = searches(t)
	out.Timeline, out.Sweeps, out.SweepLine = timeline(t), sweeps(t), view.SweepLine(t)
	return out
}

func (out *pageTarget) defects(m *view.Matrix, t *view.Target) {
	defects := m.Defects(t)
	out.DeviationLine, out.FewDeviations = view.Opening(t, defects), len(defects) <= 5
	if len(defects) > maxPageDeviations {
		out.DeviationLine += fmt.Sprintf(" The first %d are listed.", maxPageDeviations)
		defects = defects[:maxPageDeviations]
	}
	for _, d := range defects {
		one := pageDefect{Defect: d, Symbol: view.Symbol(d.Verdict), Scope: d.Scope(), Rests: d.Basis.Describe(), Report: markdown.BugReport(t, d)}
		one.Script, one.ScriptNeeds = m.ScriptCommand(t, d), m.ScriptNeeds(t, d)
		one.Rule, one.Expected, one.Seen = plain.Short(d.Rule, 600), plain.Short(d.Expected, 600), plain.Short(d.Seen, 600)
		for _, s := range d.Exchange {
			one.Steps = append(one.Steps, pageStep{map[string]string{">": "sent", "<": "received"}[s.Dir], s.Conn, s.Lines()})
		}
		for _, c := range t.Cases {
			if why := plain.Short(c.Known(), 600); why != "" && slices.Contains(d.Cases, c.ID) && !slices.Contains(one.Excuses, why) {
				one.Excuses = append(one.Excuses, why)
			}
		}
		out.Defects = append(out.Defects, one)
	}
}

func (out *pageTarget) baseline(t *view.Target) {
	b := t.Baseline
	if b == nil {
		return
	}
	out.Baseline = append(out.Baseline, plain.Count(b.Known, "known deviation")+" excused")
	if b.Unjudged > 0 {
		out.Baseline = append(out.Baseline, view.UnjudgedText(b.Unjudged))
	}
	for _, l := range t.Changes() {
		for _, id := range l.Ids[:min(len(l.Ids), maxPageDeviations)] {
			out.Baseline = append(out.Baseline, l.Name+": "+id+t.ChangeNote(id))
		}
	}
}

func (out *pageTarget) facts(t *view.Target) {
	h := t.Header
	add := func(name, value string) {
		if value != "" {
			out.Facts = append(out.Facts, pageFact{name, value})
		}
	}
	add("target", h.Target)
	add("kind of target", h.Kind)
	add("software", h.Software)
	add("profile", h.Profile)
	add("assay", h.Assay)
	add("timing", view.TimingLine(h))
	add("calibration", view.CalibrationLine(h))
	for _, n := range h.Behaviour {
		add(n.Key, n.Value)
	}
	add("cleanup", t.Remains)
	add("law set", h.Calibration.Laws)
	add("binary", h.Calibration.Binary)
	for _, r := range t.Runs {
		value := fmt.Sprintf("%s, seed %d, nonce %s, %.1f s", r.Started.UTC().Format("2006-01-02 15:04:05Z"), r.Seed, r.Nonce, r.Millis/1000)
		if len(r.Selection) > 0 {
			value += ", " + strings.Join(r.Selection, " ")
		}
		add("run", value)
	}
}

// exitText leaves the status out of a matrix, where a 0 beside many failures would mislead.
func exitText(m *view.Matrix, t *view.Target) string {
	if len(m.Targets) > 1 {
		return view.DefectCount(t, m.Defects(t)) + "; " + view.ExitReason(t)
	}
	return view.ExitSentence(t)
}
