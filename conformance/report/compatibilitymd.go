package report

import (
	"slices"
	"strings"
	"time"
)

func (md *markdown) compatibility(c *Compatibility, withExchanges bool) {
	md.printf("# %s\n\n", mdEscape(c.pageTitle()))
	if c.Application != nil {
		md.application(c.Application)
	}
	md.printf("%s %s\n\n", c.opening(), c.scope())
	for _, b := range c.Brokers {
		for _, line := range b.problems() {
			md.printf("**%s**\n\n", mdEscape(line))
		}
		for _, d := range b.Crashes {
			md.printf("**%s: %s**\n\n", mdEscape(b.Label), mdEscape(d.Headline))
		}
		if b.Lost != nil {
			md.printf("## %s against the baseline\n\n", mdEscape(b.Label))
			md.list(b.Lost)
		}
	}
	for _, t := range c.tables() {
		md.featureTable(c, t)
	}
	if c.comparison != nil {
		md.comparison(c.comparison)
	}
	if withExchanges {
		md.featureExchanges(c)
	}
	md.printf("## Runs\n\n| %s | calls itself | run |\n|---|---|---|\n", c.noun())
	for _, b := range c.Brokers {
		run := b.run.Header.Started.UTC().Format(time.DateOnly)
		if b.Command != "" {
			run += ": " + mdCell(b.Command)
		}
		md.printf("| %s | %s | %s |\n", mdEscape(b.Label), mdCell(b.Software), run)
	}
	md.printf("\n")
}

func (md *markdown) list(lines []string) {
	for _, line := range lines {
		md.printf("- %s\n", mdEscape(line))
	}
	md.printf("\n")
}

func (md *markdown) application(a *Application) {
	md.printf("## %s\n\n", a.heading())
	for _, fit := range a.Fits {
		md.printf("**%s.**\n\n", mdEscape(fit.headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			lead := "Open question:"
			if i < len(fit.Breaks) {
				lead = map[bool]string{false: "**Breaks:**", true: "**May break:**"}[fit.estimated]
			}
			md.printf("- %s %s\n", lead, mdEscape(strings.Join(append([]string{r.String() + "."}, r.remarks()...), " ")))
			if lines := r.evidence(); lines != nil {
				md.printf("\n  %s\n  %s\n  %[1]s\n\n", mdFence(lines), strings.Join(lines, "\n  "))
			}
			if edit := r.instead(); edit != "" {
				md.printf("  > **%s** %s. %s\n\n", insteadLead, mdEscape(edit), insteadHolds)
			}
		}
		md.printf("\n")
		if text := fit.unreadText(); text != "" {
			md.printf("%s\n\n", mdEscape(text))
		}
	}
	if a.LeftOut != nil {
		md.printf("%s\n\n", leftOutLead)
		md.list(a.LeftOut)
	}
	md.printf("%s\n\n", mdEscape(strings.TrimSpace(a.unknownText()+" "+a.Caveat)))
}

func (md *markdown) featureTable(c *Compatibility, t featureTable) {
	md.printf("## %s\n\n", t.Heading)
	md.featureHead(c)
	for _, row := range t.Rows {
		md.featureLine(c, row, row.verdictLine())
		if row.Defects == nil {
			continue
		}
		md.printf("| %s: defects |", mdEscape(row.Title))
		for _, headlines := range row.Defects {
			md.printf(" %s |", mdEscape(defectsText(headlines, 1)))
		}
		md.printf("\n")
	}
	md.printf("\n")
	if !slices.ContainsFunc(t.Rows, func(row *FeatureRow) bool { return row.otherLines() != nil }) {
		return
	}
	md.printf("<details><summary>Each spelling</summary>\n\n")
	md.featureHead(c)
	for _, row := range t.Rows {
		for _, s := range row.otherLines() {
			md.featureLine(c, row, s)
		}
	}
	md.printf("\n</details>\n\n")
}

func (md *markdown) featureHead(c *Compatibility) {
	md.printf("| |")
	for _, b := range c.Brokers {
		md.printf(" %s |", mdEscape(b.Label))
	}
	md.printf("\n|---|%s\n", strings.Repeat("---|", len(c.Brokers)))
}

func (md *markdown) featureLine(c *Compatibility, row *FeatureRow, s Spelling) {
	md.printf("| %s |", mdRowHead(row, s))
	for _, cell := range s.Cells {
		md.printf(" %s |", mdFeatureCell(cell, row.Unit, c.narrow()))
	}
	md.printf("\n")
}

func mdRowHead(row *FeatureRow, s Spelling) string {
	head := mdEscape(row.Title)
	if s.Source != "" {
		head = "[" + head + "](" + s.Source + ")"
	}
	if s.Label != "" {
		head += " " + mdCell(s.label())
	}
	if s.Used {
		head += " **(used)**"
	}
	return head
}

func mdFeatureCell(c FeatureCell, unit string, narrow bool) string {
	text := c.text(unit)
	if narrow && c.Limit == nil && c.Status != StatusWorks && c.Status != StatusOther {
		text = c.brief(unit)
	}
	return strings.TrimSpace(c.look().symbol + " " + mdEscape(text))
}

func (md *markdown) featureExchanges(c *Compatibility) {
	c.addExchanges()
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
				lines := slices.Concat(cell.facts(s), exchangeLines(cell.Exchange))
				md.printf("**%s on %s**: %s\n\n", mdEscape(row.name(s, at)), mdEscape(c.Brokers[at].Label), mdEscape(cell.text(row.Unit)))
				md.printf("%s\n%s\n%[1]s\n\n", mdFence(lines), strings.Join(lines, "\n"))
			}
		}
	}
}

func (md *markdown) comparison(c *Comparison) {
	for _, t := range c.tables() {
		md.printf("## %s\n\n| the test | %s | %s |\n|---|---|---|\n", t.Heading, mdEscape(c.A), mdEscape(c.B))
		for _, d := range t.Rows {
			md.printf("| %s | %s | %s |\n", mdEscape(d.question()), mdEscape(d.said(0)), mdEscape(d.said(1)))
		}
		md.printf("\n")
	}
	for _, line := range c.totals(false) {
		md.printf("%s\n\n", mdEscape(line))
	}
}
