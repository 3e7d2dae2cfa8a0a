package bridge

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"sync"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// asking is one subscription of the bridge and the ask that may be open on it.
type asking struct {
	sub    Subscription
	signal *signal
	open   *series // whose last ask was seen to wait; nil when none is open
	done   bool    // the last ask said that the stream is over
}

func (g *bridge) subscribe(q driver.SubscribeRequest) (any, error) {
	bus, err := g.bus(q.Bus)
	if err != nil {
		return nil, err
	}
	if _, ok := g.subs[q.Sub]; ok || q.Sub == "" {
		return nil, fmt.Errorf("subscription name %q is empty or taken", q.Sub)
	}
	queued, err := goNumber("maxQueued", q.MaxQueued)
	if err != nil {
		return nil, err
	}
	o := SubscribeOptions{MaxQueued: int(queued), Client: q.ClientID}
	if q.LastEventID != nil {
		after, err := strconv.ParseInt(string(q.LastEventID), 10, 64)
		if err != nil {
			return nil, &adapter.UnsupportedError{Reason: fmt.Sprintf("lastEventId %s is no integer: Go does not let a caller pass it", q.LastEventID)}
		}
		o.After = &after
	}
	if q.Epoch != nil {
		if *q.Epoch == "" {
			return nil, &adapter.UnsupportedError{Reason: "an empty epoch stands for none in Go"}
		}
		o.Epoch = *q.Epoch
	}
	if o.Diagnose, err = g.callback(q.Sub, q.Diagnose); err != nil {
		return nil, err
	}
	s := newSignal(q.Aborted)
	o.Signal = s
	sub, err := bus.Subscribe(o)
	if err != nil {
		return nil, thrown(err)
	}
	g.subs[q.Sub] = &asking{sub: sub, signal: s}
	return nil, nil
}

// callback makes the diagnostic callback of a subscription.
func (g *bridge) callback(sub, what string) (func(string, any) bool, error) {
	switch what {
	case "":
		return nil, nil
	case "true", "false", "throw":
	default:
		return nil, fmt.Errorf("diagnose %q is none of true, false and throw", what)
	}
	return func(kind string, data any) bool {
		text, err := Encode(data)
		if err != nil {
			text = []byte("null")
		}
		g.mu.Lock()
		g.diagnostics.Callbacks = append(g.diagnostics.Callbacks, driver.Callback{Sub: sub, Type: kind, Data: text})
		g.mu.Unlock()
		if what == "throw" {
			panic("diagnostic callback")
		}
		return what == "true"
	}, nil
}

func (g *bridge) sub(name string) (*asking, error) {
	s, ok := g.subs[name]
	if !ok {
		return nil, fmt.Errorf("no subscription %q", name)
	}
	return s, nil
}

func (g *bridge) with(q driver.SubRequest, f func(Subscription)) (any, error) {
	s, err := g.sub(q.Sub)
	if err != nil {
		return nil, err
	}
	f(s.sub)
	return nil, nil
}

func (g *bridge) listeners(q driver.SubRequest) (any, error) {
	s, err := g.sub(q.Sub)
	if err != nil {
		return nil, err
	}
	n, ever := s.signal.count()
	if !ever {
		return nil, &adapter.UnsupportedError{Reason: "the bus does not watch the signal with context.AfterFunc"}
	}
	return driver.CountReply{Count: n}, nil
}

// ask asks a subscription up to n times: until it would wait if n is negative, and not at all anew if it is 0.
func (g *bridge) ask(q driver.SubRequest, n int) (any, error) {
	s, err := g.sub(q.Sub)
	if err != nil {
		return nil, err
	}
	var found []any
	reply := func(state string) (any, error) {
		items, err := g.items(found)
		return driver.ItemsReply{Items: items, State: state}, err
	}
	for n != 0 || s.open != nil {
		if s.open == nil {
			s.open = g.startSeries(s.sub, n)
		}
		frames, waits, err := s.open.settle(g.ctx)
		found, s.done = append(found, frames...), s.done && frames == nil
		if waits {
			return reply(driver.StateParked)
		}
		s.open = nil
		if errors.Is(err, io.EOF) {
			s.done = true
			return reply(driver.StateDone)
		}
		if err != nil {
			return nil, err
		}
		if n > 0 {
			n -= len(frames)
		}
	}
	if s.done {
		return reply(driver.StateDone)
	}
	return reply(driver.StateReady)
}

// A signal is the abort signal of one subscription: a context that counts who listens. It is done from the start or
// never, because Subscription.Abort stands for aborting it later.
type signal struct {
	done chan struct{}

	mu        sync.Mutex
	listening int
	ever      bool
}

func newSignal(aborted bool) *signal {
	s := &signal{done: make(chan struct{})}
	if aborted {
		close(s.done)
	}
	return s
}

// Deadline implements [context.Context].
func (s *signal) Deadline() (time.Time, bool) { return time.Time{}, false }

// Done implements [context.Context].
func (s *signal) Done() <-chan struct{} { return s.done }

// Err implements [context.Context].
func (s *signal) Err() error {
	select {
	case <-s.done:
		return context.Canceled
	default:
		return nil
	}
}

// Value implements [context.Context].
func (s *signal) Value(any) any { return nil }

// AfterFunc is what context.AfterFunc calls on a context that has it.
func (s *signal) AfterFunc(f func()) (stop func() bool) {
	if s.Err() != nil {
		go f()
		return func() bool { return false }
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listening++
	s.ever = true
	stopped := false
	return func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		if stopped {
			return false
		}
		stopped = true
		s.listening--
		return true
	}
}

func (s *signal) count() (n int, ever bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.listening, s.ever
}
