package databus

import "context"

// RecoveryCooldown is the delay, in milliseconds, before the transport is reopened after an error. Further errors during that time are
// ignored (DATABUS-RECONNECT-003).
const RecoveryCooldown = 1000

// MaxWaiting is the maximum number of publications queued while the transport opens.
const MaxWaiting = 1000

// life holds the lifecycle state of a bus and its transport.
type life struct {
	started, stopping, suspended bool
	halted                       bool // stopped by the application; disables AutoStart until the next Start
	restart                      bool // Start was called while the bus was stopping
	ready                        bool // the transport is connected and accepts operations
	proven                       bool // the transport has opened at least once since the bus started
	status                       Status
	flagged                      map[string]bool // topics that the transport was asked to subscribe
	waiting                      []publication

	opening  *future // the queued or running attempt to open the transport; nil if there is none or it was abandoned
	ending   *future // completes when the current stop has finished
	open     bool    // the transport was started and not stopped since
	session  int     // numbers the transport's connections; events from an older one are ignored
	cancel   context.CancelFunc
	queue    []func() // transport opens and stops, run one at a time in order
	idle     chan struct{}
	working  bool
	recovery func() // stops the reconnect timer; nil if none is running
	// recovered is when a reconnect was last scheduled. It starts at 0, as in version 0.1.0, so no reconnect is scheduled while the clock
	// reads less than RecoveryCooldown.
	recovered int64
}

type publication struct {
	topic string
	data  []byte
}

func (l *life) init() {
	l.status = Disconnected
	l.flagged = map[string]bool{}
	l.cancel = func() {}
}

// Start starts the bus and waits until its transport is open. Concurrent calls wait for the same attempt (DATABUS-LIFECYCLE-001). If
// the first attempt fails, Start returns its error and keeps no state except the handlers (DATABUS-LIFECYCLE-002). If ctx ends, Start
// returns its error and the attempt continues. While the bus is stopping, Start returns at once and has no effect
// (DATABUS-LIFECYCLE-007), unless Config.Rules.QueueStart is set.
func (b *Bus) Start(ctx context.Context) error {
	var w *future
	var queued bool
	b.do(func() { w, queued = b.starting() })
	if err := w.until(ctx); err != nil || !queued {
		return err
	}
	b.do(func() { w = b.pending() })
	return w.until(ctx)
}

// starting starts the bus and returns the operation to wait for. If queued is true, w is the stop in progress, and the bus starts when
// that has finished.
func (b *Bus) starting() (w *future, queued bool) {
	switch {
	case !b.life.stopping:
		b.begin()
		return b.pending(), false
	case b.cfg.Rules.QueueStart:
		b.life.restart = true
		return b.life.ending, true
	}
	return b.finished(nil), false
}

// begin starts the bus unless it is running or stopping.
func (b *Bus) begin() {
	l := &b.life
	if l.started || l.stopping {
		return
	}
	l.started, l.halted, l.proven, l.suspended = true, false, false, false
	b.reopen()
	for _, topic := range b.topics {
		b.cluster.Subscribe(topic)
	}
	b.cluster.Start()
	b.trace.start()
	b.trace.note("start")
}

// autoStart starts the bus if AutoStart is set and the application has not stopped it (DATABUS-LIFECYCLE-002).
func (b *Bus) autoStart() {
	if b.cfg.AutoStart && !b.life.halted {
		b.begin()
	}
}

// pending returns a future that completes when the transport is open. It starts an attempt to open the transport if one is needed.
func (b *Bus) pending() *future {
	l := &b.life
	switch {
	case !l.started || l.stopping:
		return b.finished(&OpError{"open", "", ErrNotStarted})
	case l.ready || l.suspended:
		return b.finished(nil)
	}
	return b.reopen()
}

// reopen queues an attempt to open the transport, unless one is already pending.
func (b *Bus) reopen() *future {
	if b.life.opening == nil {
		w := b.newWait()
		b.life.opening = w
		b.enqueue(func() { b.openTransport(w) })
	}
	return b.life.opening
}

// enqueue queues a transport open or stop, to run after all earlier ones (DATABUS-LIFECYCLE-001).
func (b *Bus) enqueue(f func()) {
	l := &b.life
	l.queue = append(l.queue, f)
	if !l.working {
		l.working, l.idle = true, make(chan struct{})
		idle := l.idle
		b.env.Go(func() { b.work(idle) })
	}
}

// work runs the queued transport operations until the queue is empty.
func (b *Bus) work(idle chan struct{}) {
	defer close(idle)
	for {
		b.mu.Lock()
		if len(b.life.queue) == 0 {
			b.life.working = false
			b.mu.Unlock()
			return
		}
		f := b.life.queue[0]
		b.life.queue = b.life.queue[1:]
		b.mu.Unlock()
		f()
	}
}

// openTransport opens the transport, unless the attempt w has been abandoned.
func (b *Bus) openTransport(w *future) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var r Receiver
	b.do(func() {
		l := &b.life
		if l.opening != w {
			w.finish(nil)
			return
		}
		l.session++
		l.open, l.cancel = true, cancel
		r = receiver{b, l.session}
		b.setStatus(Connecting)
	})
	if r == nil {
		return
	}
	err := b.transport.Start(ctx, r)
	b.do(func() { b.opened(w, err) })
}

// opened handles the result of an attempt to open the transport. If the page was hidden or the bus stopped meanwhile, any error is
// ignored (DATABUS-LIFECYCLE-003).
func (b *Bus) opened(w *future, err error) {
	l := &b.life
	l.cancel = func() {}
	if l.opening != w {
		w.finish(nil)
		return
	}
	l.opening = nil
	switch {
	case err == nil:
		l.proven = true
		if l.status == Connecting {
			b.setStatus(Connected)
		}
	default:
		b.dropWaiting(err)
		if l.proven {
			b.fail("open", "", err)
			b.setStatus(Failed)
		} else {
			b.abandon()
		}
		err = &OpError{"open", "", err}
	}
	w.finish(err)
}

// abandon undoes a start whose first attempt to open the transport failed. Handlers are kept for the next start (DATABUS-LIFECYCLE-002).
func (b *Bus) abandon() {
	b.cluster.Stop()
	b.life.started = false
	b.detach()
	b.setStatus(Failed)
	b.enqueue(b.stopTransport)
	b.trace.end()
	b.trace.note("failed")
}

// stopTransport stops the transport if it was started since it was last stopped.
func (b *Bus) stopTransport() {
	var open bool
	b.do(func() {
		open = b.life.open
		b.life.open = false
	})
	if !open {
		return
	}
	if err := b.transport.Stop(context.Background()); err != nil {
		b.do(func() { b.fail("stop", "", err) })
	}
}

// detach abandons the pending open and the queued publications. Transport events are ignored until the next open.
func (b *Bus) detach() {
	b.life.opening, b.life.waiting = nil, nil
	b.life.session++
}

// PageHide tells the bus that the page is being unloaded or suspended: the bus leaves the cluster, stops its transport and keeps its
// handlers (DATABUS-LIFECYCLE-005).
func (b *Bus) PageHide() {
	b.do(func() {
		l := &b.life
		if !l.started || l.stopping || l.suspended {
			return
		}
		b.cluster.PageHide()
		l.suspended = true
		b.detach()
		b.setStatus(Disconnected)
		b.enqueue(b.stopTransport)
		b.trace.discard()
		b.trace.note("suspend")
	})
}

// PageShow tells the bus that the page has been restored. It has no effect without an earlier PageHide (DATABUS-LIFECYCLE-004).
func (b *Bus) PageShow() {
	b.do(func() {
		if !b.life.suspended || b.life.stopping {
			return
		}
		b.life.suspended = false
		b.reopen()
		b.cluster.PageShow()
		b.trace.note("resume")
	})
}

// Stop stops the bus: it leaves the cluster, removes all handlers, and stops the transport once any transport operation in progress has
// finished (DATABUS-LIFECYCLE-006). It returns at once if the bus is not running. If ctx ends first, Stop returns its error and cancels
// any attempt to open the transport; the shutdown continues.
func (b *Bus) Stop(ctx context.Context) error {
	var w *future
	b.do(func() { w = b.end() })
	if err := w.until(ctx); err != nil {
		b.do(func() { b.life.cancel() })
		return err
	}
	var idle chan struct{}
	b.do(func() {
		if !b.life.started {
			idle = b.life.idle
		}
	})
	if idle != nil {
		select {
		case <-idle:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// end begins stopping the bus and returns a future that completes when the bus has stopped.
func (b *Bus) end() *future {
	l := &b.life
	clear(b.handlers)
	b.topics = nil
	l.halted, l.restart = true, false
	if l.stopping {
		return l.ending
	}
	if !l.started {
		b.setStatus(Disconnected) // of a bus that could not start
		return b.finished(nil)
	}
	l.stopping, l.ending = true, b.newWait()
	b.cluster.Stop()
	b.detach()
	b.setStatus(Disconnected)
	if l.recovery != nil {
		l.recovery()
		l.recovery = nil
	}
	b.trace.end()
	b.trace.note("stop")
	b.enqueue(b.stopTransport)
	b.enqueue(func() {
		b.do(func() {
			l.started, l.stopping, l.suspended = false, false, false
			if l.restart {
				l.restart = false
				b.begin()
			}
			l.ending.finish(nil)
		})
	})
	return l.ending
}
