package parts

import (
	"fmt"
	"runtime"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/process/panics"
)

// An Instance makes calls on a part in this process.
type Instance func(Call) Result

// Call makes a call, and turns a panic into a [*Crash].
func (in Instance) Call(call Call) (result Result, err error) {
	err = guard(func() { result = in(call) })
	return result, err
}

func guard(f func()) (err error) {
	defer func() {
		if value := recover(); value != nil {
			p := panics.Recovered(value)
			err = &Crash{Fault: Panics, Seen: fmt.Sprintf("panic: %s in %s", p.Value, p.Stack[0]), Site: Site{Key: p.Key, Stack: p.Stack[1:]}}
		}
	}()
	f()
	return nil
}

// Together is that of a [Target]. It returns at the first panic, which may have left the other threads waiting for a lock.
func (in Instance) Together(threads [][]Call) ([][]Result, error) {
	var clock, ready atomic.Int64
	results, ended := make([][]Result, len(threads)), make(chan error, len(threads))
	for i, thread := range threads {
		results[i] = make([]Result, len(thread))
		go func() {
			err := errStopped
			defer func() { ended <- err }()
			ready.Add(1)
			awaitThreads(&ready, len(threads))
			for k, call := range thread {
				start := clock.Add(1)
				result, crash := in.Call(call)
				if crash != nil {
					err = crash
					return
				}
				result.Start, result.End = start, clock.Add(1)
				results[i][k] = result
			}
			err = nil
		}()
	}
	for range threads {
		if err := <-ended; err != nil {
			return nil, err
		}
	}
	return results, nil
}

// awaitThreads spins until a second thread runs on another processor, or for a fraction of a millisecond. Waking a processor takes longer than
// all calls of a thread, so without this the threads would run one after the other.
func awaitThreads(ready *atomic.Int64, threads int) {
	if runtime.GOMAXPROCS(0) == 1 {
		return
	}
	for range 600_000 {
		if ready.Load() >= int64(min(threads, 2)) {
			return
		}
	}
}
