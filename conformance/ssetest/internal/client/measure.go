package client

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
)

const (
	dataField = "data: "
	// largestUnfinished is past the limits that clients are known to have.
	largestUnfinished = 40 << 20
)

var eventSizes = limit.Range{Least: 256, From: 32 << 10, Ceiling: 8 << 20}

// Quantities returns what is measured of a client.
func Quantities() []limit.Quantity {
	quantity := func(id, title string, measure func(*meter), needs ...string) limit.Quantity {
		return limit.Quantity{ID: id, Title: title, Unit: result.UnitBytes, Needs: needs, Measure: func(_ context.Context, m *limit.Meter) {
			c := clientOf(m.T)
			m.T.ReuseAdapter(nil) // memory grows less in a process that has grown before
			measure(&meter{m, c})
		}}
	}
	return []limit.Quantity{
		quantity("line", "Line", func(m *meter) { m.search(longLine) }, carries),
		quantity("unfinished-line", "Line that never ends", func(m *meter) { m.unfinished(dataField, "A") }),
		quantity("event", "Event of short lines", func(m *meter) { m.search(shortLines) }, sseclient.Text),
		quantity("unfinished-event", "Event that never ends", func(m *meter) { m.unfinished("", dataField+strings.Repeat("A", 121)+"\n") }),
	}
}

// A meter plays the trials of one quantity, each on a new client in the same process.
type meter struct {
	*limit.Meter
	c *client
}

// longLine returns the data of an event whose one line has n bytes as this client is sent it, without its ending.
func longLine(r *clientRequest, n int) string {
	overhead := len(r.encoded(dataField+"A\n")) - len("A\n")
	return strings.Repeat("A", max(n-overhead, 1))
}

// shortLines returns the data of an event of n bytes as written, with its line endings and its blank line.
func shortLines(_ *clientRequest, n int) string {
	const line = 128
	value := strings.Repeat("A", line-len(dataField+"\n"))
	lines := n/line - 1
	return strings.Repeat(value+"\n", lines) + strings.Repeat("A", n-lines*line-len(dataField+"\n\n"))
}

// open returns a stream that no monitor follows, since that would keep copies of large events.
func (m *meter) open(what string) *source {
	m.c.Rewind()
	m.c.Event("", what)
	s := m.c.openPlain()
	s.followed, s.request.watched = nil, nil
	return s
}

func (m *meter) search(data func(*clientRequest, int) string) {
	m.Search(eventSizes, func(n int, _ bool) limit.Outcome {
		s := m.open(fmt.Sprint(n, " bytes"))
		m.Sample()
		defer m.Sample()
		want := data(s.request, n)
		// The barrier comes twice, for clients that show an event only when another has begun.
		body := s.request.encoded(dataField + strings.ReplaceAll(want, "\n", "\n"+dataField) + "\n\n" + strings.Repeat(dataField+barrier+"\n\n", 2))
		for _, piece := range inPieces(body, 64<<10) {
			s.request.writeChunks(piece)
		}
		ended := s.awaitOrEnd(m.c.largeEventTime(), func() bool { return slices.ContainsFunc(s.events, holdsBarrier) })
		switch {
		case len(s.events) > 0 && s.events[0].Data == want:
			return limit.Outcome{}
		case len(s.events) > 0 && holdsBarrier(s.events[0]) && s.failure != "":
			return limit.Outcome{Beyond: result.BeyondRefusal, Answer: s.failure}
		case len(s.events) > 0 && holdsBarrier(s.events[0]):
			return limit.Outcome{Beyond: result.BeyondLoss}
		case len(s.events) > 0:
			return limit.Outcome{Beyond: result.BeyondChange}
		case ended:
			return limit.Outcome{Beyond: result.BeyondClose, Answer: s.failure}
		}
		return limit.Outcome{Beyond: result.BeyondWaiting}
	})
}

// awaitOrEnd collects until done or the time is up, and reports whether the client has given the stream up.
func (s *source) awaitOrEnd(within time.Duration, done func() bool) (ended bool) {
	const turn = 20 * time.Millisecond
	for deadline := time.Now().Add(within); !ended && !done() && time.Now().Before(deadline); {
		ended = s.state == sseclient.Closed || !s.request.open()
		s.collect(1, turn)
	}
	return ended
}

func (m *meter) unfinished(start, filler string) {
	s := m.open("it never ends")
	m.Sample()
	r, written, ended := s.request, 0, false
	if start != "" {
		r.writeChunks(start)
	}
	for until := time.Now().Add(3 * m.c.Timing().Reply); written < largestUnfinished && time.Now().Before(until) && !ended && !r.stalled; {
		// The pieces grow, so that a low limit is not overshot by much.
		piece := strings.Repeat(filler, max(min(max(written/16, 1<<10), 256<<10, largestUnfinished-written)/len(filler), 1))
		r.writeChunks(piece)
		written += len(piece)
		for unread := true; unread && !ended && time.Now().Before(until); {
			n, _ := r.conn.Unread()
			s.collect(1, time.Millisecond)
			unread, ended = n > 0, s.state == sseclient.Closed || !r.open() || s.failure != ""
		}
	}
	ended = ended || s.awaitOrEnd(m.c.Timing().Quiet, func() bool { return false })
	m.Sample()
	unread, _ := r.conn.Unread()
	o := limit.Outcome{Reached: max(written-unread, 0), Answer: s.failure}
	switch {
	case ended && (s.state == sseclient.Closed || r.closesWithin(m.c.Timing().Quiet)):
		o.Beyond = result.BeyondClose
	case ended:
		o.Beyond = result.BeyondRefusal
	}
	m.Reached(o)
}
