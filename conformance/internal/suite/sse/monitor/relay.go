package monitor

import (
	"bytes"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A Format is how an application takes text from the events of a stream.
type Format interface {
	// Read returns what the application has.
	Read([]ssestream.StreamEvent) []eventdiff.Event
	// Joins reports whether it joins all events to one text, so that a relay may merge and split them.
	Joins() bool
	// Heeds reports whether it takes text from an event of this type.
	Heeds(kind string) bool
}

// Habits are what a relay does to every stream, and may.
type Habits struct {
	// Greetings is how many events of its own, of the default type, come first. Farewell is the data of one that comes last.
	Greetings int
	Farewell  string
	// Rewrites says that it writes all events anew, as a gateway does.
	Rewrites bool
}

// A Relay is one stream through a relay: what the upstream wrote, and what the client got.
type Relay struct {
	Name     string
	Up, Down Format
	Habits   *Habits
	// Patience is how long an event may take.
	Patience time.Duration

	m         *Monitor
	sent, got side
	status    int
	stalled   bool
	wrote     time.Time // the last time
	held      int       // how much had been sent when some of it was overdue; see amount
}

// A side is the body at one end of a relay.
type side struct {
	parser *ssestream.StreamParser
	events []ssestream.StreamEvent
	ending traffic.Ending
}

func (s *side) feed(piece []byte) {
	s.parser.Feed(piece, func(l ssestream.StreamLine) {
		if l.Kind == ssestream.LineDispatch {
			s.events = append(s.events, s.parser.Event())
		}
	})
}

// Compare adds a stream through a relay.
func (m *Monitor) Compare(r *Relay) *Relay {
	r.sent.parser, r.got.parser = ssestream.NewStreamParser(""), ssestream.NewStreamParser("")
	r.m, m.relays = m, append(m.relays, r)
	return r
}

// Wrote takes a piece of the upstream's body.
func (r *Relay) Wrote(piece []byte, at time.Time) {
	r.sent.feed(piece)
	r.wrote = at
}

// UpstreamEnded says how the upstream's response has ended.
func (r *Relay) UpstreamEnded(how traffic.Ending) { r.sent.ending = how }

// Delivered takes a piece of the client's body.
func (r *Relay) Delivered(piece []byte) { r.got.feed(piece) }

// Stands says how the client's response stands. Its status is 0 until the head has come.
func (r *Relay) Stands(status int, how traffic.Ending) { r.status, r.got.ending = status, how }

// Waited says that the client has read all that came until now.
func (r *Relay) Waited(now time.Time) {
	if r.held == 0 && r.got.ending == traffic.Open && r.sent.ending == traffic.Open && now.Sub(r.wrote) >= r.Patience && r.Behind() {
		r.held = r.amount(r.Want())
	}
}

// Stalled says that the client has stopped reading for a while, so that the relay may end its stream or tell it of a gap.
func (r *Relay) Stalled() { r.stalled = true }

// Want returns what a client of the upstream itself would have.
func (r *Relay) Want() []eventdiff.Event { return r.Up.Read(r.sent.events) }

// Events returns all events that the client has.
func (r *Relay) Events() []ssestream.StreamEvent { return slices.Clone(r.got.events) }

// Relayed returns the events that the client has, without those that the relay sends on its own account.
func (r *Relay) Relayed() []ssestream.StreamEvent {
	events, sent := r.Events(), r.sent.events
	if r.Habits.Rewrites {
		return events
	}
	events = withoutOwnTypes(events, sent)
	events = events[min(len(events), r.Habits.Greetings):]
	if r.got.ending != traffic.Open && r.Habits.Farewell != "" && len(events) > 0 && events[len(events)-1].Data == r.Habits.Farewell {
		events = events[:len(events)-1]
	}
	// A relay may number events that have no id.
	if !slices.ContainsFunc(sent, func(s ssestream.StreamEvent) bool { return s.LastEventID != "" }) {
		for i := range events {
			events[i].LastEventID = ""
		}
	}
	return events
}

// withoutOwnTypes removes the events of types that the upstream has not sent, except those that stand for one whose type was changed.
func withoutOwnTypes(got, sent []ssestream.StreamEvent) []ssestream.StreamEvent {
	types := map[string]bool{"message": true}
	for _, e := range sent {
		types[e.Type] = true
	}
	if !slices.ContainsFunc(got, func(e ssestream.StreamEvent) bool { return !types[e.Type] }) {
		return got
	}
	owed := map[string]int{} // by their data
	for _, e := range sent {
		owed[e.Data]++
	}
	for _, e := range got {
		if types[e.Type] {
			owed[e.Data]--
		}
	}
	return slices.DeleteFunc(got, func(e ssestream.StreamEvent) bool {
		if types[e.Type] {
			return false
		}
		owed[e.Data]--
		return owed[e.Data] < 0
	})
}

// Got returns what the client's application has of the upstream's stream.
func (r *Relay) Got() []eventdiff.Event { return r.Down.Read(r.Relayed()) }

// amount measures what has been read in events or, if they are joined, in bytes.
func (r *Relay) amount(events []eventdiff.Event) int {
	if r.Down.Joins() && len(events) > 0 {
		return len(events[0].Data)
	}
	return len(events)
}

// Behind reports whether the client has less than the upstream has sent.
func (r *Relay) Behind() bool { return r.amount(r.Got()) < r.amount(r.Want()) }

// BrokeOff reports whether the client's connection has ended before all had come, and what did come is right.
func (r *Relay) BrokeOff() bool {
	if r.got.ending != traffic.Cut && r.got.ending != traffic.Closed || !r.Behind() {
		return false
	}
	want, got := r.Want(), r.Got()
	if r.Down.Joins() && len(got) > 0 {
		return strings.HasPrefix(want[0].Data, got[0].Data)
	}
	return slices.Equal(got, want[:len(got)])
}

func (r *Relay) findings() (all []Finding) {
	add := func(b conformance.Break, broken bool) {
		if broken {
			all = append(all, Finding{Relay: r, Sighting: conformance.Sighting{Break: b, Side: conformance.ServerSide, Conn: r.Name}})
		}
	}
	if r.status != http.StatusOK || r.stalled {
		return nil
	}
	add(r.HalfEvent())
	add(r.mixed())
	if all == nil {
		add(r.changedSoFar())
	}
	// What never arrives is lost, and not late.
	add(conformance.Break{
		Law: LawPrompt, Reason: "an event arrives with nothing behind it", Expected: fmt.Sprint("within ", r.Patience), Seen: "only when more followed",
		Timed: true, Symptom: eventdiff.Held(),
	}, all == nil && r.held > 0 && r.amount(r.Got()) >= r.held)
	return all
}

// changedSoFar is Difference for streams that need not be over.
func (r *Relay) changedSoFar() (b conformance.Break, broken bool) {
	want, got := r.Want(), r.Got()
	switch over := r.got.ending == traffic.Whole || r.got.ending == traffic.Closed; {
	case r.sent.ending == traffic.Whole && over:
		return r.Difference()
	case r.sent.ending == traffic.Cut || r.got.ending != traffic.Open:
		return b, false // the relay may have put an error in place of what it still had
	case r.Down.Joins() && len(want) > 0 && len(got) > 0:
		n := min(len(want[0].Data), len(got[0].Data))
		want[0].Data, got[0].Data = want[0].Data[:n], got[0].Data[:n]
	}
	got = got[:min(len(want), len(got))]
	return r.difference(dueBy(want, got, func(e eventdiff.Event) string { return e.Data }), got)
}

// Difference compares the two ends of an exchange that is over.
func (r *Relay) Difference() (b conformance.Break, broken bool) {
	return r.difference(r.Want(), r.Got())
}

func (r *Relay) difference(want, got []eventdiff.Event) (b conformance.Break, broken bool) {
	i := firstDifference(want, got)
	b = conformance.Break{
		Law: LawIntact, Reason: "events must arrive unchanged, once and in order", Expected: shownEvent(want, got, i), Seen: shownEvent(got, want, i),
		Symptom: eventdiff.Compare(want, got), Timed: r.got.ending == traffic.Open && len(got) < len(want),
	}
	// The text is that of many events. If the last of them are only white space, their loss looks like trimming.
	if r.Down.Joins() && (b.Symptom.Kind == conformance.SymptomTruncated || r.got.ending == traffic.Cut && r.BrokeOff()) {
		b.Symptom = eventdiff.Lost()
	}
	if n := slices.IndexFunc(got[i:], func(e eventdiff.Event) bool { return e.Data != "" }); n >= 0 && !r.Down.Joins() {
		// The evidence ends early, since the line may go on in another chunk.
		line, _, _ := strings.Cut(got[i+n].Data, "\n")
		if at := strings.Index(line, "\ufffd"); at >= 0 {
			line = line[:at+len("\ufffd")]
		}
		b.Symptom.Evidence = conformance.Escape([]byte("data: " + line[:min(len(line), 60)]))
	}
	return b, !slices.Equal(want, got) || r.got.ending == traffic.Malformed
}

// Mixes is the symptom of a client that gets data of another stream.
func Mixes() conformance.Symptom {
	return loses(conformance.SymptomUnexpected, "stream", "Mixes the data of concurrent streams")
}

// mixed finds an event that only the upstream of another stream has sent.
func (r *Relay) mixed() (b conformance.Break, broken bool) {
	if len(r.m.relays) == 1 || r.Habits.Rewrites {
		return b, false
	}
	own := map[string]bool{}
	for _, e := range r.sent.events {
		own[e.Data] = true
	}
	for _, e := range r.Relayed() {
		sentIt := func(other *Relay) bool {
			return slices.ContainsFunc(other.sent.events, func(s ssestream.StreamEvent) bool { return s.Data == e.Data })
		}
		if !own[e.Data] && e.Data != "" && slices.ContainsFunc(r.m.relays, sentIt) {
			return conformance.Break{
				Law: LawApart, Reason: "a client gets only its own stream", Expected: "only its own events", Seen: fmt.Sprintf("%q of another stream", excerpt(e.Data, 0)), Symptom: Mixes(),
			}, true
		}
	}
	return b, false
}

// leastHalf is how much of an unfinished event it takes to recognise it, in bytes.
const leastHalf = 10

// HalfEvent finds an event at the client whose blank line the upstream has not sent. A relay may void what it has passed on by
// giving it a type of its own, and an error event may quote it.
func (r *Relay) HalfEvent() (b conformance.Break, broken bool) {
	b = conformance.Break{Law: LawHalf, Reason: "an event without its blank line must not be dispatched", Expected: "no further event"}
	data, _, partial := r.sent.parser.Block()
	half, _, lineEnded := strings.Cut(string(data), "\n")
	if rest, isData := bytes.CutPrefix(partial, []byte("data: ")); isData && !lineEnded {
		half = string(rest)
	}
	begins := func(e ssestream.StreamEvent) bool { return strings.HasPrefix(e.Data, half) && r.Down.Heeds(e.Type) }
	i := slices.IndexFunc(r.got.events, begins)
	if len(half) < leastHalf || i < 0 || slices.ContainsFunc(r.sent.events, begins) {
		return b, false
	}
	b.Seen = fmt.Sprintf("an event with the data %q", r.got.events[i].Data)
	b.Symptom = loses(conformance.SymptomTruncated, "unfinished event", "Delivers an event that the upstream never finished")
	b.Symptom.Cause, b.Symptom.Evidence = "unfinished event", conformance.Escape([]byte("data: "+half[:leastHalf]))
	if len(r.got.events[i].Data) > len(half) && !lineEnded {
		b.Symptom.Headline = "Appends its own output to an unfinished event when the upstream breaks, which corrupts both"
	}
	return b, true
}
