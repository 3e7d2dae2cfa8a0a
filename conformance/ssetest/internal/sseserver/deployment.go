package sseserver

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
)

func deploymentCases() []conformance.Case {
	return []conformance.Case{
		newCase("deployment/replicas", "what is published on one replica is read and resumed on another", lawDelivery, inSteps(replicas), hasPublish, hasReplicas),
		newCase("deployment/two-users", "neither of two users gets the other's events", lawPrivate, inSteps(twoUsers), hasPublish, hasOther),
	}
}

// at sends further requests to a replica; empty: to the target.
func (h *history) at(origin string) {
	h.Replica = origin
	h.trace.add(repro.FeedStep{Do: repro.FeedReplica, Text: cmp.Or(origin, repro.FeedTarget)})
}

func replicas(h *history) {
	defer func() { h.Replica = "" }()
	resumes := h.resumesPlainly() && h.known.depth >= 8
	for _, replica := range h.HTTP().Replicas {
		if !h.MayContact(replica) {
			h.Unsupported("the replica %s is on another host, which would get the target's credentials: pass --allow-remote if it is yours", replica)
		}
		h.crossOver("", replica, resumes)
		h.crossOver(replica, "", resumes)
	}
}

// crossOver publishes at one origin, and reads and resumes at another.
func (h *history) crossOver(from, to string, resumes bool) {
	h.at(to)
	far := h.join("b")
	h.at(from)
	var near *subscriber
	if h.has(hasFanOut) {
		near = h.join("a")
	}
	h.burst(2)
	h.record(repro.FeedRead, "b", 0)
	h.claim(repro.FeedExact, "b", 0)
	// Its own replica's events have reached it, which is the control.
	if !far.reaches(h.last, h.Timing().Reply) && !far.ended() && !slices.ContainsFunc(far.got, func(n int) bool { return n > h.last-2 }) {
		b := unshared(fmt.Sprintf("nothing at %s of what was published at %s", cmp.Or(to, repro.FeedTarget), cmp.Or(from, repro.FeedTarget)))
		b.Timed = true
		h.Stopped(b)
	}
	// Replicas need not agree on the order of what was published at different ones.
	far.settle()
	if near == nil {
		h.catchUp("b")
		h.part("b", false)
		return
	}
	near.settle()
	at := near.cursor(near.newest)
	h.part("a", false)
	h.burst(2)
	h.catchUp("b") // after this the replica has what the reader has missed
	h.part("b", false)
	if resumes {
		h.at(to)
		h.resumeElsewhere(at)
	}
}

func (h *history) resumeElsewhere(at cursor) {
	s, _ := h.reconnect("a", at)
	if !s.complete() && h.awaitNotice(s) == nil && !s.ended() {
		h.requireComparableIDs()
		h.claim(repro.FeedNotice, "a", 0)
		b := conformance.Break{
			Law: lawResume, Reason: "a client that comes back to another replica gets what it missed, or is told of the gap",
			Expected: fmt.Sprint("events from ", at.n+1), Seen: s.String(), Timed: s.newest <= s.published,
			Symptom: h.inItsWords(loses(conformance.SymptomMissing, "replay on a replica", "Skips events without notice when Last-Event-ID is from another replica")),
		}
		h.Stopped(b)
	}
	h.part("a", false)
}
