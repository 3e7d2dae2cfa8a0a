package substrate

import (
	"context"
	"errors"
	"net/url"
	"time"

	"github.com/assay/assay/impl/substrate/link"
	"github.com/assay/assay/impl/substrate/observe"
)

// Dial returns the peer at a ws or wss URL. It keeps reconnecting until the peer is closed, one attempt at a time
// (SUBSTRATE-RECONNECT-007). If Config.Remote is set, Dial returns without waiting for a connection, and calls are queued until there
// is one. Otherwise it waits for the first connection to learn the peer's id; ctx limits only that wait.
//
// The error is a [*ConfigError], a storage error, or the cause of ctx.
func Dial(ctx context.Context, url string, c Config) (*Peer, error) {
	if err := c.validateDial(url); err != nil {
		return nil, err
	}
	st, err := openStorage(&c)
	if err != nil {
		return nil, err
	}
	if c.Remote == "" {
		return dialUnknownPeer(ctx, url, &c, st)
	}
	p, err := c.bind(st, c.Remote)
	if err != nil {
		return nil, err
	}
	// The hello carries the epoch of the outbox for this remote peer.
	d := c.dialer(url, p.eng.Epoch())
	p.dialers.Go(func() { p.dialOn(d) })
	return p, nil
}

func (c *Config) validateDial(address string) error {
	if err := c.Validate(); err != nil {
		return err
	}
	if c.Relay != nil {
		return &ConfigError{Field: "Relay", Problem: "is not supported by Dial", Remedy: "a relay edge accepts connections: use NewListener"}
	}
	if u, err := url.Parse(address); err != nil || u.Scheme != "ws" && u.Scheme != "wss" || u.Host == "" {
		return &ConfigError{Field: "url", Problem: "is not a WebSocket URL: " + address, Remedy: "use ws://HOST:PORT/ or wss://HOST:PORT/", Err: err}
	}
	return nil
}

// bind creates the single Peer of a dialling side. Closing the Peer closes the storage.
func (c *Config) bind(s *storage, remote string) (*Peer, error) {
	st, leave, err := s.of(remote)
	if err != nil {
		return nil, errors.Join(err, s.close())
	}
	return newPeer(c, remote, st, func() error { return errors.Join(leave(), s.close()) }, true)
}

func (c *Config) dialer(url string, epoch [8]byte) *link.Dialer {
	return &link.Dialer{
		URL: url, Handshake: c.handshake(epoch), Peer: c.Remote, Client: c.Client, Header: c.Header, Jitter: c.Backoff, Keepalive: c.Keepalive,
		Failed: func(err error, wait time.Duration) {
			c.Observe.Log(observe.Info, "not connected, retrying within "+wait.String(), observe.Fields{Peer: c.Remote, Err: err})
		},
	}
}

// dialUnknownPeer dials until a connection succeeds, and creates a Peer for the id that answered.
func dialUnknownPeer(ctx context.Context, url string, c *Config, s *storage) (*Peer, error) {
	epoch, err := s.epoch()
	if err != nil {
		return nil, errors.Join(err, s.close())
	}
	d := c.dialer(url, epoch)
	first, hangUp := context.WithCancelCause(context.Background())
	defer context.AfterFunc(ctx, func() { hangUp(context.Cause(ctx)) })()
	type result struct {
		p   *Peer
		err error
	}
	learned := make(chan result, 1)
	go func() {
		var p *Peer
		var failure error
		err := d.Run(first, func(ctx context.Context, conn *link.Conn) {
			if p == nil {
				p, failure = c.bind(s, conn.Peer())
				if failure != nil {
					conn.Close(closeAbnormal, storeUnavailable)
					hangUp(failure)
					return
				}
				p.dialers.Add(1)
				_ = p.dialled(func() { hangUp(nil) })
				learned <- result{p: p}
			}
			p.attach(ctx, conn)
		})
		switch {
		case failure != nil:
			learned <- result{err: failure}
		case p == nil:
			learned <- result{err: errors.Join(err, s.close())}
		default:
			defer p.dialers.Done()
			d.Peer = p.remote
			p.dialOn(d)
		}
	}()
	r := <-learned
	return r.p, r.err
}

// dialled registers hangUp as the function that cancels dialling and the current connection. If the peer is closed or dialling is paused,
// dialled calls hangUp at once and reports false.
func (p *Peer) dialled(hangUp func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.dialling = hangUp
	if p.closed || p.dialPaused {
		hangUp()
		return false
	}
	return true
}

// dialOn keeps dialling until the peer is closed, pausing between Disconnect and Connect.
func (p *Peer) dialOn(d *link.Dialer) {
	for {
		p.mu.Lock()
		resume := p.resume
		p.mu.Unlock()
		select {
		case <-resume:
		case <-p.closing:
			return
		}
		ctx, cancel := context.WithCancel(p.abortCtx)
		if p.dialled(cancel) {
			_ = d.Run(ctx, p.attach)
		}
		cancel()
	}
}

// hangUp cancels a dialling side's current connection and connection attempts.
func (p *Peer) hangUp() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.dialling != nil {
		p.dialling()
	}
}

// Disconnect drops the connection, as a network failure would. A dialling side does not reconnect until Connect is called; on a
// listening side, the remote peer may reconnect at any time.
func (p *Peer) Disconnect() {
	if !p.dials {
		p.end(closeNormal)
		return
	}
	p.mu.Lock()
	if !p.dialPaused {
		p.dialPaused = true
		p.resume = make(chan struct{})
	}
	p.mu.Unlock()
	p.hangUp()
}

// closeNormal is the close code that a listening side sends for Disconnect.
const closeNormal = 1000

// Connect dials again after Disconnect. It does not wait for a connection.
func (p *Peer) Connect() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.dialPaused {
		p.dialPaused = false
		close(p.resume)
	}
}
