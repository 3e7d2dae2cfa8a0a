package driver

import (
	"context"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/handshake"
)

// Substrate is the reference: one object between two peers of the substrate, in memory.
type Substrate struct{}

const object = "delivery"

// Sender opens the object, and sends on it.
func (Substrate) Sender(ctx context.Context, e Endpoint, events Events) (func(string), error) {
	p, err := peer(ctx, e, "sender", "receiver", substrate.Handler{})
	if err != nil {
		return nil, err
	}
	opening, err := p.EnqueueOpen(ctx, substrate.Session, object, substrate.OpenOptions{})
	if err == nil && !e.Listen {
		err = opening.Wait(ctx)
	}
	return func(text string) {
		call, err := p.Object(object).Enqueue(ctx, []byte(text))
		go func() {
			if err == nil && call.Wait(ctx) == nil {
				events.Acked(text)
			} else {
				events.Failed(text)
			}
		}()
	}, err
}

// Receiver accepts the object.
func (Substrate) Receiver(ctx context.Context, e Endpoint, events Events) error {
	opened, accepted := context.WithCancel(ctx)
	// The first message takes a while, so that later ones queue up behind it.
	busy := sync.OnceFunc(func() { time.Sleep(20 * time.Millisecond) })
	_, err := peer(ctx, e, "receiver", "sender", substrate.Handler{
		Open: func(ctx context.Context, o *substrate.Opening) {
			if o.Accept(ctx) == nil {
				accepted()
			}
		},
		Send: func(_ context.Context, m *substrate.Message) error {
			busy()
			events.Got(string(m.Body))
			return nil
		},
	})
	if err == nil && !e.Listen {
		<-opened.Done()
	}
	accepted()
	return err
}

// peer dials or listens until ctx ends. Its waits are short, so that a sweep is quick and a half-open link is noticed within a run.
func peer(ctx context.Context, e Endpoint, id, remote string, h substrate.Handler) (*substrate.Peer, error) {
	cfg := substrate.Config{ID: id, Auth: handshake.None(), Authorize: engine.AllowAll, Handler: h, Keepalive: 500 * time.Millisecond}
	if !e.Listen {
		cfg.Remote, cfg.Backoff = remote, func(most time.Duration) time.Duration { return most / 50 }
		p, err := substrate.Dial(ctx, "ws://"+e.Address(), cfg)
		if err == nil {
			context.AfterFunc(ctx, func() { _ = p.Close(ctx) })
		}
		return p, err
	}
	l, err := substrate.NewListener(cfg)
	if err != nil {
		return nil, err
	}
	server := &http.Server{Handler: l, ReadHeaderTimeout: 10 * time.Second}
	context.AfterFunc(ctx, func() { _, _ = server.Close(), l.Close(ctx) })
	socket, err := net.Listen("tcp", e.Address())
	if err != nil {
		return nil, err
	}
	go func() { _ = server.Serve(socket) }()
	return l.Load(remote)
}
