package place

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// WhoConsumes says why messages may miss a drain.
func (s *Names) WhoConsumes() string {
	if s.Known.OverlooksResets {
		return "the target goes on giving them to a consumer whose connection was reset"
	}
	return "does it exist, and does nobody else consume from it?"
}

// Listed are the existing destinations of a run. They replace generated ones.
type Listed struct {
	*Pool
	All   []*Existing // without the sink
	Sink  *Existing   // shared by all cases, for frames whose delivery nobody looks at
	Size  Count       // of all
	Quiet time.Duration
}

func NewListed(d *traits.Destinations, quiet time.Duration) *Listed {
	l := &Listed{Quiet: quiet}
	for k, names := range [][]string{traits.QueueKind: d.Queues, traits.TopicKind: d.Topics} {
		for _, name := range names {
			l.All = append(l.All, &Existing{Name: name, Kind: traits.PlaceKind(k), unsettled: map[record.MessageKey][]string{}})
		}
	}
	// The last is a topic if there is any, so that messages do not pile up in it.
	l.All, l.Sink = l.All[:len(l.All)-1], l.All[len(l.All)-1]
	for _, d := range l.All {
		l.Size[d.Kind]++
	}
	l.Pool = NewPool(l.All)
	return l
}

func (l *Listed) WithSink() []*Existing { return append(slices.Clip(l.All), l.Sink) }

// A Lease is the destinations that one run of a case, or of a trial, has to itself. It lends those that are unused to its trials.
type Lease struct {
	*Pool
	Used      []*Existing
	Leftovers leftovers
	Lacks     func(traits.PlaceKind) // told that the holder, or a trial of it, has too few
}

type leaseKey struct{}

// WithLease returns the context of a case that has a lease.
func WithLease(ctx context.Context, l *Lease) context.Context {
	return context.WithValue(ctx, leaseKey{}, l)
}

// LeaseOf returns that of the case of a context; nil if it has none.
func LeaseOf(ctx context.Context) *Lease {
	l, _ := ctx.Value(leaseKey{}).(*Lease)
	return l
}

// borrow returns a listed destination that is empty and the case's alone.
func (s *Names) borrow(k traits.PlaceKind) string {
	all := s.Listed
	if s.Lease == nil {
		return all.Sink.Name // the check that the target is alive, which must not wait for a case
	}
	d := s.Lease.take(k)
	if d == nil {
		s.Lease.Lacks(k)
		if i := slices.IndexFunc(all.All, func(d *Existing) bool { return d.Kind == k && d.retired() }); i >= 0 {
			s.Inconclusive("too few %s are left: %s could not be drained twice; %s", k, all.All[i].Name, s.WhoConsumes())
		}
		s.NotSetUp("the case needs more %s than the %d that it can have: list more under destinations.%s in the profile", k, all.Size[k], k)
	}
	s.Lease.Used = append(s.Lease.Used, d)
	if !d.Empty {
		s.Inconclusive("%s could not be drained: %s", d.Name, d.Problem)
	}
	d.Empty = false
	return d.Name
}

// NotSetUp ends the case as unsupported for a reason that says nothing of the broker.
func (s *Names) NotSetUp(format string, args ...any) {
	s.Note(result.NoteNotSetUp, "the settings of this run rule the case out")
	s.Unsupported(format, args...)
}
