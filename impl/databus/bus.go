package databus

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
)

// A Handler receives the publications of a topic. It may keep or modify data. While it runs, deliveries to all handlers of the bus are queued.
type Handler func(topic string, data json.RawMessage)

// A Bus is the bus of one tab. Use [New] to make one.
type Bus struct {
	cfg       Config
	env       Environment
	transport Transport

	// mu guards the fields below. Each API call, frame, message and timer runs as one task that holds mu.
	mu      sync.Mutex
	cluster *cluster.Cluster
	renew   func() // tells the storage that a task begins
	settle  func() // tells the channel that a task has ended; nil if the channel is not a Settler
	micro   queue  // microtasks, run at the end of the current task
	calls   queue  // application callbacks, run in order outside the lock
	calling bool

	handlers  map[string][]*Subscription // by topic
	topics    []string                   // topics with handlers, in subscription order
	listeners []*listener
	life      life
	trace     tracer
}

// listener is an application callback for errors or for status changes.
type listener struct {
	onError  func(error)
	onStatus func(Status)
}

// New returns a bus, or an error if c is invalid. With AutoStart, it also starts the bus.
func New(c Config) (*Bus, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	b := &Bus{cfg: c, env: c.Environment.normal(), transport: c.Transport, handlers: map[string][]*Subscription{}}
	b.renew = func() {}
	if r, ok := b.env.Storage.(Renewer); ok {
		b.renew = r.Renew
	}
	b.life.init()
	b.trace.init(b)
	tab := c.TabID
	if tab == "" {
		page := c.Page
		if page == nil {
			page = &Page{}
		}
		tab = page.TabID(b.env.RandomID)
	}
	worker := c.WorkerID
	if worker == "" {
		// The random suffix gives each bus in a tab its own worker id (DATABUS-IDENTITY-001).
		worker = tab + "-" + b.env.RandomID()
	}
	cc := cluster.Config{
		Rules: c.Rules, ClusterKey: c.ClusterKey, Prefix: c.Prefix, TabID: tab, WorkerID: worker, Heartbeat: c.Heartbeat, TTL: c.TTL,
		MaxActive: c.MaxActive, Visibility: c.Visibility, Storage: b.env.Storage, Clock: busClock{b},
		Defer:    b.later,
		OnAssign: b.assigned, OnRelease: b.released, OnPublish: b.published, OnEvent: b.event,
	}
	if b.env.Open != nil {
		cc.Open = b.open
	}
	var err error
	if b.cluster, err = cluster.New(cc); err != nil {
		return nil, err
	}
	if c.AutoStart {
		b.do(b.begin)
	}
	return b, nil
}

// do runs one task and its microtasks under the lock, then runs the queued application callbacks in order. If another call of do is
// already running callbacks, that call runs the new ones too.
func (b *Bus) do(task func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.renew()
	task()
	for b.micro.len() > 0 {
		b.micro.pop()()
	}
	if b.settle != nil {
		b.settle()
	}
	if b.calling {
		return
	}
	b.calling = true
	defer func() { b.calling = false }()
	for b.calls.len() > 0 {
		b.callUnlocked(b.calls.pop())
	}
}

// later schedules f for the end of the current task, or through Environment.Defer if that is set.
func (b *Bus) later(f func()) {
	if b.env.Defer != nil {
		b.env.Defer(func() { b.do(f) })
		return
	}
	b.micro.push(f)
}

// callUnlocked calls f with the lock released, and reacquires the lock even if f panics.
func (b *Bus) callUnlocked(f func()) {
	b.mu.Unlock()
	defer b.mu.Lock()
	f()
}

// call queues an application callback to run after the task.
func (b *Bus) call(f func()) { b.calls.push(f) }

// open opens the cluster's channel. Frames that arrive after the channel is closed are ignored.
func (b *Bus) open(name string) (cluster.Channel, error) {
	ch := &channel{b: b}
	inner, err := b.env.Open(name, func(f signal.Frame) {
		b.do(func() {
			if !ch.closed {
				b.cluster.Receive(f)
			}
		})
	})
	if err != nil {
		return nil, err
	}
	ch.Channel = inner
	if s, ok := inner.(Settler); ok {
		b.settle = s.Settle
	}
	return ch, nil
}

// channel wraps a cluster.Channel to record that it was closed.
type channel struct {
	cluster.Channel
	b      *Bus
	closed bool
}

func (c *channel) Close() {
	c.closed = true
	c.b.settle = nil
	c.Channel.Close()
}

// busClock wraps the environment's clock so that timer callbacks run as tasks of the bus.
type busClock struct{ b *Bus }

func (c busClock) Now() int64 { return c.b.env.Clock.Now() }

func (c busClock) After(ms int64, f func()) func() { return c.b.timed(c.b.env.Clock.After, ms, f) }

func (c busClock) Every(ms int64, f func()) func() { return c.b.timed(c.b.env.Clock.Every, ms, f) }

// timed starts a timer and returns its stop function. Once stop has been called, f never runs, even if the timer has already fired.
// As in a browser, at most one tick of a timer waits for the bus: ticks that outlast their period would otherwise queue without limit.
func (b *Bus) timed(start func(int64, func()) func(), ms int64, f func()) func() {
	stopped := false
	var waiting atomic.Bool
	stop := start(ms, func() {
		if waiting.Swap(true) {
			return
		}
		b.do(func() {
			waiting.Store(false)
			if !stopped {
				f()
			}
		})
	})
	return func() {
		stopped = true
		stop()
	}
}

// A Subscription is one handler of one topic.
type Subscription struct {
	bus     *Bus
	topic   string
	handler Handler
}

// Subscribe adds a handler for a topic. Only a topic's first handler is announced to other tabs (DATABUS-SUBSCRIBE-001). The handler is
// kept even if the bus is not running (DATABUS-SUBSCRIBE-004). The error is a [*TopicError].
func (b *Bus) Subscribe(topic string, h Handler) (*Subscription, error) {
	if len(topic) > signal.MaxTopic || !utf8.ValidString(topic) {
		return nil, &TopicError{signal.MaxTopic, len(topic)}
	}
	s := &Subscription{b, topic, h}
	b.do(func() {
		first := len(b.handlers[topic]) == 0
		b.handlers[topic] = append(b.handlers[topic], s)
		if first {
			b.topics = append(b.topics, topic)
			if b.life.started && !b.life.stopping {
				b.cluster.Subscribe(topic)
			}
		}
		b.autoStart()
	})
	return s, nil
}

// Unsubscribe removes the handler. Other tabs are notified only when a topic's last handler is removed. It has no effect if the handler
// was already removed, including by Stop (DATABUS-UNSUBSCRIBE-001).
func (s *Subscription) Unsubscribe() {
	b := s.bus
	b.do(func() {
		if !s.live() {
			return
		}
		left := slices.DeleteFunc(slices.Clone(b.handlers[s.topic]), func(other *Subscription) bool { return other == s })
		if len(left) > 0 {
			b.handlers[s.topic] = left
			return
		}
		delete(b.handlers, s.topic)
		b.topics = slices.DeleteFunc(b.topics, func(topic string) bool { return topic == s.topic })
		b.cluster.Unsubscribe(s.topic)
	})
}

// live reports whether the handler is still subscribed.
func (s *Subscription) live() bool { return slices.Contains(s.bus.handlers[s.topic], s) }

// Publish sends data, a JSON value, to the subscribers of a topic through the tab that owns it (DATABUS-PUBLISH-001). Failures go to
// the error handlers (DATABUS-PUBLISH-003). A publication may be lost (DATABUS-PUBLISH-004).
func (b *Bus) Publish(topic string, data json.RawMessage) {
	data = slices.Clone(data)
	b.do(func() {
		b.autoStart()
		switch {
		case !json.Valid(data):
			b.fail("publish", topic, ErrNoJSON)
		case !b.life.started || b.life.stopping:
			b.fail("publish", topic, ErrNotStarted)
		default:
			if err := b.cluster.Publish(topic, data); err != nil {
				b.fail("publish", topic, err)
			}
		}
	})
}

// OnError registers f for errors that occur outside any call. It returns a function that unregisters f.
func (b *Bus) OnError(f func(error)) (cancel func()) { return b.listen(&listener{onError: f}) }

// OnStatus registers f for changes of the transport's status. It returns a function that unregisters f.
func (b *Bus) OnStatus(f func(Status)) (cancel func()) { return b.listen(&listener{onStatus: f}) }

func (b *Bus) listen(l *listener) (cancel func()) {
	b.do(func() { b.listeners = append(b.listeners, l) })
	return func() {
		b.do(func() { b.listeners = slices.DeleteFunc(b.listeners, func(other *listener) bool { return other == l }) })
	}
}

// fail reports an error to the error handlers.
func (b *Bus) fail(op, topic string, err error) {
	e := &OpError{op, topic, err}
	for _, l := range b.listeners {
		if l.onError != nil {
			b.call(func() { ignorePanic(func() { l.onError(e) }) })
		}
	}
}

// ignorePanic calls an application callback and ignores any panic, so that a faulty callback cannot stop the bus.
func ignorePanic(f func()) {
	defer func() { _ = recover() }()
	f()
}

// Visibility tells the bus the page's current visibility (DATABUS-VISIBILITY-001).
func (b *Bus) Visibility(v record.Visibility) { b.do(func() { b.cluster.Visibility(v) }) }

// Snapshot returns the bus's view of the cluster. It has no side effects.
func (b *Bus) Snapshot() cluster.Snapshot {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.renew()
	return b.cluster.Snapshot()
}

// Status returns the status of the transport.
func (b *Bus) Status() Status {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.life.status
}

// Ready waits until the transport is open. With AutoStart, it starts the bus if that is not running. It fails if the transport fails to
// open, the bus is not running, or ctx ends.
func (b *Bus) Ready(ctx context.Context) error {
	var w *future
	b.do(func() {
		b.autoStart()
		w = b.pending()
	})
	return w.until(ctx)
}
