package bridge

// coroutine runs blocking functions as coroutines. The caller resumes only when the function blocks in wait or returns, so only one goroutine
// runs at a time. The zero value is ready to use.
type coroutine struct {
	back chan any // signals that the coroutine has blocked or ended; carries its panic value, or nil
}

// run runs f as a coroutine, until f calls wait or returns.
func (t *coroutine) run(f func()) {
	if t.back == nil {
		t.back = make(chan any)
	}
	go func() {
		defer func() { t.back <- recover() }()
		f()
	}()
	t.turn()
}

// turn blocks until the coroutine yields, and re-raises its panic if there was one.
func (t *coroutine) turn() {
	if v := <-t.back; v != nil {
		panic(v)
	}
}

// wait, called from the coroutine, starts an operation with begin and yields until over is called. begin must not call over
// synchronously.
func (t *coroutine) wait(begin func(over func())) {
	goOn := make(chan struct{})
	begin(func() {
		close(goOn)
		t.turn()
	})
	t.back <- nil
	<-goOn
}
