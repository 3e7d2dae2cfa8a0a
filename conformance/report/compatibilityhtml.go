package report

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// compatibilityFuncs give the template what it cannot reach by exported names.
var compatibilityFuncs = template.FuncMap{"opening": (*Compatibility).firstLine, "view": newCompatibilityView}

type compatibilityView struct {
	*Compatibility
	Narrow                  bool
	Fits                    []fitView
	Heading, Unknown, Scope string
	Problems, Notes         []string
	Tables                  []tableView
}

type fitView struct {
	Headline, Unread string
	Colour           conformance.Verdict
	Items            []relianceView
}

type relianceView struct {
	Label, What, Outcome, Evidence, Instead string
	Remarks                                 []string
	Colour                                  conformance.Verdict
}

type tableView struct {
	ID, Heading string
	Narrow      bool
	Columns     []string
	Groups      [][]lineView // the lines of one feature
}

type lineView struct {
	Title, Label, Source string
	Used                 bool
	Spellings            int  // that open below it
	Below                bool // it is one of those
	Cells                []cellView
}

// A cellView is a button, and what it opens. An empty cell has no Head.
type cellView struct {
	ID, Head, More, Title, Text, Exchange string
	Colour                                conformance.Verdict
	Facts                                 []string
}

func newCompatibilityView(c *Compatibility) compatibilityView {
	v := compatibilityView{Compatibility: c, Narrow: c.narrow(), Scope: c.scope()}
	var columns []string
	for _, b := range c.Brokers {
		columns, v.Problems = append(columns, b.Label), append(v.Problems, b.problems()...)
	}
	if a := c.Application; a != nil {
		v.Heading, v.Unknown = a.heading(), strings.TrimSpace(a.unknownText()+" "+a.Caveat)
		for _, fit := range a.Fits {
			v.Fits = append(v.Fits, newFitView(fit))
		}
	}
	for _, t := range c.tables() {
		table := tableView{ID: t.ID, Heading: t.Heading, Narrow: c.narrow(), Columns: columns}
		for _, row := range t.Rows {
			table.Groups = append(table.Groups, c.lineViews(row))
		}
		v.Tables = append(v.Tables, table)
	}
	if c.comparison != nil {
		v.Tables, v.Notes = append(v.Tables, differenceViews(c.comparison, columns)...), c.comparison.totals(false)
	}
	for _, t := range v.Tables {
		for i, line := range slices.Concat(t.Groups...) {
			for j := range line.Cells {
				line.Cells[j].ID = fmt.Sprintf("%s-%d-%d", t.ID, i, j)
			}
		}
	}
	return v
}

func newFitView(fit Fit) fitView {
	v := fitView{Headline: fit.headline(), Unread: fit.unreadText(), Colour: fit.colour()}
	for i, r := range slices.Concat(fit.Breaks, fit.Open) {
		item := relianceView{
			Label: "Open question", What: r.What, Evidence: strings.Join(r.evidence(), "\n"), Remarks: r.remarks(), Instead: r.instead(), Colour: conformance.Lax,
		}
		if r.Difference == nil {
			item.Outcome = r.Outcome
		}
		if i < len(fit.Breaks) {
			item.Colour, item.Label = conformance.Fail, map[bool]string{false: "Breaks", true: "May break"}[fit.estimated]
		}
		v.Items = append(v.Items, item)
	}
	return v
}

func (c *Compatibility) lineViews(row *FeatureRow) (lines []lineView) {
	for _, s := range append([]Spelling{row.verdictLine()}, row.otherLines()...) {
		line := lineView{Label: s.label(), Source: s.Source, Used: s.Used, Below: lines != nil}
		if lines == nil {
			line.Title, line.Spellings = row.Title, len(row.otherLines())
		}
		for at, cell := range s.Cells {
			v := cellView{
				Head: cell.head(row.Unit), More: cell.more(), Colour: cell.colour(), Title: row.name(s, at) + " on " + c.Brokers[at].Label,
				Text: cell.text(row.Unit), Facts: cell.facts(s), Exchange: strings.Join(exchangeLines(cell.Exchange), "\n"),
			}
			if cell.Status == StatusNone {
				v.Facts = row.eachSpelling(at)
			} else if cell.lacks() && s.Label != "" && len(row.Spellings) == 1 {
				v.Facts = append(v.Facts, "Assay knows no other spelling.")
			}
			if c.narrow() {
				v.Head = cell.brief(row.Unit)
			}
			if c.narrow() && (cell.Limit == nil || cell.Limit.Fails == 0 && cell.Growth == nil) {
				v.More = ""
			}
			line.Cells = append(line.Cells, v)
		}
		lines = append(lines, line)
	}
	if row.Defects == nil {
		return lines
	}
	line := lineView{Label: "defects"}
	for at, headlines := range row.Defects {
		v := cellView{Colour: conformance.Lax, Title: "Defects of " + c.Brokers[at].Label + ": " + row.Title, Facts: headlines}
		if len(headlines) > 0 {
			v.Head = count(len(headlines), "defect")
		}
		if !c.narrow() {
			v.More = defectsText(headlines, 2)
		}
		line.Cells = append(line.Cells, v)
	}
	return append(lines, line)
}

func (r *FeatureRow) eachSpelling(at int) (lines []string) {
	for _, s := range r.shown() {
		lines = append(lines, s.label()+": "+s.Cells[at].text(r.Unit))
	}
	return lines
}

func differenceViews(c *Comparison, columns []string) (tables []tableView) {
	for i, t := range c.tables() {
		table := tableView{ID: fmt.Sprint("differences-", i+1), Heading: t.Heading, Columns: columns}
		for _, d := range t.Rows {
			line := lineView{Label: d.question()}
			for side, column := range columns[:min(len(columns), len(d.sides))] {
				v := cellView{
					Head: d.said(side), Colour: d.sides[side].verdict, Title: d.question() + ", on " + column, Text: d.said(side),
					Facts: []string{d.Case}, Exchange: strings.Join(exchangeLines(d.sides[side].exchange), "\n"),
				}
				if d.Replay != "" {
					v.Facts = append(v.Facts, "assay replay "+shellQuote(d.Replay))
				}
				line.Cells = append(line.Cells, v)
			}
			table.Groups = append(table.Groups, []lineView{line})
		}
		tables = append(tables, table)
	}
	return tables
}
