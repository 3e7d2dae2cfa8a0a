package client

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
)

// A look chooses the fields of events that a case compares. A fault in another field is for another case.
type look struct {
	needs string // the option without which only the data can be seen
	sees  func(sseclient.Event) eventdiff.Event
	text  func(sseclient.Event) string
}

var (
	byData = look{
		"",
		func(e sseclient.Event) eventdiff.Event { return eventdiff.Event{Data: e.Data} },
		func(e sseclient.Event) string { return display(e.Data) },
	}
	byType = look{
		sseclient.EventType,
		func(e sseclient.Event) eventdiff.Event { return eventdiff.Event{Type: e.Type, Data: e.Data} },
		func(e sseclient.Event) string { return display(e.Type) + "=" + display(e.Data) },
	}
	byID = look{
		sseclient.EventID,
		func(e sseclient.Event) eventdiff.Event { return eventdiff.Event{Data: e.Data, ID: e.ID} },
		func(e sseclient.Event) string { return display(e.Data) + " id " + display(e.ID) },
	}
)

// display shows a text; a long one by its length, beginning and a sum that changes with each octet.
func display(s string) string {
	const most = 80
	if len(s) <= most {
		return strconv.Quote(s)
	}
	sum := uint64(14695981039346656037)
	for i := range len(s) {
		sum = (sum ^ uint64(s[i])) * 1099511628211
	}
	return fmt.Sprintf("%s… (%d octets, sum %08x)", strconv.Quote(s[:20]), len(s), uint32(sum))
}

func (l look) list(events []sseclient.Event) string {
	const most = 12
	if len(events) == 0 {
		return "no event"
	}
	var out []string
	for _, e := range events[:min(len(events), most)] {
		out = append(out, l.text(e))
	}
	if len(events) > most {
		out = append(out, fmt.Sprintf("… %d events in all", len(events)))
	}
	return strings.Join(out, ", ")
}

// data is an event of which the data count.
func data(text string) sseclient.Event { return sseclient.Event{Data: text} }

// typed is an event of which type and data count.
func typed(name, text string) sseclient.Event { return sseclient.Event{Type: name, Data: text} }

// marked is an event of which id and data count.
func marked(id, text string) sseclient.Event { return sseclient.Event{ID: id, Data: text} }

// texts are events of which the data count.
func texts(of ...string) (events []sseclient.Event) {
	for _, text := range of {
		events = append(events, data(text))
	}
	return events
}

// reads sends a body to a client of its own and compares the data of what it hands out.
func (c *client) reads(law, reason, body string, want ...string) {
	c.compares(byData, law, reason, body, texts(want...)...)
}

// compares is reads with a choice of what to look at.
func (c *client) compares(by look, law, reason, body string, want ...sseclient.Event) {
	s := c.start()
	s.request.send(body)
	s.gave(by, law, reason, want...)
	s.shut()
}

// gave sends the barrier on the open stream and compares the events before it. A client that never delivers the barrier breaks the law
// as well, and ends the case.
func (s *source) gave(by look, law, reason string, want ...sseclient.Event) {
	got, complete := s.toBarrier()
	s.differs(by, law, reason, got, complete, want)
}

func (s *source) differs(by look, law, reason string, got []sseclient.Event, complete bool, want []sseclient.Event) {
	if s.c.lacks(by.needs) {
		by = byData
	}
	same := slices.EqualFunc(got, want, func(a, b sseclient.Event) bool { return by.text(a) == by.text(b) })
	if same && complete {
		return
	}
	b := conformance.Break{Law: law, Reason: reason, Expected: by.list(want), Seen: by.list(got)}
	if !complete {
		b.Seen += "; and nothing of the next event, the client is " + s.condition()
		b.Timed = s.state != sseclient.Closed && !slices.ContainsFunc(got, holdsBarrier)
	}
	s.misread(b, by, want, got, complete)
	if !complete {
		s.c.Stop()
	}
}

// delivered waits for as many events, compares what came, and ends nothing. It is for streams that stay silent or are over.
func (s *source) delivered(by look, law, reason string, want ...sseclient.Event) {
	s.until(func() bool { return len(s.events) >= len(want) })
	got := s.events
	s.events = nil
	if !slices.EqualFunc(got, want, func(a, b sseclient.Event) bool { return by.text(a) == by.text(b) }) {
		s.misread(conformance.Break{
			Law: law, Reason: reason, Expected: by.list(want), Seen: by.list(got) + "; the client is " + s.condition(), Timed: len(got) < len(want),
		}, by, want, got, len(got) >= len(want))
	}
}
