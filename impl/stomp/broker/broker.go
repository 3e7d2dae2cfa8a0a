// Package broker is an in-memory STOMP broker for versions 1.0, 1.1 and 1.2 over TCP, TLS, Unix sockets, [net.Pipe] and WebSocket. It
// is small enough to start in every test, and its limits and strict validation let it handle misbehaving peers.
//
// This package is for tests and tools that need a strict broker of their own. In a Go test, package brokertest starts one.
//
// Start with [New], then [Broker.Serve] a listener, [Broker.ServeConn] a single connection, or mount the broker as an
// [net/http.Handler] for WebSocket. [Broker.Shutdown] and [Broker.Close] stop it.
//
// Destinations that begin with "/topic/" are topics: every subscription gets every message sent while it exists. All others are queues:
// messages go to the subscriptions round-robin, and wait if there is none. Destination names are not otherwise changed or interpreted.
//
// The headers of a SEND are forwarded in order, including repeats, so the first one wins. Hop-by-hop headers (destination,
// content-length, receipt, transaction, subscription, message-id, ack, redelivered, delivery-count, dead-letter-source) are not
// forwarded; the broker sets its own in a MESSAGE. A redelivered message carries redelivered:true and a delivery-count that includes
// this delivery.
//
// When a session or subscription ends, its unacknowledged messages return to their original positions in the queue. A NACK also
// requeues a message, and the MaxDeliveries-th one moves it to the dead-letter queue, if that has room; no NACK drops one. In every
// version, any invalid frame gets an ERROR and the connection is closed.
//
// In auto mode a message counts as received once it is sent, as STOMP defines it, so what is on its way to a connection that breaks is
// not delivered again. Nothing is stored on disk.
//
// [Limits] bounds the memory that peers can make the broker use. A frame that would exceed a limit gets an ERROR, and its connection is
// closed. While a consumer has Limits.Credit unread bytes it gets no more messages from queues, which go to other consumers or wait.
//
// The subscribers of a topic share each message. A subscriber may fall behind by Limits.Outbound bytes, and all together by
// Limits.Backlog. Beyond that the broker stops reading from those who send to its topics, so a subscriber that goes on reading loses
// nothing. One that takes less than Limits.Credit in Config.StallTimeout has stalled: the senders go on, and it has Config.WriteTimeout
// to read up to its ERROR.
//
// Package brokertest starts a broker in one line; package hub is the broker's logic without networking.
package broker

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"log/slog"
	"net"
	"sync"
	"time"

	"github.com/assay/assay/impl/stomp/broker/hub"
)

// ErrClosed is returned by an attempt to serve on a broker that is already shut down or closed.
var ErrClosed = errors.New("stomp broker: closed")

// Broker serves STOMP connections. Its methods may be called from many goroutines.
type Broker struct {
	cfg      Config
	start    time.Time
	refusals chan struct{} // a slot for each refusal in progress

	mu        sync.Mutex // guards hub and everything below
	hub       *hub.Hub
	conns     map[*hub.Session]*conn
	listeners map[*net.Listener]struct{} // by pointer, since the type of a listener need not be comparable
	closed    bool
	serving   sync.WaitGroup // Serve and ServeConn calls; added to only while not closed
}

// New returns a broker that is not yet serving, or the error of [Config.Validate].
func New(cfg Config) (*Broker, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	var instance [4]byte
	_, _ = rand.Read(instance[:])
	h, err := hub.New(cfg.hub(hex.EncodeToString(instance[:])))
	if err != nil {
		return nil, err
	}
	return &Broker{
		cfg:       cfg.defaults(),
		start:     time.Now(),
		refusals:  make(chan struct{}, 16),
		hub:       h,
		conns:     make(map[*hub.Session]*conn),
		listeners: make(map[*net.Listener]struct{}),
	}, nil
}

// Stats returns the current counters.
func (b *Broker) Stats() Stats {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.hub.Stats()
}

// Serve accepts and serves connections from l, which may be a TLS listener, until ctx is done or the broker is shut down or closed;
// then it returns nil. It closes l, and returns only after its connections have ended. If ctx is done, they are closed immediately.
func (b *Broker) Serve(ctx context.Context, l net.Listener) error {
	if !b.enter() {
		_ = l.Close()
		return ErrClosed
	}
	defer b.serving.Done()
	b.mu.Lock()
	b.listeners[&l] = struct{}{}
	stopped := b.closed
	b.mu.Unlock()
	defer func() {
		b.mu.Lock()
		delete(b.listeners, &l)
		b.mu.Unlock()
	}()
	if stopped {
		_ = l.Close()
		return nil
	}
	stop := context.AfterFunc(ctx, func() { _ = l.Close() })
	defer stop()
	var conns sync.WaitGroup
	defer conns.Wait()

	pause := time.Duration(0)
	for {
		nc, err := l.Accept()
		if err == nil {
			pause = 0
			conns.Go(func() { _ = b.ServeConn(ctx, nc) })
			continue
		}
		if ctx.Err() != nil || b.isClosed() {
			return nil
		}
		if abandoned(err) {
			continue
		}
		if !passing(err) {
			return err
		}
		pause = min(max(2*pause, 5*time.Millisecond), time.Second)
		b.cfg.Logger.Warn("accept", "error", err, "pause", pause)
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}

// ServeConn serves one connection, of any kind, and returns when it has ended and is closed. The error says
// why: nil after DISCONNECT or a clean end of the stream, a [*Problem] if the peer got ERROR, otherwise what
// reading or writing returned. When ctx is done it closes the connection at once.
func (b *Broker) ServeConn(ctx context.Context, nc net.Conn) error {
	return b.serve(ctx, newStream(nc))
}

// Destination returns the statistics of the named destination, or false if it has neither a subscription nor a message.
func (b *Broker) Destination(name string) (Destination, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.hub.Destination(name)
}

// Shutdown stops accepting connections, flushes and closes every session, and waits until they have ended: at most WriteTimeout for a
// write, and the time of Config.LingerTimeout for a peer to close its side. If ctx is done first, it closes the remaining connections
// and returns the error of ctx.
func (b *Broker) Shutdown(ctx context.Context) error {
	b.stop(func() {
		for s := range b.conns {
			b.hub.Drain(s)
		}
	})
	done := make(chan struct{})
	go func() {
		b.serving.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		b.abort()
		<-done
		return ctx.Err()
	}
}

// Close closes all listeners and connections at once and waits until they have ended. It always returns nil.
func (b *Broker) Close() error {
	b.stop(func() {})
	b.abort()
	b.serving.Wait()
	return nil
}

// stop lets nothing new in and does what is to be done under the lock.
func (b *Broker) stop(do func()) {
	b.mu.Lock()
	b.closed = true
	for l := range b.listeners {
		_ = (*l).Close()
	}
	do()
	b.unlock(nil)
}

func (b *Broker) abort() {
	b.mu.Lock()
	open := make([]transport, 0, len(b.conns))
	for s, c := range b.conns {
		open = append(open, c.transport)
		if s.Paused() {
			// Its reader would not notice the close, and another paused one may wait for it.
			b.hub.Drain(s)
		}
	}
	b.mu.Unlock()
	// Some take their time to say goodbye.
	var all sync.WaitGroup
	for _, t := range open {
		all.Go(t.close)
	}
	all.Wait()
}

// enter counts a call that Shutdown and Close wait for, unless it comes too late.
func (b *Broker) enter() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed {
		return false
	}
	b.serving.Add(1)
	return true
}

func (b *Broker) isClosed() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.closed
}

// now is the hub's time.
func (b *Broker) now() int64 { return time.Since(b.start).Milliseconds() }

// unlock releases mu after calls of the hub, and wakes the writers of all sessions that got something to
// write but self, which looks for itself.
func (b *Broker) unlock(self *conn) {
	for _, s := range b.hub.Dirty() {
		c := b.conns[s]
		if c == nil {
			continue
		}
		if s.Problem() != nil {
			c.hurry()
		}
		if c.paused {
			notify(c.resumed)
		}
		if c != self {
			c.signal()
		}
	}
	b.mu.Unlock()
}

func (b *Broker) log(c *conn, level slog.Level, text string, err error) {
	attrs := []slog.Attr{slog.String("conn", c.session.ID()), slog.String("remote", c.transport.remote())}
	if err != nil {
		attrs = append(attrs, slog.Any("error", err))
	}
	b.cfg.Logger.LogAttrs(context.Background(), level, text, attrs...)
}
