package application

import (
	"context"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A board is where the runs on several brokers tell each other how far they are with one recording.
type board struct{ seats []*seat }

// A seat belongs to one broker.
type seat struct {
	// origin is set if the broker calls itself as the one did on which the recording was made. It plays the controls of the others.
	origin promise[*conformance.T]
	// holds says whether the whole recording has held on it, and trusted is the part that has.
	holds   promise[bool]
	trusted promise[*scenario.Scenario]
	done    promise[bool]
}

func newBoard(brokers int) *board {
	b := &board{}
	for range brokers {
		b.seats = append(b.seats, &seat{newPromise[*conformance.T](), newPromise[bool](), newPromise[*scenario.Scenario](), newPromise[bool]()})
	}
	return b
}

// leave settles what a run has left open, so that no other waits for it.
func (s *seat) leave() {
	s.origin.keep(nil)
	s.holds.keep(false)
	s.trusted.keep(nil)
	s.done.keep(true)
}

// A promise is a value that is set once.
type promise[V any] struct {
	once  *sync.Once
	kept  chan struct{}
	value *V
}

func newPromise[V any]() promise[V] { return promise[V]{new(sync.Once), make(chan struct{}), new(V)} }

func (p promise[V]) keep(value V) {
	p.once.Do(func() {
		*p.value = value
		close(p.kept)
	})
}

// await returns the zero value if ctx ends first.
func (p promise[V]) await(ctx context.Context) (value V) {
	select {
	case <-p.kept:
		return *p.value
	case <-ctx.Done():
		return value
	}
}

// origins returns the seats of the other brokers that may be the original one.
func (b *board) origins(ctx context.Context, own *seat) (all []*seat) {
	for _, s := range b.seats {
		if s != own && s.origin.await(ctx) != nil {
			all = append(all, s)
		}
	}
	return all
}
