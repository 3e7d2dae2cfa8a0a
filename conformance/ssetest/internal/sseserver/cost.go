package sseserver

import (
	"fmt"
	"time"

	"github.com/dustin/go-humanize"
)

// The probe measures how long one event takes. A case that would need too many ends before it begins, and says what it would take.

// allowance is how long a case may spend on events. It is the same in every repeat, which must come to the same decision.
func (h *history) allowance() time.Duration { return h.Profile().Timing().Case * 3 / 4 }

// eventsWithin returns how many events can be had in that time; 0 if that has not been measured.
func (h *history) eventsWithin(d time.Duration) int {
	if h.known.perEvent == 0 {
		return 0
	}
	return int(d / h.known.perEvent)
}

// need ends the case unless there is time for so many events.
func (h *history) need(events int) {
	if takes := time.Duration(events) * h.known.perEvent; takes > h.allowance() {
		h.Unsupported("this needs about %s events, and the server has %s; %s", humanize.Comma(int64(events)), h.rate(), raiseCase(takes))
	}
}

// afford returns how many events fit into a part of the allowance, from least to most. It ends the case if even the least do not fit.
func (h *history) afford(least, most, part int) int {
	h.need(least)
	if h.known.perEvent == 0 {
		return most
	}
	return max(least, min(most, h.eventsWithin(h.allowance()/time.Duration(part))))
}

// raiseCase says which deadline gives a case that allowance.
func raiseCase(allowance time.Duration) string {
	const step = 10 * time.Second
	return fmt.Sprintf("deadlines: {case: %v} in a profile gives it the time", (allowance*4/3 + step).Truncate(step))
}

func (h *history) rate() string {
	if h.known.perEvent > 700*time.Millisecond {
		return fmt.Sprintf("an event every %v", h.known.perEvent.Round(100*time.Millisecond))
	}
	return fmt.Sprintf("about %.0f events a second", float64(time.Second)/float64(h.known.perEvent))
}
