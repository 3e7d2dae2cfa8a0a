package report

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/outdir"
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
}

// briefSteps is how much of a fixed case's exchange is shown unless all is asked for.
const briefSteps = 3

// Text lists the differences, each once for all versions that share it.
func (c Comparison) Text(verbose bool) string {
	var b strings.Builder
	say := func(format string, args ...any) { b.WriteString(Line(fmt.Sprintf(format, args...)) + "\n") }
	say("A: %s", c.A)
	say("B: %s", c.B)
	found := slices.Clone(c.Differences)
	for i, d := range found {
		if next := i + 1; next < len(found) && d.Session == nil && found[next].Title == d.Title && found[next].A == d.A && found[next].B == d.B {
			_, version, _ := strings.Cut(found[next].Case, "@")
			found[next].Case = d.Case + "," + version
			continue
		}
		say("")
		say("%s (%s)", d.Title, d.Case)
		for n, step := range d.Session {
			say("    %d. %s", n+1, step)
		}
		steps, width := d.Exchange, maxStepText
		if !verbose {
			sent := slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return s.Dir != ">" })
			steps, width = sent[max(0, len(sent)-briefSteps):], 140
		}
		for _, step := range steps {
			say("    %s %s %s", step.Conn, step.Dir, short(step.Text, width))
		}
		say("  A: %s", d.A)
		say("  B: %s", d.B)
		if d.Replay != "" {
			say("  assay replay %s", shellQuote(d.Replay))
		}
	}
	say("")
	say("%s in %s and %s.", count(len(found), "difference"), count(c.Cases, "comparable case"), count(c.Sessions, "generated session"))
	for _, id := range c.Unsteady {
		say("Not counted, because it varies between runs: %s", id)
	}
	if len(c.Undecided) > 0 {
		ids := strings.Join(c.Undecided, ", ")
		if !verbose {
			ids = short(ids, 200)
		}
		say("Not compared: %s decided on only one of the two: %s", count(len(c.Undecided), "case"), ids)
	}
	if c.Stopped != "" {
		say("Incomplete, and not all of it may be confirmed: %s", c.Stopped)
	}
	return b.String()
}

// WriteFiles writes diff.txt and diff.json into a folder.
func (c Comparison) WriteFiles(dir string) error {
	c.Differences = append([]Difference{}, c.Differences...) // [] in JSON, and not null
	data, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	return errors.Join(outdir.Write(dir, "diff.json", append(data, '\n')), outdir.Write(dir, "diff.txt", []byte(c.Text(true))))
}
