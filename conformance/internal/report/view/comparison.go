package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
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

// A DifferenceTable has the differences of one kind.
type DifferenceTable struct {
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

// Tables has each difference once for all versions that share it, and a defect once for all cases that show it. The page has the
// features in tables of their own.
func (c Comparison) Tables() (tables []DifferenceTable) {
	for _, of := range differenceHeadings {
		t := DifferenceTable{Heading: of.heading}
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

// Totals returns the closing lines: how much was compared, and what was not.
func (c Comparison) Totals(verbose bool) []string {
	lines := []string{fmt.Sprintf("%s in %s and %s.", plain.Count(len(c.Differences), "difference"), plain.Count(c.Cases, "comparable case"), plain.Count(c.Sessions, "generated session"))}
	if c.Clients {
		lines[0] = fmt.Sprintf("%s in %s.", plain.Count(len(c.Differences), "difference"), plain.Count(c.Cases, "comparable case"))
	}
	for _, id := range c.Unsteady {
		lines = append(lines, "Not counted, because it varies between runs: "+id)
	}
	if len(c.Undecided) > 0 {
		ids := strings.Join(c.Undecided, ", ")
		if !verbose {
			ids = plain.Short(ids, 200)
		}
		lines = append(lines, fmt.Sprintf("Not compared: %s decided on only one of the two: %s", plain.Count(len(c.Undecided), "case"), ids))
	}
	if c.Stopped != "" {
		lines = append(lines, "Incomplete, and not all of it may be confirmed: "+c.Stopped)
	}
	for i, line := range lines {
		lines[i] = oneline.Safe(line)
	}
	return lines
}

// AddFeatures adds what sets the runs of a compatibility suite on the two targets apart, and names the targets as its page does.
func (c *Comparison) AddFeatures(a, b *conformance.Result) {
	page := Options{}.Join(a, b).Compatibility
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
				c.Differences = append(c.Differences, Difference{Case: s.Case, Title: row.Name(s, 0), A: x.Text(row.Unit), B: y.Text(row.Unit), Kind: DifferenceFeature})
			case x.Answered():
				c.Cases++
			}
		}
	}
}
