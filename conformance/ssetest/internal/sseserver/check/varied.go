package check

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// Leave subscribes, sees two events or more, and disconnects.
func (t *T) Leave() feed.Cursor { return t.Subscribe("first").Leave() }

// Subscribe returns a stream that is known to be live.
func (t *T) Subscribe(name string) *feed.Reader {
	if len(t.Streams) == 0 && variation.Active(t.Context()) {
		return t.subscribeVaried(name)
	}
	return t.Join(name)
}

// What a varied case leaves to a seed. All but the padding happens when its first stream is opened, before any event that it judges
// or resumes from, so that it takes nothing from a replay buffer.
var (
	EarlierEvents = vary.Amount{Name: "earlier events", Least: 1, Most: 257, OneIn: 2, When: func(n int) string {
		return "the stream has had " + vary.Times(n, "an event", "events") + " before"
	}}
	EarlierData = vary.Amount{Name: "size of earlier data", Most: 64<<10 + 1, When: func(n int) string {
		if n == 0 {
			return "the data of an event is empty"
		}
		return "the data of an event has " + vary.Times(n, "one byte", "bytes")
	}}
	EarlierStreams = vary.Amount{Name: "earlier streams", Least: 1, Most: 17, OneIn: 2, When: func(n int) string {
		return vary.Times(n, "another stream", "other streams") + " came and went before"
	}}
	OlderLeaves   = leavers("older")
	YoungerLeaves = leavers("younger")
	// A replay buffer may be limited in bytes, so only cases about live events are padded.
	MarkerPadding = vary.Amount{
		Name: "padding", Least: 1, Most: 8<<10 + 1,
		When: func(n int) string { return "each event has " + vary.Times(n, "a byte", "bytes") + " of padding" },
		Fits: func(in conformance.Instance) bool { return strings.HasPrefix(in.Case.ID, "sse/server/delivery/") },
	}
)

func leavers(age string) vary.Amount {
	return vary.Amount{Name: age + " streams that leave", Least: 1, Most: 2, OneIn: 2, When: func(n int) string {
		return fmt.Sprintf("the server has lost %s", vary.Times(n, "one "+age+" stream", age+" streams"))
	}}
}

// amount returns what a seed has chosen. A control stays plain, or it would show what a choice causes as a fault of the plainest exchange.
func (t *T) amount(a vary.Amount) (n int, chosen bool) {
	if t.IsControl {
		return 0, false
	}
	return a.Of(t.Context())
}

// subscribeVaried is subscribe for the first stream of a varied case.
func (t *T) subscribeVaried(name string) *feed.Reader {
	came, _ := t.amount(EarlierStreams)
	for i := range came {
		t.Join(fmt.Sprint("earlier-", i+1)).Close()
	}
	others := t.neighbours(OlderLeaves, "older")
	s := t.Join(name)
	others = append(others, t.neighbours(YoungerLeaves, "younger")...)
	for _, other := range others {
		other.Conn.Reset()
	}
	events, _ := t.amount(EarlierEvents)
	t.Fill(events, t.Timing().Case/5)
	if size, chosen := t.amount(EarlierData); chosen {
		// The ledger knows a text without a token by its neighbours, and leaves out the first and the last event of a stream.
		text := t.Padding("d", size)
		t.Publish(2)
		t.Alone[t.Last+1] = text
		t.Submit(traffic.Publication{Text: text, Unmarked: true})
		t.Publish(1)
	}
	if t.Last > s.After || len(others) > 0 {
		t.Verify(s, judge.LawDelivery, judge.InOrder)
		s.Settle()
	}
	return s
}

func (t *T) neighbours(a vary.Amount, name string) (streams []*feed.Reader) {
	// The probe has seen two streams at a time. A profile that gives a limit may allow no more.
	if !t.Has(feed.HasFanOut) || t.HTTP().Subscribers > 0 {
		return nil
	}
	n, _ := t.amount(a)
	for i := range n {
		streams = append(streams, t.Join(fmt.Sprint(name, "-", i+1)))
	}
	return streams
}
