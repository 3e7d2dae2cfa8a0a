package gotestee

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"sync"
)

const (
	// longestShown is how many octets of a body are reported as they are.
	longestShown = 64 << 10
	// queued bounds the events that were not asked for yet.
	queued = 16 << 10
)

// Events keeps what a library told until it is asked for. Its exported methods may be called from any goroutine.
type Events struct {
	queue chan Report

	mu        sync.Mutex
	messages  []any // told so far
	habit     func(message int)
	reactions map[string]func() // by the kind of event that they wait for
	take      func(context.Context)
}

func newEvents() *Events { return &Events{queue: make(chan Report, queued)} }

// Message tells of a message; m is what the library acknowledges it by.
func (e *Events) Message(m any, headers map[string]string, body []byte) {
	e.mu.Lock()
	e.messages = append(e.messages, m)
	number, habit := len(e.messages), e.habit
	e.mu.Unlock()
	r := show("message", headers, body)
	r["message"] = number
	if e.put(r); habit != nil {
		habit(number)
	}
}

// Error tells of an ERROR frame.
func (e *Events) Error(headers map[string]string, body []byte) {
	e.put(show("error", headers, body))
}

// Receipt tells of the RECEIPT of an id.
func (e *Events) Receipt(id string) { e.put(Report{"event": "receipt", "id": id}) }

// Closed tells that the connection is over.
func (e *Events) Closed(reason string) {
	e.put(Report{"event": "closed", "reason": reason})
}

// Waited tells that a call of [Waiter.Wait] has ended.
func (e *Events) Waited(reason string) {
	e.put(Report{"event": "waited", "reason": reason})
}

// OnReceive has take called for each order to receive that finds no event. It takes one message from the library, if that comes
// before its context is done, and tells it.
func (e *Events) OnReceive(take func(context.Context)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.take = take
}

// put keeps an event; beyond what fits it is lost, as on a user who does not look.
func (e *Events) put(ev Report) {
	select {
	case e.queue <- ev:
	default:
	}
	kind, _ := ev["event"].(string)
	e.mu.Lock()
	reaction := e.reactions[kind]
	delete(e.reactions, kind)
	e.mu.Unlock()
	if reaction != nil {
		reaction()
	}
}

// react has the goroutine that tells of the next event of a kind carry out an order.
func (e *Events) react(kind string, carryOut func() Report) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.reactions = map[string]func(){kind: func() {
		failure, _ := carryOut()["error"].(string)
		e.put(Report{"event": "reacted", "reason": failure})
	}}
}

// keepHabit has the goroutine that tells of a message call habit with its number, from now on.
func (e *Events) keepHabit(habit func(message int)) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.habit = habit
}

// next reports the next event, or that none came before ctx was done.
func (e *Events) next(ctx context.Context, r Report) {
	e.mu.Lock()
	take := e.take
	e.mu.Unlock()
	if take != nil && len(e.queue) == 0 {
		take(ctx)
	}
	var ev Report
	select {
	case ev = <-e.queue:
	default:
		select {
		case ev = <-e.queue:
		case <-ctx.Done():
			ev = Report{"event": "none"}
		}
	}
	maps.Copy(r, ev)
}

// message returns what the n-th message, from 1, is acknowledged by.
func (e *Events) message(n int) (any, bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if n < 1 || n > len(e.messages) {
		return nil, false
	}
	return e.messages[n-1], true
}

// show is the report of a frame with a body.
func show(kind string, headers map[string]string, body []byte) Report {
	r := Report{"event": kind, "headers": headers}
	if len(body) > longestShown {
		r["size"], r["sha256"] = len(body), fmt.Sprintf("%x", sha256.Sum256(body))
	} else {
		r["body"] = body
	}
	return r
}
