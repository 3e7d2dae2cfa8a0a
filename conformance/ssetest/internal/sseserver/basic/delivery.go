package basic

import (
	"net/http"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// plainDelivery is the plainest exchange. Unlike other cases, it judges a server that has stopped altogether.
func plainDelivery(t *check.T, names ...string) {
	stopped := func(symptom conformance.Symptom, seen string) {
		if t.Memory().RefusesStreams.Load() {
			t.Unsupported("the server may have no free slot; see departure/churn")
		}
		t.Stopped(conformance.Break{
			Law: judge.LawDelivery, Reason: judge.InOrder, Expected: "a published event", Seen: seen, Timed: true,
			Symptom: symptom,
		})
	}
	if o := t.Offer("", ""); o.Unanswered {
		stopped(judge.PublishUnanswered, o.Answer)
	}
	var streams []*feed.Reader
	var first triage.Outcome // of the stream that was alone
	for i, name := range names {
		s := t.Request(name, "", "identity")
		live := s.Sync()
		switch open := s.Resp.Status == http.StatusOK && !s.Ended(); {
		case live:
		case open && i > 0:
			stopped(triage.Narrowed(judge.NewStreamsSilent, triage.Beside(first, "beside an open one")), s.String())
		case open:
			stopped(judge.NewStreamsSilent, s.String())
		case s.Busy() || t.Memory().RefusesStreams.Load():
			t.Unsupported("the server takes no further stream for now: %s", s)
		default:
			t.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
		}
		s.Settle()
		first = triage.Passes
		streams = append(streams, s)
	}
	t.Publish(3)
	for _, s := range streams {
		t.Verify(s, judge.LawDelivery, judge.InOrder)
	}
}

// OneSubscriber is the plainest exchange, with as many events as there is time for.
func OneSubscriber(t *check.T, count int) {
	s := t.Subscribe("stream")
	t.Fill(count, t.Timing().Case/5)
	t.Verify(s, judge.LawDelivery, judge.InOrder)
}

// TwoSubscribers is the plainest exchange with more than one stream.
func TwoSubscribers(t *check.T) {
	t.When = "when two streams are open"
	a, b := t.Subscribe("a"), t.Subscribe("b")
	t.Publish(20)
	t.Verify(a, judge.LawDelivery, judge.InOrder)
	t.Verify(b, judge.LawDelivery, judge.InOrder)
}

// ReportSplit gives the script the plainest steps that lose an event.
func ReportSplit(t *check.T, seen string) {
	t.AddStep(repro.FeedSubscribe, "a", 0)
	t.AddStep(repro.FeedPublish, "", 48)
	t.AddStep(repro.FeedRead, "a", 0)
	t.Claim(repro.FeedExact, "a", 0)
	t.Stopped(judge.Unshared(seen))
}
