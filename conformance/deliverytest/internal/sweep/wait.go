package sweep

import (
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// Only waiting tells a lost message from a late one, and a run that waits keeps others from being played. So a few runs of a case
// wait each kind of stall out. The others give up sooner, and count once those have confirmed it. If those recover instead, the
// others are played again.

// maxWaiters is how many runs of a case wait one kind of stall out.
const maxWaiters = 2

// stalls is what the runs of a case have learnt about waiting. The sweep's lock guards it.
type stalls struct {
	confirmed map[play.Stall]bool    // some run has waited it out
	patient   map[*play.Outcome]bool // those runs
	waiters   map[play.Stall]int
	allWait   bool
	leastWait time.Duration  // of a run that gives up early, where a lease may have to run out
	slowest   time.Duration  // recovery
	lastWait  time.Time      // when a run last waited in a stall
	recovered *play.Schedule // one that did
}

// longest keeps the longest of the durations that several cases add.
type longest struct {
	mu    sync.Mutex
	value time.Duration
}

func (l *longest) add(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.value = max(l.value, d)
}

func (l *longest) get() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.value
}

// A stallKey is a kind of stall in the cases of one link, or of one process.
type stallKey struct {
	group string
	stall play.Stall
}

// longWait returns how long a stall lasts before it is a defect.
func (w *sweep) longWait(stall play.Stall) time.Duration {
	if w.byRedelivery(stall) {
		return w.Redelivery + w.Patience
	}
	return play.LongWait * w.Patience
}

// byRedelivery reports whether that promise sets the long wait. It may shorten the wait for one message, and lengthen any: a message
// that is leased may hold up those behind it.
func (w *sweep) byRedelivery(stall play.Stall) bool {
	return w.Redelivery > 0 && (stall == play.Missing || stall == play.Idle || w.Redelivery+w.Patience > play.LongWait*w.Patience)
}

// proven reports whether a run of the case's group has stayed in a stall for the long wait, without which it is no defect.
func (w *sweep) proven(stall play.Stall) bool {
	_, ok := w.longStalls.Load(stallKey{w.group, stall})
	return ok
}

// A waiter decides how long one run waits.
type waiter struct {
	*sweep
	schedule play.Schedule
	holds    []play.Stall        // for which it is one of the few
	full     map[play.Stall]bool // its last wait of that kind was one that confirms
}

var stallAnomalies = map[play.Stall]deliverymodel.Anomaly{
	play.Unanswered: deliverymodel.Unanswered, play.Missing: deliverymodel.Lost, play.Idle: deliverymodel.Stranded,
	play.Silent: deliverymodel.Stuck, play.Unready: deliverymodel.Stuck, play.Disconnected: deliverymodel.Stuck, play.Refusing: deliverymodel.Stuck,
}

func (r *waiter) waits(stall play.Stall, waited time.Duration) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	short := min(max(r.timing.Reply, 3*r.slowest, r.leastWait), r.longWait(stall))
	r.full[stall] = false
	if stall != play.NoStall {
		r.lastWait = time.Now()
	}
	switch {
	case stall == play.NoStall:
		return waited < min(short, r.Patience)
	case r.confirmed[stall] || r.known(r.schedule, stallAnomalies[stall]):
		r.full[stall] = waited >= max(short, r.Patience)
		return waited < short
	case stall == play.Idle && r.proven(play.Missing) && !r.allWait:
		return waited < short // the message is most likely lost, which the next one will show
	case waited < r.Patience/3, stall >= play.Disconnected && waited < r.Patience:
		return true
	case stall == play.Refusing, stall == play.Disconnected && (r.recovered == nil || r.crash != "" || r.slow):
		r.full[stall] = true // it cannot become a fail
		return false
	case !r.hold(stall):
		return waited < short
	}
	limit := r.longWait(stall)
	if r.proven(stall) {
		// A target that loses some messages may deliver others late, as after a lease that another case has seen run out.
		limit = max(short, r.Patience, r.Redelivery+r.timing.Reply, min(3*r.recoveries.get(), limit))
	}
	r.full[stall] = waited >= limit
	return !r.full[stall]
}

func (r *waiter) hold(stall play.Stall) bool {
	if !slices.Contains(r.holds, stall) && (r.waiters[stall] < maxWaiters || r.allWait) {
		r.waiters[stall]++
		r.holds = append(r.holds, stall)
	}
	return slices.Contains(r.holds, stall)
}

// ended takes note of an outcome.
func (r *waiter) ended(o *play.Outcome) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, stall := range r.holds {
		r.waiters[stall]--
	}
	r.holds = nil
	defer clear(r.full)
	if o.Err != nil {
		return
	}
	r.slowest = max(r.slowest, o.Recovery)
	r.recoveries.add(o.Recovery)
	switch {
	case o.Stall != play.NoStall && r.full[o.Stall]:
		r.confirmed[o.Stall], r.patient[o] = true, true
		if o.Waited >= r.longWait(o.Stall) {
			r.longStalls.Store(stallKey{r.group, o.Stall}, true)
		}
	case o.Stall <= play.Missing && o.Broke:
		r.recovered = &r.schedule
	}
}

// unresolved reports whether a run gave up on a stall that no other has confirmed. It is called when all runs have ended.
func (w *sweep) unresolved(o *play.Outcome) bool {
	return o != nil && o.Err == nil && o.Stall != play.NoStall && !w.confirmed[o.Stall] && !w.known(o.Schedule, stallAnomalies[o.Stall])
}

// decide is playAll, after which the runs that gave up too soon are played again, and all wait.
func (w *sweep) decide(schedules []play.Schedule, going func() bool) []*play.Outcome {
	outcomes := w.playAll(schedules, going)
	var places []int
	var again []play.Schedule
	for i, o := range outcomes {
		if w.unresolved(o) {
			places, again = append(places, i), append(again, schedules[i])
		}
	}
	if again == nil || !w.going() {
		return outcomes
	}
	w.allWait = true
	for n, o := range w.playAll(again, w.budget()) {
		if first := outcomes[places[n]]; o != nil && !w.recorded(first) {
			outcomes[places[n]] = o
		}
	}
	return outcomes
}
