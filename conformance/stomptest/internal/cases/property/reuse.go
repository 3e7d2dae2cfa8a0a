package property

import (
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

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

// freshEvery is how often a session gets new destinations all the same, since a broker may treat those differently.
const freshEvery = 8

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

// giveBack offers the destinations of a dialogue to later ones, if it has come to its end and every message has arrived.
func (d *dialogue) giveBack() {
	b := d.judge.book
	for _, name := range d.reusable {
		holds := d.judge.mayLose[name] || b.isTopic(name) && d.s.Known.TopicsRetain
		for key, p := range b.posts {
			holds = holds || p.dest == name && !b.isTopic(name) && p.fate != postStaged && p.fate < postAborted && b.deliveries(key) == 0
		}
		if d.ended && !holds {
			emptiedOf(d.s).put(b.isTopic(name), name)
		}
	}
}
