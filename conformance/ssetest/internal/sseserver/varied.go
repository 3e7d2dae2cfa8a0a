package sseserver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/vary"
)

// What a varied case leaves to a seed. All but the padding happens when its first stream is opened, before any event that it judges
// or resumes from, so that it takes nothing from a replay buffer.
var (
	earlierEvents = vary.Amount{Name: "earlier events", Least: 1, Most: 257, OneIn: 2, When: func(n int) string {
		return "the stream has had " + vary.Times(n, "an event", "events") + " before"
	}}
	earlierData = vary.Amount{Name: "size of earlier data", Most: 64<<10 + 1, When: func(n int) string {
		if n == 0 {
			return "the data of an event is empty"
		}
		return "the data of an event has " + vary.Times(n, "one byte", "bytes")
	}}
	earlierStreams = vary.Amount{Name: "earlier streams", Least: 1, Most: 17, OneIn: 2, When: func(n int) string {
		return vary.Times(n, "another stream", "other streams") + " came and went before"
	}}
	olderLeaves   = leavers("older")
	youngerLeaves = leavers("younger")
	// A replay buffer may be limited in bytes, so only cases about live events are padded.
	markerPadding = vary.Amount{
		Name: "padding", Least: 1, Most: 8<<10 + 1,
		When: func(n int) string { return "each event has " + vary.Times(n, "a byte", "bytes") + " of padding" },
		Fits: func(in conformance.Instance) bool { return strings.HasPrefix(in.Case.ID, "eventbus/sse/delivery/") },
	}
)

func leavers(age string) vary.Amount {
	return vary.Amount{Name: age + " streams that leave", Least: 1, Most: 2, OneIn: 2, When: func(n int) string {
		return fmt.Sprintf("the server has lost %s", vary.Times(n, "one "+age+" stream", age+" streams"))
	}}
}

// variedGenerator plays the cases one at a time, since all share the server's stream.
func variedGenerator(cases []conformance.Case) conformance.Case {
	v := vary.Cases{Group: "eventbus/sse/varied", Law: lawDelivery, AtOnce: 1}
	for _, a := range []vary.Amount{earlierEvents, earlierStreams, olderLeaves, youngerLeaves, markerPadding, earlierData} {
		v.Dimensions = append(v.Dimensions, a.Dimension())
	}
	// The others measure time, move megabytes, or never call subscribe.
	groups := []string{"delivery", "resume", "data", "crossed"}
	for _, c := range cases {
		if slices.Contains(groups, strings.Split(c.ID, "/")[2]) && !strings.HasSuffix(c.ID, "/buffer-size") {
			c.Alone = false // the generator is
			v.All = append(v.All, c)
		}
	}
	g := v.Generator()
	g.Alone, g.Needs.Options = true, []string{hasPublish}
	return g
}

// amount returns what a seed has chosen. A control stays plain, or it would show what a choice causes as a fault of the plainest exchange.
func (h *history) amount(a vary.Amount) (n int, chosen bool) {
	if h.isControl {
		return 0, false
	}
	return a.Of(h.Context())
}

// markerText returns the text of plain event n.
func (h *history) markerText(n int) string {
	size, _ := h.amount(markerPadding)
	if size == 0 {
		return h.token(n)
	}
	return h.token(n) + h.padding("p", size)
}

// subscribeVaried is subscribe for the first stream of a varied case.
func (h *history) subscribeVaried(name string) *subscriber {
	came, _ := h.amount(earlierStreams)
	for i := range came {
		h.subscribePlain(fmt.Sprint("earlier-", i+1)).Close()
	}
	others := h.neighbours(olderLeaves, "older")
	s := h.subscribePlain(name)
	others = append(others, h.neighbours(youngerLeaves, "younger")...)
	for _, other := range others {
		other.Conn.Reset()
	}
	events, _ := h.amount(earlierEvents)
	h.fill(events, h.Timing().Case/5)
	if size, chosen := h.amount(earlierData); chosen {
		// The ledger knows a text without a token by its neighbours, and leaves out the first and the last event of a stream.
		text := h.padding("d", size)
		h.publish(2)
		h.alone[h.last+1] = text
		h.submit(traffic.Publication{Text: text, Unmarked: true})
		h.publish(1)
	}
	if h.last > s.after || len(others) > 0 {
		s.verify(lawDelivery, inOrder)
		s.settle()
	}
	return s
}

func (h *history) neighbours(a vary.Amount, name string) (streams []*subscriber) {
	// The probe has seen two streams at a time. A profile that gives a limit may allow no more.
	if !h.has(hasFanOut) || h.HTTP().Subscribers > 0 {
		return nil
	}
	n, _ := h.amount(a)
	for i := range n {
		streams = append(streams, h.subscribePlain(fmt.Sprint(name, "-", i+1)))
	}
	return streams
}
