package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/assay/assay/conformance"
)

func (p *terminal) compatibility(c *Compatibility) {
	answered := p.o.Answered && c.Application != nil && !c.Application.Estimate
	if c.Application != nil && !answered {
		p.application(c.Application)
	}
	if c.hasTable() {
		p.featureTables(c)
	}
	if answered {
		p.recapitulate(c.Application)
	}
	if c.comparison != nil {
		p.b.WriteString(c.comparison.Text(!p.o.Brief))
	}
	alike := !slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return b.Remains != c.Brokers[0].Remains })
	for _, b := range c.Brokers {
		p.endOfRun(b)
		if b.Remains != "" && !alike {
			p.hang("", "cleanup", b.Label+": "+b.Remains)
		}
	}
	if remains := c.Brokers[0].Remains; remains != "" && alike {
		p.hang("", "cleanup", remains)
	}
	if c.comparison == nil {
		p.line(p.paint(exitHue(c.Exit)+";"+bold, c.exitText()))
	}
}

func (p *terminal) featureTables(c *Compatibility) {
	for _, b := range c.Brokers {
		p.lost(b)
	}
	p.line(p.paint(bold, c.title()))
	p.line(c.opening())
	if c.narrow() {
		p.legend(c)
	}
	for _, t := range c.tables() {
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

// wrapped writes a text within the width, each line after the first indented as far as lead is long.
func (p *terminal) wrapped(lead, colour, s string) {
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

func (p *terminal) lost(b *Broker) {
	if b.Lost == nil {
		return
	}
	p.line(p.paint(bold, b.Label+" against the baseline"))
	for _, line := range b.Lost {
		p.wrapped("  - ", red, line)
	}
	p.line("")
}

func (p *terminal) legend(c *Compatibility) {
	var columns, symbols []string
	for i, b := range c.Brokers {
		columns = append(columns, fmt.Sprint(i+1, " ", b.Label))
	}
	for _, status := range []Status{StatusWorks, StatusIgnored, StatusRefused, StatusOther, StatusNone, StatusUntested, StatusUndecided, StatusCrashes} {
		symbols = append(symbols, looks[status].symbol+" "+looks[status].words)
	}
	symbols = slices.Insert(symbols, 1, partly.symbol+" "+partly.words)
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
func (p *terminal) ofOneBroker(t featureTable) {
	p.line(p.paint(bold, t.Heading))
	widths := []int{titleWidth, p.o.width() - titleWidth - 3}
	for _, row := range t.Rows {
		cell := row.verdictLine().Cells[0]
		lines := []paragraph{{cell.text(row.Unit), hue(cell.colour())}}
		if label := row.Spellings[0].label(); len(row.Spellings) == 1 && label != "" && cell.answered() {
			lines[0].text += " [" + label + "]"
		}
		if row.Defects != nil {
			lines = append(lines, paragraph{"defects: " + defectsText(row.Defects[0], 2), yellow})
		}
		p.columns(widths, [][]paragraph{{{text: row.Title}}, lines})
		p.spellings(row, widths, false)
	}
}

func (p *terminal) spellings(row *FeatureRow, widths []int, narrow bool) {
	for _, s := range row.otherLines() {
		if !p.o.Brief {
			p.cells("· "+short(s.label(), widths[0]-2), s, row.Unit, widths, narrow)
		}
	}
}

func (p *terminal) cells(title string, s Spelling, unit string, widths []int, narrow bool) {
	line := [][]paragraph{{{text: title}}}
	for _, cell := range s.Cells {
		shown := cell.text(unit)
		if narrow {
			shown = cell.look().symbol
		}
		line = append(line, []paragraph{{shown, hue(cell.colour())}})
	}
	p.columns(widths, line)
}

func (p *terminal) titles(t featureTable) {
	var titles []string
	for _, row := range t.Rows {
		title := row.Title
		if some := slices.DeleteFunc(row.shown(), func(s Spelling) bool { return s.Cells[0].Status != StatusWorks }); len(some) < len(row.shown()) {
			var labels []string
			for _, s := range some {
				labels = append(labels, s.label())
			}
			title += " (" + strings.Join(labels, ", ") + ")"
		}
		titles = append(titles, title)
	}
	p.line(p.paint(bold, t.Heading))
	p.wrapped("  ", "", strings.Join(titles, "; "))
}

func (p *terminal) sideBySide(c *Compatibility, t featureTable) {
	isLimit := t.Rows[0].Unit != ""
	if c.narrow() && isLimit {
		p.limitsByValue(t)
		return
	}
	first, each := 30, max(14, (p.o.width()-32)/len(c.Brokers)-2)
	head := [][]paragraph{{{t.Heading, bold}}}
	for i, b := range c.Brokers {
		head = append(head, []paragraph{{b.Label, bold}})
		if c.narrow() {
			first, each, head[i+1] = titleWidth+8, 2, []paragraph{{fmt.Sprint(i + 1), bold}}
		}
	}
	widths := append([]int{first}, slices.Repeat([]int{each}, len(c.Brokers))...)
	p.columns(widths, head)
	for _, row := range t.Rows {
		p.cells(row.Title, row.verdictLine(), row.Unit, widths, c.narrow())
		p.spellings(row, widths, c.narrow())
		p.defectsOf(c, row)
	}
}

func (p *terminal) defectsOf(c *Compatibility, row *FeatureRow) {
	for i, headlines := range row.Defects {
		if len(headlines) > 0 {
			p.wrapped("    ! ", yellow, c.Brokers[i].Label+": "+defectsText(headlines, 1))
		}
	}
}

// limitsByValue lists the brokers behind each value, since numbers do not fit into many columns.
func (p *terminal) limitsByValue(t featureTable) {
	p.line(p.paint(bold, t.Heading))
	for _, row := range t.Rows {
		var values []string
		columns := map[string][]string{}
		for i, cell := range row.Spellings[0].Cells {
			value := cell.head(row.Unit)
			if cell.Limit != nil {
				value = cell.text(row.Unit)
			}
			if columns[value] == nil {
				values = append(values, value)
			}
			columns[value] = append(columns[value], fmt.Sprint(i+1))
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
func (p *terminal) columns(widths []int, cells [][]paragraph) {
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

func (p *terminal) exchanges(c *Compatibility) {
	c.addExchanges()
	for _, row := range slices.Concat(c.Features, c.Limits) {
		for _, s := range row.Spellings {
			for at, cell := range s.Cells {
				if cell.Exchange == nil {
					continue
				}
				p.line("")
				p.line(p.paint(bold, row.name(s, at)+" on "+c.Brokers[at].Label) + ": " + cell.text(row.Unit))
				for _, line := range slices.Concat(cell.facts(s), exchangeLines(cell.Exchange)) {
					p.line("  " + line)
				}
			}
		}
	}
}

// facts returns what stands above the exchange of a cell.
func (c FeatureCell) facts(s Spelling) (lines []string) {
	for _, fact := range [][2]string{{"it says: ", c.Answer}, {"without the feature: ", c.Control}, {"source: ", s.Source}, {"again: ", c.Command}} {
		if fact[1] != "" {
			lines = append(lines, fact[0]+fact[1])
		}
	}
	return lines
}

func (p *terminal) endOfRun(b *Broker) {
	for _, d := range b.Crashes {
		p.line(p.paint(hue(conformance.Fail)+";"+bold, "FAIL ") + p.paint(bold, b.Label+": "+d.Headline))
		p.evidence(b.run, d)
	}
	for _, line := range b.problems() {
		p.wrapped("", violet, line)
	}
	p.output("  ", b.run.Output)
}
