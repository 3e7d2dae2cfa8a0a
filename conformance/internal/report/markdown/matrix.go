package markdown

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

// WriteMatrix writes several targets side by side: their features if some results have them, the worst defects of each, and the laws
// on which they differ. The HTML page has every law and the evidence.
func WriteMatrix(w io.Writer, m *view.Matrix, brief bool) error {
	md := &document{m: m, level: 3}
	if m.Compatibility != nil {
		md.compatibility(m.Compatibility, !brief)
	} else {
		md.printf("# Conformance of %s\n\n", plain.Count(len(m.Targets), "target"))
	}
	if len(m.Targets) > 0 || m.Compatibility == nil {
		md.targets()
	}
	_, err := w.Write(md.b.Bytes())
	return err
}

func (md *document) targets() {
	m := md.m
	md.printf("## Defects by target\n\n")
	md.summary()
	md.printf("%s\n\n", view.StandHere)
	for _, t := range m.Targets {
		md.heading(escape(t.Label))
		md.defects(t, max(5, 70/len(m.Targets)))
		if t.Exit != conformance.ExitHeld {
			md.level++
			md.baseline(t)
			md.level--
		}
		for _, c := range t.Cases {
			if c.Varies != nil && md.b.Len() < maxMarkdownOctets {
				md.printf("%s: %s\n\n", codeSpan(c.ID), view.VariesText(c.Varies))
			}
		}
		md.reproduce(t)
	}
	if m.Compatibility == nil {
		md.behaviour()
	}
	md.matrix()
	md.portable()
	md.scope()
}

func (md *document) defects(t *view.Target, limit int) {
	defects := md.m.Defects(t)
	md.printf("%s\n\n", escape(view.Opening(t, defects)))
	for _, line := range slices.Concat(view.SearchLines(t), view.SweepLines(t), md.m.Remarks(t)) {
		md.printf("%s\n\n", escape(line))
	}
	for _, d := range defects[:min(limit, len(defects))] {
		md.printf("- %s", defectItem(md.m, t, d))
	}
	if len(defects) > limit {
		md.printf("- … and %d more in the HTML report\n", len(defects)-limit)
	}
	if len(defects) > 0 {
		md.printf("\n")
	}
}

// defectItem returns a defect as the text of a list item.
func defectItem(m *view.Matrix, t *view.Target, d view.Defect) string {
	law := escape(d.Law)
	if d.Link != "" {
		law = "[" + law + "](" + d.Link + ")"
	}
	if basis := d.Basis.Describe(); basis != "" {
		law += ", " + basis
	}
	item := fmt.Sprintf("**%s** %s. Rule: %s (%s; %s)", d.Verdict, escape(d.Headline), escape(plain.Short(d.Rule, 120)), law, escape(d.Scope()))
	for _, more := range []string{d.Effect, d.Occurred} {
		if more != "" {
			item += "; " + escape(more)
		}
	}
	if d.Exception != "" {
		item += ". The library says: " + codeSpan(d.Exception)
	}
	if m.ScriptCommand(t, d) != "" {
		item += ". Script: " + codeSpan(d.Repro)
		if d.Scenario != "" {
			item += ". Scenario: " + codeSpan(d.Scenario)
		}
	}
	return item + "\n"
}

// behaviour lists each answer to the probe's questions once, with the targets that gave it.
func (md *document) behaviour() {
	who := map[conformance.Note][]string{}
	for _, t := range md.m.Targets {
		notes := slices.Clone(t.Header.Behaviour)
		for _, c := range t.Cases {
			if c.ID == "stomp/server/ambiguity/nack-effect@1.2" && c.Verdict == conformance.Info && len(c.Findings) > 0 {
				notes = append(notes, conformance.Note{Key: "NACK", Value: wireview.Generated.ReplaceAllString(c.Findings[0].Seen, "")})
			}
		}
		for _, n := range notes {
			if n.Key == "expected" {
				continue // the user's, not the target's
			}
			who[n] = append(who[n], t.Label)
		}
	}
	if len(who) == 0 {
		return
	}
	md.printf("## Behaviour that the specification leaves open\n\n| topic | behaviour | targets |\n|---|---|---|\n")
	for _, n := range slices.SortedFunc(maps.Keys(who), func(a, b conformance.Note) int { return strings.Compare(a.Key+a.Value, b.Key+b.Value) }) {
		md.printf("| %s | %s | %s |\n", escape(n.Key), escape(plain.Short(n.Value, 200)), escape(strings.Join(who[n], "; ")))
	}
	md.printf("\n")
}

func (md *document) summary() {
	md.printf("| target | software | defects |")
	for _, v := range conformance.Verdicts() {
		md.printf(" %s |", v)
	}
	md.printf(" cases | outcome |\n|---|---|---:|%s---:|---|\n", strings.Repeat("---:|", len(conformance.Verdicts())))
	for _, t := range md.m.Targets {
		md.printf("| **%s** | %s | %d |", escape(t.Label), codeCell(t.Header.Software), len(md.m.Defects(t)))
		for _, v := range conformance.Verdicts() {
			md.printf(" %d |", t.Counts[v])
		}
		md.printf(" %d | %s |\n", t.Counts.Total(), view.ExitReason(t))
	}
	md.printf("\n")
}

func (md *document) matrix() {
	md.printf("## Laws on which they differ or fail\n\n%s. ± marks runs of one target that disagree.\n\n| law | level | |", escape(md.m.LawLine()))
	for _, t := range md.m.Targets {
		md.printf(" %s |", escape(t.Label))
	}
	md.printf("\n|---|---|---|%s\n", strings.Repeat(":---:|", len(md.m.Targets)))
	for _, r := range md.m.Rows {
		if worst := r.WorstDecided(); !r.Differs() && worst != conformance.Fail && worst != conformance.Lax {
			continue
		}
		md.printf("| %s | %s | %s |", escape(r.ID), r.Level(), escape(r.Title()))
		for _, c := range r.Cells {
			md.printf(" %s |", cellText(c))
		}
		md.printf("\n")
	}
	md.printf("\n")
}

// cellText names a verdict with its sign, and marks one that runs disagree about.
func cellText(c view.Cell) string {
	s := view.Symbol(c.Verdict) + " " + string(c.Verdict)
	if c.Varies {
		s += " ±"
	}
	return s
}

func (md *document) portable() {
	heading := "Laws that hold on all of them"
	if len(md.m.Targets) == 1 {
		heading = "Laws that hold"
	}
	md.printf("## %s\n\n", heading)
	n := 0
	for _, g := range md.m.Groups() {
		var ids []string
		for _, r := range md.m.Rows {
			if r.Group == g && r.Portable() {
				ids = append(ids, escape(r.ID)+" "+escape(r.Title()))
			}
		}
		n += len(ids)
		if len(ids) > 0 {
			md.printf("**%s** (%d)\n\n- %s\n\n", g, len(ids), strings.Join(ids, "\n- "))
		}
	}
	md.printf("%d of %s.\n\n", n, plain.Count(len(md.m.Rows), "cited law"))
}

func (md *document) choices() {
	list := md.m.Choices()
	if len(list) == 0 {
		return
	}
	md.printf("## Where the specification is silent\n\nWhat each target chose, side by side. ≠ marks a difference.\n\n")
	md.printf("| | question |")
	for _, t := range md.m.Targets {
		md.printf(" %s |", escape(t.Label))
	}
	md.printf("\n|---|---|%s\n", strings.Repeat("---|", len(md.m.Targets)))
	for i, c := range list {
		if md.b.Len() > maxMarkdownOctets {
			md.printf("\n… and %d more\n", len(list)-i)
			break
		}
		mark := ""
		if c.Differs() {
			mark = "≠"
		}
		question := escape(plain.Short(c.Key, maxMarkdownField))
		if c.Law != "" {
			question = escape(c.Law) + ": " + question
		}
		md.printf("| %s | %s |", mark, question)
		for _, answers := range c.Answers {
			md.printf(" %s |", answersCell(answers))
		}
		md.printf("\n")
	}
	md.printf("\n")
}

func answersCell(list []view.Answer) string {
	const shown = 6
	var parts []string
	for i, a := range list {
		if i == shown {
			parts = append(parts, fmt.Sprintf("… %d more", len(list)-i))
			break
		}
		s := codeCell(plain.Short(a.Text, 200))
		if w := a.Where(); w != "" {
			s += " (" + escape(w) + ")"
		}
		parts = append(parts, s)
	}
	return strings.Join(parts, "<br>")
}

func (md *document) reproduce(t *view.Target) {
	if len(t.Runs) > 0 {
		md.printf("Run on %s (%s, profile %s).\n\n", t.Runs[0].Started.UTC().Format(time.DateOnly), escape(t.Header.Kind), escape(cmp.Or(t.Header.Profile, "none")))
	}
	for _, c := range view.ReproduceCommands(t) {
		fence := fenceFor([]string{c})
		md.printf("%s\n%s\n%s\n\n", fence, c, fence)
	}
}
