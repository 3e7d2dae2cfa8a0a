package parts

import (
	"errors"
	"fmt"
	"runtime/metrics"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

// A Local plays sequences on parts in this process. Each runs on a goroutine of its own, which is abandoned if it hangs, and in a
// synctest bubble if time or idleness matters. A Local is not safe for concurrent use.
type Local struct {
	Contract
	// New makes a part. hasClock says that it takes the call Advance. A part without a size answers Size with an error.
	New func(testing.TB) (in Instance, hasClock bool, err error)
	// KeepsParts says that no part of a bubble is ever collected. Its finalizer would run outside the bubble, and Go ends a process that
	// uses a channel or a timer of a bubble from there.
	KeepsParts bool

	// Goroutines is how many goroutines subscriber queues run for one subscriber. Each may hold an event.
	Goroutines int

	bubble, networked bool
	// onMutexes says that the part's goroutines wait on mutexes, for which synctest.Wait would wait for ever.
	onMutexes bool
	spinning  int // abandoned goroutines that still use a processor

	// These are set in a process that a [Supervisor] has started.
	supervised bool
	admit      func([]Step) bool // is asked before each sequence; one that it refuses counts as ending the process
	journal    func(progress)
}

// Limits bound one sequence in real time.
type Limits struct {
	Deadline time.Time     // after which no call begins
	Patience time.Duration // after which a call counts as hanging
	// Traced says that the sequence is expected to end its process, so that a [Supervisor] follows each of its calls.
	Traced bool
}

// ErrOnMutexes ends a sequence in which virtual time cannot pass.
var ErrOnMutexes = errors.New("goroutines of the part wait on a mutex, which keeps the clock of testing/synctest from moving")

// ErrSlowIO ends a sequence with a call that may only be waiting for a slow server.
var ErrSlowIO = errors.New("a call waited too long for I/O")

var (
	errStopped   = errors.New("the test was stopped from within the part")
	errNeverIdle = errors.New("the part does not become idle: one of its goroutines keeps running, or waits for I/O or for something made outside the factory")
	errFactory   = errors.New("the factory does not return")
)

// Play plays a sequence on a new part.
func (l *Local) Play(t *testing.T, steps []Step, limits Limits) Outcome {
	return confirmed(func(control bool) Outcome {
		limits.Deadline = limits.Deadline.Add(l.Sleeps(steps))
		began := time.Now()
		_, out := l.run(t, steps, limits, purpose{control: control})
		f, took := out.Failure, time.Since(began)
		if f == nil || f.ID != Grows.ID || !f.doubtful {
			return out
		}
		if growsAtRest(took) {
			return Outcome{Calls: out.Calls, Undecided: &Doubt{Seen: "the process grows without the part too, as beside a parallel test"}}
		}
		// The growth has to come again, and a flood may have taken most of the check's time.
		limits.Deadline = limits.Deadline.Add(2 * took)
		return out
	})
}

// Spinning reports whether so many hanging calls use a processor that no more should be provoked.
func (l *Local) Spinning() bool { return l.spinning >= 3 }

// A purpose says whether a run is that of Prepare, or a control.
type purpose struct{ first, control bool }

func (l *Local) start(t *testing.T, steps []Step, p purpose) *localRun {
	r := &localRun{Local: *l, first: p.first, done: make(chan struct{})}
	r.session = &session{Contract: l.Contract, target: r, steps: steps, control: p.control, journal: l.journal}
	go r.main(t)
	return r
}

func (l *Local) run(t *testing.T, steps []Step, limits Limits, p purpose) (*localRun, Outcome) {
	if time.Now().After(limits.Deadline) {
		return nil, Outcome{Undecided: ErrTooSlow}
	}
	if !l.admits(steps) {
		return nil, Outcome{Failure: &Failure{Violation: partlaw.Violation{Fault: Exits}}}
	}
	r := l.start(t, steps, p)
	out := l.watch(r, limits)
	r.late.Store(true)
	if errors.Is(out.Undecided, ErrOnMutexes) && l.Role == Queues && !l.onMutexes {
		l.onMutexes = true
		return l.run(t, steps, limits, p)
	}
	return r, out
}

func (l *Local) admits(steps []Step) bool { return l.admit == nil || l.admit(steps) }

// tick is the watchdog's unit. It counts ticks and not time, so that a process which stood still accuses nobody.
const tick = 10 * time.Millisecond

func (l *Local) watch(r *localRun, limits Limits) Outcome {
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	var (
		last  int64
		stuck time.Duration
		heap  uint64
	)
	for {
		select {
		case <-r.done:
			return *r.outcome.Load()
		case <-ticker.C:
		}
		if time.Now().After(limits.Deadline) {
			r.late.Store(true)
		}
		now, phase := r.progress.Load(), r.phase.Load()
		if now != last || phase == judging {
			last, stuck, heap = now, 0, heapBytes()
			continue
		}
		stuck += tick
		if out := r.outcome.Load(); out != nil {
			// Only the cleanup is left, which a failure may have made impossible.
			if out.Failure != nil || phase == cleanedUp || stuck >= limits.Patience {
				return *out
			}
			continue
		}
		if phase == calling && heapBytes() > heap+1<<30 {
			out := r.session.aborted(r.hang("it keeps running, and has allocated over 1 GiB"))
			if l.supervised {
				return out // a process is ended after each hang
			}
			// A goroutine cannot be stopped, and this one would take the machine with it.
			panic("a call does not return, and has allocated over 1 GiB:\n\n" + l.Code(out.Failure, "newPart"))
		}
		if impatient := stuck >= limits.Patience; impatient || stuck%(10*tick) == tick {
			if err := l.diagnose(r, phase, impatient); err != nil && r.progress.Load() == last {
				out := r.session.aborted(err)
				out.Stuck = impatient
				return out
			}
		}
	}
}

// diagnose returns why a run makes no progress, or nil if it is too early to say.
func (l *Local) diagnose(r *localRun, phase int32, impatient bool) error {
	self, others := r.goroutine.Load().inspect()
	all := append(others, self)
	waiting := phase == settling || phase == publishing || phase == sleeping
	switch {
	case waiting && !slices.ContainsFunc(all, goroutine.active) && slices.ContainsFunc(others, goroutine.onMutex):
		return ErrOnMutexes
	case !impatient:
		return nil
	case phase == making:
		return errFactory
	case phase == sleeping && slices.ContainsFunc(others, goroutine.running):
		return ErrTooSlow // a short ticker under a long retention
	case waiting && (phase != publishing || r.publishing.Load() == 0 || l.Queues.Policy == queuemodel.Block):
		return errNeverIdle
	case l.networked || self.inNetwork() || slices.ContainsFunc(all, goroutine.inIO):
		return ErrSlowIO
	case slices.ContainsFunc(all, func(g goroutine) bool { return g.state == "sleep (durable)" }) && slices.ContainsFunc(others, goroutine.onMutex):
		return ErrOnMutexes // the holder of the mutex may be the one that sleeps
	case slices.ContainsFunc(all, goroutine.running):
		l.spinning++
		return r.hang("it keeps running")
	}
	return r.hang(fmt.Sprintf("it waits (%s)", self.state))
}

func heapBytes() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
