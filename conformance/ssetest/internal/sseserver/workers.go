package sseserver

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/traffic"
)

const workersID = "deployment/workers"

// workersCase does not need hasPublish, which the probe takes away if it sees this fault.
func workersCase() conformance.Case {
	return newCase(workersID, "a stream gets events whichever worker took them", lawDelivery, inSteps(workers), hasEvents, hasFanOut, hasLossless)
}

func unshared(seen string) conformance.Break {
	s := loses(conformance.SymptomMissing, "events of other workers", "Sends each event to only some of its streams: workers or replicas may not share their events")
	s.Effect = "a client gets only what is published through the process that serves it; processes need a common broker, such as Redis"
	return conformance.Break{Law: lawDelivery, Reason: "every stream gets every event, whichever process serves it", Expected: "the same events on all streams", Seen: seen, Symptom: s}
}

const splitReason = "a stream gets only some of the events; workers may not share them"

// detectSplit reports whether the server's workers keep their events to themselves. Every case would fail on that, and slowly.
func (h *history) detectSplit(lone *subscriber) bool {
	if h.has(hasFanOut) && !h.HTTP().Lossy && lone.skips() {
		if seen := newHistory(h.T).findSplit(3); seen != "" {
			h.memory().split.Store(&seen)
		}
	}
	return h.memory().split.Load() != nil
}

func (h *history) probeWorkers(lone *subscriber, caps *conformance.Capabilities) bool {
	split := h.detectSplit(lone)
	if split {
		caps.Missing[hasPublish] = "eventbus/sse/" + workersID + ": " + splitReason
	}
	return split
}

// suspectWorkers is a control of lost events. The probe may have met only one worker, since the others start later or were idle.
func (h *history) suspectWorkers() {
	if h.memory().split.Load() == nil {
		h.control(inSteps(func(c *history) { c.detectSplit(c.subscribePlain("alone")) }))
	}
	if seen := h.memory().split.Load(); seen != nil && h.generated {
		h.keepSteps()
		h.reportSplit(*seen)
	}
	h.requireSharedEvents()
}

// suspectWorkersOfMarkers rules out that the markers of a campaign's round have all gone to another worker. A fixed case is repeated instead.
func (h *history) suspectWorkersOfMarkers() {
	once := strings.HasPrefix(casecontext.CaseOf(h.Context()).ID, onceGroup)
	if (h.generated || once) && !h.isControl && h.last > 0 && h.witness == nil {
		h.suspectWorkers()
	}
}

// Inconclusive ends the case as undecided, unless separate workers or the age of the server explain that.
func (h *history) Inconclusive(format string, args ...any) {
	h.suspectWorkersOfMarkers()
	if !h.attaches && h.timeLeft() > 3*h.Timing().Reply {
		h.suspectAge()
	}
	h.T.Inconclusive(format, args...)
}

func (h *history) requireSharedEvents() {
	if h.memory().split.Load() != nil {
		h.Blocked("eventbus/sse/"+workersID, splitReason)
	}
}

// skips reports whether a stream lacks any of a few dozen events.
func (s *subscriber) skips() bool {
	s.settle()
	s.h.fill(32, s.h.Timing().Quiet)
	s.reaches(s.h.last, s.h.Timing().Quiet)
	want, got := s.compare()
	return len(got) < len(want)
}

// findSplit looks for groups of streams that get the same events, and none of another group's. It describes two; empty if it finds none.
func (h *history) findSplit(rounds int) string {
	for range rounds {
		var streams []*subscriber
		for i := range 8 {
			s := h.open(fmt.Sprint("stream-", i+1), "", "identity")
			s.until(h.Timing().Quiet/20, s.answered) // one worker would accept all that come at once
			streams = append(streams, s)
		}
		h.fill(48, h.Timing().Reply/2)
		arrived := time.Now().Add(h.known.delay)
		for _, s := range streams {
			s.reaches(h.last, max(h.Timing().Quiet/10, time.Until(arrived)))
			s.Close()
		}
		if seen := split(streams); seen != "" {
			return seen
		}
	}
	return ""
}

// split compares only events that lie between two that each stream has brought, so that none is merely early or late.
func split(streams []*subscriber) string {
	streams = slices.DeleteFunc(streams, func(s *subscriber) bool { return len(s.got) == 0 })
	var groups [][]int
	for _, s := range streams {
		got := slices.DeleteFunc(slices.Clone(s.got), func(n int) bool {
			return slices.ContainsFunc(streams, func(other *subscriber) bool { return n < other.got[0] || n > other.newest })
		})
		if !slices.ContainsFunc(groups, func(group []int) bool { return slices.Equal(group, got) }) {
			groups = append(groups, got)
		}
	}
	all := slices.Sorted(slices.Values(slices.Concat(groups...)))
	if len(groups) < 2 || len(slices.Compact(slices.Clone(all))) < len(all) {
		return ""
	}
	return fmt.Sprintf("%d streams in %d groups with no event in common: one got %.50s, another %.50s", len(streams), len(groups), traffic.Spans(groups[0]), traffic.Spans(groups[1]))
}

func workers(h *history) {
	if !h.canPublish() {
		h.Unsupported(needsPublish)
	}
	rounds, known := 1, h.memory().split.Load() != nil
	if known {
		rounds = 6
	}
	seen := h.findSplit(rounds)
	switch served := slices.DeleteFunc(slices.Clone(h.subscribers), func(s *subscriber) bool { return s.newest == 0 }); {
	case seen == "" && known:
		h.Inconclusive("earlier streams had no event in common, as if workers did not share them, but that did not happen again")
	case seen == "" && len(served) < 2:
		h.Unsupported("events arrived on fewer than two streams")
	case seen == "":
		return
	case !known && !h.subscribePlain("alone").skips():
		h.Unsupported("streams take turns, and one alone gets every event; see delivery/every-subscriber")
	}
	h.reportSplit(seen)
}

// reportSplit gives the script the plainest steps that lose an event.
func (h *history) reportSplit(seen string) {
	h.record(repro.FeedSubscribe, "a", 0)
	h.record(repro.FeedPublish, "", 48)
	h.record(repro.FeedRead, "a", 0)
	h.claim(repro.FeedExact, "a", 0)
	h.Stopped(unshared(seen))
}
