package feed

import (
	"fmt"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Budget is the time that a case has for events. The probe measures how long one takes. A case that would need too many ends before it
// begins, and says what it would take.
type Budget struct {
	Server
	Began     time.Time
	Generated bool // the input of the case is
}

// Allowance is how long a case may spend on events. On this machine it is the same in every repeat.
func (b *Budget) Allowance() time.Duration {
	if b.CanPublish() && !b.IsLocal() {
		return b.Timing().Case * 3 / 4 // which has grown with the round trip
	}
	return b.Profile().Timing().Case * 3 / 4
}

// A Cost is how many events a case publishes, and how often it waits for one to arrive.
type Cost struct{ Events, Waits int }

// CanAfford reports whether the case has time for a cost.
func (b *Budget) CanAfford(c Cost) bool { return b.TimeOf(c) <= b.Allowance() || b.isThorough() }

// TooSlow ends a case that has no time, with a note that even the shortest report shows.
func (b *Budget) TooSlow(format string, args ...any) {
	b.Note("too slow", "some cases were skipped at %s; the HTML report says which, and what deadlines.case they need", Rate(b.Known.PerEvent))
	b.CannotTest(format, args...)
}

// TimeOf estimates how long a cost takes.
func (b *Budget) TimeOf(c Cost) time.Duration {
	return time.Duration(c.Events)*b.PerEvent() + time.Duration(c.Waits)*b.Known.Delay
}

// EventsWithin returns how many events can be had in that time; 0 if that has not been measured.
func (b *Budget) EventsWithin(d time.Duration) int {
	if b.Known.PerEvent == 0 {
		return 0
	}
	return int(d / b.Known.PerEvent)
}

// Need ends the case unless there is time for so many events.
func (b *Budget) Need(events int) { b.NeedTime(events, b.PerEvent(), b.Allowance()) }

// PerEvent is how long an event takes. Some servers slow down as events add up.
func (b *Budget) PerEvent() time.Duration {
	return max(b.Known.PerEvent, time.Duration(b.Memory().perEvent.Load()))
}

// SlowestRepeat is how many allowances a case may take that does nothing but publish.
const SlowestRepeat = 4

// NeedTime is need for events that take another time each, and for another limit.
func (b *Budget) NeedTime(events int, each, limit time.Duration) {
	if takes := time.Duration(events) * each; takes > limit && !b.isThorough() {
		enough := time.Duration(float64(takes) * float64(b.Allowance()) / float64(limit))
		b.TooSlow("this needs about %s events, and the server has %s; %s", humanize.Comma(int64(events)), Rate(each), RaiseCase(enough))
	}
}

// isThorough reports whether the case is to publish as many events as it would on a fast machine.
func (b *Budget) isThorough() bool {
	return b.CanPublish() && (casecontext.PaceOf(b.Context()).Patient() || casecontext.CaseOf(b.Context()).Expected || b.Generated || b.HTTP().Limits.Events > 0)
}

// Reach returns how many events a case publishes to exhaust a buffer or a queue: the limit of the profile, unless the server is slow.
func (b *Budget) Reach() int {
	const least = 128 // more than the usual buffer of 100
	limit := b.HTTP().LimitsOrDefaults().Events
	if !b.IsSlow() {
		return limit
	}
	return min(limit, max(least, int(b.Allowance()/3/b.PerEvent())))
}

// IsSlow reports whether the cases that publish many events are to be cut down: half the limit of the profile would outlast the
// allowance.
func (b *Budget) IsSlow() bool {
	return time.Duration(b.HTTP().LimitsOrDefaults().Events/2)*b.PerEvent() > b.Allowance() && !b.isThorough()
}

// Afford returns how many events fit into a part of the allowance, from least to most. It ends the case if even the least do not fit.
func (b *Budget) Afford(least, most, part int) int {
	b.Need(least)
	if b.Known.PerEvent == 0 {
		return most
	}
	return max(least, min(most, b.EventsWithin(b.Allowance()/time.Duration(part))))
}

// RaiseCase says which deadline gives a case that allowance.
func RaiseCase(allowance time.Duration) string {
	const step = 10 * time.Second
	return fmt.Sprintf("deadlines: {case: %v} in a profile gives it the time", (allowance*4/3 + step).Truncate(step))
}

// Rate words the pace of a server.
func Rate(perEvent time.Duration) string {
	if perEvent > 700*time.Millisecond {
		return fmt.Sprintf("an event every %v", perEvent.Round(100*time.Millisecond))
	}
	return fmt.Sprintf("about %.0f events a second", float64(time.Second)/float64(perEvent))
}

// TimeLeft is how long the case may go on publishing, so that it can still judge the outcome.
func (b *Budget) TimeLeft() time.Duration {
	return min(b.Deadline(), 2*b.Timing().Case)*3/4 - time.Since(b.Began)
}

// Unreached ends a case that has taken so many of its steps without reaching its situation. If a repeat with longer deadlines may take them
// all, it asks for one: a busy machine must not hide a fault.
func (b *Budget) Unreached(steps, all int, format string, args ...any) {
	if b.TimeLeft() < 0 && steps < all && 3*steps > all && b.Timing().Case < 2*b.Profile().Timing().Case {
		b.OutOfTime(format, args...)
	}
	if steps < all && (b.IsSlow() || b.TimeLeft() < 0) {
		b.CannotTest(format, args...)
	}
	b.Unsupported(format, args...)
}

// Stride is how many events count as one. A fast feed moves on between a request and its answer.
func (b *Budget) Stride() int { return 1 + b.EventsWithin(20*time.Millisecond) }
