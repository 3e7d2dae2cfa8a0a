package databus

import "context"

// A future is the eventual result of an asynchronous open or stop.
type future struct {
	b    *Bus
	over chan struct{}
	err  error
	then []func(error) // application callbacks, run on completion
}

func (b *Bus) newWait() *future { return &future{b: b, over: make(chan struct{})} }

// finished returns a future that has already completed with err.
func (b *Bus) finished(err error) *future {
	w := b.newWait()
	w.finish(err)
	return w
}

func (w *future) finish(err error) {
	w.err = err
	close(w.over)
	for _, f := range w.then {
		w.b.call(func() { ignorePanic(func() { f(err) }) })
	}
}

// onDone arranges for f to be called with the result once w has completed.
func (w *future) onDone(f func(error)) {
	select {
	case <-w.over:
		w.b.call(func() { ignorePanic(func() { f(w.err) }) })
	default:
		w.then = append(w.then, f)
	}
}

func (w *future) until(ctx context.Context) error {
	select {
	case <-w.over:
		return w.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// StartThen is a non-blocking [Bus.Start], for use in a handler, for example. done is called with the result, in the
// same way as a handler.
func (b *Bus) StartThen(done func(error)) {
	b.do(func() {
		w, queued := b.starting()
		if !queued {
			w.onDone(done)
			return
		}
		w.onDone(func(error) { b.do(func() { b.pending().onDone(done) }) })
	})
}

// ReadyThen is a non-blocking [Bus.Ready].
func (b *Bus) ReadyThen(done func(error)) {
	b.do(func() {
		b.autoStart()
		b.pending().onDone(done)
	})
}

// StopThen is a non-blocking [Bus.Stop]. It does not wait for goroutines.
func (b *Bus) StopThen(done func(error)) {
	b.do(func() { b.end().onDone(done) })
}
