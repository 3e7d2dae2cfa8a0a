package parts

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance/internal/process/panics"
)

// What the goroutine of a run is doing, for the watchdog.
const (
	judging    int32 = iota // in Assay's own code
	making                  // in the factory or the cleanup
	calling                 // in the part
	publishing              // waiting for the part to be idle, after starting a publish
	settling                // the same after another call
	sleeping                // letting virtual time pass
	cleanedUp               // the bubble waits for goroutines that the part has leaked
)

// A localRun is the [Target] of one sequence in this process.
type localRun struct {
	Local
	session  *session
	instance Instance
	first    bool // it is the run of Local.Prepare, which sets goroutines
	scope    *scope

	hasClock   bool
	goroutines []goroutine // of the part, at the end
	background bool        // the factory has started a goroutine

	callers    map[any]*caller
	publisher  *caller // of the present topic
	publishing atomic.Int32
	left       map[uint64]bool // by subscriber

	goroutine atomic.Pointer[goroutine]
	phase     atomic.Int32
	progress  atomic.Int64
	late      atomic.Bool
	outcome   atomic.Pointer[Outcome]
	done      chan struct{}
}

type returned struct {
	Result
	err error
}

func (r *localRun) enter(phase int32) {
	r.progress.Add(1)
	r.phase.Store(phase)
}

func (r *localRun) main(t *testing.T) {
	defer close(r.done)
	defer r.outcome.CompareAndSwap(nil, &Outcome{Undecided: errStopped})
	if !r.bubble {
		r.play(t)
		return
	}
	defer func() {
		// synctest panics if all goroutines of the bubble wait. That is a hang during a call, and a harmless leak after the last.
		if recover() == nil || r.outcome.Load() != nil {
			return
		}
		out := Outcome{Undecided: errFactory}
		if r.phase.Load() != making {
			out = r.session.aborted(r.hang("it waits, as do all other goroutines of the part"))
		}
		r.outcome.Store(&out)
	}()
	synctest.Test(t, func(*testing.T) { r.play(t) })
}

func (r *localRun) play(t *testing.T) {
	if r.Role == Queues {
		r.callers, r.left = map[any]*caller{}, map[uint64]bool{}
		r.publisher = r.callerOf(firstTopic)
	}
	r.scope = newScope(t)
	// A call that ends its goroutine, as t.Fatal does, must not end that of synctest.Test.
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		self := currentGoroutine()
		r.goroutine.Store(&self)
		defer r.cleanUp()
		ours := r.partGoroutines()
		out := r.playOnNewPart()
		r.goroutines = slices.DeleteFunc(r.partGoroutines(), func(g goroutine) bool {
			return slices.ContainsFunc(ours, func(own goroutine) bool { return own.id == g.id }) || strings.Contains(g.creator(), "(*localRun)")
		})
		r.outcome.Store(&out)
	}()
	<-finished
}

func (r *localRun) makePart() (err error) {
	r.enter(making)
	before := runtime.NumGoroutine()
	if crash := guard(func() { r.instance, r.hasClock, err = r.New(r.scope) }); crash != nil {
		return fmt.Errorf("the factory: %v", crash)
	}
	if r.KeepsParts && r.bubble {
		keep(r.instance)
	}
	r.background = runtime.NumGoroutine() > before
	return err
}

func (r *localRun) playOnNewPart() Outcome {
	if err := r.makePart(); err != nil {
		return Outcome{Undecided: err}
	}
	if r.Role == Queues {
		r.settle(settling)
	}
	r.enter(judging)
	out := r.session.play()
	if r.journal != nil && !r.bubble {
		r.linger()
	}
	return out
}

// linger gives the goroutines of the part the time to die of its last calls, before the cleanup can stop them.
func (r *localRun) linger() {
	for range 200 {
		time.Sleep(time.Millisecond)
		if r.goroutine.Load().othersWait() {
			return
		}
	}
}

// hang describes a call that does not return, with the stack of the goroutine that makes it.
func (r *localRun) hang(seen string) *Crash {
	self, others := r.goroutine.Load().inspect()
	crash := &Crash{Fault: Hangs, Seen: seen}
	all := append([]goroutine{self}, others...)
	if i := slices.IndexFunc(all, func(g goroutine) bool { return strings.Contains(g.trace, ".Instance.Call(") }); i >= 0 {
		crash.Stack = panics.Stack(all[i].trace)
	}
	return crash
}

// partGoroutines returns those among which the part's own are.
func (r *localRun) partGoroutines() []goroutine {
	if !r.first || !r.bubble && r.Role != Queues {
		return nil
	}
	if !r.bubble {
		return slices.DeleteFunc(allGoroutines(), goroutine.belongsToGo)
	}
	_, others := r.goroutine.Load().inspect()
	return others
}

// cleanUp judges nothing: the laws do not speak of shutting down.
func (r *localRun) cleanUp() {
	r.enter(making)
	if r.Role == Queues {
		for _, c := range r.callers {
			close(c.calls)
		}
		for number, left := range r.left {
			if !left && r.session.failure == nil && r.publishing.Load() == 0 {
				_, _ = r.instance.Call(Call{Method: Close, Number: number})
			}
		}
	}
	r.scope.end()
	r.enter(cleanedUp)
}

func (r *localRun) Call(calls []Call) (Result, error) {
	if r.late.Load() {
		return Result{}, ErrTooSlow
	}
	defer r.enter(judging)
	call := calls[0]
	switch {
	case call.Method == Measure:
		return Result{usage: r.measure()}, nil
	case call.Method == Replace:
		r.enter(making)
		r.scope.end()
		r.enter(judging)
		time.Sleep(ReplacePause)
		r.scope = newScope(r.scope.TB)
		return Result{}, r.makePart()
	case r.Role == Queues:
		return r.callQueues(call)
	case call.Method == Advance && r.bubble:
		r.enter(sleeping)
		time.Sleep(time.Duration(call.Number) * time.Millisecond)
		synctest.Wait()
		return Result{}, nil
	}
	r.enter(calling)
	if !r.bubble {
		return r.instance.Call(call)
	}
	start := time.Now()
	result, err := r.instance.Call(call)
	result.took = time.Since(start)
	return result, err
}

func (r *localRun) Together(threads [][]Call) ([][]Result, error) {
	defer r.enter(judging)
	r.enter(calling)
	results, err := Instance(func(call Call) Result {
		defer r.progress.Add(1)
		if !r.bubble {
			return r.instance(call)
		}
		start := time.Now()
		result := r.instance(call)
		result.took = time.Since(start)
		return result
	}).Together(threads)
	if err == nil && r.Role == Queues {
		r.settle(settling)
	}
	return results, err
}
