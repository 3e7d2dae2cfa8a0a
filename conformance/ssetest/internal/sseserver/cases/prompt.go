package cases

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// getsLoneEvent publishes one event and reports whether it arrives with no other behind it. A late event decides nothing if it came
// with the end of the stream or with much other output, since either empties a buffer.
func getsLoneEvent(s *feed.Reader) bool {
	f := s.Feed
	live := s.Sync()
	// From the arrival before: a slow publish, or a stall here, would make the event look prompt by ending just before a buffer is sent.
	since := time.Now()
	if len(s.Events) > 0 {
		since = s.Events[len(s.Events)-1].At
	}
	f.Publish(1)
	if !s.Reaches(f.Last, f.EventWait()) {
		return false
	}
	// Not the window of this attempt: that is stretched by the delay that the probe measured, which buffering may have caused.
	if quiet := f.Profile().Timing().Quiet; !live || time.Since(since) >= quiet {
		all := judge.Batches(s.Tally, s.Events)
		if b := all[len(all)-1]; b.Events > feed.FewEvents+f.HTTP().Publish.Events && b.MayBeFullBuffer() {
			f.Inconclusive("the published event arrived late on stream %s, with %d others at once. %s", s.Name, b.Events-1, judge.BufferingAdvice)
		}
		if s.Until(quiet, s.Ended) {
			f.Inconclusive("the published event arrived only at the end of stream %s. %s", s.Name, judge.BufferingAdvice)
		}
		// A request that was held up in an earlier attempt may have published an event behind it, which this stream does not show yet.
		f.Publish(1)
		return s.Reaches(f.Last, f.EventWait()) || s.Ended()
	}
	return true
}

func eventsArrive(t *check.T) {
	s := t.Request("stream", "", "identity")
	if !t.CanPublish() {
		if !s.Until(t.EventWait(), s.HasEvent) {
			t.Outage().Begin(s.Asked)
			t.Inconclusive("no complete event arrived, so little was tested: set http.publish or a longer deadlines.reply in a profile. %s", judge.BufferingAdvice)
		}
		requirePrompt(s, watchPace(s))
		return
	}
	if getsLoneEvent(s) {
		return
	}
	n := t.Last
	t.Push()
	switch rest := s.Blocks.Rest(); {
	case s.Reaches(n, t.Timing().Quiet) && s.ByNumber[n] != nil:
		t.Broken(conformance.Break{
			Law: judge.LawPrompt, Reason: "an event is flushed when it is published", Expected: "the event", Seen: "it arrived only when more events followed", Timed: true,
			Symptom: monitor.At(s.Line(n), eventdiff.Held()),
		})
	case s.Newest > n:
		s.After = n - 1
		t.Verify(s, judge.LawDelivery, judge.InOrder)
	case !s.HasEvent() && strings.Count(strings.Join(s.Lines(), ""), t.Prefix) > 10:
		t.OnFailure(monitor.NoBlankLine())
		if i := slices.IndexFunc(s.Lines(), func(line string) bool { return strings.Contains(line, t.Prefix) && !monitor.Usable(line) }); i >= 0 {
			t.OnFailure(monitor.IgnoredLine(s.Lines()[i]))
		}
		t.Check(false, judge.LawPrompt, "a browser dispatches only data lines that a blank line ends", "an event", fmt.Sprintf("the published text in no event: %.200q", cmp.Or(string(rest), s.Lines()[0])))
	default:
		t.Inconclusive("what was published did not arrive on this stream: %s. %s", s, probe.PublishAdvice(s))
	}
}

// largeEventsArrive finds a buffer that sends what fills it and keeps the rest. The sizes exceed the usual ones and are multiples of none.
func largeEventsArrive(t *check.T) {
	s := t.Request("stream", "", "identity")
	if !getsLoneEvent(s) {
		t.CannotTest("a small event does not arrive by itself either")
	}
	arrived, most := 0, len(t.Padding("l", 90_000))
	if most <= feed.Large {
		t.Unsupported("http.largest-event allows no large event")
	}
	for _, size := range slices.Compact([]int{min(6000, most), min(20_000, most), most}) {
		before := len(s.Events)
		if !t.Offer("", strings.Repeat("l", size)).Accepted {
			break
		}
		n := t.Last
		whole := func() bool { return s.ByNumber[n] != nil && feed.Octets(s.Events[before:]) >= size }
		if s.Until(t.EventWait(), func() bool { return s.ByNumber[n] != nil }) {
			if s.Until(t.Timing().Quiet, whole) {
				arrived++
			}
			continue
		}
		part := len(s.Blocks.Rest())
		t.Publish(1)
		// A server that is only slow does not finish just now in each repeat, since those wait for different times.
		if s.Until(t.Timing().Quiet+t.Known.Delay, whole) {
			t.Stopped(conformance.Break{
				Law: judge.LawPrompt, Reason: "a large event is flushed to its end when it is published", Expected: fmt.Sprintf("an event of %d octets", size),
				Seen: fmt.Sprintf("%d octets, and the rest only when the next event was published. %s", part, judge.BufferingAdvice), Timed: true,
				Symptom: monitor.At(s.Line(n), judge.Misbehaves(conformance.SymptomDelayed, "large event", "Holds a large event back until the next event is sent")),
			})
		}
		if !s.Sync() && !s.Ended() || whole() {
			t.OutOfTime("an event of %d octets did not arrive in time; the server may be slow", size)
		}
		break // lost, which data/large reports
	}
	if arrived == 0 {
		t.Unsupported("large events are refused or do not arrive in full")
	}
}

func eventsArriveWithGzip(t *check.T) {
	var control *feed.Reader
	if !t.CanPublish() {
		// It is opened first, so that a server which serves only its newest stream treats the two alike in every run.
		control = t.Request("control", "", "identity")
		control.Until(t.Timing().Quiet/10, control.Answered)
	}
	s := t.Request("gzip", "", "gzip")
	seen := "no event"
	if t.CanPublish() {
		if getsLoneEvent(s) {
			return
		}
		if s.Newest > 0 && !s.Gzipped() {
			t.Unsupported("the server does not compress")
		}
		s.Close()
		if !getsLoneEvent(t.Another().Request("control", "", "identity")) {
			t.Inconclusive("a single event did not arrive on the uncompressed stream either")
		}
	} else {
		served := control.Until(t.EventWait(), control.HasEvent)
		if !served && !s.Until(t.Timing().Quiet, s.HasEvent) {
			t.Outage().Begin(control.Asked)
			t.Inconclusive("no event arrived on the uncompressed stream either")
		}
		if s.Until(t.EventWait(), s.HasEvent) {
			if p := watchPace(s); p.prompt || !served || !heldUntilTheEnd(s, control) {
				requirePrompt(s, p)
				return
			}
			seen = "all events at once, at the end"
		}
	}
	if s.Resp.Status != 0 && !s.Gzipped() {
		s.MissedNext()
		t.Inconclusive("no event arrived, though the server does not compress: %s", s)
	}
	t.Broken(conformance.Break{
		Law: judge.LawGzip, Reason: "events are flushed through compression", Expected: "events as without Accept-Encoding: gzip",
		Seen: seen + "; response " + s.Resp.State(), Timed: true,
		Symptom: judge.Misbehaves(conformance.SymptomDelayed, "gzip", "Holds events back when the stream is compressed with gzip"),
	})
}

// heldUntilTheEnd reports whether a compressed stream brought at once, when it ended, what the control brought over time.
func heldUntilTheEnd(s *feed.Reader, control *feed.Reader) bool {
	control.Read(s.Feed.Timing().Quiet)
	return s.Gzipped() && s.Ended() && len(s.Events) > 1 && judge.Spread(control.Events) >= 400*time.Millisecond && judge.Spread(s.Events) <= judge.Spread(control.Events)/20
}
