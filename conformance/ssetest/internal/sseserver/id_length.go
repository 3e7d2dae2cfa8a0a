package sseserver

import (
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

func idLengthCase() conformance.Case {
	return newCase("session/longer-id", "a replay goes on where ids grow longer", lawResume, inSteps(longerID), hasPublish, hasIDs, hasReplay, hasLossless)
}

// textualIDs is the finding that a server compares ids as text. Each further digit takes ten times as many events, so the case repeats its
// experiment at once, and a later attempt of the same run reports what it found.
type textualIDs struct {
	finding conformance.Break
	trace   trace
}

// untilLonger returns after how many events an id that ends in a decimal counter grows longer.
func untilLonger(id string) float64 {
	digits := id[len(strings.TrimRight(id, "0123456789")):]
	n, _ := strconv.ParseFloat(digits, 64) // no digits count as 0
	return math.Pow10(len(digits)) - n
}

var longNumber = regexp.MustCompile(`\d{9,}`)

// isTime reports whether an id has the present time in it, counted from 1970 in seconds or a fraction of them.
func isTime(id string) bool {
	return slices.ContainsFunc(longNumber.FindAllString(id, -1), func(digits string) bool {
		n, _ := strconv.ParseFloat(digits, 64) // they are digits
		return slices.ContainsFunc([]float64{1, 1e3, 1e6, 1e9}, func(perSecond float64) bool {
			return math.Abs(n/perSecond-float64(time.Now().Unix())) < (24 * time.Hour).Seconds()
		})
	})
}

func longerID(h *history) {
	known := &h.memory().textualIDs
	if found := known.Load(); found != nil {
		h.trace = new(found.trace)
		h.Stopped(found.finding)
	}
	if h.memory().longerIDsHeld.Load() {
		// The next longer id is ten times as many events away, so a repeat only shows that the server still delivers.
		h.leave()
		return
	}
	short, long := h.lengthenIDs()
	h.burst(1)
	h.part("a", false)
	var found textualIDs
	for range 2 {
		s, _ := h.reconnect("b", short)
		if s.complete() {
			h.memory().longerIDsHeld.Store(true)
			return
		}
		if s.busy() || s.newest <= s.published && !s.ended() && s.reaches(s.published, h.patience()) {
			h.Unsupported("the server was too busy to resume a stream just when its ids grew longer")
		}
		if found.finding.Law == "" {
			found = textualIDs{trace: *h.trace, finding: conformance.Break{
				Law: lawResume, Reason: "a resumed stream brings the missed events whose ids are longer than its own",
				Expected: fmt.Sprintf("after the id %q, event %d with the id %q", short.event.LastID, long.n, long.event.LastID), Seen: s.String(),
				Symptom: h.inItsWords(loses(conformance.SymptomMissing, "longer ids", "Does not replay events whose ids are longer than Last-Event-ID, as if it compared them as text")),
			}}
		}
		h.part("b", false)
		// The control: as many events are replayed where the ids have one length. Between the two tries it also rules out one long pause.
		missed, at := h.missed, h.leave()
		h.burst(missed)
		if s, _ := h.reconnect("b", at); !s.complete() {
			h.Unsupported("%d missed events are not replayed in full whatever their ids", missed)
		}
		h.part("b", false)
	}
	known.Store(&found)
	h.trace = new(found.trace)
	h.Stopped(found.finding)
}

// lengthenIDs publishes until an id is longer than the one before, and returns both.
func (h *history) lengthenIDs() (short, long cursor) {
	const otherCounters = 256 // events, for ids that count in another base
	s := h.join("a")
	budget, reach := otherCounters, 5*h.HTTP().LimitsOrDefaults().Events
	// Each of these events is awaited before the next is published.
	each := max(h.known.perEvent, h.known.delay)
	switch id := s.events[s.newest].LastID; {
	case isTime(id) && strings.HasSuffix(id, "-0"), isTime(id) && untilLonger(id) > float64(reach):
		h.Unsupported("the ids are times, which keep their length")
	case untilLonger(id) <= float64(reach):
		budget += int(untilLonger(id))
		h.needTime(int(untilLonger(id)), each, slowestRepeat*h.allowance())
	default:
		h.needTime(budget, each, h.allowance())
	}
	h.record(repro.FeedLengthen, s.Name, 0)
	for range budget {
		short = s.cursor(s.newest)
		h.publish(1)
		if !s.reaches(h.last, h.Timing().Reply) || h.timeLeft() < 0 {
			break
		}
		if long = s.cursor(s.newest); len(long.event.LastID) > len(short.event.LastID) {
			return short, long
		}
	}
	h.unreached(h.last, budget, "the ids kept their length for %d events; a counter grows soonest on a server that has just started", h.last)
	return short, long
}

// idLengthsDiffer reports whether the streams of the history have had ids of several lengths.
func (h *history) idLengthsDiffer() bool {
	var events []*wire.Event
	for _, s := range h.subscribers {
		events = slices.AppendSeq(events, maps.Values(s.events))
	}
	events = slices.AppendSeq(events, maps.Values(h.seen))
	return slices.ContainsFunc(events, func(e *wire.Event) bool { return len(e.LastID) != len(events[0].LastID) })
}

// idsMislead reports whether a wrong replay may be one more sign that ids are compared as text.
func (h *history) idsMislead() bool {
	return h.resumes && h.memory().textualIDs.Load() != nil && h.idLengthsDiffer()
}

func (h *history) requireComparableIDs() {
	if h.idsMislead() {
		h.Unsupported("the ids grew longer during the case, which session/longer-id has shown to break a replay")
	}
}
