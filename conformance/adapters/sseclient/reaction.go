package sseclient

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/assay/assay/conformance/adapter"
)

// The callbacks in which an application can react.
const (
	OnEvent = "event"
	OnError = "error"
	OnRead  = "read" // a parser has been fed a chunk
)

// What an application can do in a callback.
const (
	Throw     = "throw"
	Block     = "block"
	Shut      = "shut"
	Keep      = "keep"      // the library's event object, until the operation recall
	Resume    = "resume"    // close the client, and open another with the id of this event
	Overwrite = "overwrite" // the chunk that a parser has been fed
)

// A Reaction is the request of the operation react: what the application does the next time that a callback is called.
type Reaction struct {
	On    string `json:"on"`
	Do    string `json:"do"`
	MS    int64  `json:"ms,omitempty"`    // how long it blocks
	Times int    `json:"times,omitempty"` // in how many calls; 0: one
}

// A ReactionReply is what react replies.
type ReactionReply struct {
	// ShutsAtOnce says that the library promises no event once it has been closed.
	ShutsAtOnce bool `json:"shutsAtOnce,omitempty"`
	// Times repeats that of the request. An adapter that does not know the member leaves it out.
	Times int `json:"times,omitempty"`
}

// A Recollection is what recall replies: the events that the application has kept, as they read now.
type Recollection struct {
	Events []Event `json:"events"`
}

// A resumption is the cause with which a callback ends a client, for another to start from an id.
type resumption struct{ id string }

func (resumption) Error() string { return "the application resumes" }

// Reusable says that the library's client object can be started again after it was closed. run does that, and behaves as
// [Library.Run] does.
func (s *Source) Reusable(run func(context.Context) error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rerun = run
}

// react carries out the reaction that waits for this callback, if there is one, in the library's goroutine. For an event, read is as in
// [Source.Lasting], or nil.
func (s *Source) react(on string, e Event, read func() Event) {
	s.mu.Lock()
	r, stop, leave := s.reaction, s.stop, s.leave
	due := r.On == on && r.Times > 0
	if due {
		s.reaction.Times--
		s.reacted = true
	}
	if due && r.Do == Keep && read != nil {
		s.kept = append(s.kept, read)
	}
	s.mu.Unlock()
	s.signal()
	if !due {
		return
	}
	switch r.Do {
	case Block:
		time.Sleep(time.Duration(r.MS) * time.Millisecond)
	case Shut:
		stop()
	case Resume:
		leave(resumption{e.ID})
	}
}

func (d *driver) react(r Reaction) (any, error) {
	if d.stop == nil {
		return nil, errNothingOpen
	}
	if d.lib.Relayed {
		return nil, &adapter.UnsupportedError{Op: "react", Reason: "the library's callbacks run in another process"}
	}
	// Throw is left out, since a panic ends a Go program.
	actions := map[string][]string{OnEvent: {Block, Shut, Keep, Resume}, OnError: {Block, Shut}}
	if !slices.Contains(actions[r.On], r.Do) {
		return nil, &adapter.UnsupportedError{Op: "react", Reason: "a Go application does not " + r.Do + " on " + r.On}
	}
	reply := ReactionReply{Times: r.Times}
	r.Times = max(r.Times, 1)
	d.source.mu.Lock()
	defer d.source.mu.Unlock()
	d.source.reaction, d.source.stop = r, d.stop
	return reply, nil
}

func (d *driver) recall() (any, error) {
	if d.source == nil {
		return nil, errNothingOpen
	}
	d.source.mu.Lock()
	kept := d.source.kept
	d.source.kept = nil
	d.source.mu.Unlock()
	reply := Recollection{Events: []Event{}}
	for _, read := range kept {
		reply.Events = append(reply.Events, read())
	}
	return reply, nil
}

// run runs one client, and then another for each time that a callback resumes.
func (d *driver) run(ctx context.Context, order Order, source *Source) error {
	for {
		client, leave := context.WithCancelCause(ctx)
		source.mu.Lock()
		source.leave = leave
		source.mu.Unlock()
		err := d.lib.Run(client, order, source)
		leave(nil)
		from, resumes := errors.AsType[resumption](context.Cause(client))
		if !resumes || ctx.Err() != nil {
			return err
		}
		order.LastEventID = from.id
		source.Watch(nil)
		source.State(d.firstState())
	}
}

func (d *driver) reopen(ctx context.Context) error {
	if d.source == nil {
		return errNothingOpen
	}
	d.shut()
	if d.source.rerun == nil {
		return &adapter.UnsupportedError{Op: "reopen", Reason: "the client cannot be started again"}
	}
	d.start(ctx, d.source.rerun)
	return nil
}
