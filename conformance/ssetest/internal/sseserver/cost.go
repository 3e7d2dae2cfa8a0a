package sseserver

import (
	"fmt"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance/internal/casecontext"
)

// The probe measures how long one event takes. A case that would need too many ends before it begins, and says what it would take.

// allowance is how long a case may spend on events. On this machine it is the same in every repeat.
func (h *history) allowance() time.Duration {
	if h.canPublish() && !h.isLocal() {
		return h.Timing().Case * 3 / 4 // which has grown with the round trip
	}
	return h.Profile().Timing().Case * 3 / 4
}

// A cost is how many events a case publishes, and how often it waits for one to arrive.
type cost struct{ events, waits int }

// leastCosts are those of the cases that put a load on the server, when they are cut down as far as they can be.
var leastCosts = map[string]cost{
	"resume/buffer-size":    {130, 20},
	"session/evicted-id":    {130, 20},
	"session/restart":       {30, 20},
	"age/basic-laws":        {60, 24},
	"session/mixed":         {80, 30},
	"stall/no-silent-gap":   {fillsBuffers / stallEvent, 16},
	"stall/holds-up-nobody": {fillsBuffers / stallEvent, 20},
	"departure/churn":       {20, 24},
	"departure/together":    {40, 24},
}

// needCost ends the case if even its least cost outlasts the allowance.
func (h *history) needCost(c cost) {
	if !h.canAfford(c) {
		h.tooSlow("the server is too slow for a case that puts a load on it: it takes %s, and one arrives after %v; %s",
			rate(h.perEvent()), h.known.delay.Round(time.Millisecond), raiseCase(h.costliest()))
	}
}

func (h *history) canAfford(c cost) bool { return h.timeOf(c) <= h.allowance() || h.isThorough() }

// tooSlow ends a case that has no time, with a note that even the shortest report shows.
func (h *history) tooSlow(format string, args ...any) {
	h.Note("too slow", "some cases were skipped at %s; the HTML report says which, and what deadlines.case they need", rate(h.known.perEvent))
	h.Unsupported(format, args...)
}

// costliest returns the time of the costliest case, so that all are given the same advice.
func (h *history) costliest() (most time.Duration) {
	for _, c := range leastCosts {
		most = max(most, h.timeOf(c))
	}
	return most
}

func (h *history) timeOf(c cost) time.Duration {
	return time.Duration(c.events)*h.perEvent() + time.Duration(c.waits)*h.known.delay
}

// eventsWithin returns how many events can be had in that time; 0 if that has not been measured.
func (h *history) eventsWithin(d time.Duration) int {
	if h.known.perEvent == 0 {
		return 0
	}
	return int(d / h.known.perEvent)
}

// need ends the case unless there is time for so many events.
func (h *history) need(events int) { h.needTime(events, h.perEvent(), h.allowance()) }

// perEvent is how long an event takes. Some servers slow down as events add up.
func (h *history) perEvent() time.Duration {
	return max(h.known.perEvent, time.Duration(h.memory().perEvent.Load()))
}

// slowestRepeat is how many allowances a case may take that does nothing but publish.
const slowestRepeat = 4

// needTime is need for events that take another time each, and for another limit.
func (h *history) needTime(events int, each, limit time.Duration) {
	if takes := time.Duration(events) * each; takes > limit && !h.isThorough() {
		enough := time.Duration(float64(takes) * float64(h.allowance()) / float64(limit))
		h.tooSlow("this needs about %s events, and the server has %s; %s", humanize.Comma(int64(events)), rate(each), raiseCase(enough))
	}
}

// isThorough reports whether the case is to publish as many events as it would on a fast machine.
func (h *history) isThorough() bool {
	return h.canPublish() && (casecontext.PaceOf(h.Context()).Patient() || casecontext.CaseOf(h.Context()).Expected || h.generated || h.HTTP().Limits.Events > 0)
}

// reach returns how many events a case publishes to exhaust a buffer or a queue: the limit of the profile, unless the server is slow.
func (h *history) reach() int {
	const least = 128 // more than the usual buffer of 100
	limit := h.HTTP().LimitsOrDefaults().Events
	if !h.isSlow() {
		return limit
	}
	return min(limit, max(least, int(h.allowance()/3/h.perEvent())))
}

// isSlow reports whether the cases that publish many events are to be cut down: half the limit of the profile would outlast the
// allowance.
func (h *history) isSlow() bool {
	return time.Duration(h.HTTP().LimitsOrDefaults().Events/2)*h.perEvent() > h.allowance() && !h.isThorough()
}

// timeEvents calls publish, and corrects the probe's measure of an event if there were enough of them.
func (h *history) timeEvents(publish func()) {
	const enough = 64
	before, start := h.last, time.Now()
	if publish(); h.last-before >= enough {
		h.memory().perEvent.Store(int64(time.Since(start)) / int64(h.last-before))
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

func rate(perEvent time.Duration) string {
	if perEvent > 700*time.Millisecond {
		return fmt.Sprintf("an event every %v", perEvent.Round(100*time.Millisecond))
	}
	return fmt.Sprintf("about %.0f events a second", float64(time.Second)/float64(perEvent))
}
