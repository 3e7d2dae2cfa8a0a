package substrate

import (
	"context"
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/link"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

const (
	// writeTimeout is how long a write may block before the connection is closed.
	writeTimeout = 30 * time.Second
	// maxWriteQueue is the write queue length at which reading pauses, as backpressure on a peer that does not read its replies. The queue
	// holds at most one op per object, so two busy peers cannot block each other.
	maxWriteQueue = 4096
	// unreadOctets limits the total size of received frames that wait for the loop.
	unreadOctets = 4 << 20
)

// A peerConn is a peer's connection together with its write queue.
type peerConn struct {
	conn              *link.Conn
	outbound, inbound bodyFilter

	mu    sync.Mutex
	queue [][]byte
	room  chan struct{} // closed when the writer has emptied queue
	over  bool          // the connection is finished: push and end do nothing
	bound bool          // the loop has made this the peer's connection
	ends  sync.WaitGroup

	wake     chan struct{} // signals that there is something to write; capacity 1
	unread   atomic.Int64
	consumed chan struct{} // signals that the loop has consumed a received frame; capacity 1
}

func newCarrier(conn *link.Conn) *peerConn {
	return &peerConn{conn: conn, room: make(chan struct{}), wake: make(chan struct{}, 1), consumed: make(chan struct{}, 1)}
}

// push queues a frame for writing. It never blocks.
func (c *peerConn) push(b []byte) {
	c.mu.Lock()
	if !c.over {
		c.queue = append(c.queue, b)
	}
	c.mu.Unlock()
	notify(c.wake)
}

func notify(slot chan struct{}) {
	select {
	case slot <- struct{}{}:
	default:
	}
}

// take empties the write queue and returns its frames.
func (c *peerConn) take() [][]byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	batch := c.queue
	c.queue = nil
	close(c.room)
	c.room = make(chan struct{})
	return batch
}

// waitForRoom blocks until the write queue holds fewer frames than the limit, most.
func (c *peerConn) waitForRoom(ctx context.Context, most int) error {
	for {
		c.mu.Lock()
		n, room := len(c.queue), c.room
		c.mu.Unlock()
		if n < most {
			return nil
		}
		select {
		case <-room:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// end closes the connection with a code, without waiting for the close handshake.
func (c *peerConn) end(code uint16) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.over {
		c.ends.Go(func() { c.conn.Close(code, "") })
	}
}

// finish discards the write queue and waits for any closes in progress.
func (c *peerConn) finish() {
	c.mu.Lock()
	c.over = true
	c.queue = nil
	c.mu.Unlock()
	c.ends.Wait()
}

// write sends queued frames until ctx ends or a write fails. A write that times out closes the connection.
func (c *peerConn) write(ctx context.Context, p *Peer) {
	ctx, cut := context.WithCancel(ctx)
	defer cut()
	dog := time.AfterFunc(writeTimeout, cut)
	defer dog.Stop()
	dog.Stop()
	for {
		select {
		case <-c.wake:
		case <-ctx.Done():
			return
		}
		for _, b := range c.take() {
			b, err := c.outbound.apply(b)
			if err != nil {
				p.suiteFailed(c, closeAbnormal, err)
				return
			}
			dog.Reset(writeTimeout)
			if err := c.conn.Write(ctx, b); err != nil {
				// Close the connection so that the reader stops too.
				c.end(closeAbnormal)
				return
			}
			dog.Stop()
		}
	}
}

// closeAbnormal is the close code for a local failure, such as a failed write.
const closeAbnormal = 1011

// read posts received frames to the loop until the connection ends, and returns the reason.
func (c *peerConn) read(ctx context.Context, p *Peer) error {
	id := c.conn.ID()
	for {
		if err := c.waitForRoom(ctx, maxWriteQueue); err != nil {
			return err
		}
		b, err := c.conn.Read(ctx)
		if err != nil {
			return err
		}
		if b, err = c.inbound.apply(b); err != nil {
			p.suiteFailed(c, wire.CloseProtocol, err)
			return err
		}
		c.unread.Add(int64(len(b)))
		err = p.post(ctx, func(now time.Time) {
			c.unread.Add(-int64(len(b)))
			notify(c.consumed)
			p.eng.Receive(now, id, b)
		})
		if err != nil {
			return err
		}
		for c.unread.Load() > unreadOctets {
			select {
			case <-c.consumed:
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		}
	}
}

// attach runs conn as the peer's connection, and returns when it has ended.
func (p *Peer) attach(ctx context.Context, conn *link.Conn) {
	if !p.enter() {
		conn.Close(closeGoingAway, "")
		return
	}
	defer p.carriers.Done()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(p.abortCtx, cancel)()
	c := newCarrier(conn)
	c.outbound, c.inbound = p.cfg.bodyFilters(conn.Result())
	var writer sync.WaitGroup
	writer.Go(func() { c.write(ctx, p) })
	p.in <- func(now time.Time) { p.connected(now, c) }
	err := c.read(ctx, p)
	cancel()
	p.in <- func(now time.Time) { p.disconnected(now, c, err) }
	writer.Wait()
	c.finish()
}

// enter registers a new connection, or reports false if the peer is closed. The loop runs until all registered connections have ended.
func (p *Peer) enter() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return false
	}
	p.carriers.Add(1)
	return true
}

// connected makes c the live connection, unless a newer connection is live already. It is called by the loop.
func (p *Peer) connected(now time.Time, c *peerConn) {
	if turn := c.conn.Turn(); turn != 0 {
		if turn < p.turn {
			return
		}
		p.turn = turn
	}
	c.bound = true
	p.mu.Lock()
	old := p.conn
	p.conn = c
	if old == nil {
		close(p.ready)
	}
	closed := p.closed
	p.mu.Unlock()
	if old != nil {
		p.endFeeds()
		old.end(engine.CloseSuperseded)
	}
	p.eng.Connected(now, engine.Conn{ID: c.conn.ID(), Epoch: c.conn.Result().Epoch})
	p.emit(Event{Name: EventReady, Level: observe.Info, At: now, Fields: observe.Fields{Peer: p.remote, Conn: c.conn.ID()}})
	if closed {
		c.end(closeGoingAway)
	}
}

// disconnected forgets a connection that has ended. It is called by the loop.
func (p *Peer) disconnected(now time.Time, c *peerConn, err error) {
	if !c.bound {
		return
	}
	p.eng.Disconnected(now, c.conn.ID())
	p.mu.Lock()
	live := p.conn == c
	if live {
		p.conn = nil
		p.ready = make(chan struct{})
	}
	p.mu.Unlock()
	if live {
		p.endFeeds()
	}
	f := observe.Fields{Peer: p.remote, Conn: c.conn.ID(), Err: err}
	var end *link.EndError
	if errors.As(err, &end) && end.Code != 0 {
		f.Code = strconv.Itoa(int(end.Code))
	}
	p.emit(Event{Name: EventEnded, Level: observe.Info, At: now, Fields: f})
}

// carrierOf returns the live connection if its id is the given one. It is called by the loop.
func (p *Peer) carrierOf(id string) *peerConn {
	// Only the loop changes p.conn, so the result stays valid after unlocking.
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conn == nil || p.conn.conn.ID() != id {
		return nil
	}
	return p.conn
}

// end ends the live connection, if there is one.
func (p *Peer) end(code uint16) {
	p.mu.Lock()
	c := p.conn
	p.mu.Unlock()
	if c != nil {
		c.end(code)
	}
}
