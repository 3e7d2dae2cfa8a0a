package markdown

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

func (md *document) compatibility(c *view.Compatibility, withExchanges bool) {
	md.printf("# %s\n\n", escape(c.PageTitle()))
	if c.Application != nil {
		md.application(c.Application)
	}
	md.printf("%s %s\n\n", c.Opening(), c.Scope())
	for _, b := range c.Brokers {
		for _, line := range b.Problems() {
			md.printf("**%s**\n\n", escape(line))
		}
		for _, d := range b.Crashes {
			md.printf("**%s: %s**\n\n", escape(b.Label), escape(d.Headline))
		}
		if b.Lost != nil {
			md.printf("## %s against the baseline\n\n", escape(b.Label))
			md.list(b.Lost)
		}
	}
	if o := c.Overview(); o != nil {
		md.overview(o)
	}
	for _, t := range c.Tables() {
		md.featureTable(c, t)
	}
	if c.Comparison != nil {
		md.comparison(c.Comparison)
	}
	if withExchanges {
		md.featureExchanges(c)
	}
	md.printf("## Runs\n\n| %s | calls itself | run |\n|---|---|---|\n", c.Noun())
	for _, b := range c.Brokers {
		run := b.Run.Header.Started.UTC().Format(time.DateOnly)
		if b.Command != "" {
			run += ": " + codeCell(b.Command)
		}
		md.printf("| %s | %s | %s |\n", escape(b.Label), codeCell(b.Software), run)
	}
	md.printf("\n")
}

func (md *document) overview(o *view.Overview) {
	md.printf("## %s\n\n", o.Heading)
	for _, part := range o.Parts {
		md.printf("**%s**\n\n", escape(part.Label))
		for _, line := range part.Lines {
			md.printf("- %s\n", strings.TrimSpace(boldLead(line.Lead)+" "+escape(line.Text)))
		}
		md.printf("\n")
	}
	md.printf("%s\n\n", escape(o.Caveat))
}

func boldLead(lead string) string {
	if lead == "" {
		return ""
	}
	return "**" + lead + ":**"
}

func (md *document) list(lines []string) {
	for _, line := range lines {
		md.printf("- %s\n", escape(line))
	}
	md.printf("\n")
}

func (md *document) application(a *view.Application) {
	md.printf("## %s\n\n", a.Heading())
	for _, fit := range a.Fits {
		md.printf("**%s.**\n\n", escape(fit.Headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			lead := "Open question:"
			if i < len(fit.Breaks) {
				lead = map[bool]string{false: "**Breaks:**", true: "**May break:**"}[fit.Estimated]
			}
			md.printf("- %s %s\n", lead, escape(strings.Join(append([]string{r.String() + "."}, r.Remarks()...), " ")))
			if lines := r.Evidence(); lines != nil {
				md.printf("\n  %s\n  %s\n  %[1]s\n\n", fenceFor(lines), strings.Join(lines, "\n  "))
			}
			if edit := r.ConfirmedEdit(); edit != "" {
				md.printf("  > **%s** %s. %s\n\n", view.InsteadLead, escape(edit), view.InsteadHolds)
			}
		}
		md.printf("\n")
		if text := fit.UnreadText(); text != "" {
			md.printf("%s\n\n", escape(text))
		}
	}
	if a.LeftOut != nil {
		md.printf("%s\n\n", view.LeftOutLead)
		md.list(a.LeftOut)
	}
	md.printf("%s\n\n", escape(strings.TrimSpace(a.UnknownText()+" "+a.Caveat)))
}

func (md *document) featureTable(c *view.Compatibility, t view.FeatureTable) {
	md.printf("## %s\n\n", t.Heading)
	md.featureHead(c)
	for _, row := range t.Rows {
		md.featureLine(c, row, row.VerdictLine())
		if row.Defects == nil {
			continue
		}
		md.printf("| %s: defects |", escape(row.Title))
		for _, headlines := range row.Defects {
			md.printf(" %s |", escape(view.DefectsText(headlines, 1)))
		}
		md.printf("\n")
	}
	md.printf("\n")
	if !slices.ContainsFunc(t.Rows, func(row *view.FeatureRow) bool { return row.OtherLines() != nil }) {
		return
	}
	md.printf("<details><summary>Each spelling</summary>\n\n")
	md.featureHead(c)
	for _, row := range t.Rows {
		for _, s := range row.OtherLines() {
			md.featureLine(c, row, s)
		}
	}
	md.printf("\n</details>\n\n")
}

func (md *document) featureHead(c *view.Compatibility) {
	md.printf("| |")
	for _, b := range c.Brokers {
		md.printf(" %s |", escape(b.Label))
	}
	md.printf("\n|---|%s\n", strings.Repeat("---|", len(c.Brokers)))
}

func (md *document) featureLine(c *view.Compatibility, row *view.FeatureRow, s view.Spelling) {
	md.printf("| %s |", rowHead(row, s))
	for _, cell := range s.Cells {
		md.printf(" %s |", featureCell(cell, row.Unit, c.Narrow()))
	}
	md.printf("\n")
}

func rowHead(row *view.FeatureRow, s view.Spelling) string {
	head := escape(row.Title)
	if s.Source != "" {
		head = "[" + head + "](" + s.Source + ")"
	}
	if s.Label != "" {
		head += " " + codeCell(s.RowLabel())
	}
	if s.Used {
		head += " **(used)**"
	}
	return head
}

func featureCell(c view.FeatureCell, unit string, narrow bool) string {
	text := c.Text(unit)
	if narrow && c.Limit == nil && c.Status != view.StatusWorks && c.Status != view.StatusOther && c.Status != view.StatusObserved {
		text = c.Brief(unit)
	}
	return strings.TrimSpace(c.Look().Symbol + " " + escape(text))
}

func (md *document) featureExchanges(c *view.Compatibility) {
	c.AddExchanges()
	md.printf("## Exchanges\n\n")
	for _, row := range slices.Concat(c.Features, c.Limits) {
		for _, s := range row.Spellings {
			for at, cell := range s.Cells {
				if md.b.Len() > maxMarkdownOctets*2/3 {
					md.printf("The HTML report has the rest.\n\n")
					return
				}
				if cell.Exchange == nil {
					continue
				}
				lines := slices.Concat(cell.Facts(s), wireview.Text(cell.Exchange))
				md.printf("**%s on %s**: %s\n\n", escape(row.Name(s, at)), escape(c.Brokers[at].Label), escape(cell.Text(row.Unit)))
				md.printf("%s\n%s\n%[1]s\n\n", fenceFor(lines), strings.Join(lines, "\n"))
			}
		}
	}
}

func (md *document) comparison(c *view.Comparison) {
	for _, t := range c.Tables() {
		md.printf("## %s\n\n| the test | %s | %s |\n|---|---|---|\n", t.Heading, escape(c.A), escape(c.B))
		for _, d := range t.Rows {
			md.printf("| %s | %s | %s |\n", escape(d.Question()), escape(d.Said(0)), escape(d.Said(1)))
		}
		md.printf("\n")
	}
	for _, line := range c.Totals(false) {
		md.printf("%s\n\n", escape(line))
	}
}
