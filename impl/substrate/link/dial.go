package link

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/farewell"
	"github.com/assay/assay/impl/substrate/handshake"
)

// The backoff between connection attempts (SUBSTRATE-RECONNECT-007).
const (
	backoffFirst = 250 * time.Millisecond
	backoffMost  = 30 * time.Second
	// backoffReset is how long a connection must last for the backoff to start over.
	backoffReset = 10 * time.Second
)

// A Dialer maintains a connection to a listener, reconnecting when it is lost.
type Dialer struct {
	// URL is the listener's ws or wss URL.
	URL string
	// Handshake is this side's handshake configuration.
	Handshake handshake.Config
	// Peer is the id that the other side must have. If it is empty, the first successful connection fixes the id
	// (SUBSTRATE-RECONNECT-006).
	Peer string
	// Client makes the requests. Nil: http.DefaultClient.
	Client *http.Client
	// Header is sent with each HTTP request.
	Header http.Header
	// Failed, if not nil, is called after each failed attempt, with the maximum wait before the next.
	Failed func(err error, wait time.Duration)
	// Jitter returns a duration in [0, most]. Nil: a uniformly random one.
	Jitter func(most time.Duration) time.Duration
	// Keepalive is the idle time before a ping, and also the time allowed for its answer. 0: DefaultKeepalive; negative: no pings.
	Keepalive time.Duration
}

// Run dials until ctx ends, one attempt at a time, and calls ready with each connection that becomes ready. The connection ends when ready
// returns. Run returns the cause of ctx; there is no other end and no limit to the attempts (SUBSTRATE-RECONNECT-007).
func (d *Dialer) Run(ctx context.Context, ready func(context.Context, *Conn)) error {
	peer, backoff := d.Peer, Backoff{Jitter: d.Jitter}
	for {
		if err := sleep(ctx, backoff.Next()); err != nil {
			return err
		}
		c, err := d.dial(ctx, peer)
		if err != nil {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			if d.Failed != nil {
				d.Failed(err, backoff.most())
			}
			continue
		}
		peer = c.Peer()
		began := time.Now()
		ready(ctx, c)
		c.Close(uint16(websocket.StatusNormalClosure), "")
		backoff.Ready(time.Since(began))
	}
}

// A Backoff computes exponential backoff with full jitter: each wait is between 0 and a limit that doubles (SUBSTRATE-RECONNECT-007). The
// zero value is ready for the first attempt.
type Backoff struct {
	// Jitter is as in [Dialer].
	Jitter func(most time.Duration) time.Duration

	n int // attempts since the last reset
}

// Next returns the wait before the next attempt.
func (b *Backoff) Next() time.Duration {
	most := b.most()
	b.n++
	if b.Jitter == nil {
		return rand.N(most + 1)
	}
	return b.Jitter(most)
}

// Ready records how long a connection lasted, and resets the backoff if that was long enough.
func (b *Backoff) Ready(lasted time.Duration) {
	if lasted >= backoffReset {
		b.n = 0
	}
}

// most returns the longest wait before the next attempt.
func (b *Backoff) most() time.Duration {
	if b.n > 7 { // 250 ms times 2 to the 7th is above the limit
		return backoffMost
	}
	return min(backoffMost, backoffFirst<<b.n)
}

// sleep waits for d or the end of ctx.
func sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		// select picks at random when both cases are ready, so check ctx again.
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// dial makes one connection attempt. peer is the required remote id, or empty for any.
func (d *Dialer) dial(ctx context.Context, peer string) (*Conn, error) {
	// The handshake's deadline starts only once the WebSocket is open, so opening it needs its own timeout.
	opening, cancel := context.WithTimeout(ctx, handshake.Deadline)
	defer cancel()
	client, dialing := farewell.Dialer(d.Client)
	ws, resp, err := websocket.Dial(opening, d.URL, &websocket.DialOptions{HTTPClient: client, HTTPHeader: d.Header})
	if err != nil {
		if resp != nil {
			return nil, fmt.Errorf("substrate link: dial %s: %s: %w", d.URL, resp.Status, err)
		}
		return nil, fmt.Errorf("substrate link: dial %s: %w", d.URL, err)
	}
	m, err := handshake.NewDialer(time.Now(), d.Handshake)
	if err != nil {
		_ = ws.CloseNow()
		return nil, err
	}
	s := socket{context.WithoutCancel(ctx), ws, dialing.Stream}
	result, err := runHandshake(ctx, &s, m, m.Hello())
	if err != nil {
		return nil, fmt.Errorf("substrate link: %s: %w", d.URL, err)
	}
	c := &Conn{socket: s, result: result, alive: keepalive{interval: cmp.Or(d.Keepalive, DefaultKeepalive)}}
	if peer != "" && peer != c.Peer() {
		return nil, c.fail(&EndError{Code: CloseOtherPeer, Local: true, Reason: fmt.Sprintf("%s answers in the place of %s", c.Peer(), peer)})
	}
	return c, nil
}
