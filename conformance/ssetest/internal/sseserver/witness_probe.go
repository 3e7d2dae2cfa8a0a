package sseserver

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// feedTraits are what the probe has learnt of a feed that makes its own events.
type feedTraits struct {
	identity
	interval time.Duration // from one batch of events to the next
	size     int           // octets of an event
	// ownTimers says that two streams get an event at different times. Each may then sample the latest value, and skip others.
	ownTimers bool
	// divided says that the first stream has lost events to the second.
	divided bool
}

// The fastest feed that a witness follows, in events and in octets a second.
const (
	maxEventRate = 2000
	maxOctetRate = 4 << 20
)

// The batches of events that the probe waits for: before it opens a second stream, and at least and at most while it compares the two.
const leadBatches, leastCompared, mostCompared = 3, 3, 8

const feedNote = "feed"

// probeWitness finds out whether two streams share one sequence of events.
func (h *history) probeWitness(first *subscriber, caps *conformance.Capabilities) {
	lacks := func(format string, args ...any) {
		caps.Absent[hasWitness] = fmt.Sprintf(format, args...)
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: feedNote, Value: caps.Absent[hasWitness]})
	}
	began, quiet := time.Now(), h.Profile().Timing().Quiet
	first.skipOpening()
	opening, watchedSince := len(first.Events), time.Now()
	lead := first.awaitBatches(opening, leadBatches, quiet, began)
	var second *subscriber
	var compared []time.Time
	var alone int // the events of the first stream before the second
	if len(lead) >= leadBatches {
		// Halfway between two batches, a timer that starts with the stream is most unlike a timer of the feed.
		h.Sleep(time.Until(lead[len(lead)-1].Add(medianGap(lead) / 2)))
		second = h.open("probe-second", "", "identity")
		defer second.Close()
		second.until(h.Timing().Reply, second.answered)
		first.Read(0)
		alone = len(first.Events)
		compared = first.awaitBatches(alone, mostCompared, quiet, began)
		second.Read(0)
	}
	events := slices.DeleteFunc(slices.Clone(first.Events[opening:]), func(e *wire.Event) bool { return !identity{}.isOfFeed(e) && len(e.IDLines) == 0 })
	switch {
	case first.ended() && (second == nil || len(compared) < leastCompared):
		if second != nil && h.HTTP().Stream.Body == "" && !second.ended() && first.Resp.Status < 300 {
			lacks("the first stream ended when a second was opened")
			return
		}
		caps.Pointless[hasWitness] = "the stream ends by itself"
		return
	case second != nil && second.ended() && len(second.Events) < leastCompared:
		lacks("a second stream is not served beside the first: %s", second.Answer())
		return
	case len(events) == 0:
		lacks("no further event came for %v; if the feed is slow, set deadlines.case to twenty times its interval", time.Since(watchedSince).Round(time.Second))
		return
	}
	h.known.perEvent = time.Since(watchedSince) / time.Duration(len(events))
	h.known.feed.size = octets(events) / len(events)
	switch perSecond := h.eventsWithin(time.Second); {
	case second != nil && divisionOf(first, second, opening, alone) != undivided:
		h.known.feed.divided, h.known.feed.interval = true, medianGap(lead)
	case len(compared) < leastCompared:
		needed := max(2*h.allowance(), 2*(leadBatches+leastCompared)*h.known.perEvent)
		lacks("with %s, the feed is too slow or too irregular to compare two streams in time; %s", rate(h.known.perEvent), raiseCase(needed))
	case perSecond > maxEventRate || perSecond*h.known.feed.size > maxOctetRate:
		lacks("%s, of %d bytes each, is more than Assay compares", rate(h.known.perEvent), h.known.feed.size)
	case !h.findIdentity(first, second, events):
		lacks("each stream gets values of its own, or values that repeat, so streams cannot be compared")
	default:
		h.known.feed.interval = medianGap(slices.Concat(lead, compared))
		h.noteFeed(events, caps)
	}
}

// awaitBatches reads until the events from an index on have come in so many batches, over at least that span. It gives up on a feed
// that is too slow for the time of the probe.
func (s *subscriber) awaitBatches(from, count int, span time.Duration, began time.Time) (times []time.Time) {
	start, limit := time.Now(), began.Add(s.h.allowance())
	patience := s.h.allowance() / (leadBatches + leastCompared)
	for last := start; len(s.Events) < maxWitnessed; {
		if times = batchTimes(s.Events[from:]); len(times) > 0 {
			last = times[len(times)-1]
		}
		enough := len(times) >= count || len(times) >= leastCompared && time.Since(start) > s.h.Profile().Timing().Reply
		if enough && time.Since(start) >= span || time.Now().After(limit) || !s.Pull(last.Add(patience)) {
			break
		}
	}
	return batchTimes(s.Events[from:])
}

// batchTimes returns when events of the feed have arrived, with one time for those that came together.
func batchTimes(events []*wire.Event) (times []time.Time) {
	const together = 5 * time.Millisecond
	for _, e := range events {
		if (len(times) == 0 || e.At.Sub(times[len(times)-1]) > together) && (len(e.IDLines) > 0 && !isControl(e) || identity{}.isOfFeed(e)) {
			times = append(times, e.At)
		}
	}
	return times
}

func medianGap(times []time.Time) time.Duration {
	var gaps []time.Duration
	for i := 1; i < len(times); i++ {
		gaps = append(gaps, times[i].Sub(times[i-1]))
	}
	return median(gaps)
}

func median(all []time.Duration) time.Duration { return slices.Sorted(slices.Values(all))[len(all)/2] }

// findIdentity looks for the fields by which the second stream has the events of the first. A server that starts the same sequence anew
// for each stream has them too, but later by the time between the two requests.
func (h *history) findIdentity(first, second *subscriber, events []*wire.Event) bool {
	later := slices.DeleteFunc(slices.Clone(events), func(e *wire.Event) bool { return e.At.Before(second.asked) })
	offset := second.asked.Sub(first.asked)
	second.Read(min(offset/2, h.Timing().Quiet))
	for _, i := range []identity{{byID: true, byData: true}, {byID: true}, {byData: true}} {
		i.idInData = h.HTTP().ID != ""
		arrivals, ids := map[string]time.Time{}, map[string]bool{}
		for _, e := range second.Events {
			arrivals[i.key(e)] = e.At
		}
		var skews []time.Duration
		keys, candidates := map[string]bool{}, 0
		for _, e := range later {
			if !i.isOfFeed(e) {
				continue
			}
			candidates++
			if at, has := arrivals[i.key(e)]; has && !keys[i.key(e)] && at.Sub(e.At).Abs() < offset/2 {
				skews = append(skews, at.Sub(e.At).Abs())
			}
			keys[i.key(e)], ids[i.ownID(e)] = true, true
		}
		// A third is enough, since a stream may lack events by a fault.
		distinct := 4*len(keys) >= 3*candidates && (!i.byID || len(ids) >= leastCompared)
		if distinct && len(skews) >= leastCompared && 3*len(skews) >= candidates {
			h.known.feed.identity, h.known.feed.ownTimers = i, median(skews) > medianGap(batchTimes(events))/8
			return true
		}
	}
	return false
}

// noteFeed tells the report and the cases of a feed whose streams share their events.
func (h *history) noteFeed(events []*wire.Event, caps *conformance.Capabilities) {
	h.memory().record.Store(nil)
	r := h.recordOfFeed()
	for _, e := range events {
		r.add(e, 1)
	}
	caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: feedNote, Value: rate(h.known.perEvent) + ", the same on every stream"})
	caps.Caveat = "The feed was judged by its own events. To test texts, large events and slow readers, Assay needs http.publish in a --profile, or --publish."
	caps.Settings = map[string]string{SettingFeed: rate(h.known.perEvent)}
	if !r.byID {
		caps.Absent[hasIDs] = "events have no ids that all streams share"
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: hasReplay, Value: caps.Absent[hasIDs]})
	}
}
