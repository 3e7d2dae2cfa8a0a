package bridge

import (
	"encoding/json"
	"errors"
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// A line simulates one tab's transport and the server behind it.
type line struct {
	p          *Page
	opens      string
	to         Receiver
	waiting    func(error) // completion callback of the pending Open; nil if there is none
	connected  bool
	subscribed []string // topics subscribed on the current connection
}

var errOpen = errors.New("the connection is refused")

// Open starts connecting. The test case decides whether that succeeds, fails or stays pending.
func (l *line) Open(to Receiver, done func(error)) {
	if l.p.dead {
		l.p.Bridge.later = append(l.p.Bridge.later, func() { done(errGone) })
		return
	}
	l.p.note(&driver.Effect{Kind: driver.DidTStart})
	l.to, l.subscribed, l.connected = to, nil, false
	l.waiting = done
	switch l.opens {
	case driver.OpensFail:
		l.p.Bridge.later = append(l.p.Bridge.later, func() { l.finish(errOpen) })
	case driver.OpensManual:
	default:
		l.p.Bridge.later = append(l.p.Bridge.later, func() { l.finish(nil) })
	}
}

// finish completes the pending Open, if any.
func (l *line) finish(err error) {
	if done := l.waiting; done != nil {
		l.waiting = nil
		l.connected = err == nil
		done(err)
	}
}

func (l *line) opened(fail bool) error {
	switch {
	case l.waiting == nil:
		return errors.New("no opening waits")
	case fail:
		l.finish(errOpen)
	default:
		l.finish(nil)
	}
	return nil
}

// die disconnects a dead page's transport and fails its pending Open.
func (l *line) die() {
	l.connected = false
	if l.waiting != nil {
		l.finish(errGone)
	}
}

// Close closes the transport.
func (l *line) Close() {
	l.p.note(&driver.Effect{Kind: driver.DidTStop})
	l.connected, l.subscribed = false, nil
}

// Subscribe subscribes to a topic at the server.
func (l *line) Subscribe(topic string) {
	if l.hears(driver.DidTSub, topic) {
		l.p.note(&driver.Effect{Kind: driver.DidTSub, Topic: topic})
		if !slices.Contains(l.subscribed, topic) {
			l.subscribed = append(l.subscribed, topic)
		}
	}
}

// Unsubscribe unsubscribes from a topic at the server.
func (l *line) Unsubscribe(topic string) {
	if l.hears(driver.DidTUnsub, topic) {
		l.p.note(&driver.Effect{Kind: driver.DidTUnsub, Topic: topic})
		l.subscribed = slices.DeleteFunc(l.subscribed, func(other string) bool { return other == topic })
	}
}

// Publish only records the publication. Subscribers receive nothing unless the case makes the server send it.
func (l *line) Publish(topic string, data json.RawMessage) {
	if l.hears(driver.DidTPub, topic) {
		l.p.note(&driver.Effect{Kind: driver.DidTPub, Topic: topic, Data: cloneJSON(data)})
	}
}

func (l *line) hears(op, topic string) bool {
	h := l.p.Bridge.hooks.told
	return h == nil || h(l.p, op, topic)
}

// say reports a connection status to the bus. A lost connection loses its subscriptions.
func (l *line) say(status string) {
	switch status {
	case "connected":
		l.connected = true
	case "disconnected", "error":
		l.connected, l.subscribed = false, nil
	}
	if l.to.Status != nil {
		l.to.Status(status)
	}
}

// served returns the topics that the server currently sends to this tab.
func (l *line) served() []string {
	if !l.connected {
		return nil
	}
	return l.subscribed
}

func (l *line) sends(topic string) bool { return slices.Contains(l.served(), topic) }

// emit delivers a publication from the server. A frozen tab receives it when it thaws.
func (l *line) emit(topic string, data json.RawMessage) {
	do := func() {
		if h := l.p.Bridge.hooks.message; h != nil && !h(l.p, topic, data) {
			return
		}
		if l.to.Message != nil {
			l.to.Message(topic, cloneJSON(data))
		}
	}
	if !l.p.frozen {
		do()
		return
	}
	l.p.Bridge.made++
	l.p.held = append(l.p.held, due{l.p.Bridge.Now, l.p.Bridge.made, do})
}
