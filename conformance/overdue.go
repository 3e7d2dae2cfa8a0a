package conformance

import (
	"context"
	"sync"
	"time"
)

// A missed deadline that does not recur may have been a pause of the target, or a loss that comes by count or chance. Only the attempt's
// own connections can tell which: after a pause the answer arrives. So they stay open while the case is repeated.

// overdue holds the attempts that go on listening, by the id of their case. It is safe for concurrent use, and its zero value is empty.
type overdue struct {
	mu     sync.Mutex
	byCase map[string]*lateWait
}

// A lateWait is the wait of one attempt.
type lateWait struct {
	cancel context.CancelFunc
	over   chan struct{}
	lost   bool // set before over is closed
}

// listen calls arrives in the background, with a context that lasts for so long, and then release.
func (o *overdue) listen(ctx context.Context, id string, within time.Duration, arrives func(context.Context) bool, release func()) {
	o.stop(id)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), within)
	w := &lateWait{cancel: cancel, over: make(chan struct{})}
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.byCase == nil {
		o.byCase = map[string]*lateWait{}
	}
	o.byCase[id] = w
	go func() {
		defer close(w.over)
		defer release()
		w.lost = !arrives(ctx)
	}()
}

// isLost waits until the answer of a case has come or its time is over, and reports whether it has stayed away. The end of ctx cuts the
// wait short, and no pause has been shown then either.
func (o *overdue) isLost(ctx context.Context, id string) bool {
	w := o.take(id)
	if w == nil {
		return false
	}
	defer w.cancel()
	defer context.AfterFunc(ctx, w.cancel)()
	<-w.over
	return w.lost
}

// stop ends the wait of a case, if it has one.
func (o *overdue) stop(id string) {
	if w := o.take(id); w != nil {
		w.cancel()
		<-w.over
	}
}

func (o *overdue) take(id string) *lateWait {
	o.mu.Lock()
	defer o.mu.Unlock()
	w := o.byCase[id]
	delete(o.byCase, id)
	return w
}
