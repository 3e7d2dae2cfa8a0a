package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/outdir"
)

// A Comparison is all that sets two targets apart.
type Comparison struct {
	A           string       `json:"a"`
	B           string       `json:"b"`
	Cases       int          `json:"cases"`    // that could be compared
	Sessions    int          `json:"sessions"` // generated
	Differences []Difference `json:"differences"`
	Unsteady    []string     `json:"unsteady,omitempty"`  // cases that differed at first, and then varied on one target
	Undecided   []string     `json:"undecided,omitempty"` // cases that may differ: they were inconclusive or blocked on only one target
	Stopped     string       `json:"stopped,omitempty"`   // why it is incomplete
	// Clients says that the targets are client libraries, whose peer is the server.
	Clients bool `json:"clients,omitempty"`
}

// A differenceTable has the differences of one kind.
type differenceTable struct {
	Heading string
	Rows    []Difference
}

var differenceHeadings = []struct {
	kind               DifferenceKind
	heading, ofClients string
}{
	{DifferenceDefect, "Defects that a correct client meets", "Defects that show with a correct server"},
	{DifferenceChoice, "Choices that STOMP leaves to the broker", "Choices that are left to the client"},
	{DifferenceSession, "Generated sessions", ""},
	{DifferenceTolerance, "Defects that only a faulty client meets", "Defects that show only with a faulty server"},
}

// tables has each difference once for all versions that share it, and a defect once for all cases that show it. The page has the
// features in tables of their own.
func (c Comparison) tables() (tables []differenceTable) {
	for _, of := range differenceHeadings {
		t := differenceTable{Heading: of.heading}
		if c.Clients {
			t.Heading = of.ofClients
		}
		for _, d := range c.Differences {
			if d.kind() != of.kind {
				continue
			}
			if i := slices.IndexFunc(t.Rows, d.repeats); i >= 0 {
				t.Rows[i].Case += ", " + d.Case
			} else {
				t.Rows = append(t.Rows, d)
			}
		}
		if t.Rows != nil {
			tables = append(tables, t)
		}
	}
	return tables
}

// Text lists the differences of cases and sessions, and with verbose their exchanges.
func (c Comparison) Text(verbose bool) string {
	var b strings.Builder
	say := func(format string, args ...any) { b.WriteString(Line(fmt.Sprintf(format, args...)) + "\n") }
	say("A: %s", c.A)
	say("B: %s", c.B)
	for _, t := range c.tables() {
		say("")
		say("%s", t.Heading)
		for _, d := range t.Rows {
			first, _, _ := strings.Cut(d.Case, ", ")
			if verbose {
				first = d.Case
			}
			say("  %s (%s)", d.Title, first)
			for n, step := range d.Session {
				say("      %d. %s", n+1, step)
			}
			for side, name := range []string{"A", "B"} {
				say("    %s: %s", name, d.said(side))
				if verbose {
					for _, line := range exchangeLines(d.sides[side].exchange) {
						say("        %s", line)
					}
				}
			}
			if d.Replay != "" {
				say("    assay replay %s", shellQuote(d.Replay))
			}
		}
	}
	say("")
	for _, line := range c.totals(verbose) {
		say("%s", line)
	}
	return b.String()
}

func (c Comparison) totals(verbose bool) []string {
	lines := []string{fmt.Sprintf("%s in %s and %s.", count(len(c.Differences), "difference"), count(c.Cases, "comparable case"), count(c.Sessions, "generated session"))}
	if c.Clients {
		lines[0] = fmt.Sprintf("%s in %s.", count(len(c.Differences), "difference"), count(c.Cases, "comparable case"))
	}
	for _, id := range c.Unsteady {
		lines = append(lines, "Not counted, because it varies between runs: "+id)
	}
	if len(c.Undecided) > 0 {
		ids := strings.Join(c.Undecided, ", ")
		if !verbose {
			ids = short(ids, 200)
		}
		lines = append(lines, fmt.Sprintf("Not compared: %s decided on only one of the two: %s", count(len(c.Undecided), "case"), ids))
	}
	if c.Stopped != "" {
		lines = append(lines, "Incomplete, and not all of it may be confirmed: "+c.Stopped)
	}
	for i, line := range lines {
		lines[i] = Line(line)
	}
	return lines
}

// AddFeatures adds what sets the runs of a compatibility suite on the two targets apart, and names the targets as its page does.
func (c *Comparison) AddFeatures(a, b *conformance.Result) {
	page := Join(nil, a, b).Compatibility
	if page == nil || len(page.Brokers) != 2 {
		return
	}
	c.A, c.B = page.Brokers[0].Label, page.Brokers[1].Label
	for _, row := range slices.Concat(page.Features, page.Limits) {
		for _, s := range row.Spellings {
			x, y := s.Cells[0], s.Cells[1]
			switch {
			case (x.Status == StatusUndecided) != (y.Status == StatusUndecided):
				c.Undecided = append(c.Undecided, s.Case)
			case s.differs():
				c.Cases++
				c.Differences = append(c.Differences, Difference{Case: s.Case, Title: row.name(s, 0), A: x.text(row.Unit), B: y.text(row.Unit), Kind: DifferenceFeature})
			case x.answered():
				c.Cases++
			}
		}
	}
}

// WriteFiles writes diff.json and diff.txt into a folder.
func (c Comparison) WriteFiles(dir string) error {
	c.Differences = append([]Difference{}, c.Differences...) // [] in JSON, and not null
	data, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	return errors.Join(outdir.Write(dir, "diff.json", append(data, '\n')), outdir.Write(dir, "diff.txt", []byte(c.Text(true))))
}

// WritePage writes diff.txt, diff.md and diff.html into a folder: the features of the results, and then the differences.
func (c *Comparison) WritePage(dir string, o Options, features ...*conformance.Result) error {
	o.Comparison, o.Color = c, false
	for _, name := range []string{"terminal", "md", "html"} {
		f, err := FormatByName(name)
		if err != nil {
			return err
		}
		own := o
		own.Brief = o.Brief && name != "terminal"
		files, err := f.Files(own, features...)
		if err != nil {
			return err
		}
		if err := outdir.Write(dir, "diff"+path.Ext(f.File), files[0].Data); err != nil {
			return err
		}
	}
	return nil
}
