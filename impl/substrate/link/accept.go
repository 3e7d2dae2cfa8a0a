package link

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/farewell"
	"github.com/assay/assay/impl/substrate/handshake"
)

// A Listener is an [http.Handler] that accepts connections. Make one with [NewListener].
type Listener struct {
	cfg    ListenerConfig
	ctx    context.Context
	cancel context.CancelCauseFunc
	active sync.WaitGroup

	mu      sync.Mutex
	pending int
	live    map[string]*Conn // the current connection of each peer, by peer id
	turns   uint64
	closed  bool
}

// ListenerConfig configures a [Listener].
type ListenerConfig struct {
	// Handshake is this side's handshake configuration.
	Handshake handshake.Config
	// Ready is called, in its own goroutine, with each connection that completes the handshake. The connection is closed when Ready returns. It
	// is required.
	Ready func(context.Context, *Conn)
	// Failed, if not nil, is called for each connection that fails before it is ready.
	Failed func(remote string, err error)
	// Origins are patterns of the hosts whose pages may connect, besides the listener's own.
	Origins []string
}

// NewListener returns a listener. It fails if the handshake configuration is invalid or Ready is nil.
func NewListener(c ListenerConfig) (*Listener, error) {
	if err := c.Handshake.Validate(); err != nil {
		return nil, err
	}
	if c.Ready == nil {
		return nil, &handshake.ConfigError{Field: "Ready", What: "is nil"}
	}
	l := &Listener{cfg: c, live: map[string]*Conn{}}
	l.ctx, l.cancel = context.WithCancelCause(context.Background())
	return l, nil
}

// ServeHTTP serves one connection and returns when it has ended. It responds with 503 while [handshake.MaxPending] handshakes are in
// progress, and after Close (SUBSTRATE-HANDSHAKE-008).
func (l *Listener) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !l.begin() {
		http.Error(w, "too many connections are not ready", http.StatusServiceUnavailable)
		return
	}
	defer l.active.Done()
	c, err := l.accept(w, r)
	l.releaseSlot()
	if err != nil {
		if l.cfg.Failed != nil {
			l.cfg.Failed(r.RemoteAddr, err)
		}
		return
	}
	l.take(c)
	defer l.leave(c)
	l.cfg.Ready(l.ctx, c)
	c.Close(uint16(websocket.StatusNormalClosure), "")
}

// begin reserves a slot for a handshake. It reports false if none is free or the listener is closed.
func (l *Listener) begin() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed || l.pending == handshake.MaxPending {
		return false
	}
	l.pending++
	l.active.Add(1)
	return true
}

// releaseSlot releases the slot that begin reserved, whether the handshake succeeded or not.
func (l *Listener) releaseSlot() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending--
}

func (l *Listener) accept(w http.ResponseWriter, r *http.Request) (*Conn, error) {
	taking := &farewell.Taking{ResponseWriter: w}
	ws, err := websocket.Accept(taking, r, &websocket.AcceptOptions{OriginPatterns: l.cfg.Origins})
	if err != nil {
		return nil, err
	}
	m, err := handshake.NewListener(time.Now(), l.cfg.Handshake)
	if err != nil {
		_ = ws.CloseNow()
		return nil, err
	}
	s := socket{l.ctx, ws, taking.Conn}
	result, err := runHandshake(l.ctx, &s, m, nil)
	if err != nil {
		return nil, err
	}
	return &Conn{socket: s, result: result}, nil
}

// take makes c its peer's live connection. Once it returns, the previous connection delivers no more messages. That connection is closed
// in the background, because its other end may be gone and never answer (SUBSTRATE-RECONNECT-004).
func (l *Listener) take(c *Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.turns++
	c.turn = l.turns
	old := l.live[c.Peer()]
	l.live[c.Peer()] = c
	if l.closed {
		l.end(c, uint16(websocket.StatusGoingAway))
	}
	if old != nil {
		l.end(old, CloseSuperseded)
	}
}

// end closes a connection in a goroutine that Close waits for. The caller holds the lock.
func (l *Listener) end(c *Conn, code uint16) {
	if why := (&EndError{Code: code, Local: true}); c.ended.CompareAndSwap(nil, why) {
		l.active.Go(func() { c.closeGracefully(why) })
	}
}

// leave unregisters c, unless a newer connection has replaced it.
func (l *Listener) leave(c *Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.live[c.Peer()] == c {
		delete(l.live, c.Peer())
	}
}

// Close closes all connections with code 1001 and waits for their Ready callbacks to return. If ctx ends first, the sockets are dropped.
func (l *Listener) Close(ctx context.Context) error {
	l.mu.Lock()
	l.closed = true
	for _, c := range l.live {
		l.end(c, uint16(websocket.StatusGoingAway))
	}
	l.mu.Unlock()
	done := make(chan struct{})
	go func() {
		l.active.Wait()
		close(done)
	}()
	defer l.cancel(http.ErrServerClosed)
	select {
	case <-done:
		return nil
	case <-ctx.Done():
	}
	l.cancel(http.ErrServerClosed)
	<-done
	return context.Cause(ctx)
}
