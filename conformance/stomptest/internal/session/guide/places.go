package guide

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// places are the destinations of one play.
type places struct {
	byName   map[string]string
	all      []string // the queues first
	topics   []string
	reusable []string // by later sessions
}

func newPlaces(s *check.T, steps []Step, reuses bool) places {
	suffixes := map[string]string{}
	for _, st := range steps {
		if name := session.Destination(st); name != "" {
			suffixes[name] = session.LiteralOf(st.Frame.Value("destination"))
		}
	}
	rank := func(name string) int {
		return slices.Index([]string{session.Queue, scenario.NameNested, session.Topic}, scenario.KindOf(name))
	}
	_, nests := suffixes[scenario.NameNested]
	x := places{byName: map[string]string{}}
	for _, name := range slices.SortedFunc(maps.Keys(suffixes), func(a, b string) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a, b)) }) {
		fresh, isTopic := s.Queue, session.IsTopic(name) || !s.Has(traits.Queues)
		if isTopic {
			fresh = s.Topic
		}
		place := fresh()
		if outer := x.byName[session.Queue]; name == scenario.NameNested && outer != "" && s.MakesUpNames() {
			place = s.Suffixed(outer, "z")
		}
		if suffixes[name] != "" {
			place = s.Suffixed(place, suffixes[name])
		} else if reuses && !nests {
			place = cmp.Or(emptiedOf(s).take(isTopic, s.Timing().Close), place)
			x.reusable = append(x.reusable, place)
		}
		if x.byName[name], x.all = place, append(x.all, place); isTopic {
			x.topics = append(x.topics, place)
		}
	}
	return x
}

// of returns the destination of a step; empty if it has none.
func (x places) of(st Step) string { return x.byName[session.Destination(st)] }

// nameOf returns the session's name for a destination.
func (x places) nameOf(place string) string {
	for name, other := range x.byName {
		if other == place {
			return name
		}
	}
	return ""
}

// STOMP cannot delete a destination, and a broker that keeps tens of thousands runs out of memory. So most sessions of a campaign use
// those that earlier ones have left empty. What such a session finds counts only if it shows on new destinations too.

// emptied are the destinations that wait for another session, the oldest first.
type emptied struct {
	mu     sync.Mutex
	byKind map[bool][]restingDestination // true: topics
}

type emptiedKey struct{}

type restingDestination struct {
	name  string
	since time.Time
}

func emptiedOf(s *check.T) *emptied { return casecontext.Shared[emptied](s.Context(), emptiedKey{}) }

// take returns one whose consumers the broker has had the time to forget; empty if there is none.
func (e *emptied) take(topic bool, rest time.Duration) string {
	e.mu.Lock()
	defer e.mu.Unlock()
	waiting := e.byKind[topic]
	if len(waiting) == 0 || time.Since(waiting[0].since) < rest {
		return ""
	}
	e.byKind[topic] = waiting[1:]
	return waiting[0].name
}

func (e *emptied) put(topic bool, name string) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.byKind == nil {
		e.byKind = map[bool][]restingDestination{}
	}
	e.byKind[topic] = append(e.byKind[topic], restingDestination{name, time.Now()})
}

// GiveBack offers the destinations of a session to later ones, if it has come to its end and every message has arrived.
func (g *Guide) GiveBack() {
	// A doubtful frame may leave a subscription or a message behind that the book does not know.
	if !g.Ended || g.Judge.Doubted() {
		return
	}
	for _, place := range g.places.reusable {
		isTopic := g.Judge.IsTopic(place)
		if holds := g.Judge.MayHaveLost(place) || isTopic && g.s.Known.TopicsRetain || !isTopic && g.Judge.MayHold(place); !holds {
			emptiedOf(g.s).put(isTopic, place)
		}
	}
}
