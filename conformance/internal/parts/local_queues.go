package parts

import (
	"runtime"
	"testing/synctest"
	"time"
)

// begin makes a call that may block on a goroutine of its own. Its result is kept under key.
func (r *localRun) begin(key, call Call) {
	done := make(chan returned, 1)
	r.pending[key] = done
	if call.Method == Publish {
		r.publishing.Add(1)
	}
	go func() {
		result, err := r.instance.Call(call)
		if call.Method == Publish {
			r.publishing.Add(-1)
		}
		done <- returned{result, err}
	}()
}

// collect returns the result of a call that was begun, if there is one by now.
func (r *localRun) collect(key Call) (done returned, waiting bool) {
	select {
	case done = <-r.pending[key]:
		delete(r.pending, key)
	default:
	}
	return done, r.pending[key] != nil
}

func (r *localRun) callQueues(call Call) (result Result, err error) {
	if call.Method == Topic {
		r.topic = call.Text.Value
	}
	publish := Call{Method: Publish, Text: literal(r.topic)}
	switch call.Method {
	case Publish:
		r.begin(publish, call)
		r.settle(publishing)
	case Wait:
		r.begin(call, call)
		r.settle(settling)
	case Woken:
		done, waiting := r.collect(Call{Method: Wait, Number: call.Number})
		result = done.Result
		result.Waiting = waiting
		if done.err != nil {
			return result, done.err
		}
	default:
		if result, err = r.callAtOnce(call); err != nil {
			return result, err
		}
	}
	done, blocked := r.collect(publish)
	if call.Method == Publish {
		result = done.Result
	}
	if r.late.Load() {
		return result, ErrTooSlow // settle may have given up
	}
	result.Blocked = blocked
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
