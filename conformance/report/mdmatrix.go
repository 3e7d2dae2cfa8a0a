package report

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// MatrixMarkdown writes several targets side by side: their features if some results have them, the worst defects of each, and the laws
// on which they differ. The HTML page has every law and the evidence.
func MatrixMarkdown(w io.Writer, o Options, results ...*conformance.Result) error {
	m := o.page(results...)
	md := &markdown{m: m, level: 3}
	if m.Compatibility != nil {
		md.compatibility(m.Compatibility, !o.Brief)
	} else {
		md.printf("# Conformance of %s\n\n", count(len(m.Targets), "target"))
	}
	if len(m.Targets) > 0 || m.Compatibility == nil {
		md.targets()
	}
	_, err := w.Write(md.b.Bytes())
	return err
}

func (md *markdown) targets() {
	m := md.m
	md.printf("## Defects by target\n\n")
	md.summary()
	md.printf("%s\n\n", standHere)
	for _, t := range m.Targets {
		md.heading(mdEscape(t.Label))
		md.defects(t, max(5, 70/len(m.Targets)))
		if t.Exit != conformance.ExitHeld {
			md.level++
			md.baseline(t)
			md.level--
		}
		for _, c := range t.Cases {
			if c.Varies != nil && md.b.Len() < maxMarkdownOctets {
				md.printf("%s: %s\n\n", mdCode(c.ID), variesText(c.Varies))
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

func (md *markdown) defects(t *Target, limit int) {
	defects := md.m.Defects(t)
	md.printf("%s\n\n", mdEscape(opening(t, defects)))
	for _, line := range slices.Concat(searchLines(t), sweepLines(t), md.m.remarks(t)) {
		md.printf("%s\n\n", mdEscape(line))
	}
	for _, d := range defects[:min(limit, len(defects))] {
		md.printf("- %s", md.m.defectItem(t, d))
	}
	if len(defects) > limit {
		md.printf("- … and %d more in the HTML report\n", len(defects)-limit)
	}
	if len(defects) > 0 {
		md.printf("\n")
	}
}

// defectItem returns a defect as the text of a list item.
func (m *Matrix) defectItem(t *Target, d Defect) string {
	law := mdEscape(d.Law)
	if d.Link != "" {
		law = "[" + law + "](" + d.Link + ")"
	}
	if basis := d.Basis.Describe(); basis != "" {
		law += ", " + basis
	}
	item := fmt.Sprintf("**%s** %s. Rule: %s (%s; %s)", d.Verdict, mdEscape(d.Headline), mdEscape(short(d.Rule, 120)), law, mdEscape(d.scope()))
	for _, more := range []string{d.Effect, d.Occurred} {
		if more != "" {
			item += "; " + mdEscape(more)
		}
	}
	if d.Exception != "" {
		item += ". The library says: " + mdCode(d.Exception)
	}
	if m.scriptCommand(t, d) != "" {
		item += ". Script: " + mdCode(d.Repro)
		if d.Scenario != "" {
			item += ". Scenario: " + mdCode(d.Scenario)
		}
	}
	return item + "\n"
}

// behaviour lists each answer to the probe's questions once, with the targets that gave it.
func (md *markdown) behaviour() {
	who := map[conformance.Note][]string{}
	for _, t := range md.m.Targets {
		notes := slices.Clone(t.Header.Behaviour)
		for _, c := range t.Cases {
			if c.ID == "stomp/server/ambiguity/nack-effect@1.2" && c.Verdict == conformance.Info && len(c.Findings) > 0 {
				notes = append(notes, conformance.Note{Key: "NACK", Value: generated.ReplaceAllString(c.Findings[0].Seen, "")})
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
		md.printf("| %s | %s | %s |\n", mdEscape(n.Key), mdEscape(short(n.Value, 200)), mdEscape(strings.Join(who[n], "; ")))
	}
	md.printf("\n")
}

func (md *markdown) summary() {
	md.printf("| target | software | defects |")
	for _, v := range conformance.Verdicts() {
		md.printf(" %s |", v)
	}
	md.printf(" cases | outcome |\n|---|---|---:|%s---:|---|\n", strings.Repeat("---:|", len(conformance.Verdicts())))
	for _, t := range md.m.Targets {
		md.printf("| **%s** | %s | %d |", mdEscape(t.Label), mdCell(t.Header.Software), len(md.m.Defects(t)))
		for _, v := range conformance.Verdicts() {
			md.printf(" %d |", t.Counts[v])
		}
		md.printf(" %d | %s |\n", t.Counts.Total(), exitReason(t))
	}
	md.printf("\n")
}

func (md *markdown) matrix() {
	md.printf("## Laws on which they differ or fail\n\n%s. ± marks runs of one target that disagree.\n\n| law | level | |", mdEscape(md.m.lawLine()))
	for _, t := range md.m.Targets {
		md.printf(" %s |", mdEscape(t.Label))
	}
	md.printf("\n|---|---|---|%s\n", strings.Repeat(":---:|", len(md.m.Targets)))
	for _, r := range md.m.Rows {
		if worst := r.worstDecided(); !r.Differs() && worst != conformance.Fail && worst != conformance.Lax {
			continue
		}
		md.printf("| %s | %s | %s |", mdEscape(r.ID), r.Level(), mdEscape(r.Title()))
		for _, c := range r.Cells {
			md.printf(" %s |", cellText(c))
		}
		md.printf("\n")
	}
	md.printf("\n")
}

// cellText names a verdict with its sign, and marks one that runs disagree about.
func cellText(c Cell) string {
	s := symbol(c.Verdict) + " " + string(c.Verdict)
	if c.Varies {
		s += " ±"
	}
	return s
}

func (md *markdown) portable() {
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
				ids = append(ids, mdEscape(r.ID)+" "+mdEscape(r.Title()))
			}
		}
		n += len(ids)
		if len(ids) > 0 {
			md.printf("**%s** (%d)\n\n- %s\n\n", g, len(ids), strings.Join(ids, "\n- "))
		}
	}
	md.printf("%d of %s.\n\n", n, count(len(md.m.Rows), "cited law"))
}

func (md *markdown) choices() {
	list := md.m.Choices()
	if len(list) == 0 {
		return
	}
	md.printf("## Where the specification is silent\n\nWhat each target chose, side by side. ≠ marks a difference.\n\n")
	md.printf("| | question |")
	for _, t := range md.m.Targets {
		md.printf(" %s |", mdEscape(t.Label))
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
		question := mdEscape(short(c.Key, maxMarkdownField))
		if c.Law != "" {
			question = mdEscape(c.Law) + ": " + question
		}
		md.printf("| %s | %s |", mark, question)
		for _, answers := range c.Answers {
			md.printf(" %s |", answersCell(answers))
		}
		md.printf("\n")
	}
	md.printf("\n")
}

func answersCell(list []Answer) string {
	const shown = 6
	var parts []string
	for i, a := range list {
		if i == shown {
			parts = append(parts, fmt.Sprintf("… %d more", len(list)-i))
			break
		}
		s := mdCell(short(a.Text, 200))
		if w := a.Where(); w != "" {
			s += " (" + mdEscape(w) + ")"
		}
		parts = append(parts, s)
	}
	return strings.Join(parts, "<br>")
}

func (md *markdown) reproduce(t *Target) {
	if len(t.Runs) > 0 {
		md.printf("Run on %s (%s, profile %s).\n\n", t.Runs[0].Started.UTC().Format(time.DateOnly), mdEscape(t.Header.Kind), mdEscape(cmp.Or(t.Header.Profile, "none")))
	}
	for _, c := range reproduceCommands(t) {
		fence := mdFence([]string{c})
		md.printf("%s\n%s\n%s\n\n", fence, c, fence)
	}
}
