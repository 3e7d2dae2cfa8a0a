package feed

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A CutPoint is the state of an EventSource whose connection ends behind a block with an id.
type CutPoint struct {
	N       int // the newest event that it has
	ID      string
	IDs     int  // how many blocks with an id it has read
	Foreign bool // the block is no published event, but a greeting, a keep-alive or a bare id
}

// CutPoints returns each state in which the stream so far could have left an EventSource that had event n.
func (f *Feed) CutPoints(s *Reader, n int) (points []CutPoint) {
	id, ids := s.Query.After, 0
	// A client that passes the id in another way has code of its own, which may know which ids count.
	standard := f.HTTP().ID == "" && f.HTTP().Resume == ""
	add := func(next string, foreign bool) {
		ids++
		if next != id && (standard || !foreign) {
			points = append(points, CutPoint{n, next, ids, foreign})
		}
		id = next
	}
	bare := s.Blocks.BareIDs
	for i, e := range s.Events {
		for ; len(bare) > 0 && bare[0].Events <= i; bare = bare[1:] {
			add(bare[0].ID, !bare[0].OfEvent)
		}
		numbers := f.Numbers(e)
		n = slices.Max(append(numbers, n))
		if len(e.IDLines) > 0 || f.HTTP().ID != "" && e.LastID != "" {
			add(e.LastID, numbers == nil)
		}
	}
	return points
}

// A later event shows that an earlier one is lost only if the server keeps order. This file has what the cases do about one that does not.

// A Disorder is the finding that a server changes the order of events.
type Disorder struct {
	CaseID    string
	Confirmed bool // the case has found it twice
}

// OrderIsJudged is false if the profile promises no order, or another case has shown that there is none. The case can then test its own
// subject.
func (f *Feed) OrderIsJudged() bool {
	found := f.Memory().Disorder.Load()
	return !f.HTTP().Unordered && (found == nil || !found.Confirmed || found.CaseID == casecontext.CaseOf(f.Context()).ID || f.Generated)
}

// AwaitOvertaken waits for the events that a later one has overtaken, if the stream lacks any.
func (s *Reader) AwaitOvertaken(within time.Duration) {
	if !s.Feed.OrderIsJudged() {
		within = max(within, s.Feed.Timing().Quiet)
	}
	if s.Feed.HTTP().Lossy || s.Feed.Witness != nil && s.Feed.OrderIsJudged() {
		return
	}
	next := s.After + 1
	if s.Query.After == "" && len(s.Got) > 0 {
		next = max(next, slices.Min(s.Got), s.Published+1)
	}
	s.Until(within, func() bool {
		for ; next < s.Newest; next++ {
			if _, unmarked := s.Feed.Alone[next]; s.ByNumber[next] == nil && !unmarked && !s.isExcused(next) {
				return false
			}
		}
		return true
	})
}

// ResumePoints returns the events of a stream behind which it has had exactly those up to that number. Only their ids say what a client
// has missed: not that of an event which has overtaken another, nor of one that the server has put together with later ones.
func (s *Reader) ResumePoints() map[int]*wire.Event {
	points, newest := map[int]*wire.Event{}, 0
	var order []int
	for _, e := range s.Events {
		numbers := slices.DeleteFunc(s.Feed.Numbers(e), func(n int) bool { return s.ByNumber[n] != e })
		if len(numbers) == 0 {
			continue
		}
		// An event that comes late takes away the points that have overtaken it.
		for len(order) > 0 && order[len(order)-1] > slices.Min(numbers) {
			delete(points, order[len(order)-1])
			order = order[:len(order)-1]
		}
		if n := slices.Max(numbers); n > newest && (e.LastID != "" || !s.Feed.Known.IDPlace.Follows()) {
			points[n], newest, order = e, n, append(order, n)
		}
	}
	return points
}
