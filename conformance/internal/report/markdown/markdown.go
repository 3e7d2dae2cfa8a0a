// Package markdown writes a report as a step summary, a matrix of targets, a pull request comment or a bug report.
package markdown

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
)

// Bounds of Markdown: a step summary of a CI system takes 1 MiB at most.
const (
	maxMarkdownGroups  = 150
	maxMarkdownDetails = 60
	maxMarkdownRecords = 24
	maxMarkdownRecord  = 600
	maxMarkdownConn    = 40
	maxMarkdownField   = 600
	maxMarkdownOctets  = 900 << 10
)

// Write writes one section for each target: totals by group, and every deviation with the text of its
// law and the beginning of its transcript. It fits a CI step summary.
func Write(w io.Writer, m *view.Matrix) error {
	md := &document{m: m, level: 2}
	for _, t := range m.Targets {
		kind := t.Header.Suite
		if t.Fuzzed() {
			kind += " fuzzing"
		}
		md.printf("# %s: %s\n\n", escape(kind), escape(t.Heading(t.Title())))
		md.defects(t, maxMarkdownDetails)
		md.printf("**%s; %s**\n\n", view.Sum(t.Counts), view.ExitSentence(t))
		md.facts(t)
		md.groups(t)
		md.deviations(t)
		md.undecided(t)
		md.baseline(t)
	}
	md.choices()
	md.scope()
	_, err := w.Write(md.b.Bytes())
	return err
}

// document collects the text. level is that of the headings inside a target's section.
type document struct {
	b     bytes.Buffer
	m     *view.Matrix
	level int
	shown int  // deviations shown in full
	cut   bool // something has been left out of a comment
	stood bool // where commands are to be given has been said
}

func (md *document) printf(format string, args ...any) { fmt.Fprintf(&md.b, format, args...) }

func (md *document) heading(text string) {
	md.printf("%s %s\n\n", strings.Repeat("#", md.level), text)
}

func (md *document) facts(t *view.Target) {
	h := t.Header
	md.printf("| | |\n|---|---|\n")
	row := func(name, value string) {
		if value != "" {
			md.printf("| %s | %s |\n", name, value)
		}
	}
	row("target", codeCell(h.Target)+" ("+escape(h.Kind)+")")
	row("software", codeCell(h.Software))
	row("versions", escape(strings.Join(h.Versions, ", ")))
	row("profile", codeCell(h.Profile))
	for _, n := range h.Behaviour {
		row(codeCell(n.Key), codeCell(n.Value))
	}
	row("cleanup", codeCell(t.Remains))
	for _, r := range t.Runs {
		value := fmt.Sprintf("seed %d, nonce %s, started %s", r.Seed, codeCell(r.Nonce), r.Started.UTC().Format("2006-01-02 15:04:05Z"))
		if len(r.Selection) > 0 {
			value += ", " + codeCell(strings.Join(r.Selection, " "))
		}
		row("run", value)
	}
	row("calibration", escape(view.CalibrationLine(h)))
	if t.Stopped != "" {
		row("ended early", escape(t.Stopped))
	}
	md.printf("\n")
	md.output(t.Output)
}

// output quotes the last lines of a process.
func (md *document) output(output []string) {
	if lines := plain.Quoted(output); lines != nil {
		md.printf("Its last output:\n\n%[1]s\n%s\n%[1]s\n\n", fenceFor(lines), strings.Join(lines, "\n"))
	}
}

func (md *document) groups(t *view.Target) {
	used := t.Used()
	md.printf("| group |")
	for _, v := range used {
		md.printf(" %s %s |", view.Symbol(v), v)
	}
	md.printf(" cases |\n|---|%s---:|\n", strings.Repeat("---:|", len(used)))
	groups := t.Groups()
	row := func(name string, c conformance.Counts) {
		md.printf("| %s |", name)
		for _, v := range used {
			if c[v] > 0 {
				md.printf(" %d |", c[v])
			} else {
				md.printf(" |")
			}
		}
		md.printf(" %d |\n", c.Total())
	}
	for i, g := range groups {
		if i == maxMarkdownGroups {
			rest := conformance.Counts{}
			for _, g := range groups[i:] {
				for v, n := range g.Counts {
					rest[v] += n
				}
			}
			row(fmt.Sprintf("… %d more groups", len(groups)-i), rest)
			break
		}
		row(escape(g.Name), g.Counts)
	}
	row("**all**", t.Counts)
	md.printf("\n")
}

func (md *document) deviations(t *view.Target) {
	for _, v := range []conformance.Verdict{conformance.Fail, conformance.Lax} {
		list := md.m.Deviations(t, v)
		if len(list) == 0 {
			continue
		}
		md.heading(fmt.Sprintf("%s %s: %s", view.Symbol(v), v, view.Tally(list, v)))
		if !md.stood {
			md.stood = true
			md.printf("*%s*\n\n", view.StandHere)
		}
		for i, d := range list {
			if md.shown == maxMarkdownDetails || md.b.Len() > maxMarkdownOctets {
				md.printf("… and %d more; the result file and the other forms have all of them.\n\n", len(list)-i)
				break
			}
			md.shown++
			md.deviation(d)
		}
	}
}

func (md *document) deviation(d view.Deviation) {
	f, c := d.Finding, d.Case
	md.printf("**%s %s** (%s) on %s, case %s", view.Symbol(f.Verdict), escape(d.Law.ID), escape(f.Level), escape(d.Target.Label), codeSpan(c.ID))
	if f.Step > 0 {
		md.printf(", step %d", f.Step)
	}
	md.printf("\n\n> %s\n", escape(d.Sentence()))
	if d.Law.Source != "" {
		md.printf(">\n> *%s*\n", escape(d.Law.Source))
	}
	md.printf("\n")
	item := func(name, value string) {
		if value != "" {
			md.printf("- %s: %s\n", name, value)
		}
	}
	item("symptom", escape(f.Headline))
	item("reason", escape(plain.Short(view.CheckReason(f), maxMarkdownField)))
	item("expected", codeSpan(plain.Short(f.Expected, maxMarkdownField)))
	item("seen", codeSpan(plain.Short(f.Seen, maxMarkdownField)))
	item("timing", escape(c.Timing))
	item("window", view.WindowText(c))
	if c.Varies != nil {
		item("varies", view.VariesText(c.Varies))
	}
	item("known", escape(plain.Short(c.Known(), maxMarkdownField)))
	replay, command := md.m.Published(c)
	item("replay", codeSpan(replay))
	item("run again", codeSpan(command))
	md.printf("\n")
	md.output(c.Output)
	if own, ok := c.Minimal[f.Headline]; ok && c.Sweeps != nil {
		c.Transcript = own // each finding of a sweep has its own run
	}
	md.transcript(c)
}

func (md *document) transcript(c view.Case) {
	if len(c.Transcript) == 0 {
		return
	}
	var lines []string
	width := 0
	for _, r := range c.Transcript[:min(len(c.Transcript), maxMarkdownRecords)] {
		width = max(width, utf8.RuneCountInString(plain.Short(r.Conn, maxMarkdownConn)))
	}
	for i, r := range c.Transcript {
		if i == maxMarkdownRecords {
			lines = append(lines, fmt.Sprintf("… %d more", len(c.Transcript)-i))
			break
		}
		l := fmt.Sprintf("%9.1f ms  %-*s %s  %s", r.Millis, width, plain.Short(r.Conn, maxMarkdownConn), r.Dir, plain.Short(r.Text, maxMarkdownRecord))
		if r.Cut {
			l += fmt.Sprintf("  [cut, %d octets]", r.Octets)
		}
		lines = append(lines, l)
	}
	fence := fenceFor(lines)
	md.printf("<details><summary>transcript: %s (&gt; to the target, &lt; from it, - an event)</summary>\n\n%s\n%s\n%s\n\n</details>\n\n",
		plain.Count(len(c.Transcript), "record"), fence, strings.Join(lines, "\n"), fence)
}

func (md *document) undecided(t *view.Target) {
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		list := t.Reasons(v)
		if len(list) == 0 {
			continue
		}
		md.heading(fmt.Sprintf("%s %s: %s", view.Symbol(v), v, plain.Count(t.Counts[v], "case")))
		for i, r := range list {
			if i == view.MaxReasons || md.b.Len() > maxMarkdownOctets {
				md.printf("- … and %d more reasons\n", len(list)-i)
				break
			}
			md.printf("- %s: ", escape(plain.Short(r.Text, maxMarkdownField)))
			for j, c := range r.Cases {
				if j == view.MaxCases {
					md.printf(" and %d more", len(r.Cases)-j)
					break
				}
				if j > 0 {
					md.printf(", ")
				}
				md.printf("%s", codeSpan(c.ID))
			}
			md.printf("\n")
		}
		md.printf("\n")
	}
}

func (md *document) baseline(t *view.Target) {
	b := t.Baseline
	if b == nil {
		return
	}
	md.heading("Baseline")
	md.printf("%s excused.\n\n", plain.Count(b.Known, "known deviation"))
	if b.Unjudged > 0 {
		md.printf("%s.\n\n", view.UnjudgedText(b.Unjudged))
	}
	for _, l := range t.Changes() {
		for i, id := range l.Ids {
			if i == view.MaxBlocks || md.b.Len() > maxMarkdownOctets {
				md.printf("- … and %d more %s\n", len(l.Ids)-i, l.Name)
				break
			}
			md.printf("- %s: %s%s\n", l.Name, codeSpan(id), escape(t.ChangeNote(id)))
		}
	}
	md.printf("\n")
}

func (md *document) scope() {
	seen := map[string]bool{}
	for _, t := range md.m.Targets {
		if s := t.Header.Scope; s != "" && !seen[s] {
			seen[s] = true
			md.printf("*%s*\n\n", escape(s))
		}
	}
}
