package wire

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
)

// listed are the existing destinations of a run. They replace generated ones.
type listed struct {
	*pool
	all   []*existing // without the sink
	sink  *existing   // shared by all cases, for frames whose delivery nobody looks at
	size  count       // of all
	quiet time.Duration
}

func newListed(d *Destinations, quiet time.Duration) *listed {
	l := &listed{quiet: quiet}
	for k, names := range [][]string{queueKind: d.Queues, topicKind: d.Topics} {
		for _, name := range names {
			l.all = append(l.all, &existing{name: name, kind: kind(k), unsettled: map[messageKey][]string{}})
		}
	}
	// The last is a topic if there is any, so that messages do not pile up in it.
	l.all, l.sink = l.all[:len(l.all)-1], l.all[len(l.all)-1]
	for _, d := range l.all {
		l.size[d.kind]++
	}
	l.pool = newPool(l.all)
	return l
}

func (l *listed) withSink() []*existing { return append(slices.Clip(l.all), l.sink) }

// A lease is the destinations that one run of a case, or of a trial, has to itself. It lends those that are unused to its trials.
type lease struct {
	*pool
	used      []*existing
	leftovers leftovers
	lacks     func(kind) // told that the holder, or a trial of it, has too few
}

type leaseKey struct{}

// Share runs a case with existing destinations of its own, if the profile lists any. What a case needs shows only as it runs, and a
// wait in the middle would eat its deadlines. So one that has too few is dropped and started again with more.
func Share(ctx context.Context, caps conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
	known, _ := caps.State.(*Behaviour)
	if known == nil || known.listed == nil {
		return start(ctx, c.Run)
	}
	if known.noneLeft && c.ID != StoppageCase {
		return start(ctx, func(_ context.Context, t *conformance.T) {
			t.Blocked(StoppageCase, "the destinations that the profile lists stop working; list some that outlast their subscribers")
		})
	}
	from := known.listed.pool
	outer, _ := ctx.Value(leaseKey{}).(*lease)
	if outer != nil {
		from = outer.pool
	}
	var atLeast count
	if c.Lasts > 0 { // too long to start again
		atLeast = known.listed.size
	}
	for {
		loan := from.lend(c.Title, atLeast)
		if slices.ContainsFunc(loan, func(d *existing) bool { return !d.empty }) {
			start(ctx, func(_ context.Context, t *conformance.T) { NewT(t).drain(loan) })
		}
		l := &lease{pool: newPool(loan)}
		var again atomic.Bool
		running, drop := context.WithCancel(context.WithValue(ctx, leaseKey{}, l))
		l.lacks = func(k kind) {
			if from.needsMore(c.Title, k, loan) {
				again.Store(true)
				drop()
			} else if outer != nil {
				outer.lacks(k)
			}
		}
		res := start(running, c.Run)
		drop()
		stale := l.leftovers.close(l.used)
		from.giveBack(loan)
		if again.Load() && ctx.Err() == nil {
			continue
		}
		if stale != "" && res.Verdict != conformance.NotRun {
			res.Verdict, res.Findings = conformance.Inconclusive, nil
			res.Reason = "a message of an earlier case arrived at " + stale + " after it was drained; list more destinations, or raise deadlines.quiet"
		}
		return res
	}
}

// borrow returns a listed destination that is empty and the case's alone.
func (s *T) borrow(k kind) string {
	all := s.Known.listed
	if s.lease == nil {
		return all.sink.name // the check that the target is alive, which must not wait for a case
	}
	d := s.lease.take(k)
	if d == nil {
		s.lease.lacks(k)
		if i := slices.IndexFunc(all.all, func(d *existing) bool { return d.kind == k && d.retired() }); i >= 0 {
			s.Inconclusive("too few %s are left: %s could not be drained twice; %s", k, all.all[i].name, s.whoConsumes())
		}
		s.NotSetUp("the case needs more %s than the %d that it can have: list more under destinations.%s in the profile", k, all.size[k], k)
	}
	s.lease.used = append(s.lease.used, d)
	if !d.empty {
		s.Inconclusive("%s could not be drained: %s", d.name, d.problem)
	}
	d.empty = false
	return d.name
}

// Recycle says that the case has closed the connections that used its destinations so far, so that listed ones can serve it again.
func (s *T) Recycle() {
	if s.lease == nil {
		return
	}
	var done, kept []*existing
	for _, d := range s.lease.used {
		if s.markers != nil && s.markers.destination == d.name {
			kept = append(kept, d)
		} else {
			done = append(done, d)
		}
	}
	s.lease.leftovers.close(done)
	s.lease.used = kept
	s.drain(done)
	for _, d := range done {
		s.lease.put(d)
	}
}

type listWorkedKey struct{}

// useListed empties the destinations that the profile lists, which shows that they work, and gives the probe all of them.
func (s *T) useListed() {
	given := s.Section().Destinations
	if given == nil {
		return
	}
	// A probe is repeated after a stall, and then meets the destinations that its first attempt has used up.
	worked := casecontext.Shared[atomic.Bool](s.Context(), listWorkedKey{})
	s.list(given)
	if !worked.Load() {
		s.requireDrained()
		worked.Store(true)
	}
	if working := s.stillWorking(given); len(working.Queues)+len(working.Topics) >= 2 {
		s.list(working)
		s.requireDrained()
		s.Known.note("destinations", "%d queues and %d topics that the profile lists, drained between cases", len(working.Queues), len(working.Topics))
	} else {
		s.Known.noneLeft = true
	}
}

// stillWorking leaves out each kind of which a destination has not outlasted its subscribers. Every case would meet it dead, and blame
// what it is about.
func (s *T) stillWorking(given *Destinations) *Destinations {
	working := *given
	s.Known.stopped, _ = s.findStoppages([2][]string{queueKind: given.Queues, topicKind: given.Topics}, &afterDrain)
	for _, x := range s.Known.stopped {
		s.Known.note("destinations", "%s stops working after its last subscriber has left, so no case uses the listed %s", x.name, x.kind)
		s.Known.absent[[]string{queueKind: Queues, topicKind: Topics}[x.kind]] = "the listed " + x.kind.String() + " stop working"
		if x.kind == queueKind {
			working.Queues = nil
		} else {
			working.Topics = nil
		}
	}
	return &working
}

func (s *T) list(given *Destinations) {
	l := newListed(given, s.Timing().Quiet)
	s.Known.listed, s.lease = l, &lease{pool: newPool(l.all), lacks: func(kind) {}}
	for k, option := range []string{queueKind: Queues, topicKind: Topics} {
		if l.size[k] == 0 && s.Known.absent[option] == "" {
			s.Known.absent[option] = fmt.Sprintf("the profile leaves cases none: list more under destinations.%s", kind(k))
		}
	}
	s.Known.noQueueNames = l.size[queueKind] == 0
}

func (s *T) requireDrained() {
	for some := range slices.Chunk(s.Known.listed.withSink(), drainAtOnce) {
		s.drain(some)
		for _, d := range some {
			if !d.empty {
				s.Inconclusive("destinations.%s of the profile lists %s, which does not work: %s", d.kind, d.name, d.problem)
			}
		}
	}
}
