package probe

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// The fastest feed that a witness follows, in events and in octets a second.
const (
	maxEventRate = 2000
	maxOctetRate = 4 << 20
)

// FeedNote is the key of the note on a feed that makes its own events.
const FeedNote = "feed"

// probeWitness finds out whether two streams share one sequence of events.
func probeWitness(f *feed.Feed, first *feed.Reader, began time.Time, caps *conformance.Capabilities) {
	lacks := func(format string, args ...any) {
		caps.Absent[feed.HasWitness] = fmt.Sprintf(format, args...)
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: FeedNote, Value: caps.Absent[feed.HasWitness]})
	}
	cannotTry := func(format string, args ...any) {
		lacks(format, args...)
		caps.Untried = append(caps.Untried, feed.HasWitness)
	}
	quiet := f.Profile().Timing().Quiet
	first.SkipOpening()
	opening, watchedSince := len(first.Events), time.Now()
	lead := AwaitBatches(first, opening, judge.LeadBatches, quiet, began)
	if place := judge.PlaceOfIDBlocks(first.Events, first.Blocks.BareIDs, opening); place != wire.InEvent && f.Known.IDPlace == wire.InEvent && f.HTTP().ID == "" {
		first.Close()
		f.Known.IDPlace = place
		probeWitness(f, reopen(f), began, caps)
		return
	}
	var second *feed.Reader
	var compared []time.Time
	var alone int // the events of the first stream before the second
	if len(lead) >= judge.LeadBatches {
		// Halfway between two batches, a timer that starts with the stream is most unlike a timer of the feed.
		f.Sleep(time.Until(lead[len(lead)-1].Add(judge.MedianGap(lead) / 2)))
		second = f.Request("probe-second", "", "identity")
		defer second.Close()
		second.Until(f.Timing().Reply, second.Answered)
		first.Read(0)
		alone = len(first.Events)
		compared = AwaitBatches(first, alone, judge.MostCompared, quiet, began)
		second.Read(0)
	}
	if len(lead) >= judge.LeadBatches && !first.Ended() {
		f.Known.Sign = feed.OwnEvent
	}
	if times := slices.Concat(lead, compared); f.Known.Sign == feed.OwnEvent && len(compared) < judge.LeastCompared {
		f.Outage().Begin(times[len(times)-1])
	}
	events := slices.DeleteFunc(slices.Clone(first.Events[opening:]), func(e *wire.Event) bool { return !feed.Identity{}.IsOfFeed(e) && !e.HasID() })
	switch {
	case first.Ended() && (second == nil || len(compared) < judge.LeastCompared):
		if second != nil && f.HTTP().Stream.Body == "" && !second.Ended() && first.Resp.Status < 300 {
			f.RequireSurvival()
			lacks("the first stream ended when a second was opened")
			return
		}
		caps.Pointless[feed.HasWitness] = "the stream ends by itself"
		return
	case second != nil && second.Ended() && len(second.Events) < judge.LeastCompared:
		f.RequireSurvival()
		lacks("a second stream is not served beside the first: %s", second.Answer())
		return
	case len(events) == 0:
		cannotTry("no further event came for %v; if the feed is slow, set deadlines.case to twenty times its interval", time.Since(watchedSince).Round(time.Second))
		return
	}
	f.Known.PerEvent = time.Since(watchedSince) / time.Duration(len(events))
	f.Known.Own.Size = feed.Octets(events) / len(events)
	switch perSecond := f.EventsWithin(time.Second); {
	case second != nil && judge.DivisionOf(first.Record(), second.Record(), opening, alone) != judge.Undivided:
		f.Known.Own.Divided, f.Known.Own.Interval = true, judge.MedianGap(lead)
	case len(compared) < judge.LeastCompared:
		needed := max(2*f.Allowance(), 2*(judge.LeadBatches+judge.LeastCompared)*f.Known.PerEvent)
		cannotTry("with %s, the feed is too slow or too irregular to compare two streams in time; %s", feed.Rate(f.Known.PerEvent), feed.RaiseCase(needed))
	case perSecond > maxEventRate || perSecond*f.Known.Own.Size > maxOctetRate:
		cannotTry("%s, of %d bytes each, is more than Assay compares", feed.Rate(f.Known.PerEvent), f.Known.Own.Size)
	case findIdentity(f, first, second, events):
		f.Known.Own.Interval = judge.MedianGap(slices.Concat(lead, compared))
		noteFeed(f, events, caps)
	case len(compared) < judge.MostCompared && time.Since(compared[len(compared)-1]) > f.Timing().Reply+3*judge.MedianGap(lead):
		cannotTry("the feed has stopped while two streams were compared")
	default:
		lacks("each stream gets values of its own, or values that repeat, so streams cannot be compared")
	}
}

// AwaitBatches reads until the events from an index on have come in so many batches, over at least that span. It gives up on a feed
// that is too slow for the time of the probe.
func AwaitBatches(s *feed.Reader, from, count int, span time.Duration, began time.Time) (times []time.Time) {
	start, limit := time.Now(), began.Add(s.Feed.Allowance())
	patience := s.Feed.Allowance() / (judge.LeadBatches + judge.LeastCompared)
	for last := start; len(s.Events) < feed.MaxWitnessed; {
		if times = judge.BatchTimes(s.Events[from:]); len(times) > 0 {
			last = times[len(times)-1]
		}
		enough := len(times) >= count || len(times) >= judge.LeastCompared && time.Since(start) > s.Feed.Profile().Timing().Reply
		if enough && time.Since(start) >= span || time.Now().After(limit) || !s.Pull(last.Add(patience)) {
			break
		}
	}
	return judge.BatchTimes(s.Events[from:])
}

// findIdentity looks for the fields by which the second stream has the events of the first. A server that starts the same sequence anew
// for each stream has them too, but later by the time between the two requests.
func findIdentity(f *feed.Feed, first, second *feed.Reader, events []*wire.Event) bool {
	later := slices.DeleteFunc(slices.Clone(events), func(e *wire.Event) bool { return e.At.Before(second.Asked) })
	offset := second.Asked.Sub(first.Asked)
	second.Read(min(offset/2, f.Timing().Quiet))
	for _, i := range []feed.Identity{{ByID: true, ByData: true}, {ByID: true}, {ByData: true}} {
		i.IDInData = f.HTTP().ID != ""
		arrivals, ids := map[string]time.Time{}, map[string]bool{}
		for _, e := range second.Events {
			arrivals[i.Key(e)] = e.At
		}
		var skews []time.Duration
		keys, candidates := map[string]bool{}, 0
		for _, e := range later {
			if !i.IsOfFeed(e) {
				continue
			}
			candidates++
			if at, has := arrivals[i.Key(e)]; has && !keys[i.Key(e)] && at.Sub(e.At).Abs() < offset/2 {
				skews = append(skews, at.Sub(e.At).Abs())
			}
			keys[i.Key(e)], ids[i.OwnID(e)] = true, true
		}
		// A third is enough, since a stream may lack events by a fault.
		distinct := 4*len(keys) >= 3*candidates && (!i.ByID || len(ids) >= judge.LeastCompared)
		if distinct && len(skews) >= judge.LeastCompared && 3*len(skews) >= candidates {
			f.Known.Own.Identity, f.Known.Own.OwnTimers = i, judge.Median(skews) > judge.MedianGap(judge.BatchTimes(events))/8
			return true
		}
	}
	return false
}

// noteFeed tells the report and the cases of a feed whose streams share their events.
func noteFeed(f *feed.Feed, events []*wire.Event, caps *conformance.Capabilities) {
	f.Memory().Log.Store(nil)
	r := f.LogOfFeed()
	for _, e := range events {
		r.Add(e, 1)
	}
	caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: FeedNote, Value: feed.Rate(f.Known.PerEvent) + ", shared by the streams"})
	caps.Caveat = "The feed was judged by its own events. To test texts, large events and slow readers, Assay needs http.publish in a --profile, or --publish."
	caps.Settings = map[string]string{SettingFeed: feed.Rate(f.Known.PerEvent)}
	if !r.ByID {
		caps.Absent[feed.HasIDs] = "events have no ids that all streams share"
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: feed.HasReplay, Value: caps.Absent[feed.HasIDs]})
	}
}
