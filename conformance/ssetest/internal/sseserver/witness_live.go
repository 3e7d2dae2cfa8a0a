package sseserver

import (
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// witnessCases judge a feed by its own events. They begin with the plainest, since a fault that those find would show in the others too.
func witnessCases() []conformance.Case {
	live := func(id, title, law string, run func(*history), needs ...string) conformance.Case {
		c := newCase("witness/"+id, title, law, func(h *history) {
			switch {
			case !h.known.feed.divided:
				run(h)
			case id == "same-events":
				dividedFeed(h)
			default:
				h.Unsupported("a second stream takes events from the first; see witness/same-events")
			}
		}, append([]string{hasWitness}, needs...)...)
		c.Waits = witnessWaits
		return c
	}
	resumed := func(id, title, law string, run func(*history), needs ...string) conformance.Case {
		return live(id, title, law, run, append([]string{hasIDs, hasReplay}, needs...)...)
	}
	return []conformance.Case{
		resumed("missed-events", "resuming with a recent id gives the missed events", lawResume, missedEvents),
		resumed("newest-id", "resuming at the newest event repeats nothing", lawResume, newestID),
		live("same-events", "three readers get the events that the witness gets", lawDelivery, sameEvents, hasFanOut),
		live("others-leave", "readers that leave cost the others no event", lawDelivery, othersLeave, hasFanOut),
		resumed("every-id", "each id gives the events after it", lawResume, everyID),
		resumed("during-a-replay", "no event falls between replay and live", lawResume, duringAReplay, hasLossless),
		resumed("long-replay", "the oldest id that is served gives all events after it", lawResume, longReplay, hasLossless),
		resumed("unknown-id", "what an id gets that was never issued", lawResume, unknownID),
		live("stalled-reader", "a reader that stops gets every event, a notice, or the end of its stream", lawGap, stalledReader, hasLossless),
		resumed("evicted-id", "an id that has left the replay buffer gets a notice", lawAnnounce, evictedFromFeed, hasLossless),
		resumed("restart", "an id from before a restart gets the missed events or a notice", lawAnnounce, feedAcrossRestart, hasLossless),
	}
}

// witnessWaits is the time for a feed that slows down, beyond the deadline of a case.
const witnessWaits = 20 * time.Second

// rounds counts to the usual number. The repeat that is to confirm a finding goes on for as long as it may, since the fault may be a race.
func (h *history) rounds(usual int) iter.Seq[int] {
	_, found := h.memory().sighted.Load(casecontext.CaseOf(h.Context()).ID)
	return func(yield func(int) bool) {
		for i := 0; (i < usual || found && time.Since(h.began) < h.allowance()) && yield(i); i++ {
		}
	}
}

// join opens streams that are owed all events from now on. It leaves out those that the server refuses.
func (w *witness) join(names ...string) (readers []*subscriber) {
	h := w.h
	w.catchUp()
	for _, name := range names {
		if limit := h.HTTP().Subscribers; limit > 0 && len(readers)+1 >= limit {
			break
		}
		s := h.open(name, "", "identity")
		s.until(h.Timing().Quiet, s.answered) // or the server might take them in another order
		readers = append(readers, s)
	}
	w.await(1)
	readers = slices.DeleteFunc(readers, func(s *subscriber) bool { return !w.requireLive(s) })
	if len(readers) == 0 {
		h.Unsupported("the server takes no further stream for now")
	}
	for _, s := range readers {
		w.learnRoutine(s)
		s.after = s.newest
	}
	return readers
}

// requireLive is follow for a stream that has to get new events for as long as it is open.
func (w *witness) requireLive(s *subscriber) bool {
	live := w.follow(s)
	switch {
	case live || s.ended() || s.Resp.Status >= 300 || w.notices(s).sure != nil:
	case !s.answered() && s.request.After == "":
		w.h.Unsupported("the server leaves a further stream unanswered, as it may at its limit")
	default:
		w.reportSilence(s)
	}
	return live
}

// judgeLive ends the case unless the readers have got what the witness has. It returns how many events they were owed.
func (w *witness) judgeLive(when string, readers ...*subscriber) (owed int) {
	h := w.h
	h.Step()
	follow := func() (differs bool) {
		for _, s := range readers {
			w.requireLive(s)
		}
		for _, s := range readers {
			want, got := s.compare()
			differs = differs || !slices.Equal(want, got)
		}
		return differs
	}
	if follow() {
		// A reader gets events of its own later than the witness, by as much as it has joined later.
		h.Sleep(h.Timing().Quiet + min(readers[0].asked.Sub(w.stream.asked), h.Timing().Reply))
		w.catchUp()
		follow()
	}
	for _, s := range readers {
		want, got := s.compare()
		owed += len(want)
		if lost := lacking(want, got); !slices.Equal(want, got) && (lost == nil || !w.mayBeTold(s, lost[0])) {
			w.reportLive(s, when, want, got)
		}
	}
	if e := w.skippedByWitness(readers); e != nil {
		w.requireLossless()
		w.losesLive = true
		w.report(readers[0], readers[0].newest, conformance.Break{
			Law: lawDelivery, Reason: inOrder, Symptom: eventdiff.When(eventdiff.Lost(), when),
			Expected: fmt.Sprintf("the event with the id %q, which %d other streams have got", e.LastID, len(readers)), Seen: "later events, on the oldest stream",
		})
	}
	return owed
}

// mayBeTold is accountsFor on a live stream, where any other event may be the notice if it stands in the place of event n.
func (w *witness) mayBeTold(s *subscriber, n int) bool {
	if i := slices.Index(s.Events, s.events[n-1]); i >= 0 && i+1 < len(s.Events) && w.isForeign(s.Events[i+1]) && !isKeepAlive(s.Events[i+1]) {
		return true
	}
	return w.accountsFor(s, n)
}

// skippedByWitness returns an event that several readers have got among recorded ones, and the witness has not.
func (w *witness) skippedByWitness(readers []*subscriber) *wire.Event {
	if !w.byID || len(readers) < 2 || w.h.HTTP().Lossy || w.notices(w.stream).sure != nil {
		return nil
	}
	counts := map[string]int{}
	for _, s := range readers {
		if lacking(s.compare()) != nil {
			return nil // it may have got that event in another form
		}
		from, to := slices.Index(s.Events, s.events[s.after]), slices.Index(s.Events, s.events[s.newest])
		for _, e := range s.Events[from+1 : max(from+1, to)] {
			if w.isForeign(e) || w.keys[w.key(e)] > 0 {
				continue
			}
			if counts[w.key(e)]++; counts[w.key(e)] == len(readers) {
				return e
			}
		}
	}
	return nil
}

// requireLossless ends the case if a gap on a live stream may be by design.
func (w *witness) requireLossless() {
	if trait := w.h.memory().replay.Load(); w.h.known.feed.ownTimers && (trait == nil || trait.lacking != "") {
		const why = "each stream is sent on a timer of its own, and may skip values as a ticker does"
		w.h.Note(feedNote, why)
		w.h.Unsupported(why)
	}
}

func (w *witness) reportLive(s *subscriber, when string, want, got []int) {
	h, symptom := w.h, s.difference(want, got)
	w.requireLossless()
	if !w.byID && symptom.Kind != conformance.SymptomMissing && slices.ContainsFunc(w.entries, func(e *entry) bool { return e.ambiguous }) {
		h.Unsupported("the events have no ids and their values repeat, so their order cannot be judged")
	}
	w.losesLive = true
	w.report(s, firstDifference(want, got), conformance.Break{
		Law: lawDelivery, Reason: inOrder, Expected: h.spans(want), Seen: h.spans(got), Symptom: eventdiff.When(symptom, when),
	})
}

const whenSeveral = "when several streams are open"

func sameEvents(h *history) {
	events := h.afford(6, 110, 3)
	w := h.watch()
	h.claim(repro.FeedSameEvents, "", 2*events)
	readers := w.join("a", "b", "c")
	for range h.rounds(1) {
		w.await(events)
		if w.judgeLive(whenSeveral, readers...) < leastCompared {
			h.Unsupported("too few events could be compared: the server has ended the streams, or the values repeat")
		}
	}
}

// othersLeave has readers leave between two that stay, since a server may skip or drop the neighbour of one that it removes.
func othersLeave(h *history) {
	const perRound = 5
	rounds := h.afford(2*perRound, 4*perRound, 8) / perRound
	w := h.watch()
	h.claim(repro.FeedSameEvents, "", 100)
	// The control: the same readers while nobody leaves.
	first := w.join("older")
	w.await(2)
	if w.losesLive {
		h.Unsupported("readers lose events even if nobody leaves; see witness/same-events")
	}
	w.judgeLive(whenSeveral, first...)
	for round := range h.rounds(rounds) {
		joined := w.join("leaves", "younger")
		if len(joined) < 2 {
			h.Unsupported("the server takes no four streams at a time")
		}
		if round%2 == 0 {
			joined[0].Conn.Reset()
		}
		joined[0].Close()
		w.await(3) // a server notices a closed stream only at its second write
		w.judgeLive("after another subscriber has disconnected", first[0], joined[1])
		joined[1].Close()
	}
}

func stalledReader(h *history) {
	size := h.known.feed.size
	if filling := fillsBuffers / size; filling > maxWitnessed/2 || h.known.perEvent*time.Duration(filling) > 10*time.Minute {
		h.Unsupported("events of %d bytes do not fill the socket buffers of a reader that stops; with http.publish or --publish, Assay sends larger ones", size)
	}
	most := min(stallTotal/size+h.HTTP().LimitsOrDefaults().Events, 3*stallTotal/size, maxWitnessed/2)
	events := h.afford(fillsBuffers/size, most, 1)
	w := h.watch()
	if w.losesLive {
		h.Unsupported("readers lose events even if they do not stop; see witness/same-events")
	}
	s := w.join("stalled")[0]
	s.hold()
	s.Monitor = nil
	w.await(events)
	last := h.last
	s.release()
	h.Step()
	s.reaches(last, h.Timing().Quiet)
	w.requireLive(s)
	observed, violation := s.queued(last)
	want, got := s.compare()
	switch lost := lacking(want, got); {
	case violation != nil:
		w.reportLive(s, whenItLags, want, got)
	case lost != nil && !w.mayBeTold(s, lost[0]) && !s.ended():
		w.requireLossless()
		h.noteDrops(s, observed)
		w.report(s, lost[0], conformance.Break{Law: lawGap, Reason: noSkipping, Expected: h.spans(want), Seen: h.spans(got), Symptom: droppedWhenFull})
	case lost == nil && s.newest >= last:
		h.Unsupported("all of %d unread events arrived, so no queue has overflowed; %s", len(want), goFurther)
	}
}
