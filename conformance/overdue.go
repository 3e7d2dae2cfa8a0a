package conformance

import (
	"context"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/runner/confirm"
)

// A missed deadline that does not recur may have been a pause of the target, or a loss that comes by count or chance. Only the attempt's
// own connections can tell which: after a pause the answer arrives. So they stay open while the case is repeated.

// A lateWait is that of one attempt or trial which has ended, and goes on listening until it is stopped.
type lateWait struct {
	began  time.Time
	timing Timing
	cancel context.CancelFunc
	over   chan struct{}
	lost   bool // set before over is closed
}

// waitLate calls arrives in the background, and then release.
func waitLate(ctx context.Context, timing Timing, arrives func(context.Context) bool, release func()) *lateWait {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	w := &lateWait{began: time.Now(), timing: timing, cancel: cancel, over: make(chan struct{})}
	go func() {
		defer close(w.over)
		defer release()
		w.lost = !arrives(ctx)
	}()
	return w
}

// isLost is called once the target has been seen to answer again, however long it has paused. It waits for as long as an answer is only
// late, and reports whether this one has stayed away. The end of ctx cuts that short, and no pause has been shown then either. A nil
// wait has lost nothing.
func (w *lateWait) isLost(ctx context.Context) bool {
	if w == nil {
		return false
	}
	select {
	case <-w.over:
	case <-ctx.Done():
	case <-time.After(max(w.timing.Reply, confirm.ForSlowMachine.Of(w.timing).Reply-time.Since(w.began))):
	}
	w.stop()
	return w.lost
}

func (w *lateWait) stop() {
	if w != nil {
		w.cancel()
		<-w.over
	}
}

// lateWaits are those that one owner has to end. They are safe for concurrent use, and the zero value is empty.
type lateWaits struct {
	mu   longlock.Mutex
	byID map[*lateWait]string
}

// add takes the wait of a result, if it has one.
func (all *lateWaits) add(res CaseResult) {
	if w := originOf(res).late; w != nil {
		all.mu.Lock()
		defer all.mu.Unlock()
		if all.byID == nil {
			all.byID = map[*lateWait]string{}
		}
		all.byID[w] = res.ID
	}
}

func (all *lateWaits) count() int {
	all.mu.Lock()
	defer all.mu.Unlock()
	return len(all.byID)
}

// stop ends the waits of the case with that id, or all of them if id is empty.
func (all *lateWaits) stop(id string) {
	all.stopIf(func(_ *lateWait, of string) bool { return id == "" || id == of })
}

func (all *lateWaits) stopAllBut(kept *lateWait) {
	all.stopIf(func(w *lateWait, _ string) bool { return w != kept })
}

func (all *lateWaits) stopIf(ends func(w *lateWait, id string) bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for w, id := range all.byID {
		if ends(w, id) {
			w.stop()
			delete(all.byID, w)
		}
	}
}
