package terminal

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// ComparisonText lists the differences of cases and sessions, and with verbose their exchanges.
func ComparisonText(c view.Comparison, verbose bool) string {
	var b strings.Builder
	say := func(format string, args ...any) { b.WriteString(oneline.Safe(fmt.Sprintf(format, args...)) + "\n") }
	say("A: %s", c.A)
	say("B: %s", c.B)
	for _, t := range c.Tables() {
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
				say("    %s: %s", name, d.Said(side))
				if verbose {
					for _, line := range wireview.Text(d.Sides[side].Exchange) {
						say("        %s", line)
					}
				}
			}
			if d.Replay != "" {
				say("    assay replay %s", plain.ShellQuote(d.Replay))
			}
		}
	}
	say("")
	for _, line := range c.Totals(verbose) {
		say("%s", line)
	}
	return b.String()
}
