package place

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A Count is a number of destinations of each kind.
type Count [2]int

// An Existing is a destination that the profile lists. Only its holder touches it.
type Existing struct {
	Name     string
	Kind     traits.PlaceKind
	Empty    bool         // drained, and not used since
	Problem  string       // why the latest drain failed
	Failures atomic.Int32 // drains in a row that failed although the target opened sessions
	// unsettled are messages that earlier holders sent and may have left, with the ids under which they were delivered.
	unsettled map[record.MessageKey][]string
}

// retired reports whether d is given up: somebody else consumes from it, for example.
func (d *Existing) retired() bool { return d.Failures.Load() >= 2 }

// A Pool lends existing destinations. A borrower gets all that it asks for at once and never waits for more, so none can deadlock.
type Pool struct {
	turn longlock.Mutex // held by the borrower that is next, so that small loans do not starve a large one

	mu       sync.Mutex
	returned *sync.Cond
	free     [2][]*Existing // the longest unused first
	lent     Count
	needs    map[string]Count // by the title of a case: what it has turned out to need
}

func NewPool(all []*Existing) *Pool {
	p := &Pool{needs: map[string]Count{}}
	p.returned = sync.NewCond(&p.mu)
	for _, d := range all {
		p.free[d.Kind] = append(p.free[d.Kind], d)
	}
	return p
}

// Lend waits for what a case is known to need, or for all of a kind if there are fewer.
func (p *Pool) Lend(title string, atLeast Count) (loan []*Existing) {
	p.mu.Lock()
	want := p.needs[title]
	p.mu.Unlock()
	want = (Count{max(want[0], atLeast[0]), max(want[1], atLeast[1])})
	if want == (Count{}) {
		return nil
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	p.mu.Lock()
	defer p.mu.Unlock()
	lacks := func(k traits.PlaceKind) bool { return len(p.free[k]) < want[k] && p.lent[k] > 0 }
	for lacks(traits.QueueKind) || lacks(traits.TopicKind) {
		p.returned.Wait()
	}
	for k, free := range p.free {
		n := min(want[k], len(free))
		loan, p.free[k] = append(loan, free[:n]...), free[n:]
		p.lent[k] += n
	}
	return loan
}

// GiveBack ends a loan.
func (p *Pool) GiveBack(loan []*Existing) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range loan {
		p.lent[d.Kind]--
		if !d.retired() {
			p.free[d.Kind] = append(p.free[d.Kind], d)
		}
	}
	p.returned.Broadcast()
}

// NeedsMore records that a loan had too few of a kind, and reports whether the next can be larger.
func (p *Pool) NeedsMore(title string, k traits.PlaceKind, loan []*Existing) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	had := len(slices.DeleteFunc(slices.Clone(loan), func(d *Existing) bool { return d.Kind != k || d.retired() }))
	need := p.needs[title]
	need[k] = max(need[k], had+1)
	if had >= 4 { // it takes them in a loop
		need[k] = max(need[k], 4*had)
	}
	p.needs[title] = need
	return had < len(p.free[k])+p.lent[k]
}

// take removes a destination without waiting; nil if there is none of that kind.
func (p *Pool) take(k traits.PlaceKind) *Existing {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.free[k]) == 0 {
		return nil
	}
	d := p.free[k][0]
	p.free[k] = p.free[k][1:]
	return d
}

// Put undoes take.
func (p *Pool) Put(d *Existing) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.free[d.Kind] = append(p.free[d.Kind], d)
}
