package session

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// DeploymentCases are about replicas and users.
func DeploymentCases() []conformance.Case {
	return []conformance.Case{
		check.NewCase("deployment/replicas", "what is published on one replica is read and resumed on another", judge.LawDelivery, inSteps(replicas), feed.HasPublish, feed.HasReplicas),
		check.NewCase("deployment/two-users", "neither of two users gets the other's events", judge.LawPrivate, inSteps(twoUsers), feed.HasPublish, feed.HasOther),
	}
}

// at sends further requests to a replica; empty: to the target.
func (t *session) at(origin string) {
	t.Replica = origin
	t.Trace.Add(repro.FeedStep{Do: repro.FeedReplica, Text: cmp.Or(origin, repro.FeedTarget)})
}

func replicas(t *session) {
	defer func() { t.Replica = "" }()
	resumes := basic.ResumesPlainly(t.T) && t.Known.Depth >= 8
	for _, replica := range t.HTTP().Replicas {
		if !t.MayContact(replica) {
			t.Unsupported("the replica %s is on another host, which would get the target's credentials: pass --allow-remote if it is yours", replica)
		}
		t.crossOver("", replica, resumes)
		t.crossOver(replica, "", resumes)
	}
}

// crossOver publishes at one origin, and reads and resumes at another.
func (t *session) crossOver(from, to string, resumes bool) {
	t.at(to)
	far := t.join("b")
	t.at(from)
	var near *feed.Reader
	if t.Has(feed.HasFanOut) {
		near = t.join("a")
	}
	t.burst(2)
	t.AddStep(repro.FeedRead, "b", 0)
	t.Claim(repro.FeedExact, "b", 0)
	// Its own replica's events have reached it, which is the control.
	if !far.Reaches(t.Last, t.Timing().Reply) && !far.Ended() && !slices.ContainsFunc(far.Got, func(n int) bool { return n > t.Last-2 }) {
		b := judge.Unshared(fmt.Sprintf("nothing at %s of what was published at %s", cmp.Or(to, repro.FeedTarget), cmp.Or(from, repro.FeedTarget)))
		b.Timed = true
		t.Stopped(b)
	}
	// Replicas need not agree on the order of what was published at different ones.
	far.Settle()
	if near == nil {
		t.catchUp("b")
		t.part("b", false)
		return
	}
	near.Settle()
	at := near.Cursor(near.Newest)
	t.part("a", false)
	t.burst(2)
	t.catchUp("b") // after this the replica has what the reader has missed
	t.part("b", false)
	if resumes {
		t.at(to)
		t.resumeElsewhere(at)
	}
}

func (t *session) resumeElsewhere(at feed.Cursor) {
	s, _ := t.reconnect("a", at)
	if !s.Complete() && t.AwaitNotice(s) == nil && !s.Refused() && !s.EndsBeforeGap() {
		t.RequireComparableIDs()
		t.Claim(repro.FeedNotice, "a", 0)
		b := conformance.Break{
			Law: judge.LawResume, Reason: "a client that comes back to another replica gets what it missed, or is told of the gap",
			Expected: fmt.Sprint("events from ", at.N+1), Seen: s.String(), Timed: s.Newest <= s.Published,
			Symptom: judge.InItsWords(t.CursorName(), judge.Loses(conformance.SymptomMissing, "replay on a replica", "Skips events without notice when Last-Event-ID is from another replica")),
		}
		t.Stopped(b)
	}
	t.part("a", false)
}
