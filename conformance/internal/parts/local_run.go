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
	first    bool // it is the run of Local.Prepare, which sets the next two fields

	hasClock   bool
	goroutines int

	publishes  chan Call
	published  chan returned
	publishing atomic.Bool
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
			out = r.session.aborted(&Crash{Hangs, "it waits, as do all other goroutines of the part"})
		}
		r.outcome.Store(&out)
	}()
	synctest.Test(t, func(*testing.T) { r.play(t) })
}

func (r *localRun) play(t *testing.T) {
	if r.Trace != nil {
		fmt.Fprintln(r.Trace, "// a new part")
	}
	if r.Role == Queues {
		r.publishes, r.published, r.left = make(chan Call), make(chan returned, 1), map[uint64]bool{}
		go r.publisher()
	}
	scope := newScope(t)
	// A call that ends its goroutine, as t.Fatal does, must not end that of synctest.Test.
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		self := currentGoroutine()
		r.goroutine.Store(&self)
		defer r.cleanUp(scope)
		ours := r.countGoroutines()
		out := r.playOnNewPart(scope)
		r.goroutines = max(0, r.countGoroutines()-ours)
		r.outcome.Store(&out)
	}()
	<-finished
}

func (r *localRun) playOnNewPart(scope testing.TB) Outcome {
	r.enter(making)
	var err error
	if crash := guard(func() { r.instance, r.hasClock, err = r.New(scope) }); crash != nil {
		err = fmt.Errorf("the factory: %v", crash)
	}
	if err != nil {
		return Outcome{Undecided: err}
	}
	if r.Role == Queues {
		r.settle(settling)
	}
	r.enter(judging)
	return r.session.play()
}

func (r *localRun) countGoroutines() int {
	if !r.first || !r.bubble {
		return 0
	}
	_, others := r.goroutine.Load().inspect()
	return len(others)
}

// cleanUp judges nothing: the laws do not speak of shutting down.
func (r *localRun) cleanUp(scope *scope) {
	r.enter(making)
	if r.Role == Queues {
		close(r.publishes)
		for number, left := range r.left {
			if !left && r.session.ok() && !r.publishing.Load() {
				_, _ = r.instance.Call(Call{Method: Close, Number: number})
			}
		}
	}
	scope.end()
	r.enter(cleanedUp)
}

// publisher makes the calls that may block.
func (r *localRun) publisher() {
	for call := range r.publishes {
		result, err := r.instance.Call(call)
		r.publishing.Store(false)
		r.published <- returned{result, err}
	}
}

func (r *localRun) Call(calls []Call) (Result, error) {
	if r.late.Load() {
		return Result{}, ErrTooSlow
	}
	defer r.enter(judging)
	call := calls[0]
	if r.Trace != nil {
		syntax, _ := r.syntax()
		fmt.Fprintln(r.Trace, strings.Join(syntax.statement(call, call), "\n"))
	}
	switch {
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

func (r *localRun) callQueues(call Call) (result Result, err error) {
	if call.Method == Publish {
		r.publishing.Store(true)
		r.publishes <- call
		r.settle(publishing)
	} else {
		r.enter(calling)
		result, err = r.instance.Call(call)
		switch {
		case err != nil && call.Method == Poll && r.left[call.Number]:
			err = nil // nothing obliges a closed subscription to be readable
		case err != nil:
			return result, err
		case call.Method != Poll && result.Error == "":
			r.left[call.Number] = call.Method == Close
		}
		r.settle(settling)
	}
	select {
	case done := <-r.published:
		err = done.err
		if call.Method == Publish {
			result = done.Result
		}
	default:
	}
	if r.late.Load() {
		return result, ErrTooSlow // settle may have given up
	}
	result.Blocked = r.publishing.Load()
	return result, err
}

// settle waits until every goroutine of the part waits for the next call.
func (r *localRun) settle(phase int32) {
	r.enter(phase)
	if r.Delay > 0 {
		time.Sleep(r.Delay)
		// Each slow subscriber may get a grace period of its own.
		if r.publishing.Load() {
			time.Sleep(r.Delay * time.Duration(len(r.left)))
		}
	}
	if !r.onMutexes {
		synctest.Wait()
		return
	}
	for !r.late.Load() {
		runtime.Gosched()
		if _, others := r.goroutine.Load().inspect(); !slices.ContainsFunc(others, goroutine.active) {
			return
		}
	}
}

func (r *localRun) Together(threads [][]Call) ([][]Result, error) {
	defer r.enter(judging)
	if r.Trace != nil {
		fmt.Fprintln(r.Trace, strings.Join(goThreads(threads), "\n"))
	}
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
