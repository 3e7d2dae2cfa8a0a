package feed

import (
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// AnyData is in every event.
const AnyData = "data"

// overdue is the first thing that a feed has awaited in vain for a whole reply deadline, and that has not come since.
type overdue struct {
	request *wire.Stream // whose response lacks word, or with an empty one has not begun
	word    string

	stream *Reader
	n      int  // the event that the stream lacks
	exact  bool // a later event does not make up for it
}

func (o overdue) lacksEvent() bool {
	s := o.stream
	return s != nil && !s.Ended() && (s.Newest < o.n || o.exact && s.ByNumber[o.n] == nil)
}

// Overdue returns the connection that has waited in vain; nil if there is none. word is what would show that the server was only late.
func (f *Feed) Overdue() (st *wire.Stream, word string) {
	switch o := f.overdue; {
	case !o.lacksEvent():
		return o.request, o.word
	case o.exact:
		return o.stream.Stream, o.stream.Feed.Token(o.n)
	default:
		return o.stream.Stream, AnyData
	}
}

// TakeOverdue has f answer for what another feed of its case has awaited in vain.
func (f *Feed) TakeOverdue(other *Feed) {
	if st, _ := f.Overdue(); st == nil {
		f.overdue = other.overdue
	}
}

// MissedNext notes that the stream has waited in vain for any further event.
func (s *Reader) MissedNext() { s.missed(s.Newest+1, false) }

// MissedWord notes that the stream has waited in vain for one more event with a word, which has no number.
func (s *Reader) MissedWord(word string) {
	s.Feed.overdue.request, s.Feed.overdue.word = s.Stream, word
}

// missed notes that the stream has waited in vain for event n, or unless exact for a later one.
func (s *Reader) missed(n int, exact bool) {
	if f := s.Feed; !s.Stalled && s.Resp.Status < 300 && !f.overdue.lacksEvent() {
		f.overdue.stream, f.overdue.n, f.overdue.exact = s, n, exact
	}
}

// gaveUpOn takes the end of a wait for event n.
func (s *Reader) gaveUpOn(n int, waited time.Duration) {
	if f := s.Feed; waited >= f.Timing().Reply && n <= f.Last && !f.Refused[n] {
		_, unmarked := f.Alone[n]
		s.missed(n, s.Newest > 0 && !unmarked && f.Witness == nil && !f.HTTP().Lossy)
	}
}

// leftUnanswered reports whether it has taken a request to publish that has got no answer. A flood may hold one up by design.
func (f *Feed) leftUnanswered(request *wire.Stream) bool {
	if request.Resp.Status != 0 || request.Resp.End != wire.BodyOpen || f.Largest > Large || f.AnswerWithin != 0 || f.overdue.request != nil {
		return false
	}
	f.overdue.request = request
	return true
}

// HasSpareStream reports whether nothing is known against one more stream than a case needs.
func (s *Server) HasSpareStream() bool {
	return s.Has(HasFanOut) && s.HTTP().Subscribers == 0 && !s.Memory().RefusesStreams.Load()
}

// Close ends the connection. One that lacks an overdue event stays open if the server has room for it, since only that connection can show
// whether the event is late or lost. One that has never had an event may be beyond a limit, and would take the next free slot.
func (s *Reader) Close() {
	if f := s.Feed; f.overdue.stream != s || !f.overdue.lacksEvent() || !f.HasSpareStream() || !s.HasEvent() {
		s.Stream.Close()
	}
}

// IsPlain reports whether event n was accepted, and has nothing but its token.
func (f *Feed) IsPlain(n int) bool {
	_, unmarked := f.Alone[n]
	return n > 0 && !unmarked && !f.Refused[n] && f.Around[n] == [2]string{}
}
