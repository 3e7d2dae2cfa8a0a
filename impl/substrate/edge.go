package substrate

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/wire"
)

const (
	// sinkTimeout limits a sink call. It is longer than the engine's own timeout for the call (SUBSTRATE-RELAY-008).
	sinkTimeout = 31 * time.Second
	// feedAhead is how many frames may wait to be written before nothing more is read from streams.
	feedAhead = 64
)

// storeOp stores an op in the sink on a new goroutine, and reports the result to the engine. Each object has one such call at a time
// (SUBSTRATE-RELAY-002). It is called by the loop.
func (p *Peer) storeOp(x *engine.StoreOp) {
	if p.stopping {
		return
	}
	op, token := relayOp(x), x.Token
	p.workers.Go(func() {
		ctx, cancel := context.WithTimeout(p.handlerCtx, sinkTimeout)
		defer cancel()
		s, err := p.cfg.Relay.Sink.Store(ctx, op)
		if err != nil {
			p.log(observe.Warn, "the sink failed to store an op", observe.Fields{Obj: op.Obj, ObjKind: op.ObjKind, Verb: op.Kind, ID: op.ID, Err: err})
		}
		_ = p.post(context.Background(), func(now time.Time) { p.eng.Stored(now, token, s.Seq, s.Duplicate, err) })
	})
}

// resumeFeed starts pushing an object's stream from x.From, replacing any earlier follower of that object (SUBSTRATE-FEED-003). It is
// called by the loop.
func (p *Peer) resumeFeed(x *engine.Resume) {
	p.mu.Lock()
	c := p.conn
	p.mu.Unlock()
	if p.stopping || c == nil || p.cfg.Relay.Feed == nil {
		return
	}
	if end := p.feeds[x.Obj]; end != nil {
		end()
	}
	ctx, end := context.WithCancel(p.handlerCtx)
	p.feeds[x.Obj] = end
	f := &follower{p: p, c: c, obj: x.Obj, kind: x.ObjKind, from: x.From}
	p.workers.Go(func() {
		defer end()
		f.run(ctx)
	})
}

// endFeeds stops all followers when their connection ends. It is called by the loop.
func (p *Peer) endFeeds() {
	for obj, end := range p.feeds {
		end()
		delete(p.feeds, obj)
	}
}

// A follower pushes the stream of an object on one connection.
type follower struct {
	p         *Peer
	c         *peerConn
	obj, kind string
	from      uint64
	pushed    bool // an event has been pushed since the browser's resync
}

// run pushes events until ctx ends. It resumes a failed stream itself, because the browser cannot tell that events are missing.
func (f *follower) run(ctx context.Context) {
	for {
		err := f.push(ctx)
		if ctx.Err() != nil {
			return
		}
		f.p.log(observe.Warn, "a feed has failed", observe.Fields{Obj: f.obj, From: f.from, Err: err})
		if !f.p.pause(retryDelay) {
			return
		}
	}
}

func (f *follower) push(ctx context.Context) error {
	events, err := f.p.cfg.Relay.Feed.Resume(ctx, f.p.remote, f.obj, f.from)
	if err != nil {
		return err
	}
	defer events.Close()
	for {
		e, err := events.Next(ctx)
		invalid := e.Validate()
		if unreadable, ok := errors.AsType[*relay.UnreadableError](err); ok {
			e.Seq, invalid = unreadable.Seq, err
		} else if err != nil {
			return err
		}
		// Backpressure: stop reading the stream while the browser is not reading.
		if err := f.c.waitForRoom(ctx, feedAhead); err != nil {
			return err
		}
		if invalid != nil {
			err = f.skip(ctx, e.Seq, invalid)
		} else {
			err = f.one(ctx, &e)
		}
		if err != nil {
			return err
		}
		f.from = e.Seq + 1
	}
}

// skip passes over an invalid event as if it had been trimmed. Announcing a new start of the stream (base) would also skip earlier events that
// the browser dropped for lack of room, so skip does that only if nothing was pushed since the resync. Otherwise the next event reveals the
// gap, and the browser resyncs.
func (f *follower) skip(ctx context.Context, seq uint64, cause error) error {
	f.p.log(observe.Warn, "skipping an invalid feed event", observe.Fields{Obj: f.obj, From: seq, To: seq, Err: cause})
	if f.pushed {
		return nil
	}
	return f.inLoop(ctx, func(now time.Time) error { return f.p.eng.FeedBase(now, f.obj, f.kind, seq+1) })
}

// one pushes a single event. If earlier events were trimmed, it first announces the seq at which the stream now starts (SUBSTRATE-FEED-006).
func (f *follower) one(ctx context.Context, e *relay.Event) error {
	f.pushed = true
	return f.inLoop(ctx, func(now time.Time) error {
		var trimmed error
		if e.Trimmed {
			trimmed = f.p.eng.FeedBase(now, f.obj, f.kind, e.Seq)
		}
		return errors.Join(trimmed, f.p.eng.Feed(now, engine.FeedFrame{
			Obj: f.obj, ObjKind: f.kind, Kind: cmp.Or(e.Kind, wire.Send), ID: cmp.Or(e.ID, "feed-"+strconv.FormatUint(e.Seq, 10)),
			Seq: e.Seq, Prev: e.Prev, Code: e.Code, Msg: e.Msg, Body: e.Body,
		}))
	})
}

// inLoop runs push on the peer's loop and waits for its result.
func (f *follower) inLoop(ctx context.Context, push func(time.Time) error) error {
	result := make(chan error, 1)
	err := f.p.post(ctx, func(now time.Time) {
		if ctx.Err() != nil {
			// Another connection, or another follower, has taken over.
			result <- context.Cause(ctx)
			return
		}
		result <- push(now)
	})
	if err != nil {
		return err
	}
	select {
	case err := <-result:
		return err
	case <-f.p.stopped:
		return ErrClosed
	}
}

// warnOfSink logs the sink's warnings about its durability.
func (c *Config) warnOfSink() {
	if c.Relay == nil {
		return
	}
	if sink, ok := c.Relay.Sink.(interface{ Warnings() []string }); ok {
		for _, text := range sink.Warnings() {
			c.Observe.Log(observe.Warn, text, observe.Fields{})
		}
	}
}
