package monitor

import (
	"fmt"
	"hash/maphash"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// Nothing in a request says which client sent it, and a new client may send no id or any old one. So a wrong Last-Event-ID counts
// only if it cannot have come from anywhere but the end of one stream, or if it keeps coming just when a reconnection is due.

// LastEventIDHeader is the subject of symptoms about that header.
const LastEventIDHeader = "Last-Event-ID"

// Headlines that the client suite finds in other ways too.
const (
	InventsID  = "Sends Last-Event-ID although the last event id is empty"
	NumericIDs = "Treats ids as numbers instead of text"
	TakesCutID = "Takes over the id of an event before its blank line has arrived"
	IDNotUTF8  = "Does not send an id outside ASCII back in UTF-8"
	ChangesID  = "Changes an id that has spaces or punctuation"
)

// ShowID names the header of a request in a finding.
func ShowID(id string) string {
	if id == "" {
		return "no Last-Event-ID"
	}
	return fmt.Sprintf("Last-Event-ID: %q", id)
}

// WrongID is the symptom of a request that reports the id got; the zero Symptom if that is right.
func WrongID(want, got string) conformance.Symptom {
	switch {
	case want == got:
		return conformance.Symptom{}
	case got == "":
		return loses(conformance.SymptomMissing, LastEventIDHeader, "Reconnects without Last-Event-ID")
	case want == "":
		return loses(conformance.SymptomUnexpected, LastEventIDHeader, InventsID)
	case strings.HasPrefix(want, got):
		return loses(conformance.SymptomTruncated, LastEventIDHeader, "Truncates Last-Event-ID")
	}
	return otherID()
}

func otherID() conformance.Symptom {
	return loses(conformance.SymptomChanged, LastEventIDHeader, "Sends a Last-Event-ID that is not the last event id")
}

// NewerID ends the headline of a client that keeps sending its first id.
const NewerID = "when a later connection brought a newer id"

const reasonReportedID = "a client that reconnects reports its last event id"

// judgeReconnection compares the request of a stream with the streams that had ended before it.
func (m *Monitor) judgeReconnection(s *Stream) {
	var before []*Stream // the newest first
	for _, old := range slices.Backward(m.streams) {
		if old.Resource == s.Resource && old.ending != traffic.Open && old.ending != traffic.Unseen && !old.ids.answered && !old.ended.After(s.At) {
			before = append(before, old)
		}
	}
	if i := slices.IndexFunc(before, func(old *Stream) bool { return old.ids.last != "" && old.ids.last == s.LastEventID }); i >= 0 {
		s.judgeRetry(before[i])
		m.passReconnection(before[i])
		return
	}
	if len(before) > 0 && before[0].ids.last == "" && s.LastEventID == before[0].LastEventID {
		s.judgeRetry(before[0]) // which has set no id
		before[0].ids.answered = before[0].ids.count == 0 && before[0].ids.cut == ""
	}
	if s.LastEventID != "" && !m.mayHaveIssued(s.LastEventID) {
		for _, old := range before {
			if b, proven := old.provesWrong(s.LastEventID); proven {
				s.clientBroke(b, old)
				return
			}
		}
	}
	if len(before) > 0 {
		s.judgeTimely(before[0])
	}
}

func (m *Monitor) passReconnection(old *Stream) {
	old.ids.answered = true
	m.checked[LawReportedID]++
	if old.ids.cut != "" && old.ids.cut != old.ids.last {
		m.checked[LawCutID]++
	}
	// A small number survives a client that takes ids for numbers.
	if n, err := strconv.ParseInt(old.ids.last, 10, 32); err != nil || strconv.FormatInt(n, 10) != old.ids.last {
		m.checked[LawTextID]++
	}
}

// mayHaveIssued reports whether a client can have got an id from any finished block, or had it when the watch began.
func (m *Monitor) mayHaveIssued(id string) bool {
	hash := maphash.String(m.seed, id)
	return m.forgotten || slices.ContainsFunc(m.streams, func(s *Stream) bool { return s.ids.find(hash) >= 0 || s.LastEventID == id })
}

// provesWrong returns what a client did to the end of this stream, if that explains an id which was never issued.
func (s *Stream) provesWrong(id string) (b conformance.Break, proven bool) {
	last := s.ids.last
	b = conformance.Break{Law: LawTextID, Reason: "an id is text", Expected: ShowID(clip(last)), Seen: ShowID(clip(id))}
	b.Symptom = At(LastEventIDHeader, loses(conformance.SymptomChanged, LastEventIDHeader, ""))
	unescaped, _ := url.QueryUnescape(id)
	switch {
	case id == s.ids.cut:
		b.Law, b.Reason, b.Symptom.Headline = LawCutID, "an id takes effect at the blank line", TakesCutID
	case last == "":
		return b, false
	case eventdiff.SameNumber(last, id):
		b.Symptom.Headline = NumericIDs
	case id == inLatin1(last):
		b.Symptom.Headline = IDNotUTF8
	case unescaped == last:
		b.Symptom.Headline = ChangesID
	default:
		return b, false
	}
	return b, true
}

func inLatin1(text string) string {
	var out []byte
	for _, r := range text {
		if r > 0xff {
			r = '?'
		}
		out = append(out, byte(r))
	}
	return string(out)
}

const (
	// usualRetry is the reconnection time of browsers, and of most libraries, until a stream sets one.
	usualRetry = 3 * time.Second
	// leastRetry is longer than a script takes to start its next client. A kept connection tells that it is the same program.
	leastRetry, leastRetryOnOneConn = 250 * time.Millisecond, 20 * time.Millisecond
	// timelyRepeats is how many requests in a row have to come on time.
	timelyRepeats = 3
)

// judgeTimely judges a request with another id than the last of the newest stream. Timing is its only evidence.
func (s *Stream) judgeTimely(old *Stream) {
	retry, least := old.retry(), leastRetry
	if old.Conn == s.Conn {
		least = leastRetryOnOneConn
	}
	waited := s.At.Sub(old.ended)
	onTime := retry >= least && waited >= retry-retry/20 && waited <= retry+retry/10+30*time.Millisecond
	if !onTime || old.ending != traffic.Whole && old.ending != traffic.Closed || old.ids.last == "" || !s.Accepts {
		return
	}
	s.ids.timely, s.ids.retry = old.ids.timely+1, old.ids.retry
	if s.ids.timely >= timelyRepeats {
		s.clientBroke(conformance.Break{
			Law: LawReportedID, Reason: reasonReportedID, Expected: ShowID(clip(old.ids.last)), Timed: true, Symptom: At(s.Method+" ", WrongID(old.ids.last, s.LastEventID)),
			Seen: fmt.Sprintf("%s, %d times in a row just when the reconnection time of %v was over", ShowID(clip(s.LastEventID)), s.ids.timely, retry),
		}, old)
	}
}

func (s *Stream) retry() time.Duration {
	if s.ids.retry == 0 {
		return usualRetry
	}
	return s.ids.retry
}

// clientBroke reports the request of s, with the end of the stream that it continues.
func (s *Stream) clientBroke(b conformance.Break, old *Stream) {
	old.ids.answered = true
	var shown string
	if old.ids.last != "" {
		shown = "id: " + clip(old.ids.last) + "\n\n"
	}
	if old.ids.cut != "" {
		shown += "id: " + clip(old.ids.cut) + "\n"
	}
	s.blameClient(b, false, append(old.exchange(shown), s.requestRecord()))
}

func (s *Stream) blameClient(b conformance.Break, loose bool, exchange []conformance.Record) {
	s.m.found(Finding{Stream: s, Sighting: conformance.Sighting{Break: b, Side: conformance.ClientSide, Loose: loose, Conn: s.Conn, Agent: s.Agent, Exchange: exchange}})
}
