package feed

import (
	"net/http"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// IDLengthsDiffer reports whether the streams of the feed have had ids of several lengths.
func (f *Feed) IDLengthsDiffer() bool { return len(f.idLengths) > 1 }

// IDsMislead reports whether a wrong replay may be one more sign that ids are compared as text.
func (f *Feed) IDsMislead() bool {
	return f.Resumes && f.Memory().IDsAreText.Load() && f.IDLengthsDiffer()
}

// RequireComparableIDs ends the case if [Feed.IDsMislead] holds.
func (f *Feed) RequireComparableIDs() {
	if f.IDsMislead() {
		f.NoOccasion("the ids grew longer during the case, which the case longer-id has shown to break a replay")
	}
}

// A Cursor is the last event that a client has seen.
// Cursor returns that of a client whose last event is n.
type Cursor struct {
	N     int
	Event *wire.Event
}

func (s *Reader) Cursor(n int) Cursor { return Cursor{n, s.ByNumber[n]} }

// Resume asks for the stream after a cursor.
func (f *Feed) Resume(at Cursor) *Reader {
	f.Resumes, f.Behind = true, f.Last-at.N
	f.idLengths[len(at.Event.LastID)] = true
	s := f.Request("resumed", at.Event.LastID, "identity")
	s.After, s.ByNumber[at.N], s.replaying = at.N, at.Event, true
	return s
}

// SplitCounter splits an id that ends in a number.
func SplitCounter(id string) (prefix string, counter int, ok bool) {
	prefix = strings.TrimRight(id, "0123456789")
	counter, err := strconv.Atoi(id[len(prefix):])
	return prefix, counter, err == nil && id == prefix+strconv.Itoa(counter)
}

// Follow has a live stream see one more event. A request that a pause has held up in an earlier attempt may publish behind the first.
func (s *Reader) Follow() *Reader {
	s.Feed.Publish(1)
	s.Reaches(s.Feed.Last, s.Feed.EventWait())
	return s
}

// Leave follows a live stream, and disconnects.
func (s *Reader) Leave() Cursor {
	s.Follow().Close()
	return s.Cursor(s.Newest)
}

// followRedirect asks again where the server has sent a resumed stream, as an EventSource would.
func (s *Reader) followRedirect() bool {
	const most = 3
	if s.Query.After == "" || s.Resp.Status == s.Feed.HTTP().Gap.Status || s.redirects == most {
		return false
	}
	path := s.RedirectedPath()
	if path == "" {
		return false
	}
	s.Close()
	s.Query.Location = path
	s.redirects++
	s.dial(s.Name)
	return true
}

// Refused reports whether the answer is one that a client notices as no stream. It ends the case at a redirect that was not followed.
func (s *Reader) Refused() bool {
	if s.Redirects() && s.Resp.Status != s.Feed.HTTP().Gap.Status {
		s.Feed.CannotTest("a resume is answered with status %d, a redirect that Assay does not follow; if clients take that for a notice, "+
			"state it as http.gap", s.Resp.Status)
	}
	return s.Answered() && s.Resp.Status != http.StatusOK
}

// EndsBeforeGap reports whether the stream has ended, and has skipped no event up to then. After an event beyond a gap the end tells
// nothing: a client resumes from that event.
func (s *Reader) EndsBeforeGap() bool { return s.Ended() && Lacking(s.Compare()) == nil }
