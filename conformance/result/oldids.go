package result

import (
	"strings"

	"github.com/assay/assay/conformance/internal/files/oldid"
)

// updateIDs gives a result that was read the ids of today. What a target has said stays as it is.
func (r *Result) updateIDs() {
	oldid.UpdateAll(r.Header.Selection)
	oldid.Update(&r.Header.Command, &r.Footer.Stopped)
	for i := range r.Cases {
		r.Cases[i].updateIDs()
	}
	if b := r.Footer.Baseline; b != nil {
		oldid.UpdateAll(b.New, b.Changed, b.Fixed, b.Expired, b.OutOfTime)
		for _, excuses := range [][]Excuse{b.Excused, b.Listed} {
			for i := range excuses {
				oldid.Update(&excuses[i].Case, &excuses[i].Link)
			}
		}
	}
}

func (c *CaseResult) updateIDs() {
	// Other words of a command may be paths that look like ids.
	id, _, _ := strings.Cut(c.ID, "@")
	c.Command = strings.ReplaceAll(c.Command, id, oldid.Current(id))
	oldid.Update(&c.ID, &c.Reason, &c.BlockedBy)
	oldid.UpdateAll(c.Laws)
	for i := range c.Findings {
		oldid.Update(&c.Findings[i].Law, &c.Findings[i].Checked)
	}
}
