package cases

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func deliveryCases() []conformance.Case {
	return []conformance.Case{
		check.NewCase("delivery/in-order", "one subscriber gets 50 events in order", judge.LawDelivery, func(t *check.T) {
			s := t.Subscribe("stream")
			t.Publish(50)
			t.Verify(s, judge.LawDelivery, judge.InOrder)
		}, feed.HasPublish),
		check.NewCase("delivery/every-subscriber", "two subscribers get the same events", judge.LawDelivery, basic.TwoSubscribers, feed.HasPublish, feed.HasFanOut),
		check.NewCase("delivery/after-another-leaves", "a subscriber that vanishes costs another no event", judge.LawDelivery, func(t *check.T) {
			t.When = "after another subscriber has disconnected"
			gone, s := t.Subscribe("leaves"), t.Subscribe("stays")
			gone.Conn.Reset()
			for range 10 {
				t.Offer("", "")
			}
			t.Verify(s, judge.LawDelivery, judge.InOrder)
		}, feed.HasPublish, feed.HasFanOut),
		check.NewCase("delivery/while-another-joins", "a new subscriber costs another no event", judge.LawDelivery, anotherJoins, feed.HasPublish, feed.HasFanOut),
		check.NewCase("delivery/burst", "a burst arrives whole", judge.LawDelivery, burst, feed.HasPublish, wire.WebBurst),
	}
}

func burst(t *check.T) {
	const count = 100
	t.When = "that are published in a burst"
	s := t.Subscribe("stream")
	word := t.Unique(feed.Marker + "b")
	t.Session.BurstText(count, t.Encode(word))
	came := func() int {
		if t.HTTP().SendsBase64() {
			n := 0
			for _, e := range s.Events {
				n += strings.Count(e.Data(), word)
			}
			return n
		}
		return strings.Count(strings.Join(s.Lines(), "\n"), word)
	}
	for n := came(); n < count; n = came() {
		if s.Until(t.EventWait(), func() bool { return came() > n }) {
			continue
		}
		if n == 0 || !s.Sync() && !s.Ended() || came() > n {
			t.OutOfTime("%d events of a burst of %d arrived in time", n, count)
		}
		if s.Ended() {
			t.Chose(judge.LawDelivery, "a server may end a stream that falls behind", "the stream ended during the burst")
			return
		}
		s.MissedWord(word)
		t.Undelivered(conformance.Break{
			Law: judge.LawDelivery, Reason: judge.InOrder, Expected: fmt.Sprint(count, " events"), Seen: fmt.Sprint(n, ", then a later event"), Timed: true,
			Symptom: eventdiff.Lost(),
		})
	}
}
