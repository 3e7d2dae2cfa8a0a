// Package terminal writes a report as text for a terminal or a CI log.
package terminal

import (
	"bytes"
	"fmt"
	"io"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Bounds of what a terminal is shown of one kind; the result file has all.
const (
	maxTerminalField   = 1200
	maxTerminalChanges = 20
)

// Options are the fields of report.Options that concern terminal text.
type Options struct {
	Brief, Color, Answered bool
	Width                  int
}

func (o Options) width() int {
	if o.Width == 0 {
		return 100
	}
	return max(40, o.Width)
}

// Write writes the features of a matrix, if it has any, and then each of its targets.
func Write(w io.Writer, m *view.Matrix, o Options) error {
	p := &printer{o: o, m: m}
	if m.Compatibility != nil {
		p.compatibility(m.Compatibility)
	}
	for i, t := range m.Targets {
		if i > 0 || m.Compatibility != nil {
			p.line("")
		}
		p.target(t)
	}
	if len(m.Targets) == 0 && m.Compatibility == nil {
		p.line("no results")
	}
	_, err := w.Write(p.b.Bytes())
	return err
}

type printer struct {
	b bytes.Buffer
	o Options
	m *view.Matrix
}

const (
	bold   = "1"
	dim    = "2"
	red    = "31"
	green  = "32"
	yellow = "33"
	blue   = "34"
	violet = "35"
)

func hue(v conformance.Verdict) string {
	switch v {
	case conformance.Fail:
		return red
	case conformance.Lax:
		return yellow
	case conformance.Inconclusive, conformance.Blocked:
		return violet
	case conformance.Info:
		return blue
	case conformance.Pass:
		return green
	default:
		return dim
	}
}

func (p *printer) paint(code, s string) string {
	if !p.o.Color {
		return s
	}
	return "\x1b[" + code + "m" + s + "\x1b[0m"
}

func (p *printer) line(s string) {
	p.b.WriteString(strings.TrimRight(oneline.Unprefixed(s), " ") + "\n")
}

func (p *printer) findings(t *view.Target) {
	p.header(t)
	for _, line := range p.m.Remarks(t) {
		p.line(line)
	}
	p.line("")
	p.groups(t)
	p.blocks(t, conformance.Fail)
	p.blocks(t, conformance.Lax)
	p.reasons(t, conformance.Inconclusive, true)
	p.reasons(t, conformance.Blocked, false)
	p.reasons(t, conformance.Unsupported, false)
	p.info(t)
	p.baseline(t)
	p.line("")
}

func (p *printer) target(t *view.Target) {
	if p.o.Brief {
		p.brief(t)
	} else {
		p.findings(t)
	}
	if t.Remains != "" {
		p.hang("", "cleanup", t.Remains)
	}
	if t.Stopped != "" {
		p.line(p.paint(violet, view.StoppedLead(t)) + t.Stopped)
		p.output("  ", t.Output)
	}
	p.line(p.paint(bold, view.Sum(t.Counts)+"; ") + p.paint(exitHue(t.Exit)+";"+bold, view.ExitSentence(t)))
}

// output quotes the last lines of a process.
func (p *printer) output(indent string, lines []string) {
	for _, line := range lines {
		p.line(indent + p.paint(dim, "| ") + line)
	}
}

func exitHue(code int) string {
	switch code {
	case conformance.ExitHeld:
		return green
	case conformance.ExitBroken:
		return red
	default:
		return violet
	}
}

func (p *printer) header(t *view.Target) {
	h := t.Header
	p.line(p.paint(bold, t.Heading(h.Suite+": "+h.Name)))
	for line := range strings.Lines(text.WrapSoft(view.Opening(t, p.m.Defects(t)), p.o.width())) {
		p.line(strings.TrimSuffix(line, "\n"))
	}
	field := func(name, value string) {
		if value != "" {
			p.hang("  ", name, value)
		}
	}
	// STOMP-INTEROP-002: the kind of the evidence, version, profile and date stand on every report.
	field("target", h.Target+" ("+h.Kind+")")
	field("software", h.Software)
	field("versions", strings.Join(h.Versions, ", "))
	field("profile", h.Profile)
	for _, n := range h.Behaviour {
		field(n.Key, n.Value)
	}
	for _, r := range t.Runs {
		seed := fmt.Sprintf("%d, nonce %s, %s", r.Seed, r.Nonce, r.Started.UTC().Format("2006-01-02 15:04:05Z"))
		if len(r.Selection) > 0 {
			seed += ", " + strings.Join(r.Selection, " ")
		}
		field("seed", seed)
	}
	field("timing", view.TimingLine(h))
	field("calibration", view.CalibrationLine(h))
	if h.Assay != "" {
		field("assay", h.Assay)
	}
	// STOMP-INTEROP-003: what the run claims is bounded.
	field("scope", h.Scope)
}

// hang writes a named value, wrapped, with its later lines under the first.
func (p *printer) hang(lead, name, value string) {
	const label = 12
	room := max(20, p.o.width()-text.StringWidthWithoutEscSequences(lead)-label)
	for i, l := range strings.Split(text.WrapSoft(value, room), "\n") {
		n := ""
		if i == 0 {
			n = name
		}
		p.line(lead + p.paint(dim, fmt.Sprintf("%-*s", label, n)) + strings.TrimRight(l, " "))
	}
}

// groups writes the table of counts: without the signs, and at last with abbreviated heads, where the width asks for it.
func (p *printer) groups(t *view.Target) {
	var lines []string
	for _, head := range []func(conformance.Verdict) string{
		func(v conformance.Verdict) string { return view.Symbol(v) + " " + string(v) },
		func(v conformance.Verdict) string { return string(v) },
		view.Abbreviation,
	} {
		lines = p.table(t, head)
		if text.StringWidthWithoutEscSequences(lines[0]) <= p.o.width() {
			break
		}
	}
	for _, l := range lines {
		p.line(l)
	}
}

func (p *printer) table(t *view.Target, head func(conformance.Verdict) string) []string {
	tw := table.NewWriter()
	style := table.StyleLight
	style.Options = table.OptionsNoBordersAndSeparators
	style.Options.SeparateHeader = true
	style.Options.SeparateFooter = true
	style.Format.Header, style.Format.Footer = text.FormatDefault, text.FormatDefault
	tw.SetStyle(style)
	used := t.Used()
	titles, configs := table.Row{"group"}, []table.ColumnConfig{}
	for i, v := range used {
		titles = append(titles, head(v))
		configs = append(configs, table.ColumnConfig{Number: i + 2, Align: text.AlignRight, AlignHeader: text.AlignRight, AlignFooter: text.AlignRight})
	}
	configs = append(configs, table.ColumnConfig{Number: len(used) + 2, Align: text.AlignRight, AlignHeader: text.AlignRight, AlignFooter: text.AlignRight})
	tw.SetColumnConfigs(configs)
	tw.AppendHeader(append(titles, "cases"))
	row := func(name string, c conformance.Counts) table.Row {
		r := table.Row{name}
		for _, v := range used {
			cell := ""
			if c[v] > 0 {
				cell = p.paint(hue(v), fmt.Sprint(c[v]))
			}
			r = append(r, cell)
		}
		return append(r, c.Total())
	}
	for _, g := range t.Groups() {
		tw.AppendRow(row(plain.Short(g.Name, 40), g.Counts))
	}
	tw.AppendFooter(row("all", t.Counts))
	return strings.Split(tw.Render(), "\n")
}

func (p *printer) blocks(t *view.Target, v conformance.Verdict) {
	list := p.m.Deviations(t, v)
	if len(list) == 0 {
		return
	}
	p.line("")
	p.line(p.paint(hue(v)+";"+bold, fmt.Sprintf("%s %s: %s", view.Symbol(v), v, view.Tally(list, v))) + " (" + view.Meaning(v) + ")")
	for i, d := range list {
		if i == view.MaxBlocks {
			p.line(fmt.Sprintf("… and %d more in the result file", len(list)-i))
			return
		}
		p.line("")
		p.block(d)
	}
}

// block writes one deviation so that it stands alone.
func (p *printer) block(d view.Deviation) {
	f, c := d.Finding, d.Case
	level := f.Level
	if level == "" {
		level = "level unknown"
	}
	p.line(p.paint(hue(f.Verdict), "┌ "+view.Symbol(f.Verdict)+" "+string(f.Verdict)) + " " + p.paint(bold, d.Law.ID) + " " + level)
	field := func(name, value string) {
		if value != "" {
			p.hang(p.paint(hue(f.Verdict), "│")+" ", name, plain.Short(value, maxTerminalField))
		}
	}
	field("law", d.Sentence())
	field("source", d.Law.Source)
	field("case", c.ID)
	field("title", c.Title)
	target := d.Target.Header.Name
	if d.Target.Header.Target != target {
		target += " at " + d.Target.Header.Target
	}
	field("target", target)
	if f.Step > 0 {
		field("step", fmt.Sprint(f.Step))
	}
	field("symptom", f.Headline)
	field("effect", f.Effect)
	field("reason", view.CheckReason(f))
	field("expected", f.Expected)
	field("seen", f.Seen)
	p.output(p.paint(hue(f.Verdict), "│")+" ", c.Output)
	field("known", c.Known())
	field("timing", c.Timing)
	field("window", view.WindowText(c))
	if c.Varies != nil {
		field("varies", view.VariesText(c.Varies))
	}
	// A command that is wrapped cannot be copied.
	replay, command := view.Again(c)
	for _, l := range [][2]string{{"replay", replay}, {"run again", command}} {
		if l[1] != "" {
			p.line(p.paint(hue(f.Verdict), "│") + " " + p.paint(dim, fmt.Sprintf("%-12s", l[0])) + l[1])
		}
	}
	p.line(p.paint(hue(f.Verdict), "└"))
}

// reasons writes the cases of an undecided verdict, grouped by why.
func (p *printer) reasons(t *view.Target, v conformance.Verdict, commands bool) {
	list := t.Reasons(v)
	if len(list) == 0 {
		return
	}
	p.line("")
	p.line(p.paint(hue(v)+";"+bold, fmt.Sprintf("%s %s: %s", view.Symbol(v), v, plain.Count(t.Counts[v], "case"))) + " (" + view.Meaning(v) + ")")
	for i, r := range list {
		if i == view.MaxReasons {
			p.line(fmt.Sprintf("  … and %d more reasons in the result file", len(list)-i))
			return
		}
		p.hang("  ", "reason", plain.Short(r.Text, maxTerminalField))
		p.undecidedOutput(t, r)
		for j, c := range r.Cases {
			if j == view.MaxCases {
				p.line(fmt.Sprintf("    … and %d more", len(r.Cases)-j))
				break
			}
			p.line("    " + c.ID)
			if commands && c.Command != "" {
				p.line("      " + p.paint(dim, plain.Short(c.Command, maxTerminalField)))
			}
		}
	}
}

func (p *printer) info(t *view.Target) {
	n, notes := len(p.m.Deviations(t, conformance.Info)), 0
	for _, c := range t.Cases {
		notes += len(c.Notes)
	}
	if n+notes == 0 {
		return
	}
	p.line("")
	p.line(p.paint(hue(conformance.Info)+";"+bold, fmt.Sprintf("%s %s: %s and %s", view.Symbol(conformance.Info), conformance.Info, plain.Count(n, "choice"), plain.Count(notes, "note"))) +
		" recorded where the specification is silent; the md and html forms set them side by side")
}

func (p *printer) baseline(t *view.Target) {
	b := t.Baseline
	if b == nil {
		return
	}
	p.line("")
	p.line(p.paint(bold, "baseline: ") + plain.Count(b.Known, "known deviation"))
	if b.Unjudged > 0 {
		p.line("  " + view.UnjudgedText(b.Unjudged))
	}
	for _, l := range t.Changes() {
		for i, id := range l.Ids {
			if i == maxTerminalChanges {
				p.hang("  ", "", fmt.Sprintf("… and %d more in the result file", len(l.Ids)-i))
				break
			}
			p.hang("  ", l.Name, id+t.ChangeNote(id))
		}
	}
}
