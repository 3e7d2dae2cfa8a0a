package terminal

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

func (p *printer) compatibility(c *view.Compatibility) {
	answered := p.o.Answered && c.Application != nil && !c.Application.Estimate
	if c.Application != nil && !answered {
		p.application(c.Application)
	}
	if c.HasTable() {
		p.featureTables(c)
	}
	if answered {
		p.recapitulate(c.Application)
	}
	if c.Comparison != nil {
		p.b.WriteString(ComparisonText(*c.Comparison, !p.o.Brief))
	}
	alike := !slices.ContainsFunc(c.Brokers, func(b *view.Broker) bool { return b.Remains != c.Brokers[0].Remains })
	for _, b := range c.Brokers {
		p.endOfRun(b)
		if b.Remains != "" && !alike {
			p.hang("", "cleanup", b.Label+": "+b.Remains)
		}
	}
	if remains := c.Brokers[0].Remains; remains != "" && alike {
		p.hang("", "cleanup", remains)
	}
	if c.Comparison == nil {
		p.line(p.paint(exitHue(c.Exit)+";"+bold, c.ExitText()))
	}
}

func (p *printer) featureTables(c *view.Compatibility) {
	for _, b := range c.Brokers {
		p.lost(b)
	}
	p.line(p.paint(bold, c.Title()))
	p.line(c.Opening())
	if o := c.Overview(); o != nil {
		p.overview(o)
	}
	if c.Narrow() {
		p.legend(c)
	}
	for _, t := range c.Tables() {
		p.line("")
		switch {
		case len(c.Brokers) == 1:
			p.ofOneBroker(t)
		case t.ID == "all" && p.o.Brief:
			p.titles(t)
		default:
			p.sideBySide(c, t)
		}
	}
	if !p.o.Brief {
		p.exchanges(c)
	}
	p.line("")
}

func (p *printer) overview(o *view.Overview) {
	p.line("")
	p.line(p.paint(bold, o.Heading))
	for _, part := range o.Parts {
		p.line("  " + p.paint(bold, part.Label))
		for _, line := range part.Lines {
			p.wrapped("    "+p.paint(hue(line.Colour), fmt.Sprintf("%-11s", line.Lead)), "", line.Text)
		}
	}
	p.wrapped("  ", "", o.Caveat)
}

// wrapped writes a text within the width, each line after the first indented as far as lead is long.
func (p *printer) wrapped(lead, colour, s string) {
	indent := text.StringWidthWithoutEscSequences(lead)
	for line := range strings.Lines(text.WrapSoft(s, max(30, p.o.width()-indent))) {
		line = strings.TrimRight(line, " \n")
		if colour != "" {
			line = p.paint(colour, line)
		}
		p.line(lead + line)
		lead = strings.Repeat(" ", indent)
	}
}

func (p *printer) lost(b *view.Broker) {
	if b.Lost == nil {
		return
	}
	p.line(p.paint(bold, b.Label+" against the baseline"))
	for _, line := range b.Lost {
		p.wrapped("  - ", red, line)
	}
	p.line("")
}

func (p *printer) legend(c *view.Compatibility) {
	var columns, symbols []string
	for i, b := range c.Brokers {
		columns = append(columns, fmt.Sprint(i+1, " ", b.Label))
	}
	for _, status := range []view.Status{view.StatusWorks, view.StatusIgnored, view.StatusRefused, view.StatusOther, view.StatusNone, view.StatusUntested, view.StatusUndecided, view.StatusCrashes} {
		symbols = append(symbols, view.Looks[status].Symbol+" "+view.Looks[status].Words)
	}
	symbols = slices.Insert(symbols, 1, view.Partly.Symbol+" "+view.Partly.Words)
	if len(c.Features) == 0 {
		symbols = nil
	}
	for _, items := range [][]string{columns, symbols} {
		line := ""
		for _, item := range items {
			if line != "" && len([]rune(line+item)) > p.o.width() {
				p.line(line)
				line = ""
			}
			line += item + "   "
		}
		p.line(line)
	}
}

// titleWidth is that of the first column.
const titleWidth = 38

// ofOneBroker has a line for each feature, and on request one for each of its spellings.
func (p *printer) ofOneBroker(t view.FeatureTable) {
	p.line(p.paint(bold, t.Heading))
	widths := []int{titleWidth, p.o.width() - titleWidth - 3}
	for _, row := range t.Rows {
		cell := row.VerdictLine().Cells[0]
		lines := []paragraph{{cell.Text(row.Unit), hue(cell.Colour())}}
		if label := row.Spellings[0].RowLabel(); len(row.Spellings) == 1 && label != "" && cell.Answered() {
			lines[0].text += " [" + label + "]"
		}
		if row.Defects != nil {
			lines = append(lines, paragraph{"defects: " + view.DefectsText(row.Defects[0], 2), yellow})
		}
		p.columns(widths, [][]paragraph{{{text: row.Title}}, lines})
		p.spellings(row, widths, false)
	}
}

func (p *printer) spellings(row *view.FeatureRow, widths []int, narrow bool) {
	for _, s := range row.OtherLines() {
		if !p.o.Brief {
			p.cells("· "+plain.Short(s.RowLabel(), widths[0]-2), s, row.Unit, widths, narrow)
		}
	}
}

func (p *printer) cells(title string, s view.Spelling, unit string, widths []int, narrow bool) {
	line := [][]paragraph{{{text: title}}}
	for _, cell := range s.Cells {
		shown := cell.Text(unit)
		if narrow {
			shown = cell.Look().Symbol
		}
		line = append(line, []paragraph{{shown, hue(cell.Colour())}})
	}
	p.columns(widths, line)
}

func (p *printer) titles(t view.FeatureTable) {
	var titles []string
	for _, row := range t.Rows {
		title := row.Title
		if some := slices.DeleteFunc(row.Shown(), func(s view.Spelling) bool { return s.Cells[0].Status != view.StatusWorks }); len(some) < len(row.Shown()) {
			var labels []string
			for _, s := range some {
				labels = append(labels, s.RowLabel())
			}
			title += " (" + strings.Join(labels, ", ") + ")"
		}
		titles = append(titles, title)
	}
	p.line(p.paint(bold, t.Heading))
	p.wrapped("  ", "", strings.Join(titles, "; "))
}

func (p *printer) sideBySide(c *view.Compatibility, t view.FeatureTable) {
	isLimit := t.Rows[0].Unit != ""
	if c.Narrow() && isLimit || t.Rows[0].Fate {
		p.byValue(c, t)
		return
	}
	first, each := 30, max(14, (p.o.width()-32)/len(c.Brokers)-2)
	head := [][]paragraph{{{t.Heading, bold}}}
	for i, b := range c.Brokers {
		head = append(head, []paragraph{{b.Label, bold}})
		if c.Narrow() {
			first, each, head[i+1] = titleWidth+8, 2, []paragraph{{fmt.Sprint(i + 1), bold}}
		}
	}
	widths := append([]int{first}, slices.Repeat([]int{each}, len(c.Brokers))...)
	p.columns(widths, head)
	for _, row := range t.Rows {
		p.cells(row.Title, row.VerdictLine(), row.Unit, widths, c.Narrow())
		p.spellings(row, widths, c.Narrow())
		p.defectsOf(c, row)
	}
}

func (p *printer) defectsOf(c *view.Compatibility, row *view.FeatureRow) {
	for i, headlines := range row.Defects {
		if len(headlines) > 0 {
			p.wrapped("    ! ", yellow, c.Brokers[i].Label+": "+view.DefectsText(headlines, 1))
		}
	}
}

// byValue lists the brokers behind each value, since numbers do not fit into many columns, nor sentences into few.
func (p *printer) byValue(c *view.Compatibility, t view.FeatureTable) {
	p.line(p.paint(bold, t.Heading))
	for _, row := range t.Rows {
		var values []string
		columns := map[string][]string{}
		for i, cell := range row.Spellings[0].Cells {
			value := cell.Head(row.Unit)
			if cell.Answered() || !c.Narrow() {
				value = cell.Text(row.Unit)
			}
			if columns[value] == nil {
				values = append(values, value)
			}
			column := c.Brokers[i].Label
			if c.Narrow() {
				column = fmt.Sprint(i + 1)
			}
			columns[value] = append(columns[value], column)
		}
		var lines []paragraph
		for _, value := range values {
			lines = append(lines, paragraph{text: value + " (" + strings.Join(columns[value], ", ") + ")"})
		}
		p.columns([]int{titleWidth, p.o.width() - titleWidth - 3}, [][]paragraph{{{text: row.Title}}, lines})
	}
}

// A paragraph is a part of a cell.
type paragraph struct{ text, colour string }

// columns writes one row of a table.
func (p *printer) columns(widths []int, cells [][]paragraph) {
	wrapped, height := make([][]string, len(cells)), 0
	for i, paragraphs := range cells {
		for _, part := range paragraphs {
			for line := range strings.Lines(text.WrapSoft(part.text, max(2, widths[i]))) {
				line = strings.TrimRight(line, " \n")
				if part.colour != "" {
					line = p.paint(part.colour, line)
				}
				wrapped[i] = append(wrapped[i], line)
			}
		}
		height = max(height, len(wrapped[i]))
	}
	for n := range height {
		line := ""
		for i, lines := range wrapped {
			part := ""
			if n < len(lines) {
				part = lines[n]
			}
			line += "  " + text.Pad(part, widths[i], ' ')
		}
		p.line(line)
	}
}

func (p *printer) exchanges(c *view.Compatibility) {
	c.AddExchanges()
	for _, row := range slices.Concat(c.Features, c.Limits) {
		for _, s := range row.Spellings {
			for at, cell := range s.Cells {
				if cell.Exchange == nil {
					continue
				}
				p.line("")
				p.line(p.paint(bold, row.Name(s, at)+" on "+c.Brokers[at].Label) + ": " + cell.Text(row.Unit))
				for _, line := range slices.Concat(cell.Facts(s), wireview.Text(cell.Exchange)) {
					p.line("  " + line)
				}
			}
		}
	}
}

func (p *printer) endOfRun(b *view.Broker) {
	for _, d := range b.Crashes {
		p.line(p.paint(hue(conformance.Fail)+";"+bold, "FAIL ") + p.paint(bold, b.Label+": "+d.Headline))
		p.evidence(b.Run, d)
	}
	for _, line := range b.Problems() {
		p.wrapped("", violet, line)
	}
	p.output("  ", b.Run.Output)
}
