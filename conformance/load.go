package conformance

import (
	"context"
	"sync"
)

// manyConnections is the number from which one attempt of a case is a load on the target.
const manyConnections = 50

// load knows the cases that open many connections and are not settled yet. A slow target may answer anything late meanwhile, also at
// double the deadline, so no other case's wait is repeated beside them.
type load struct {
	mu    sync.Mutex
	cases map[string]chan struct{} // closed when the case is settled
}

func (l *load) add(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cases == nil {
		l.cases = map[string]chan struct{}{}
	}
	if l.cases[id] == nil {
		l.cases[id] = make(chan struct{})
	}
}

func (l *load) settled(id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if done := l.cases[id]; done != nil {
		close(done)
		delete(l.cases, id)
	}
}

func (l *load) has(id string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.cases[id] != nil
}

// await returns when no case is a load, or at once for a case that is one itself.
func (l *load) await(ctx context.Context, id string) {
	for other := l.other(id); other != nil && ctx.Err() == nil; other = l.other(id) {
		select {
		case <-other:
		case <-ctx.Done():
		}
	}
}

func (l *load) other(id string) <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.cases[id] == nil {
		for _, done := range l.cases {
			return done
		}
	}
	return nil
}
