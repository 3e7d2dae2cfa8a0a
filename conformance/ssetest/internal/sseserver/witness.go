package sseserver

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A witness is a stream that stays open and numbers the events that it gets. Other streams are judged against its record.
type witness struct {
	*record
	h      *history
	stream *subscriber
	first  int // the number of its first entry
	next   int // the first event of its stream that it has not looked at
}

// maxWitnessed is how many events of one stream are compared with a record.
const maxWitnessed = 50_000

// watch opens a witness, which numbers the events of the history from now on.
func (h *history) watch() *witness {
	h.witness, h.policy.Cites = nil, ""
	h.keepSteps()
	w := &witness{h: h, record: h.recordOfFeed()}
	if h.canPublish() {
		w.stream = h.subscribePlain("witness")
	} else {
		w.stream = h.open("witness", "", "identity")
		w.stream.until(h.Timing().Reply, w.stream.answered)
		w.stream.skipOpening()
	}
	w.first, w.next = len(w.entries)+1, len(w.stream.Events)
	w.learnRoutine(w.stream)
	h.witness, h.last = w, len(w.entries)
	return w
}

// recordOfFeed returns the record that the cases of a run share, so that the later ones know old ids. A session has events of its own.
func (h *history) recordOfFeed() *record {
	restarts, shared := casecontext.ServerOf(h.Context()).Restarts(), &h.memory().record
	if h.canPublish() {
		return newRecord(identity{byID: true, byData: true, idInData: h.HTTP().ID != ""}, restarts)
	}
	// A campaign would otherwise keep all that the feed sends in hours.
	const mostOctets = 128 << 20
	most := min(maxWitnessed, mostOctets/max(1, h.known.feed.size))
	if r := shared.Load(); r == nil || r.restarts != restarts || h.HTTP().Open.Given() || len(r.entries) > most {
		shared.Store(newRecord(h.known.feed.identity, restarts))
	}
	return shared.Load()
}

// skipOpening reads what a stream gets at its start, such as a history or a snapshot, until events come at the feed's own rate.
func (s *subscriber) skipOpening() {
	window := s.h.Profile().Timing().Quiet / 3
	for start := time.Now(); time.Since(start) < s.h.Timing().Reply; {
		before := len(s.Events)
		s.Read(window)
		if len(s.Events)-before <= 2+3*s.h.eventsWithin(window) {
			return
		}
	}
}

// learnRoutine notes the other events of a stream that has had no gap.
func (w *witness) learnRoutine(s *subscriber) {
	for _, e := range w.foreignEvents(s) {
		w.addRoutine(e)
	}
}

// read records what arrives until the deadline, or until the record has that many entries.
func (w *witness) read(entries int, deadline time.Time) {
	for more := true; more && len(w.entries) < entries; {
		more = w.stream.Pull(deadline)
		w.stream.requireFewEvents()
		for ; w.next < len(w.stream.Events); w.next++ {
			w.add(w.stream.Events[w.next], w.first)
		}
	}
	w.h.last = len(w.entries)
}

// catchUp records what has arrived.
func (w *witness) catchUp() { w.read(len(w.entries)+maxWitnessed, time.Now()) }

func (s *subscriber) requireFewEvents() {
	if len(s.Events) > maxWitnessed {
		s.h.Unsupported("stream %s has brought over %d events, which is more than Assay compares", s.Name, maxWitnessed)
	}
}

// await returns once so many further events have come. It causes them if the history has a source.
func (w *witness) await(count int) {
	h := w.h
	w.catchUp()
	target := h.last + count
	for i := 0; i < count && h.canPublish(); i++ {
		h.source.publish(h.encode(h.Unique(marker + "w")))
	}
	for h.last < target {
		if time.Since(h.began) > h.allowance()*2 {
			h.Unsupported("the feed has slowed down; %s", raiseCase(2*h.allowance()))
		}
		if !w.getsEvent(h.Timing().Reply + 3*h.known.feed.interval) {
			w.explainSilence()
		}
	}
}

func (w *witness) getsEvent(within time.Duration) bool {
	before := w.h.last
	w.read(before+1, time.Now().Add(within))
	return w.h.last > before
}

// explainSilence ends the case, unless the feed has only paused.
func (w *witness) explainSilence() {
	h := w.h
	if w.stream.ended() {
		w.requireAlive()
		h.Unsupported("the server has ended the stream of the witness, as it may: %s", w.stream.Resp.State())
	}
	if h.canPublish() {
		h.Unsupported("not every published event has reached the witness with an id")
	}
	// The control: a feed that has paused keeps a new stream waiting too.
	control := h.open("control", "", "identity")
	defer control.Close()
	control.until(h.Timing().Reply, control.answered)
	control.skipOpening()
	opening, heard := len(control.Events), len(w.stream.Events)
	goesOn := func() bool {
		return len(slices.DeleteFunc(slices.Clone(control.Events[opening:]), w.isForeign)) > fewEvents
	}
	for start := time.Now(); time.Since(start) < h.allowance()/4 && !w.stream.ended() && h.Context().Err() == nil; {
		served := control.until(0, goesOn) || control.Pull(time.Now()) && goesOn()
		if w.getsEvent(h.Timing().Quiet) {
			return
		}
		if served && !slices.ContainsFunc(w.stream.Events[heard:], w.isOfFeed) && w.notices(w.stream).sure == nil {
			w.reportSilence(w.stream)
		}
	}
	w.requireAlive()
	h.Unsupported("the feed has brought no new event for %v", time.Since(w.stream.lastEventAt()).Round(time.Second))
}

func (s *subscriber) lastEventAt() time.Time {
	if len(s.Events) == 0 {
		return s.asked
	}
	return s.Events[len(s.Events)-1].At
}

// requireAlive leaves a death to the runner. A process closes its streams a moment before its port.
func (w *witness) requireAlive() {
	w.h.Sleep(w.h.Timing().Quiet)
	alive(w.h.T)
}

func (w *witness) numbers(e *wire.Event) []int {
	if n := w.number(e); n > 0 {
		return []int{n}
	}
	return nil
}

// match numbers the events of a stream anew, since it may have got some before the witness did.
func (w *witness) match(s *subscriber) {
	events, resumed := s.Events[:s.Next], s.request.After != ""
	numbers, found := make([]int, len(events)), map[int]bool{}
	for i, e := range events {
		numbers[i] = w.number(e)
		found[numbers[i]] = true
	}
	s.got, s.events, s.newest, s.counted = nil, map[int]*wire.Event{}, 0, w.h.last
	var unknown []*wire.Event
	for i, e := range events {
		n := numbers[i]
		if n == 0 && resumed {
			if like := w.resembled(e); like > s.after && !found[like] {
				n, found[like] = like, true
			}
		}
		if n == 0 {
			if s.after > 0 && s.newest >= s.after && !resumed && !w.isForeign(e) && w.keys[w.key(e)] == 0 {
				unknown = append(unknown, e)
			}
			continue
		}
		for _, other := range unknown {
			w.types[other.Kind()].private = true
		}
		unknown = nil
		entry := w.entry(n)
		entry.confirmed = true
		entry.kind.live = entry.kind.live || n > s.published
		entry.kind.replayed = entry.kind.replayed || resumed && n <= s.published
		if s.events[n] == nil {
			s.events[n] = e
		}
		s.arrived(n)
		s.newest = max(s.newest, n)
	}
}

// excuses reports whether event n says nothing about a stream, whether it has come or not.
func (w *witness) excuses(s *subscriber, n int) bool {
	e, resumed := w.entry(n), s.request.After != ""
	switch {
	case e.ambiguous, e.sharesID && resumed:
		return true
	case s.events[n] != nil:
		return false
	case e.kind.private && !e.confirmed:
		return true
	case resumed && n <= s.published:
		return !e.kind.replayed
	}
	return !e.kind.live
}

// foreignEvents returns those of a stream that are not the feed's.
func (w *witness) foreignEvents(s *subscriber) []*wire.Event {
	matched := map[*wire.Event]bool{}
	for _, e := range s.events {
		matched[e] = true
	}
	return slices.DeleteFunc(slices.Clone(s.Events), func(e *wire.Event) bool { return matched[e] || !w.isForeign(e) })
}

// notices are the first events of a stream that may announce a gap. Streams without a gap get events of the unsure one's type too.
type notices struct{ sure, unsure *wire.Event }

func (w *witness) notices(s *subscriber) (found notices) {
	for _, e := range slices.Backward(w.foreignEvents(s)) {
		switch {
		case w.h.isNamedNotice(e):
			found.sure = e
		case isKeepAlive(e) && e.Kind() == "message", keepAlive.MatchString(e.Kind()), w.usual[e.Kind()+"\n"+e.Data()]:
		case !w.routine[e.Kind()]:
			found.sure = e
		case !w.h.promisesNotice():
			found.unsure = e
		}
	}
	return found
}

// accountsFor reports whether a stream that lacks event n has been told of a gap, or has got the event inside another. It ends the case
// if the stream may have got the event in a form that the witness does not know.
func (w *witness) accountsFor(s *subscriber, n int) bool {
	if w.notices(s).sure != nil || slices.ContainsFunc(w.foreignEvents(s), func(e *wire.Event) bool { return w.holds(e, n) }) {
		return true
	}
	if w.hasStandIn(s, n) {
		w.h.Unsupported("stream %s has other ids and data than the witness where it lacks an event, so the two cannot be compared", s.Name)
	}
	return false
}

// hasStandIn reports whether a stream has an unknown event of the feed in the place of event n. That happens where an id describes all
// that one stream has got so far, as in a database with several shards.
func (w *witness) hasStandIn(s *subscriber, n int) bool {
	numbers := map[*wire.Event]int{}
	for number, e := range s.events {
		numbers[e] = number
	}
	// A replay that the witness has seen whole should have no unknown event at all.
	anywhere := s.request.After != "" && s.after >= w.first && !w.entry(n).kind.private
	unknown := false
	for _, e := range s.Events {
		switch number := max(numbers[e], w.number(e)); {
		case number == 0:
			unknown = unknown || !w.isForeign(e) && w.keys[w.key(e)] == 0 && !w.missedByWitness(e)
		case unknown && (anywhere || number > n):
			return true
		case number > n && !anywhere:
			return false
		default:
			unknown = false
		}
	}
	return false
}

// follow reads a stream up to an event that is newer than its request, which shows that earlier ones are lost and not late. It reports
// whether one came; if not, the server has refused or ended the stream.
func (w *witness) follow(s *subscriber) (live bool) {
	h := w.h
	s.until(h.Timing().Quiet, s.answered)
	if s.Resp.Status >= 300 {
		s.Read(h.Timing().Quiet)
		return false
	}
	live = h.last > s.published && s.reaches(h.last, h.Timing().Quiet/10) || s.sync()
	w.match(s)
	if live || s.ended() {
		return live
	}
	// A replay may be slow, and a stream that is served by another process may get events of its own.
	if last := s.lastEventAt(); time.Since(last) < h.Timing().Reply && s.hasEvent() && !w.isForeign(s.Events[len(s.Events)-1]) {
		h.Unsupported("stream %s gets other events than the witness, as when each of several workers has a feed of its own", s.Name)
	}
	return false
}

// reportSilence ends the case over an open stream that gets none of the events which another gets.
func (w *witness) reportSilence(s *subscriber) {
	w.report(s, s.newest+1, conformance.Break{
		Law: lawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "new events", Seen: "none; response " + s.Resp.State(),
		Timed: true, Symptom: s.silence(),
	})
}

// spans writes the numbers of events for a report. Those of a witness mean nothing to a reader, who knows the ids.
func (h *history) spans(numbers []int) string {
	const most = 6
	w := h.witness
	if w == nil || !w.byID || len(numbers) == 0 {
		return traffic.Spans(numbers)
	}
	var parts []string
	for i := 0; i < len(numbers) && len(parts) < most; i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		part := fmt.Sprintf("%q", w.entry(numbers[first]).LastID)
		if i > first {
			part += fmt.Sprintf(" to %q", w.entry(numbers[i]).LastID)
		}
		if parts = append(parts, part); len(parts) == most && i+1 < len(numbers) {
			parts = append(parts, "…")
		}
	}
	return "ids " + strings.Join(parts, ", ")
}
