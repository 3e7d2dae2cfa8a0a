package sseserver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
)

// push publishes enough to fill a usual output buffer.
func (h *history) push() {
	padding := h.padding("p", 4000)
	for range min(400, 80_000/max(1, len(padding))) {
		h.offer("", padding)
	}
}

// getsLoneEvent publishes one event and reports whether it arrives with no other behind it. A late event decides nothing if it came
// with the end of the stream or with much other output, since either empties a buffer.
func (s *subscriber) getsLoneEvent() bool {
	h := s.h
	live := s.sync()
	// From the arrival before: a slow publish, or a stall here, would make the event look prompt by ending just before a buffer is sent.
	since := time.Now()
	if len(s.Events) > 0 {
		since = s.Events[len(s.Events)-1].At
	}
	h.publish(1)
	if !s.reaches(h.last, h.patience()) {
		return false
	}
	// Not the window of this attempt: that is stretched by the delay that the probe measured, which buffering may have caused.
	if quiet := h.Profile().Timing().Quiet; !live || time.Since(since) >= quiet {
		all := s.batches()
		if b := all[len(all)-1]; b.events > fewEvents+h.HTTP().Publish.Events && b.mayBeFullBuffer() {
			h.Inconclusive("the published event arrived late on stream %s, with %d others at once. %s", s.Name, b.events-1, bufferingAdvice)
		}
		if s.until(quiet, s.ended) {
			h.Inconclusive("the published event arrived only at the end of stream %s. %s", s.Name, bufferingAdvice)
		}
		// A request that was held up in an earlier attempt may have published an event behind it, which this stream does not show yet.
		h.publish(1)
		return s.reaches(h.last, h.patience()) || s.ended()
	}
	return true
}

func eventsArrive(h *history) {
	s := h.open("stream", "", "identity")
	if !h.canPublish() {
		if !s.until(h.patience(), s.hasEvent) {
			h.Inconclusive("no complete event arrived, so little was tested: set http.publish or a longer deadlines.reply in a profile. %s", bufferingAdvice)
		}
		s.requirePrompt(s.pace())
		return
	}
	if s.getsLoneEvent() {
		return
	}
	n := h.last
	h.push()
	switch rest := s.Blocks.Rest(); {
	case s.reaches(n, h.Timing().Quiet) && s.events[n] != nil:
		h.Broken(conformance.Break{
			Law: lawPrompt, Reason: "an event is flushed when it is published", Expected: "the event", Seen: "it arrived only when more events followed", Timed: true,
			Symptom: monitor.At(s.line(n), eventdiff.Held()),
		})
	case s.newest > n:
		s.after = n - 1
		s.verify(lawDelivery, inOrder)
	case !s.hasEvent() && strings.Count(strings.Join(s.lines(), ""), h.prefix) > 10:
		h.OnFailure(monitor.NoBlankLine())
		if i := slices.IndexFunc(s.lines(), func(line string) bool { return strings.Contains(line, h.prefix) && !monitor.Usable(line) }); i >= 0 {
			h.OnFailure(monitor.IgnoredLine(s.lines()[i]))
		}
		h.Check(false, lawPrompt, "a browser dispatches only data lines that a blank line ends", "an event", fmt.Sprintf("the published text in no event: %.200q", cmp.Or(string(rest), s.lines()[0])))
	default:
		h.Inconclusive("what was published did not arrive on this stream: %s. %s", s, s.publishAdvice())
	}
}

// largeEventsArrive finds a buffer that sends what fills it and keeps the rest. The sizes exceed the usual ones and are multiples of none.
func largeEventsArrive(h *history) {
	s := h.open("stream", "", "identity")
	if !s.getsLoneEvent() {
		h.Unsupported("a small event does not arrive by itself either")
	}
	arrived, most := 0, len(h.padding("l", 90_000))
	if most <= large {
		h.Unsupported("http.largest-event allows no large event")
	}
	for _, size := range slices.Compact([]int{min(6000, most), min(20_000, most), most}) {
		before := len(s.Events)
		if !h.offer("", strings.Repeat("l", size)).accepted {
			break
		}
		n := h.last
		whole := func() bool { return s.events[n] != nil && octets(s.Events[before:]) >= size }
		if s.until(h.patience(), func() bool { return s.events[n] != nil }) {
			if s.until(h.Timing().Quiet, whole) {
				arrived++
			}
			continue
		}
		part := len(s.Blocks.Rest())
		h.publish(1)
		// A server that is only slow does not finish just now in each repeat, since those wait for different times.
		if s.until(h.Timing().Quiet+h.known.delay, whole) {
			h.Stopped(conformance.Break{
				Law: lawPrompt, Reason: "a large event is flushed to its end when it is published", Expected: fmt.Sprintf("an event of %d octets", size),
				Seen: fmt.Sprintf("%d octets, and the rest only when the next event was published. %s", part, bufferingAdvice), Timed: true,
				Symptom: monitor.At(s.line(n), misbehaves(conformance.SymptomDelayed, "large event", "Holds a large event back until the next event is sent")),
			})
		}
		if !s.sync() && !s.ended() || whole() {
			h.OutOfTime("an event of %d octets did not arrive in time; the server may be slow", size)
		}
		break // lost, which data/large reports
	}
	if arrived == 0 {
		h.Unsupported("large events are refused or do not arrive in full")
	}
}

func eventsArriveWithGzip(h *history) {
	s := h.open("gzip", "", "gzip")
	seen := "no event"
	if h.canPublish() {
		if s.getsLoneEvent() {
			return
		}
		if s.newest > 0 && !s.Gzipped() {
			h.Unsupported("the server does not compress")
		}
		s.Close()
		if !newHistory(h.T).open("control", "", "identity").getsLoneEvent() {
			h.Inconclusive("a single event did not arrive on the uncompressed stream either")
		}
	} else {
		control := h.open("control", "", "identity")
		served := control.until(h.patience(), control.hasEvent)
		if !served && !s.until(h.Timing().Quiet, s.hasEvent) {
			h.Inconclusive("no event arrived on the uncompressed stream either")
		}
		if s.until(h.patience(), s.hasEvent) {
			if p := s.pace(); p.prompt || !served || !s.heldUntilTheEnd(control) {
				s.requirePrompt(p)
				return
			}
			seen = "all events at once, at the end"
		}
	}
	if s.Resp.Status != 0 && !s.Gzipped() {
		h.Inconclusive("no event arrived, though the server does not compress: %s", s)
	}
	h.Broken(conformance.Break{
		Law: lawGzip, Reason: "events are flushed through compression", Expected: "events as without Accept-Encoding: gzip",
		Seen: seen + "; response " + s.Resp.State(), Timed: true,
		Symptom: misbehaves(conformance.SymptomDelayed, "gzip", "Holds events back when the stream is compressed with gzip"),
	})
}

// heldUntilTheEnd reports whether a compressed stream brought at once, when it ended, what the control brought over time.
func (s *subscriber) heldUntilTheEnd(control *subscriber) bool {
	control.Read(s.h.Timing().Quiet)
	return s.Gzipped() && s.ended() && len(s.Events) > 1 && control.spread() >= 400*time.Millisecond && s.spread() <= control.spread()/20
}
