package wire

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/longlock"
)

// A kind of destination.
type kind int

const (
	queueKind kind = iota
	topicKind
)

func (k kind) String() string { return [...]string{"queues", "topics"}[k] }

// A count is a number of destinations of each kind.
type count [2]int

// An existing is a destination that the profile lists. Only its holder touches it.
type existing struct {
	name     string
	kind     kind
	empty    bool         // drained, and not used since
	problem  string       // why the latest drain failed
	failures atomic.Int32 // drains in a row that failed although the target opened sessions
	// unsettled are messages that earlier holders sent and may have left, with the ids under which they were delivered.
	unsettled map[messageKey][]string
}

// retired reports whether d is given up: somebody else consumes from it, for example.
func (d *existing) retired() bool { return d.failures.Load() >= 2 }

// A pool lends existing destinations. A borrower gets all that it asks for at once and never waits for more, so none can deadlock.
type pool struct {
	turn longlock.Mutex // held by the borrower that is next, so that small loans do not starve a large one

	mu       sync.Mutex
	returned *sync.Cond
	free     [2][]*existing // the longest unused first
	lent     count
	needs    map[string]count // by the title of a case: what it has turned out to need
}

func newPool(all []*existing) *pool {
	p := &pool{needs: map[string]count{}}
	p.returned = sync.NewCond(&p.mu)
	for _, d := range all {
		p.free[d.kind] = append(p.free[d.kind], d)
	}
	return p
}

// lend waits for what a case is known to need, or for all of a kind if there are fewer.
func (p *pool) lend(title string, atLeast count) (loan []*existing) {
	p.mu.Lock()
	want := p.needs[title]
	p.mu.Unlock()
	want = (count{max(want[0], atLeast[0]), max(want[1], atLeast[1])})
	if want == (count{}) {
		return nil
	}
	p.turn.Lock()
	defer p.turn.Unlock()
	p.mu.Lock()
	defer p.mu.Unlock()
	lacks := func(k kind) bool { return len(p.free[k]) < want[k] && p.lent[k] > 0 }
	for lacks(queueKind) || lacks(topicKind) {
		p.returned.Wait()
	}
	for k, free := range p.free {
		n := min(want[k], len(free))
		loan, p.free[k] = append(loan, free[:n]...), free[n:]
		p.lent[k] += n
	}
	return loan
}

// giveBack ends a loan.
func (p *pool) giveBack(loan []*existing) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range loan {
		p.lent[d.kind]--
		if !d.retired() {
			p.free[d.kind] = append(p.free[d.kind], d)
		}
	}
	p.returned.Broadcast()
}

// needsMore records that a loan had too few of a kind, and reports whether the next can be larger.
func (p *pool) needsMore(title string, k kind, loan []*existing) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	had := len(slices.DeleteFunc(slices.Clone(loan), func(d *existing) bool { return d.kind != k || d.retired() }))
	need := p.needs[title]
	need[k] = max(need[k], had+1)
	if had >= 4 { // it takes them in a loop
		need[k] = max(need[k], 4*had)
	}
	p.needs[title] = need
	return had < len(p.free[k])+p.lent[k]
}

// take removes a destination without waiting; nil if there is none of that kind.
func (p *pool) take(k kind) *existing {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.free[k]) == 0 {
		return nil
	}
	d := p.free[k][0]
	p.free[k] = p.free[k][1:]
	return d
}

// put undoes take.
func (p *pool) put(d *existing) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.free[d.kind] = append(p.free[d.kind], d)
}
