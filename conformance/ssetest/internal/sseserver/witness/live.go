package witness

import (
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// follow reads a stream up to an event that is newer than its request, which shows that earlier ones are lost and not late. It reports
// whether one came; if not, the server has refused or ended the stream.
func (w *witness) follow(s *feed.Reader) (live bool) {
	t := w.t
	s.Until(t.Timing().Quiet, s.Answered)
	if s.Resp.Status >= 300 {
		s.Read(t.Timing().Quiet)
		return false
	}
	live = t.Last > s.Published && s.Reaches(t.Last, t.Timing().Quiet/10) || s.Sync()
	w.Match(s)
	if live || s.Ended() {
		return live
	}
	// A replay may be slow, and a stream that is served by another process may get events of its own.
	if last := s.LastEventAt(); time.Since(last) < t.Timing().Reply && s.HasEvent() && !w.IsForeign(s.Events[len(s.Events)-1]) {
		t.CannotTest("stream %s gets other events than the witness, as when each of several workers has a feed of its own", s.Name)
	}
	return false
}

// mostStreams bounds the rounds on a server that answers at once. Each stream of a case is compared with all events behind it.
const mostStreams = 2000

// rounds counts to the usual number. The repeat that is to confirm a finding goes on for as long as it may, since the fault may be a race.
func rounds(t *check.T, usual int) iter.Seq[int] {
	found := t.Sighted() || t.Memory().SharesIDs.Load() && casecontext.CaseOf(t.Context()).ID == "sse/server/"+EveryIDOfABurst
	return func(yield func(int) bool) {
		mayGoOn := func() bool { return found && time.Since(t.Began) < t.Allowance() && len(t.Streams) < mostStreams }
		for i := 0; (i < usual || mayGoOn()) && yield(i); i++ {
		}
	}
}

// join opens streams that are owed all events from now on. It leaves out those that the server refuses.
func (w *witness) join(names ...string) (readers []*feed.Reader) {
	t := w.t
	w.CatchUp()
	for _, name := range names {
		if limit := t.HTTP().Subscribers; limit > 0 && len(readers)+1 >= limit {
			break
		}
		s := t.Request(name, "", "identity")
		s.Until(t.Timing().Quiet, s.Answered) // or the server might take them in another order
		readers = append(readers, s)
	}
	w.Await(1)
	readers = slices.DeleteFunc(readers, func(s *feed.Reader) bool { return !w.requireLive(s) })
	if len(readers) == 0 {
		t.Unsupported("the server takes no further stream for now")
	}
	for _, s := range readers {
		w.LearnRoutine(s)
		s.After = s.Newest
	}
	return readers
}

// requireLive is follow for a stream that has to get new events for as long as it is open.
func (w *witness) requireLive(s *feed.Reader) bool {
	live := w.follow(s)
	switch {
	case live || s.Ended() || s.Resp.Status >= 300 || w.Notices(s).Sure != nil:
	case !s.Answered() && s.Query.After == "":
		w.t.CannotTest("the server leaves a further stream unanswered, as it may at its limit")
	default:
		w.t.ReportSilence(s)
	}
	return live
}

// judgeLive ends the case unless the readers have got what the witness has. It returns how many events they were owed. explain, if not
// nil, finds the conditions of a failure.
func (w *witness) judgeLive(explain func() []triage.Condition, readers ...*feed.Reader) (owed int) {
	t := w.t
	t.Step()
	if explain == nil {
		explain = func() []triage.Condition { return nil }
	}
	follow := func() (differs bool) {
		for _, s := range readers {
			w.requireLive(s)
		}
		for _, s := range readers {
			want, got := s.Compare()
			differs = differs || !slices.Equal(want, got)
		}
		return differs
	}
	if follow() {
		// A reader gets events of its own later than the witness, by as much as it has joined later.
		t.Sleep(t.Timing().Quiet + min(readers[0].Asked.Sub(w.Stream.Asked), t.Timing().Reply))
		w.CatchUp()
		follow()
	}
	for _, s := range readers {
		want, got := s.Compare()
		owed += len(want)
		if lost := feed.Lacking(want, got); !slices.Equal(want, got) && (lost == nil || !w.mayBeTold(s, lost[0])) {
			w.reportLive(s, explain(), want, got)
		}
	}
	if e := w.skipped(readers); e != nil {
		w.requireLossless()
		w.losesLive = true
		w.t.ReportOn(readers[0], readers[0].Newest, conformance.Break{
			Law: judge.LawDelivery, Reason: judge.InOrder, Symptom: placed(eventdiff.Lost(), explain()),
			Expected: fmt.Sprintf("the event with the id %q, which %d other streams have got", e.LastID, len(readers)), Seen: "later events, on the oldest stream",
		})
	}
	return owed
}

// mayBeTold is accountsFor on a live stream, where any other event may be the notice if it stands in the place of event n.
func (w *witness) mayBeTold(s *feed.Reader, n int) bool {
	if i := slices.Index(s.Events, s.ByNumber[n-1]); i >= 0 && i+1 < len(s.Events) && w.IsForeign(s.Events[i+1]) && !feed.IsKeepAlive(s.Events[i+1]) {
		return true
	}
	return w.accountsFor(s, n)
}

// skipped returns an event that the witness should have got, as the readers have.
func (w *witness) skipped(readers []*feed.Reader) *wire.Event {
	if w.t.HTTP().Lossy || w.Notices(w.Stream).Sure != nil {
		return nil
	}
	var records []feed.Record
	for _, s := range readers {
		records = append(records, s.Record())
	}
	return judge.SkippedByWitness(w.Log, records)
}

// requireLossless ends the case if a gap on a live stream may be by design.
func (w *witness) requireLossless() {
	if trait := remembered(w.t).replay.Load(); w.t.Known.Own.OwnTimers && (trait == nil || trait.lacking != "") {
		const why = "each stream is sent on a timer of its own, and may skip values as a ticker does"
		w.t.Note(probe.FeedNote, why)
		w.t.Unsupported(why)
	}
}

func (w *witness) reportLive(s *feed.Reader, conditions []triage.Condition, want, got []int) {
	t, symptom := w.t, judge.Difference(s.Record(), want, got)
	w.requireLossless()
	if !w.ByID && symptom.Kind != conformance.SymptomMissing && slices.ContainsFunc(w.Entries, func(e *feed.Entry) bool { return e.Ambiguous }) {
		t.Unsupported("the events have no ids and their values repeat, so their order cannot be judged")
	}
	w.losesLive = true
	w.t.ReportOn(s, feed.FirstDifference(want, got), conformance.Break{
		Law: judge.LawDelivery, Reason: judge.InOrder, Expected: t.Spans(want), Seen: t.Spans(got), Symptom: placed(symptom, conditions),
	})
}

// placed completes the symptom of one stream that differs from another. Without conditions, that is all that is known.
func placed(s conformance.Symptom, conditions []triage.Condition) conformance.Symptom {
	if triage.Clauses(conditions) == nil {
		s = eventdiff.At(eventdiff.ForOneOfSeveral, s)
	}
	return triage.Narrowed(s, conditions)
}

func sameEvents(t *check.T) {
	events := t.Afford(6, 110, 3)
	w := watch(t)
	t.Claim(repro.FeedSameEvents, "", 2*events)
	readers := w.join("a", "b", "c")
	for range rounds(t, 1) {
		w.Await(events)
		if w.judgeLive(nil, readers...) < judge.LeastCompared {
			t.CannotTest("too few events could be compared: the server has ended the streams, or the values repeat")
		}
	}
}

// othersLeave has readers leave between two that stay, since a server may skip or drop the neighbour of one that it removes.
func othersLeave(t *check.T) {
	const perRound = 5
	usual := t.Afford(2*perRound, 4*perRound, 8) / perRound
	w := watch(t)
	t.Claim(repro.FeedSameEvents, "", 100)
	// The control: the same readers while nobody leaves.
	first := w.join("older")
	w.Await(2)
	if w.losesLive {
		t.CannotTest("readers lose events even if nobody leaves; see witness/same-events")
	}
	w.judgeLive(nil, first...)
	// A loss by count or chance shows only among as many events as the case has had.
	explain := func() []triage.Condition {
		return triage.Beside(triage.Of(t.Case().Try(check.RunControl(sameEvents))), "after another subscriber has disconnected")
	}
	for round := range rounds(t, usual) {
		joined := w.join("leaves", "younger")
		if len(joined) < 2 {
			t.Unsupported("the server takes no four streams at a time")
		}
		if round%2 == 0 {
			joined[0].Conn.Reset()
		}
		joined[0].Close()
		w.Await(3) // a server notices a closed stream only at its second write
		w.judgeLive(explain, first[0], joined[1])
		joined[1].Close()
	}
}

func stalledReader(t *check.T) {
	size := t.Known.Own.Size
	if filling := feed.FillsBuffers / size; filling > feed.MaxWitnessed/2 || t.Known.PerEvent*time.Duration(filling) > 10*time.Minute {
		t.Unsupported("events of %d bytes do not fill the socket buffers of a reader that stops; with http.publish or --publish, Assay sends larger ones", size)
	}
	most := min(feed.StallTotal/size+t.HTTP().LimitsOrDefaults().Events, 3*feed.StallTotal/size, feed.MaxWitnessed/2)
	events := t.Afford(feed.FillsBuffers/size, most, 1)
	w := watch(t)
	if w.losesLive {
		t.CannotTest("readers lose events even if they do not stop; see witness/same-events")
	}
	s := w.join("stalled")[0]
	s.Hold()
	s.Monitor = nil
	w.Await(events)
	last := t.Last
	s.Release()
	t.Step()
	s.Reaches(last, t.Timing().Quiet)
	w.requireLive(s)
	observed, violation := judge.Queued(s.Record(), last)
	want, got := s.Compare()
	lags := triage.Beside(triage.If(w.losesLive), judge.WhenItLags) // the control is the witness, which has read on
	switch lost := feed.Lacking(want, got); {
	case violation != nil:
		w.reportLive(s, lags, want, got)
	case lost != nil && !w.mayBeTold(s, lost[0]):
		w.requireLossless()
		basic.NoteDrops(t, s, observed)
		w.t.ReportOn(s, lost[0], conformance.Break{Law: judge.LawGap, Reason: judge.NoSkipping, Expected: t.Spans(want), Seen: t.Spans(got), Symptom: placed(eventdiff.Lost(), lags)})
	case lost == nil && s.Newest >= last:
		t.Unsupported("all of %d unread events arrived, so no queue has overflowed; %s", len(want), basic.GoFurther)
	}
}
