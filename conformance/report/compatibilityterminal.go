package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/assay/assay/conformance"
)

func (p *terminal) compatibility(c *Compatibility) {
	if c.Application != nil {
		p.application(c.Application)
	}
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
	if c.comparison != nil {
		p.b.WriteString(c.comparison.Text(!p.o.Brief))
	}
	for _, b := range c.Brokers {
		p.endOfRun(b, len(c.Brokers) == 1)
	}
	if c.comparison == nil {
		p.line(p.paint(exitHue(c.Exit)+";"+bold, c.exitText()))
	}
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

func (p *terminal) application(a *Application) {
	p.line(p.paint(bold, "Your application"))
	for _, fit := range a.Fits {
		p.line(p.paint(hue(fit.colour())+";"+bold, fit.headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			lead := p.paint(yellow, "  open   ")
			if i < len(fit.Breaks) {
				lead = p.paint(red, "  BREAKS ")
			}
			p.wrapped(lead, "", r.String())
			p.wrapped("         ", "", r.advice)
		}
	}
	p.wrapped("", "", a.unknownText())
	p.wrapped("", dim, a.Caveat)
	p.line("")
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
	for _, status := range []Status{StatusWorks, StatusIgnored, StatusRefused, StatusOther, StatusUntested, StatusUndecided, StatusCrashes} {
		symbols = append(symbols, looks[status].symbol+" "+looks[status].words)
	}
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

// ofOneBroker has a line for each status of a feature, with its spellings. One that works comes first.
func (p *terminal) ofOneBroker(t featureTable) {
	p.line(p.paint(bold, t.Heading))
	for _, row := range t.Rows {
		var texts []string
		cells, labels := map[string]FeatureCell{}, map[string][]string{}
		spellings := row.shown()
		slices.SortStableFunc(spellings, func(a, b Spelling) int {
			return falseFirst(a.Cells[0].Status != StatusWorks, b.Cells[0].Status != StatusWorks)
		})
		for _, s := range spellings {
			cell := s.Cells[0]
			label := cmp.Or(cell.Spelling, s.label())
			cell.Spelling = ""
			key := cell.text(row.Unit)
			if _, seen := cells[key]; !seen {
				texts, cells[key] = append(texts, key), cell
			}
			labels[key] = append(labels[key], label)
		}
		var lines []paragraph
		for _, key := range texts {
			line := key
			if cell := cells[key]; labels[key][0] != "" && (cell.answered() || len(texts) > 1) {
				line += " [" + strings.Join(labels[key], "] [") + "]"
			}
			lines = append(lines, paragraph{line, hue(cells[key].colour())})
		}
		if row.Defects != nil {
			lines = append(lines, paragraph{"defects: " + defectsText(row.Defects[0], 2), yellow})
		}
		p.columns([]int{titleWidth, p.o.width() - titleWidth - 3}, [][]paragraph{{{text: row.Title}}, lines})
	}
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
		spellings := row.shown()
		if len(spellings) > 1 {
			p.line("  " + row.Title)
		}
		for _, s := range spellings {
			line := [][]paragraph{{{text: row.Title}}}
			if len(spellings) > 1 {
				line[0] = []paragraph{{text: "· " + short(s.label(), first-2)}}
			}
			for _, cell := range s.Cells {
				shown := cell.text(row.Unit)
				if c.narrow() {
					shown = looks[cell.Status].symbol
				}
				line = append(line, []paragraph{{shown, hue(cell.colour())}})
			}
			p.columns(widths, line)
		}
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

func (p *terminal) endOfRun(b *Broker, only bool) {
	for _, d := range b.Crashes {
		p.line(p.paint(hue(conformance.Fail)+";"+bold, "FAIL ") + p.paint(bold, b.Label+": "+d.Headline))
		p.evidence(b.run, d)
	}
	for _, line := range b.problems() {
		p.wrapped("", violet, line)
	}
	p.output("  ", b.run.Output)
	if b.Remains != "" && only {
		p.hang("", "cleanup", b.Remains)
	} else if b.Remains != "" {
		p.hang("", "cleanup", b.Label+": "+b.Remains)
	}
}
