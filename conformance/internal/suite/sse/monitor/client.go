package monitor

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// ReasonEvents is the reason of a finding about the events that a client hands out.
const ReasonEvents = "a stream is read as the standard says"

// SmallestLimit is the size of a block from which a client may refuse it (SSE-WHATWG-038).
const SmallestLimit = 4000

// A Client is one event source, all of whose requests are known.
type Client struct {
	// Types and IDs say that it tells these of the events that it hands out.
	Types, IDs bool
	// Text, if not nil, returns what counts of an event's data.
	Text func(data string) string
	// StartingID is the last event id that it was given.
	StartingID string

	m       *Monitor
	streams []*Stream
	handed  []ssestream.StreamEvent
}

// Follow adds a client.
func (m *Monitor) Follow(c *Client) *Client {
	c.m, m.clients = m, append(m.clients, c)
	return c
}

// Open begins the client's next exchange.
func (c *Client) Open(r traffic.Request) *Stream {
	s := c.m.Open(r)
	s.handedBefore, c.streams = len(c.handed), append(c.streams, s)
	return s
}

// Dispatched takes an event that the client has handed to its application.
func (c *Client) Dispatched(e ssestream.StreamEvent) { c.handed = append(c.handed, e) }

func (c *Client) findings() (all []Finding) {
	if f, found := c.misreading(); found {
		all = append(all, f)
	}
	if f, found := c.wrongID(); found {
		all = append(all, f)
	}
	return all
}

// mustRead reports whether the standard leaves a client no choice about the events of the response.
func (s *Stream) mustRead() bool {
	plain := s.head.Status == http.StatusOK && s.head.ContentType == "text/event-stream"
	return plain && max(s.largest, s.block) < SmallestLimit && s.ending != traffic.Unseen && s.ending != traffic.Malformed
}

// A reading is what a client has handed out of one stream.
type reading struct {
	*Stream
	handed []ssestream.StreamEvent
	// whole says that the client has read all of the stream: it has ended in order, or all its events were handed out before it broke.
	whole bool
}

// readings divides what the client has handed out among its streams, as far as that can be told.
func (c *Client) readings() (all []reading) {
	handed := c.handed
	for i, s := range c.streams {
		if !s.mustRead() {
			break
		}
		if i == len(c.streams)-1 {
			return append(all, reading{Stream: s, handed: handed})
		}
		n := min(len(handed), len(s.events))
		whole := s.ending == traffic.Whole || c.streams[i+1].handedBefore == len(c.handed)-len(handed)+len(s.events) && s.endsWithEvent
		if !whole {
			break // the events of the next stream may begin anywhere
		}
		all, handed = append(all, reading{s, handed[:n], true}), handed[n:]
	}
	return all
}

// wrongID follows the last event id for as long as the client is sure to have read all that was sent.
func (c *Client) wrongID() (f Finding, found bool) {
	want, readings := c.StartingID, c.readings()
	for i, s := range c.streams {
		if s.LastEventID != want {
			b := conformance.Break{Law: LawReportedID, Reason: reasonReportedID, Expected: ShowID(want), Seen: ShowID(s.LastEventID), Symptom: WrongID(want, s.LastEventID)}
			if i > 0 && s.LastEventID != "" && s.LastEventID == c.streams[i-1].LastEventID {
				b.Symptom = triage.Narrowed(otherID(), triage.Beside(triage.Passes, NewerID)) // the request before was right
			}
			return s.clientFinding(b), true
		}
		// The standard begins each stream with an empty id, and browsers keep the old one.
		if i >= len(readings) || !readings[i].whole || s.ids.count == 0 && s.size > 0 && want != "" {
			break
		}
		if s.ids.count > 0 {
			want = s.ids.last
		}
	}
	return f, false
}

func (s *Stream) clientFinding(b conformance.Break) Finding {
	return Finding{Stream: s, Sighting: conformance.Sighting{Break: b, Side: conformance.ClientSide, Conn: s.Conn}}
}

// misreading compares what the client has handed out with the start of what it was sent. The rest may be on its way.
func (c *Client) misreading() (f Finding, found bool) {
	for i, r := range c.readings() {
		want, got := slices.Clone(r.events), slices.Clone(r.handed)
		for j := range want {
			if c.Text != nil {
				want[j].Data = c.Text(want[j].Data)
			}
			if j < len(got) && want[j].LastEventID == "" && (i > 0 || c.StartingID != "") {
				got[j].LastEventID = ""
			}
		}
		if b, wrong := c.compare(dueBy(want, got, func(e ssestream.StreamEvent) string { return e.Data }), got); wrong {
			return r.clientFinding(b), true
		}
	}
	return f, false
}

// compare returns how the events that a client has handed out differ from those that it was sent: in their data, or else in their
// types, or else in their ids.
func (c *Client) compare(want, got []ssestream.StreamEvent) (b conformance.Break, wrong bool) {
	for _, look := range []struct{ types, ids bool }{{}, {types: c.Types}, {ids: c.IDs}} {
		seen := func(events []ssestream.StreamEvent) (all []eventdiff.Event) {
			for _, e := range events {
				view := eventdiff.Event{Data: e.Data}
				if look.types {
					view.Type = e.Type
				}
				if look.ids {
					view.ID = e.LastEventID
				}
				all = append(all, view)
			}
			return all
		}
		sent, handed := seen(want), seen(got)
		if symptom := eventdiff.Compare(sent, handed); symptom.Kind != "" {
			i := firstDifference(sent, handed)
			return conformance.Break{
				Law: LawEvents, Reason: ReasonEvents, Expected: shownEvent(sent, handed, i), Seen: shownEvent(handed, sent, i), Symptom: symptom,
			}, true
		}
	}
	return b, false
}

// dueBy returns the prefix of sent to compare got with. If got only lacks events, that ends at the last one which arrived; otherwise it
// is as long as got.
func dueBy[E any](sent, got []E, data func(E) string) []E {
	n := 0
	for _, e := range got {
		i := slices.IndexFunc(sent[n:], func(s E) bool { return data(s) == data(e) })
		if i < 0 {
			return sent[:min(len(sent), len(got))]
		}
		n += i + 1
	}
	return sent[:n]
}

func firstDifference(a, b []eventdiff.Event) (i int) {
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}
	return i
}

// shownEvent returns event i of a list, from a little before where it differs from the other's.
func shownEvent(events, other []eventdiff.Event, i int) string {
	if i >= len(events) {
		return fmt.Sprintf("no event %d", i+1)
	}
	e, from := events[i], 0
	for i < len(other) && from < min(len(e.Data), len(other[i].Data)) && e.Data[from] == other[i].Data[from] {
		from++
	}
	text := fmt.Sprintf("event %d: data %q", i+1, excerpt(e.Data, from))
	if e.Type != "message" && e.Type != "" {
		text += fmt.Sprintf(", type %q", e.Type)
	}
	if e.ID != "" {
		text += fmt.Sprintf(", id %q", e.ID)
	}
	return text
}
