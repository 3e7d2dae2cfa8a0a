// Package network is where the runner, the suites and their references dial and listen. A context may carry another network than the
// machine's, so that all of them can run in memory and on virtual time; see package virtual.
package network

import (
	"context"
	"net"
	"time"

	"github.com/assay/assay/conformance/internal/connection/neterr"
)

// A Conn is a TCP connection, or one that acts like it.
type Conn interface {
	net.Conn
	CloseWrite() error
	SetLinger(seconds int) error
}

// A Network stands in for that of the machine, as one process sees it.
type Network interface {
	Dial(ctx context.Context, address string) (Conn, error)
	// Listen returns a listener that accepts each connection as a [Conn].
	Listen(address string) (net.Listener, error)
	// PausedUntil returns when the process goes on, if it is meant to stand still now.
	PausedUntil() time.Time
	// Target returns the network as the software under test sees it.
	Target() Network
}

type key struct{}

// With returns ctx with a network.
func With(ctx context.Context, n Network) context.Context { return context.WithValue(ctx, key{}, n) }

// From returns the network of a context; nil if it is the machine's.
func From(ctx context.Context) Network {
	n, _ := ctx.Value(key{}).(Network)
	return n
}

// ForTarget returns the context for software under test that runs inside this process.
func ForTarget(ctx context.Context) context.Context {
	if n := From(ctx); n != nil {
		return With(ctx, n.Target())
	}
	return ctx
}

// Dial connects to HOST:PORT.
func Dial(ctx context.Context, address string) (Conn, error) {
	if n := From(ctx); n != nil {
		return n.Dial(ctx, address)
	}
	c, err := (&net.Dialer{ControlContext: Prepare}).DialContext(ctx, "tcp", Current(address))
	if err != nil {
		return nil, err
	}
	return c.(*net.TCPConn), nil
}

// DialWithin is [Dial] with a time limit.
func DialWithin(ctx context.Context, address string, limit time.Duration) (Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	return Dial(ctx, address)
}

// Dialer returns [Dial] on the network of ctx, for libraries that bring a context of their own.
func Dialer(ctx context.Context) func(ctx context.Context, network, address string) (net.Conn, error) {
	n := From(ctx)
	return func(ctx context.Context, _, address string) (net.Conn, error) { return Dial(With(ctx, n), address) }
}

// DialContext is [Dial] for an HTTP transport whose requests carry the network.
func DialContext(ctx context.Context, _, address string) (net.Conn, error) { return Dial(ctx, address) }

// Listen listens at HOST:PORT. It accepts each connection as a [Conn].
func Listen(ctx context.Context, address string) (net.Listener, error) {
	if n := From(ctx); n != nil {
		return n.Listen(address)
	}
	l, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	return steadyListener{l}, nil
}

// A steadyListener skips the connections that were reset before they were accepted. Some systems report those as errors of Accept,
// at which a server would stop.
type steadyListener struct{ net.Listener }

func (l steadyListener) Accept() (net.Conn, error) {
	for {
		if c, err := l.Listener.Accept(); !neterr.Abandoned(err) {
			return c, err
		}
	}
}

// Reset closes a connection abruptly.
func Reset(c Conn) error {
	_ = c.SetLinger(0) // it is closed in any case
	return c.Close()
}
