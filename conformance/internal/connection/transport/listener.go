package transport

import (
	"bufio"
	"context"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

const (
	maxAccepted      = 64 // connections that wait to be taken
	firstByteTimeout = 15 * time.Second
)

// A Listener accepts TCP and WebSocket connections on one port, and hands them out in the order in which they were opened.
type Listener struct {
	listener  net.Listener
	webSocket bool
	choose    atomic.Pointer[Chooser]
	spoken    chan struct{}  // one for each caller that has sent data
	wait      sync.WaitGroup // the acceptor and its sniffers
	mu        sync.Mutex     // guards callers
	callers   []*caller
}

// Listen listens at address. With webSocket, a connection whose first byte is G is taken for a WebSocket handshake.
func Listen(ctx context.Context, address string, webSocket bool, subprotocols []string) (*Listener, error) {
	nl, err := network.Listen(ctx, address)
	if err != nil {
		return nil, err
	}
	x := &Listener{listener: nl, webSocket: webSocket, spoken: make(chan struct{}, maxAccepted)}
	x.Choose(FirstOffered(subprotocols))
	x.wait.Go(x.accept)
	return x, nil
}

// Choose sets how the WebSocket handshakes that follow choose a subprotocol.
func (x *Listener) Choose(choose Chooser) { x.choose.Store(&choose) }

// Address returns host:port.
func (x *Listener) Address() string { return x.listener.Addr().String() }

// Ready has a token for each connection that has sent data. Whoever receives one calls Take.
func (x *Listener) Ready() <-chan struct{} { return x.spoken }

// Take returns the earliest connection that has sent data.
func (x *Listener) Take() Stream {
	k := x.first()
	x.forget(k)
	return k.stream
}

// Refuse stops accepting, and keeps the connections that wait.
func (x *Listener) Refuse() { _ = x.listener.Close() }

// Close closes the listener and the connections that were not taken, and waits for its goroutines.
func (x *Listener) Close() {
	_ = x.listener.Close()
	x.mu.Lock()
	for _, k := range x.callers {
		_ = k.conn.Close()
	}
	x.mu.Unlock()
	x.wait.Wait()
	for _, k := range x.callers {
		if k.stream != nil {
			_ = k.stream.Reset()
		}
	}
}

// A caller is an accepted connection. Its first byte tells a WebSocket from plain TCP.
type caller struct {
	conn   network.Conn
	known  chan struct{} // closed when stream is set, or the connection has failed
	silent bool          // was waited for while a later one had sent data; only Take uses it
	stream Stream
}

// accept runs until the listener is closed. A connection counts once it has sent something: a client always speaks first.
func (x *Listener) accept() {
	for {
		c, err := x.listener.Accept()
		if err != nil {
			return
		}
		k := &caller{conn: c.(network.Conn), known: make(chan struct{})}
		x.mu.Lock()
		full := len(x.callers) >= maxAccepted
		if !full {
			x.callers = append(x.callers, k)
		}
		x.mu.Unlock()
		if full {
			_ = k.conn.Close()
			continue
		}
		x.wait.Go(func() {
			defer close(k.known)
			s, err := sniff(k.conn, x.webSocket, *x.choose.Load())
			if err != nil {
				x.forget(k)
				_ = k.conn.Close()
				return
			}
			k.stream = s
			x.spoken <- struct{}{} // there is room for all that are kept
		})
	}
}

// sniff waits for the first bytes and returns the stream that they belong to.
func sniff(c network.Conn, webSocket bool, choose Chooser) (Stream, error) {
	if err := c.SetReadDeadline(time.Now().Add(firstByteTimeout)); err != nil {
		return nil, err
	}
	r := bufio.NewReaderSize(c, 4<<10)
	first, err := r.Peek(1)
	if err != nil {
		return nil, err
	}
	if err := c.SetReadDeadline(time.Time{}); err != nil {
		return nil, err
	}
	peeked := peekedStream{tcpStream{c}, r}
	if webSocket && first[0] == 'G' {
		return upgrade(peeked, choose)
	}
	return peeked, nil
}

// A peekedStream is a TCP stream of which some bytes were looked at.
type peekedStream struct {
	tcpStream
	r *bufio.Reader
}

func (s peekedStream) Read(p []byte) (int, error) {
	n, err := s.r.Read(p)
	acknowledgeAtOnce(s.Conn)
	return n, err
}

// sameTime is how much later than a second connection's data the first one's may be seen, although it was sent earlier.
const sameTime = 200 * time.Millisecond

// first returns the earliest connection that has sent data; there is at least one. A silent connection, such as one that a client
// opens in advance, delays the others once, for [sameTime].
func (x *Listener) first() *caller {
	for {
		x.mu.Lock()
		callers := slices.Clone(x.callers)
		x.mu.Unlock()
		for _, k := range callers {
			if k.isKnown() && k.stream != nil {
				return k
			}
		}
	}
}

// isKnown reports whether the transport of the connection is known.
func (k *caller) isKnown() bool {
	select {
	case <-k.known:
		return true
	default:
	}
	if k.silent {
		return false
	}
	timer := time.NewTimer(sameTime)
	defer timer.Stop()
	select {
	case <-k.known:
		return true
	case <-timer.C:
		k.silent = true
		return false
	}
}

func (x *Listener) forget(k *caller) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.callers = slices.DeleteFunc(x.callers, func(o *caller) bool { return o == k })
}
