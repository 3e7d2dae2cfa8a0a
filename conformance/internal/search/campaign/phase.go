package campaign

import "time"

// A Phase is what a campaign spends its time on.
type Phase string

// The phases.
const (
	Rechecking Phase = "playing the findings of the corpus"
	Searching  Phase = "searching"
	Confirming Phase = "finishing sessions and confirming"
	Over       Phase = "after the search"
)

// pause stops the clock of the search as of some time, and names the phase until resume is called.
func (c *campaign[R]) pause(since time.Time) (resume func()) {
	wasSearching := c.Coverage.running()
	resumeClock := c.Coverage.suspend(since)
	if !wasSearching {
		return resumeClock
	}
	c.runner.Enter(Confirming)
	return func() {
		resumeClock()
		c.runner.Enter(Searching)
	}
}
