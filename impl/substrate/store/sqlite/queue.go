package sqlite

import (
	"errors"

	"github.com/assay/assay/impl/substrate/store"
)

// A request is one write that waits for its transaction.
type request struct {
	peer  string
	batch *store.Batch              // if both batch and do are nil, the request only flushes the held batches
	do    func(t transaction) error // a write other than a batch
	err   error
	turn  chan bool // receives true if this caller must write the next group, false once its request is finished
}

// submit writes r by group commit: all waiting requests share one transaction, because the sync dominates the cost. One caller acts as
// leader, writes a group that includes its own request, and then hands over to the next waiting caller.
func (s *Store) submit(r *request) error {
	s.mu.Lock()
	s.waiting = append(s.waiting, r)
	if s.leading {
		r.turn = make(chan bool, 1)
		s.mu.Unlock()
		if lead := <-r.turn; !lead {
			return r.err
		}
		s.mu.Lock()
	}
	s.leading = true
	round := s.waiting
	s.waiting, s.writing = nil, round
	held := s.held.batches
	s.mu.Unlock()

	written := s.writeGroup(round, held)

	s.mu.Lock()
	s.writing = nil
	if written {
		s.held.drop(len(held))
	}
	if len(s.waiting) > 0 {
		s.waiting[0].turn <- true
	} else {
		s.leading = false
	}
	s.mu.Unlock()
	for _, other := range round {
		if other != r {
			other.turn <- false
		}
	}
	return r.err
}

// writeGroup writes the held batches and then the requests in one transaction. If that fails, each request is retried alone, so that one bad
// request does not fail the others. It reports whether the held batches were written.
func (s *Store) writeGroup(round []*request, held []held) bool {
	err := s.transact(held, round)
	if err == nil {
		return true
	}
	// A lock timeout or a read-only store affects every request alike, so separate retries would not help.
	if len(round) == 1 || errors.Is(kindOf(err), ErrLocked) || errors.Is(kindOf(err), ErrReadOnly) {
		for _, r := range round {
			r.err = err
		}
		return false
	}
	written := false
	for i := range round {
		if written {
			held = nil
		}
		round[i].err = s.transact(held, round[i:i+1])
		written = written || round[i].err == nil
	}
	return written
}

func (s *Store) transact(held []held, round []*request) error {
	t, err := s.begin()
	if err != nil {
		return err
	}
	for i := range held {
		if err := s.write(t, held[i].peer, held[i].batch); err != nil {
			t.rollback()
			return err
		}
	}
	for _, r := range round {
		if r.do != nil {
			err = r.do(t)
		} else if r.batch != nil {
			err = s.write(t, r.peer, r.batch)
		}
		if err != nil {
			t.rollback()
			return err
		}
	}
	if err := t.commit(); err != nil {
		t.rollback()
		return err
	}
	return nil
}
