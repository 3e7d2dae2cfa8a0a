package terminal

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/result"
)

// unexplained prints what the target has sent that no check could call right or wrong. A defect accounts for the rest of its case.
func (p *printer) unexplained(t *view.Target) {
	const shown = 3
	var notes []string
	for _, c := range t.Cases {
		for _, n := range c.Notes {
			isDefect := c.Verdict == conformance.Fail || c.Verdict == conformance.Lax
			if n.Key == result.NoteUnexplained && !isDefect && !slices.Contains(notes, n.Value) {
				notes = append(notes, n.Value)
			}
		}
	}
	for _, note := range notes[:min(len(notes), shown)] {
		p.line(result.NoteUnexplained + ": " + note)
	}
	if len(notes) > shown {
		p.line(fmt.Sprintf("%s: %d more, which the HTML report lists", result.NoteUnexplained, len(notes)-shown))
	}
}
