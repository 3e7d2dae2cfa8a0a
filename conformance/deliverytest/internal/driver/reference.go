package driver

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

// referenceFlag makes any program that contains this package, a test binary too, the driver of the reference. The reference needs a
// process of its own, so that it can be killed.
const referenceFlag = "--assay-delivery-reference"

func init() {
	if len(os.Args) == 2 && os.Args[1] == referenceFlag {
		Serve(Substrate{}, os.Stdin, os.Stdout)
		os.Exit(0)
	}
	if len(os.Args) == 2 && os.Args[1] == queueFlag {
		Serve(Queue{}, os.Stdin, os.Stdout)
		os.Exit(0)
	}
}

// ReferenceCommand returns the command line of the reference's driver.
func ReferenceCommand() (string, error) { return ownCommand(referenceFlag) }

func ownCommand(flag string) (string, error) {
	program, err := os.Executable()
	return shell.Join([]string{program, flag}), err
}

// Substrate is the reference: one object between two peers of the substrate. Their stores are SQLite files if there is a state folder,
// and else in memory.
type Substrate struct{}

const object = "delivery"

// Sender opens the object, and sends on it.
func (Substrate) Sender(ctx context.Context, e Endpoint, events Events) (func(string), error) {
	var app *orders
	var storage *sqlite.Store
	if e.State != "" {
		var err error
		if app, err = openOrders(ctx, e.State, events); err != nil {
			return nil, err
		}
		storage = app.outbox
	}
	p, err := peer(ctx, e, "sender", "receiver", storage, substrate.Handler{})
	if err != nil {
		return nil, err
	}
	accepted := func() error { return nil }
	if !e.Resume {
		opening, err := p.EnqueueOpen(ctx, substrate.Session, object, substrate.OpenOptions{})
		if err != nil {
			return nil, err
		}
		accepted = func() error { return opening.Wait(ctx) }
	}
	if !e.Listen {
		err = accepted()
	}
	return func(text string) {
		// A side that listens is ready before the other has accepted, and until then the object refuses messages.
		if accepted() != nil {
			events.Failed(text)
			return
		}
		if app != nil {
			app.place(ctx, p, text)
			return
		}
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
	apply := func(string) error { return nil }
	var storage *sqlite.Store
	if e.State != "" {
		store, err := openEffects(ctx, e.State, HandlerOf(events))
		if err != nil {
			return err
		}
		apply = store.apply
		// By default the mark of a handled message waits for the next durable write, and the message comes again until then.
		if storage, err = sqlite.Open(filepath.Join(e.State, "store.db"), sqlite.Options{HeldBatches: -1}); err != nil {
			return err
		}
		context.AfterFunc(ctx, func() { _ = storage.Close() })
	}
	opened, accepted := context.WithCancel(ctx)
	var handled atomic.Int64
	busy := func() {
		switch n := handled.Add(1); {
		case n == 1: // so that later messages queue up behind it
			time.Sleep(20 * time.Millisecond)
		case n == 3 && e.State != "": // so that a kill finds a message that is acknowledged and not handled
			time.Sleep(300 * time.Millisecond)
		}
	}
	_, err := peer(ctx, e, "receiver", "sender", storage, substrate.Handler{
		Open: func(ctx context.Context, o *substrate.Opening) {
			if o.Accept(ctx) == nil {
				accepted()
			}
		},
		Send: func(_ context.Context, m *substrate.Message) error {
			busy()
			if err := apply(string(m.Body)); err != nil {
				return err
			}
			events.Got(string(m.Body))
			return nil
		},
	})
	if err == nil && !e.Listen && !e.Resume {
		<-opened.Done()
	}
	accepted()
	return err
}

// peer dials or listens until ctx ends. Its waits are short, so that a sweep is quick and a half-open link is noticed within a run.
func peer(ctx context.Context, e Endpoint, id, remote string, storage *sqlite.Store, h substrate.Handler) (*substrate.Peer, error) {
	cfg := substrate.Config{ID: id, Auth: handshake.None(), Authorize: engine.AllowAll, Handler: h, Keepalive: 500 * time.Millisecond}
	if storage != nil {
		cfg.Storage = storage
	}
	if !e.Listen {
		cfg.Remote, cfg.Backoff = remote, func(most time.Duration) time.Duration { return most / 50 }
		cfg.Client = &http.Client{Transport: &http.Transport{DialContext: network.Dialer(ctx), DisableKeepAlives: true}}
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
	socket, err := network.Listen(ctx, e.Address())
	if err != nil {
		return nil, err
	}
	go func() { _ = server.Serve(socket) }()
	return l.Load(remote)
}
