package feed

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Match numbers the events of a stream anew, since it may have got some before the witness did.
func (w *Witness) Match(s *Reader) {
	events, resumed := s.Events[:s.Next], s.Query.After != ""
	numbers, found := make([]int, len(events)), map[int]bool{}
	for i, e := range events {
		numbers[i] = w.Number(e)
		found[numbers[i]] = true
	}
	s.Got, s.ByNumber, s.Newest, s.counted = nil, map[int]*wire.Event{}, 0, w.feed.Last
	var unknown []*wire.Event
	for i, e := range events {
		n := numbers[i]
		if n == 0 && resumed {
			if like := w.resembled(e); like > s.After && !found[like] {
				n, found[like] = like, true
			}
		}
		if n == 0 {
			if s.After > 0 && s.Newest >= s.After && !resumed && w.IsUnrecorded(e) {
				unknown = append(unknown, e)
			}
			continue
		}
		for _, other := range unknown {
			w.types[typeOf(other)].Private = true
		}
		unknown = nil
		entry := w.Entry(n)
		entry.confirmed = true
		entry.OfType.live = entry.OfType.live || n > s.Published
		entry.OfType.Replayed = entry.OfType.Replayed || resumed && n <= s.Published
		if s.ByNumber[n] == nil {
			s.ByNumber[n] = e
		}
		s.arrived(n, e)
		s.Newest = max(s.Newest, n)
	}
}

// Excuses reports whether event n says nothing about a stream, whether it has come or not.
func (w *Witness) Excuses(s *Reader, n int) bool {
	e, resumed := w.Entry(n), s.Query.After != ""
	switch {
	case e.Ambiguous, e.SharesID && resumed:
		return true
	case s.ByNumber[n] != nil:
		return false
	case e.OfType.Private && !e.confirmed:
		return true
	case resumed && n <= s.Published:
		return !e.OfType.Replayed
	}
	return !e.OfType.live
}

// ForeignEvents returns those of a stream that are not the feed's.
func (w *Witness) ForeignEvents(s *Reader) []*wire.Event {
	matched := map[*wire.Event]bool{}
	for _, e := range s.ByNumber {
		matched[e] = true
	}
	return slices.DeleteFunc(slices.Clone(s.Events), func(e *wire.Event) bool { return matched[e] || !w.IsForeign(e) })
}

// Notices are the first events of a stream that may announce a gap. Streams without a gap get events of the unsure one's type too.
// Notices returns those of a stream.
type Notices struct{ Sure, Unsure *wire.Event }

func (w *Witness) Notices(s *Reader) (found Notices) {
	for _, e := range slices.Backward(w.ForeignEvents(s)) {
		switch {
		case w.feed.IsNamedNotice(e):
			found.Sure = e
		case IsKeepAlive(e) && e.Kind() == "message", KeepAlive.MatchString(e.Kind()), w.usual[e.Kind()+"\n"+e.Data()]:
		case !w.routine[e.Kind()]:
			found.Sure = e
		case !w.feed.PromisesNotice():
			found.Unsure = e
		}
	}
	return found
}

// MissedPart is compare for the events from before the request.
func (s *Reader) MissedPart() (want, got []int) {
	s.Feed.Witness.Match(s)
	want, got = s.Compare()
	isNew := func(n int) bool { return n > s.Published }
	return slices.DeleteFunc(want, isNew), slices.DeleteFunc(got, isNew)
}

// HasReplay reports whether a resumed stream has all that it has missed, by the witness.
func (s *Reader) HasReplay() bool {
	return s.Newest >= s.Published && Lacking(s.MissedPart()) == nil
}

// Oldest returns the first recorded event that a stream has brought, or the next to come.
func (s *Reader) Oldest() int {
	s.Feed.Witness.Match(s)
	return slices.Min(append(slices.Clone(s.Got), s.Published+1))
}
