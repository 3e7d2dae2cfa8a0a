package check

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// AwaitNotice allows for a notice or a close that follows the events.
func (t *T) AwaitNotice(s *feed.Reader) *wire.Event {
	s.Until(t.Timing().Quiet, func() bool { return t.NoticeOn(s) != nil })
	return t.NoticeOn(s)
}

// VerifyOpen is verify for a stream that the case is not about, and that the server may have ended or told of a gap.
func (t *T) VerifyOpen(s *feed.Reader, when string) {
	defer t.Circumstance(when)()
	s.Reaches(t.Last, t.Timing().Quiet)
	live := s.Sync()
	if want, got := s.Compare(); !(live && slices.Equal(want, got)) && t.AwaitNotice(s) == nil && !s.EndsBeforeGap() {
		t.Verify(s, judge.LawDelivery, judge.InOrder)
	}
}

// Verify ends the case unless the stream brings exactly the events that it is owed.
func (t *T) Verify(s *feed.Reader, law, reason string) {
	t.Step()
	owed := t.Last
	s.Reaches(owed, t.Timing().Quiet)
	live, patience := s.Sync(), t.Timing().Quiet
	if !t.OrderIsJudged() {
		patience = t.Timing().Reply
	}
	s.AwaitOvertaken(patience)
	if want, got := s.Compare(); !slices.Equal(want, got) {
		seen, lost := traffic.Spans(got), feed.Lacking(want, got)
		if len(lost) > 0 && len(got) > 0 {
			seen += "; lost: " + traffic.Spans(lost)
		}
		t.Undelivered(conformance.Break{
			Law: law, Reason: reason, Expected: traffic.Spans(want), Seen: seen, Symptom: judge.Difference(s.Record(), want, got), Timed: lost != nil && !t.OrderIsJudged(),
		})
	}
	switch {
	case live, s.Ended() && s.Newest >= owed:
	case s.Ended():
		t.Inconclusive("the server ended stream %s before event %d, as it may: %s", s.Name, owed, s)
	default:
		// The control: a server that is merely slow keeps a new stream waiting too.
		control := t.Request("control", "", "identity")
		served := control.Sync()
		if served && s.GoesOn() {
			control.Close()
			t.Verify(s, law, reason)
			return
		}
		if s.Reaches(owed+1, t.Timing().Quiet) || !served {
			t.handOver(Doubt{T: t, Slow: true})
			t.OutOfTime("event %d did not reach stream %s in time; the server may be slow", owed+1, s.Name)
		}
		t.Undelivered(conformance.Break{
			Law: judge.LawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: traffic.Spans(control.Got), Seen: s.String(), Timed: true,
			Symptom: judge.Silence(s.Record()),
		})
	}
}

// NoticeOn returns an event that may announce a gap in what a stream is owed.
func (t *T) NoticeOn(s *feed.Reader) *wire.Event {
	return judge.Notice(s.Tally, s.Events, t.HTTP().Gap, t.Routine)
}
