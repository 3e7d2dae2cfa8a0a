package parts

import (
	"runtime"
	"testing/synctest"
	"time"
)

// A caller makes calls that may block on a goroutine of its own, one at a time.
type caller struct {
	calls   chan Call
	done    chan returned
	pending bool
}

// callerOf returns the publisher of a topic, or the reader of a subscriber.
func (r *localRun) callerOf(topicOrSubscriber any) *caller {
	if c := r.callers[topicOrSubscriber]; c != nil {
		return c
	}
	c := &caller{calls: make(chan Call), done: make(chan returned, 1)}
	r.callers[topicOrSubscriber] = c
	go func() {
		for call := range c.calls {
			result, err := r.instance.Call(call)
			if call.Method == Publish {
				r.publishing.Add(-1)
			}
			c.done <- returned{result, err}
		}
	}()
	return c
}

func (c *caller) begin(call Call) {
	c.pending = true
	c.calls <- call
}

// collect returns the result of the pending call, if there is one by now.
func (c *caller) collect() (done returned) {
	select {
	case done = <-c.done:
		c.pending = false
	default:
	}
	return done
}

func (r *localRun) callQueues(call Call) (result Result, err error) {
	switch call.Method {
	case Publish:
		// Only calls that are not judged go on after a publish has blocked.
		if r.publisher.pending {
			return Result{Blocked: true, Error: "an earlier publish still waits"}, nil
		}
		r.publishing.Add(1)
		r.publisher.begin(call)
		r.settle(publishing)
	case Wait:
		r.callerOf(call.Number).begin(call)
		r.settle(settling)
	case Woken:
		reader := r.callerOf(call.Number)
		done := reader.collect()
		result, err = done.Result, done.err
		result.Waiting = reader.pending
	case Topic:
		r.publisher = r.callerOf(call.Text.Value)
		fallthrough
	default:
		result, err = r.callAtOnce(call)
	}
	if err != nil {
		return result, err
	}
	done := r.publisher.collect()
	if call.Method == Publish {
		result = done.Result
	}
	if r.late.Load() {
		return result, ErrTooSlow // settle may have given up
	}
	result.Blocked = r.publisher.pending
	return result, done.err
}

// callAtOnce makes a call that must not block.
func (r *localRun) callAtOnce(call Call) (Result, error) {
	r.enter(calling)
	result, err := r.instance.Call(call)
	switch {
	case err != nil && call.Method == Poll && r.left[call.Number]:
		// Nothing obliges a closed subscription to be readable.
	case err != nil:
		return result, err
	case (call.Method == Subscribe || call.Method == Close) && result.Error == "":
		r.left[call.Number] = call.Method == Close
	}
	r.settle(settling)
	return result, nil
}

// settle waits until every goroutine of the part waits for the next call.
func (r *localRun) settle(phase int32) {
	r.enter(phase)
	if r.Delay > 0 {
		time.Sleep(r.Delay)
		// Each slow subscriber may get a grace period of its own.
		if r.publishing.Load() > 0 {
			time.Sleep(r.Delay * time.Duration(len(r.left)))
		}
	}
	if !r.onMutexes {
		synctest.Wait()
		return
	}
	for !r.late.Load() {
		runtime.Gosched()
		if r.goroutine.Load().othersWait() {
			return
		}
	}
}
