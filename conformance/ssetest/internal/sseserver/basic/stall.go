package basic

import (
	"time"

	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/model/queuemodel"
)

// WhenAnotherLags is the circumstance of a reader beside a stalled one.
const WhenAnotherLags = "when another subscriber falls behind"

// KeepUp slows a flood down to the pace of the bystanders, which would show nothing if they were evicted too.
func KeepUp(bystanders []*feed.Reader) {
	const mostBehind, mostWaits = 16, 3
	for _, s := range bystanders {
		var wait time.Duration
		if s.Lagged < mostWaits {
			wait = s.Feed.Timing().Quiet / 30
		}
		if !s.Reaches(s.Feed.Last-mostBehind, wait) {
			s.Lagged++
		}
	}
}

// Streams that leave at once.
const (
	CrowdSize      = 20
	SmallCrowdSize = 3
)

// GoFurther is the advice of a case that has not reached its situation.
const GoFurther = "http.limits.events and deadlines.case in a profile let Assay go further"

// QueueNote is the key of the note on what becomes of unread events.
const QueueNote = "subscriber queue"

// NoteDrops notes which events a stalled reader has lost.
func NoteDrops(t *check.T, s *feed.Reader, o queuemodel.Observed) {
	const manyGaps = 4
	gaps := 0
	for i := 1; i < len(s.Got); i++ {
		if s.Got[i] > s.Got[i-1]+1 {
			gaps++
		}
	}
	switch {
	case gaps >= manyGaps:
		t.Note(QueueNote, "drops events while a reader is behind: %d in %d places", o.Dropped, gaps)
	case o.Policy == queuemodel.DropOldest:
		t.Note(QueueNote, "drops older events when it is full, and kept the newest %d", o.AfterGap)
		if o.Dropped > 1 { // one event may be lost for any reason, and at any place
			Measured(t, o.AfterGap, o.AfterGap+1)
		}
	default:
		t.Note(QueueNote, "drops new events once %d are unread, counting those in socket buffers", o.Held)
	}
}

// Stall stops reading and publishes so many octets, to fill the socket buffers. It reports whether the target kept going:
// it answered each request, and each event reached the active subscriber, if there is one. The others only read along.
func Stall(t *check.T, s, active *feed.Reader, total int, others ...*feed.Reader) bool {
	if s.Compressed() {
		t.Unsupported("the stream is always compressed, so socket buffers cannot be filled")
	}
	s.Interpret = t.Interpret // an earlier stall has replaced it
	padding, before := t.Padding("s", feed.StallEvent), len(s.Events)
	size := len(padding)
	if size*feed.MaxStallEvents < feed.FillsBuffers {
		t.Unsupported("http.largest-event is too small to fill socket buffers")
	}
	if o := t.Offer("", padding); !o.Accepted {
		t.Unsupported("events of %d octets are refused (%s): state the limit as http.largest-event in the profile", size, o.Answer)
	}
	if !s.Until(t.EventWait(), func() bool { return feed.Octets(s.Events[before:]) >= len(padding) }) {
		if !s.Sync() {
			t.VerifyOpen(s, "after a large event")
			t.Inconclusive("neither an event of %d octets nor a later one arrived: %s", size, s)
		}
		if feed.Octets(s.Events[before:]) < len(padding) {
			t.Unsupported("events of %d octets do not arrive in full: state the limit as http.largest-event in the profile", size)
		}
	}
	s.Discard(padding)
	if active != nil {
		active.Discard(padding)
	}
	for _, other := range others {
		other.Discard(padding)
	}
	s.Hold()
	if s.Monitor != nil {
		s.Monitor.Stalled()
	}
	for i, start := 0, time.Now(); i < min(total/size, feed.MaxStallEvents); i++ {
		spent, filled := time.Since(start), i*size >= feed.FillsBuffers
		if filled && (spent > t.Profile().Timing().Case/3 || t.IsSlow()) {
			break
		}
		if spent > t.Timing().Case*2/3 {
			t.OutOfTime("publishing is too slow to fill socket buffers: raise deadlines.case in the profile")
		}
		o := t.Offer("", padding)
		KeepUp(others)
		// The newest event is not awaited: a buffer may keep its end until the next one, whatever the stalled reader does.
		if o.Overdue || o.Accepted && !t.Refused[t.Last-1] && active != nil && i%10 == 9 && !active.Reaches(t.Last-1, t.EventWait()) {
			return false
		}
	}
	return true
}
