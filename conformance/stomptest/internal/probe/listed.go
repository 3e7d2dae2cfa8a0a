package probe

import (
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

type listWorkedKey struct{}

// useListed empties the destinations that the profile lists, which shows that they work, and gives the probe all of them.
func useListed(s *wire.Client) {
	given := s.Section().Destinations
	if given == nil {
		return
	}
	// A probe is repeated after a stall, and then meets the destinations that its first attempt has used up.
	worked := casecontext.Shared[atomic.Bool](s.Context(), listWorkedKey{})
	list(s, given)
	if !worked.Load() {
		requireDrained(s)
		worked.Store(true)
	}
	if working := stillWorking(s, given); len(working.Queues)+len(working.Topics) >= 2 {
		list(s, working)
		requireDrained(s)
		s.Known.Note("destinations", "%d queues and %d topics that the profile lists, drained between cases", len(working.Queues), len(working.Topics))
	} else {
		s.Known.NoneLeft = true
	}
}

// stillWorking leaves out each kind of which a destination has not outlasted its subscribers. Every case would meet it dead, and blame
// what it is about.
func stillWorking(s *wire.Client, given *traits.Destinations) *traits.Destinations {
	working := *given
	s.Known.Stopped = FindStoppages(s, [2][]string{traits.QueueKind: given.Queues, traits.TopicKind: given.Topics}, &traits.AfterDrain).Found
	for _, x := range s.Known.Stopped {
		s.Known.Note("destinations", "%s stops working after its last subscriber has left, so no case uses the listed %s", x.Name, x.Kind)
		s.Known.Absent[[]string{traits.QueueKind: traits.Queues, traits.TopicKind: traits.Topics}[x.Kind]] = "the listed " + x.Kind.String() + " stop working"
		if x.Kind == traits.QueueKind {
			working.Queues = nil
		} else {
			working.Topics = nil
		}
	}
	return &working
}

func list(s *wire.Client, given *traits.Destinations) {
	l := place.NewListed(given, s.Timing().Quiet)
	s.Listed, s.Lease = l, &place.Lease{Pool: place.NewPool(l.All), Lacks: func(traits.PlaceKind) {}}
	s.Known.Listed = slices.Concat(given.Queues, given.Topics)
	for k, option := range []string{traits.QueueKind: traits.Queues, traits.TopicKind: traits.Topics} {
		if l.Size[k] == 0 && s.Known.Absent[option] == "" {
			s.Known.Absent[option] = fmt.Sprintf("the profile leaves cases none: list more under destinations.%s", traits.PlaceKind(k))
		}
	}
	s.Known.NoQueueNames = l.Size[traits.QueueKind] == 0
}

func requireDrained(s *wire.Client) {
	for some := range slices.Chunk(s.Listed.WithSink(), wire.DrainAtOnce) {
		s.Drain(some)
		for _, d := range some {
			if !d.Empty {
				s.Inconclusive("destinations.%s of the profile lists %s, which does not work: %s", d.Kind, d.Name, d.Problem)
			}
		}
	}
}
