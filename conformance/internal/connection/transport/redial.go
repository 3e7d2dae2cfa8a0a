package transport

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// The shortest times for which a TCP handshake is waited for: usually, and while the server is known to drop some.
const (
	leastRedial   = 25 * time.Millisecond
	leastWhenFull = 4 * time.Millisecond
)

// A redialer dials again when a handshake takes far longer than earlier ones. A server with a short accept queue drops a SYN when many
// come at once, and the kernel would repeat it only after a second, which is half a reply deadline.
type redialer struct {
	fastest atomic.Int64 // the shortest handshake; 0: none has succeeded
	waiting atomic.Int32 // dials that have met a full queue, or wait behind one that has
	turn    chan struct{}
}

func (r *redialer) dial(ctx context.Context, address string) (network.Conn, error) {
	if network.From(ctx) != nil {
		return network.Dial(ctx, address) // it drops no handshake
	}
	if r.waiting.Load() == 0 {
		if c, dropped, err := r.attempt(ctx, address, leastRedial); !dropped {
			return c, err
		}
	}
	// In the order of arrival, so that none waits much longer than the others.
	r.waiting.Add(1)
	defer r.waiting.Add(-1)
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
	}
	for least := leastWhenFull; ; least += least / 4 {
		if c, dropped, err := r.attempt(ctx, address, least); !dropped {
			return c, err
		}
	}
}

var errDropped = errors.New("the handshake got no answer")

// attempt dials once. dropped says that it has given up before ctx did.
func (r *redialer) attempt(ctx context.Context, address string, least time.Duration) (c network.Conn, dropped bool, err error) {
	attempt, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	dialer := net.Dialer{ControlContext: network.Prepare}
	fastest := r.fastest.Load()
	if fastest > 0 {
		dialer.ControlContext = func(ctx context.Context, family, address string, socket syscall.RawConn) error {
			go watchHandshake(attempt, socket, least+4*time.Duration(fastest), giveUp)
			return network.Prepare(ctx, family, address, socket)
		}
	}
	began := time.Now()
	socket, err := dialer.DialContext(attempt, "tcp", network.Current(address))
	c, _ = socket.(network.Conn)
	if took := int64(time.Since(began)); err == nil && (fastest == 0 || took < fastest) {
		r.fastest.Store(took)
	}
	return c, err != nil && ctx.Err() == nil && errors.Is(context.Cause(attempt), errDropped), err
}

// watchHandshake gives up if the socket has no answer after patience. It asks the kernel, since on a busy machine a dial returns long
// after its handshake, and a plain timeout would abandon connections that the server has accepted.
func watchHandshake(ctx context.Context, socket syscall.RawConn, patience time.Duration, giveUp context.CancelCauseFunc) {
	ticker := time.NewTicker(patience)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if unanswered(socket) {
				giveUp(errDropped)
				return
			}
		}
	}
}
