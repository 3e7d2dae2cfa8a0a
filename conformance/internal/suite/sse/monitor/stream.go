package monitor

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A Stream is one request and its response, which may turn out to be an event stream.
type Stream struct {
	traffic.Request
	m      *Monitor
	head   traffic.Head
	parser *ssestream.StreamParser // nil: the response is no event stream, or is over
	ending traffic.Ending
	ended  time.Time

	confirmed bool      // as an event stream, by its type or its first event
	waiting   []Finding // until then
	stalled   bool
	size      int
	largest   int // block
	block     int // the size of the current one

	lines, nonASCIILines int
	reported             []string // laws with headlines
	events               []ssestream.StreamEvent
	publishedBefore      int  // when the first event arrived
	handedBefore         int  // by a known client, when it sent the request
	endsWithEvent        bool // no line follows the last event
	ids                  idHistory
	pace                 pace
	doubles              doubles
	answer               *answerReading // nil: the stream is no answer of a language model
}

// MaxBlock bounds the event that a monitor of endless traffic collects, in bytes.
const MaxBlock = 4 << 20

// ErrLargeBlock says that a stream is no longer judged.
var ErrLargeBlock = fmt.Errorf("an event or a line of over %d MiB", MaxBlock>>20)

// maxUntyped is how much of a response of another type is searched for an event.
const maxUntyped = 128 << 10

// Open begins an exchange whose client is not known.
func (m *Monitor) Open(r traffic.Request) *Stream {
	s := &Stream{Request: r, m: m}
	if m.endless() {
		m.judgeDismissed(s)
		m.judgeReconnection(s)
		s.ids.resumed = m.resumption(r)
	}
	return s
}

// Head takes the head of the response. Only the first call counts.
func (s *Stream) Head(h traffic.Head) {
	if s.head.Status != 0 {
		return
	}
	s.head = h
	if h.Status == http.StatusNoContent && s.m.endless() {
		s.m.dismiss(s)
	}
	typed := traffic.Typed(h.ContentType)
	if h.Status/100 != 2 || h.Status == http.StatusNoContent || h.Status == http.StatusPartialContent || !typed && !s.Accepts {
		return
	}
	s.parser = ssestream.NewStreamParser("")
	s.readAnswer()
	if typed {
		s.confirm()
	}
}

// Reads reports whether the body is of any interest.
func (s *Stream) Reads() bool { return s.parser != nil }

// confirm judges the head of what is now known to be an event stream.
func (s *Stream) confirm() {
	s.confirmed = true
	s.m.remember(s)
	if s.Method == http.MethodGet {
		s.m.checked[LawStatus]++
		if s.head.Status != http.StatusOK {
			headline := fmt.Sprintf("Answers a stream request with status %d instead of 200", s.head.Status)
			s.serverBroke(conformance.Break{
				Law: LawStatus, Reason: "a browser reads a stream only with status 200", Expected: "200", Seen: strconv.Itoa(s.head.Status),
				Symptom: At(fmt.Sprint(s.head.Protocol, " ", s.head.Status), misbehaves(conformance.SymptomChanged, "status", headline)),
			}, false, "")
		}
	}
	s.m.checked[LawType]++
	if !traffic.Typed(s.head.ContentType) {
		symptom := At("Content-Type:", misbehaves(conformance.SymptomChanged, "Content-Type", "Sends a stream with a Content-Type other than text/event-stream"))
		if s.head.ContentType == "" {
			symptom = misbehaves(conformance.SymptomMissing, "Content-Type", "Sends a stream without Content-Type")
		}
		s.serverBroke(conformance.Break{
			Law: LawType, Reason: "a browser reads a stream only with this media type", Expected: "text/event-stream", Seen: strconv.Quote(s.head.ContentType), Symptom: symptom,
		}, false, "")
	}
	for _, f := range s.waiting {
		s.m.found(f)
	}
	s.waiting = nil
}

// Body takes a piece of the body, without framing or content coding. After an error the stream is no longer judged.
func (s *Stream) Body(piece []byte) error {
	if s.parser == nil || len(piece) == 0 {
		return nil
	}
	// A document may quote an event.
	if !s.confirmed && (s.size > maxUntyped || s.size == 0 && bytes.ContainsAny(piece[:1], `<{[`)) {
		s.parser = nil
		return nil
	}
	s.size += len(piece)
	s.parser.Feed(piece, s.line)
	if data, _, partial := s.parser.Block(); s.m.endless() && len(data)+len(partial) > MaxBlock {
		s.End(traffic.Unseen, time.Time{}, "")
		return ErrLargeBlock
	}
	return nil
}

func (s *Stream) line(l ssestream.StreamLine) {
	s.endsWithEvent = l.Kind == ssestream.LineDispatch
	switch l.Kind {
	case ssestream.LineDispatch:
		s.dispatch()
		s.endBlock()
	case ssestream.LineBlank:
		s.endBlock()
	default:
		s.block += len(l.Text)
		s.ids.inBlock = s.ids.inBlock || l.Kind == ssestream.LineID
		s.judgeLine(l)
		if s.m.endless() && (l.Kind == ssestream.LineData || l.Kind == ssestream.LineEvent) {
			s.doubles.add(maphash.Bytes(s.m.seed, l.Text))
		}
	}
}

func (s *Stream) dispatch() {
	if !s.confirmed {
		s.confirm()
	}
	s.m.events++
	if s.answer != nil {
		s.judgeAnswerEvent()
	}
	if s.m.endless() {
		s.pace.dispatched()
		s.judgeDoubling()
		return
	}
	if s.events == nil && s.m.ledger != nil {
		s.publishedBefore = s.m.ledger.newest
	}
	s.events = append(s.events, s.parser.Event())
}

func (s *Stream) endBlock() {
	s.largest, s.block = max(s.largest, s.block), 0
	if s.ids.inBlock {
		s.issued()
	}
}

// Stalled says that the client has stopped reading for a while, which allows a server to end the stream anywhere.
func (s *Stream) Stalled() { s.stalled = true }

// End says how the response has ended, and with Malformed what is wrong. Only the first call counts.
func (s *Stream) End(how traffic.Ending, at time.Time, fault string) {
	if s.ending != traffic.Open || how == traffic.Open {
		return
	}
	s.ending, s.ended = how, at
	if s.parser == nil {
		return
	}
	if s.confirmed {
		s.m.forgotten = s.m.forgotten || how == traffic.Unseen
		s.judgeEnd(fault)
		s.ids.finish(s.parser)
	}
	if s.answer != nil && !s.stalled && (how == traffic.Whole || how == traffic.Closed) {
		s.judgeAnswerEnd()
	}
	if s.m.endless() {
		s.answer = nil // the stream is remembered for its ids
	}
	s.parser = nil
}

func (s *Stream) checked(law string) int {
	switch law {
	case LawLines:
		return s.lines
	case LawUTF8:
		return s.nonASCIILines
	}
	return 0
}

// serverBroke reports a finding once for each stream. shown is the part of the body that goes with it.
func (s *Stream) serverBroke(b conformance.Break, loose bool, shown string) {
	if slices.Contains(s.reported, b.Law+b.Symptom.Headline) {
		return
	}
	s.reported = append(s.reported, b.Law+b.Symptom.Headline)
	f := Finding{Stream: s, Sighting: conformance.Sighting{Break: b, Side: conformance.ServerSide, Loose: loose, Conn: s.Conn, Agent: s.Agent, Exchange: s.exchange(shown)}}
	if s.confirmed {
		s.m.found(f)
	} else {
		s.waiting = append(s.waiting, f)
	}
}
