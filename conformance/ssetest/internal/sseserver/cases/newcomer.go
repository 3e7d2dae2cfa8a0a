package cases

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// anotherJoins has subscribers come one after another beside an open stream. It notes an event that the open stream gets with each of
// them, and not in between: that may be a notice of presence, or a greeting that was meant for the newcomer alone.
func anotherJoins(t *check.T) {
	const newcomers = 3
	t.When = "when another subscriber connects"
	s := t.Subscribe("stays")
	var echo *wire.Event
	for range newcomers {
		before, start := len(s.Events), time.Now()
		newcomer := t.Subscribe("joins")
		s.Reaches(t.Last, t.EventWait())
		echo = greetingAmong(s.Events[before:], newcomer)
		if echo != nil && comesAnyway(t, s, echo, time.Since(start)) {
			echo = nil
		}
		newcomer.Close()
		if echo == nil {
			break
		}
		s.Read(t.Timing().Quiet / 3) // a server may tell of the departure too
	}
	t.Verify(s, judge.LawDelivery, judge.InOrder)
	if echo != nil {
		t.NoteSharedGreeting(echo)
	}
}

// greetingAmong returns the first of some events that a newcomer has got too, and that nobody has published; nil if there is none.
func greetingAmong(events []*wire.Event, newcomer *feed.Reader) *wire.Event {
	for _, e := range events {
		isSame := func(other *wire.Event) bool { return other.Kind() == e.Kind() && other.Data() == e.Data() }
		if isUnasked(e) && slices.ContainsFunc(newcomer.Events, isSame) {
			return e
		}
	}
	return nil
}

// comesAnyway is the control: it reports whether such an event also comes with a publish, or in a longer time without a newcomer.
func comesAnyway(t *check.T, s *feed.Reader, like *wire.Event, took time.Duration) bool {
	before := len(s.Events)
	s.Follow().Read(max(2*took, t.Timing().Quiet/3))
	return slices.ContainsFunc(s.Events[before:], func(e *wire.Event) bool { return isUnasked(e) && e.Kind() == like.Kind() })
}

func isUnasked(e *wire.Event) bool { return !feed.IsPublished(e) && !feed.IsKeepAlive(e) }
