package html

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

// compatibilityFuncs give the template what it cannot reach by exported names.
var compatibilityFuncs = template.FuncMap{"opening": (*view.Compatibility).FirstLine, "view": newCompatibilityView}

type compatibilityView struct {
	*view.Compatibility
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

func newCompatibilityView(c *view.Compatibility) compatibilityView {
	v := compatibilityView{Compatibility: c, Narrow: c.Narrow(), Scope: c.Scope()}
	var columns []string
	for _, b := range c.Brokers {
		columns, v.Problems = append(columns, b.Label), append(v.Problems, b.Problems()...)
	}
	if a := c.Application; a != nil {
		v.Heading, v.Unknown = a.Heading(), strings.TrimSpace(a.UnknownText()+" "+a.Caveat)
		for _, fit := range a.Fits {
			v.Fits = append(v.Fits, newFitView(fit))
		}
	}
	for _, t := range c.Tables() {
		table := tableView{ID: t.ID, Heading: t.Heading, Narrow: c.Narrow(), Columns: columns}
		for _, row := range t.Rows {
			table.Groups = append(table.Groups, lineViews(c, row))
		}
		v.Tables = append(v.Tables, table)
	}
	if c.Comparison != nil {
		v.Tables, v.Notes = append(v.Tables, differenceViews(c.Comparison, columns)...), c.Comparison.Totals(false)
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

func newFitView(fit view.Fit) fitView {
	v := fitView{Headline: fit.Headline(), Unread: fit.UnreadText(), Colour: fit.Colour()}
	for i, r := range slices.Concat(fit.Breaks, fit.Open) {
		item := relianceView{
			Label: "Open question", What: r.What, Evidence: strings.Join(r.Evidence(), "\n"), Remarks: r.Remarks(), Instead: r.ConfirmedEdit(), Colour: conformance.Lax,
		}
		if r.Difference == nil {
			item.Outcome = r.Outcome
		}
		if i < len(fit.Breaks) {
			item.Colour, item.Label = conformance.Fail, map[bool]string{false: "Breaks", true: "May break"}[fit.Estimated]
		}
		v.Items = append(v.Items, item)
	}
	return v
}

func lineViews(c *view.Compatibility, row *view.FeatureRow) (lines []lineView) {
	for _, s := range append([]view.Spelling{row.VerdictLine()}, row.OtherLines()...) {
		line := lineView{Label: s.RowLabel(), Source: s.Source, Used: s.Used, Below: lines != nil}
		if lines == nil {
			line.Title, line.Spellings = row.Title, len(row.OtherLines())
		}
		for at, cell := range s.Cells {
			v := cellView{
				Head: cell.Head(row.Unit), More: cell.More(), Colour: cell.Colour(), Title: row.Name(s, at) + " on " + c.Brokers[at].Label,
				Text: cell.Text(row.Unit), Facts: cell.Facts(s), Exchange: strings.Join(wireview.Text(cell.Exchange), "\n"),
			}
			if cell.Status == view.StatusNone {
				v.Facts = eachSpelling(row, at)
			} else if cell.Lacks() && s.Label != "" && len(row.Spellings) == 1 {
				v.Facts = append(v.Facts, "Assay knows no other spelling.")
			}
			if c.Narrow() {
				v.Head = cell.Brief(row.Unit)
			}
			if c.Narrow() && (cell.Limit == nil || cell.Limit.Fails == 0 && cell.Growth == nil) {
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
			v.Head = plain.Count(len(headlines), "defect")
		}
		if !c.Narrow() {
			v.More = view.DefectsText(headlines, 2)
		}
		line.Cells = append(line.Cells, v)
	}
	return append(lines, line)
}

func eachSpelling(r *view.FeatureRow, at int) (lines []string) {
	for _, s := range r.Shown() {
		lines = append(lines, s.RowLabel()+": "+s.Cells[at].Text(r.Unit))
	}
	return lines
}

func differenceViews(c *view.Comparison, columns []string) (tables []tableView) {
	for i, t := range c.Tables() {
		table := tableView{ID: fmt.Sprint("differences-", i+1), Heading: t.Heading, Columns: columns}
		for _, d := range t.Rows {
			line := lineView{Label: d.Question()}
			for side, column := range columns[:min(len(columns), len(d.Sides))] {
				v := cellView{
					Head: d.Said(side), Colour: d.Sides[side].Verdict, Title: d.Question() + ", on " + column, Text: d.Said(side),
					Facts: []string{d.Case}, Exchange: strings.Join(wireview.Text(d.Sides[side].Exchange), "\n"),
				}
				if d.Replay != "" {
					v.Facts = append(v.Facts, "assay replay "+plain.ShellQuote(d.Replay))
				}
				line.Cells = append(line.Cells, v)
			}
			table.Groups = append(table.Groups, []lineView{line})
		}
		tables = append(tables, table)
	}
	return tables
}
