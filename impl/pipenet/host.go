package pipenet

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
)

// firstPort is the first that a Host hands out.
const firstPort = 1024

// A Host is the loopback interface of a machine, in memory. Unlike a [Network] it has ports, and its connections act as those of TCP
// do: they have buffers, and can be half-closed and reset. Its methods may be called by several goroutines at once.
type Host struct {
	mu        sync.Mutex
	listeners map[uint16]*listener
	lastPort  uint16
}

// NewHost returns a host. Make it inside the bubble in which it is used.
func NewHost() *Host { return &Host{listeners: map[uint16]*listener{}, lastPort: firstPort - 1} }

func (h *Host) freePort() uint16 {
	for {
		h.lastPort = max(h.lastPort+1, firstPort)
		if h.listeners[h.lastPort] == nil {
			return h.lastPort
		}
	}
}

func loopback(port uint16) *net.TCPAddr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), port))
}

func portOf(address string) (uint16, error) {
	_, port, err := net.SplitHostPort(address)
	if err != nil {
		return 0, err
	}
	parsed, err := netip.ParseAddrPort("127.0.0.1:" + port)
	return parsed.Port(), err
}

// Listen listens at the port of HOST:PORT, whatever the host; port 0 is a free one. It accepts each connection as a [*Socket].
func (h *Host) Listen(address string) (net.Listener, error) {
	port, err := portOf(address)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if port == 0 {
		port = h.freePort()
	}
	if h.listeners[port] != nil {
		return nil, &net.OpError{Op: "listen", Net: "tcp", Addr: loopback(port), Err: syscall.EADDRINUSE}
	}
	l := &listener{host: h, port: port}
	l.changed.L, h.listeners[port] = &h.mu, l
	return l, nil
}

// Dial connects to the port of HOST:PORT without waiting to be accepted. It is refused if nothing listens there.
func (h *Host) Dial(ctx context.Context, address string) (*Socket, error) {
	port, err := portOf(address)
	if err != nil {
		return nil, err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	l := h.listeners[port]
	if err = ctx.Err(); err == nil && l == nil {
		err = syscall.ECONNREFUSED
	}
	if err != nil {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Addr: loopback(port), Err: err}
	}
	ours, theirs := newSockets(loopback(h.freePort()), loopback(port))
	l.waiting = append(l.waiting, theirs)
	l.changed.Signal()
	return ours, nil
}

type listener struct {
	host    *Host
	port    uint16
	changed sync.Cond
	waiting []*Socket
	closed  bool
}

func (l *listener) Accept() (net.Conn, error) {
	l.host.mu.Lock()
	defer l.host.mu.Unlock()
	for len(l.waiting) == 0 && !l.closed {
		l.changed.Wait()
	}
	if l.closed {
		return nil, net.ErrClosed
	}
	s := l.waiting[0]
	l.waiting = l.waiting[1:]
	return s, nil
}

// Close resets the connections that were not accepted.
func (l *listener) Close() error {
	l.host.mu.Lock()
	defer l.host.mu.Unlock()
	if l.closed {
		return net.ErrClosed
	}
	l.closed = true
	delete(l.host.listeners, l.port)
	for _, s := range l.waiting {
		_ = s.SetLinger(0)
		_ = s.Close()
	}
	l.changed.Broadcast()
	return nil
}

func (l *listener) Addr() net.Addr { return loopback(l.port) }
