package transport

import (
	"context"
	"errors"
	"net"
	"sync/atomic"
	"time"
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

func (r *redialer) dial(ctx context.Context, address string) (net.Conn, error) {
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

// attempt dials once. dropped says that it has given up before ctx did.
func (r *redialer) attempt(ctx context.Context, address string, least time.Duration) (c net.Conn, dropped bool, err error) {
	var dialer net.Dialer
	fastest := r.fastest.Load()
	if fastest > 0 {
		dialer.Timeout = least + 4*time.Duration(fastest)
	}
	began := time.Now()
	c, err = dialer.DialContext(ctx, "tcp", address)
	if took := int64(time.Since(began)); err == nil && (fastest == 0 || took < fastest) {
		r.fastest.Store(took)
	}
	deadline, bounded := ctx.Deadline()
	over := ctx.Err() != nil || bounded && !time.Now().Before(deadline)
	netErr, isNet := errors.AsType[net.Error](err)
	return c, fastest > 0 && isNet && netErr.Timeout() && !over, err
}
