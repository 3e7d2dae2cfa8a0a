package play

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/model/deliverymodel"
)

// A Setup is a library with the way in which its two sides reach each other. All runs share it.
type Setup struct {
	Broker  string // host:port; empty: one side listens
	Listens string // that side
	Expect  deliverymodel.Guarantees
	// Acks says that the sender acknowledges messages, so that waiting for that makes sense.
	Acks bool
	// ShowHandshake keeps in the evidence what a dialling side writes before a message.
	ShowHandshake bool
	Masker        *mask.Masker

	open, opening chan struct{}
	nonce         string
	serial        atomic.Int64
	foreign       atomic.Pointer[string] // a text that reached the receiver of another run
	first         atomic.Pointer[handshakes]
	active        atomic.Int64 // when a run last got ready or heard from the library, in Unix nanoseconds
	checking      sync.Mutex   // held while the broker is checked

	mu       sync.Mutex
	current  *generation
	lent     map[int]bool // ports
	restarts int          // of the driver
}

// maxOpening keeps a burst of new connections within the backlog of a small broker.
const maxOpening = 16

// Init prepares s for so many runs of a library at a time.
func (s *Setup) Init(library driver.Library, atOnce int) {
	s.current, s.lent = newGeneration(library), map[int]bool{}
	s.open, s.opening, s.nonce = make(chan struct{}, atOnce), make(chan struct{}, maxOpening), strings.ToLower(rand.Text()[:8])
}

// Reserve waits until another run may start. Waiting callers take turns.
func (s *Setup) Reserve(ctx context.Context) (release func(), ok bool) {
	if ctx.Err() != nil {
		return nil, false
	}
	select {
	case s.open <- struct{}{}:
		return func() { <-s.open }, true
	case <-ctx.Done():
		return nil, false
	}
}

// Links returns the links that there are.
func (s *Setup) Links() []string {
	switch {
	case s.Broker != "":
		return []string{Sender, Receiver}
	case s.Listens == Sender:
		return []string{Receiver}
	}
	return []string{Sender}
}

// Mixed reports whether runs have got each other's messages, so that nothing which they show can be trusted.
func (s *Setup) Mixed() bool { return s.foreign.Load() != nil }

const loopback = "127.0.0.1"

// connect starts the proxies and opens both sides: one that listens first, or else the receiver.
func (r *run) connect(ctx context.Context) error {
	select {
	case r.opening <- struct{}{}:
		defer func() { <-r.opening }()
	case <-ctx.Done():
		return ctx.Err()
	}
	upstream, roles := r.Broker, []string{Receiver, Sender}
	if r.Broker == "" {
		var err error
		if r.port, r.releasePort, err = r.lendPort(); err != nil {
			return err
		}
		if upstream = net.JoinHostPort(loopback, strconv.Itoa(r.port)); r.Listens == Sender {
			slices.Reverse(roles)
		}
	}
	for _, role := range roles {
		e := driver.Endpoint{Run: r.name, Host: loopback, Port: r.port, Listen: true}
		if slices.Contains(r.Links(), role) {
			cfg := proxy.Config{Upstream: upstream, StaleFor: r.timing.Reply, Log: func(p proxy.Record) { r.record(role, p) }}
			if r.Broker != "" {
				cfg.Unreachable = func() { r.checkBroker(r.life) }
			}
			link, err := proxy.Listen(cfg)
			if err != nil {
				return err
			}
			r.links[role], e.Port, e.Listen = link, link.Port(), false
		}
		if err := r.openSide(ctx, role, e); err != nil {
			return err
		}
	}
	r.active.Store(time.Now().UnixNano())
	return nil
}

func (r *run) openSide(ctx context.Context, role string, e driver.Endpoint) error {
	opened := make(chan error, 1)
	go func() {
		if role == Receiver {
			opened <- r.life.library.Receiver(ctx, e, r)
			return
		}
		send, err := r.life.library.Sender(ctx, e, r)
		if opened <- err; err != nil {
			return
		}
		for {
			select {
			case text := <-r.outbox:
				send(text)
			case <-ctx.Done():
				return
			}
		}
	}()
	within := Patience(r.timing) / 2
	select {
	case err := <-opened:
		if err != nil && r.Err() == nil {
			return fmt.Errorf("the %s cannot be opened: %s", role, r.Hide(err.Error()))
		}
		return err
	case <-time.After(within):
		if err := r.unreachable(); err != nil {
			return err
		}
		return fmt.Errorf("the driver did not report the %s ready within %v (is its output flushed?)%s", role, within, r.Printed())
	case <-ctx.Done():
		return ctx.Err()
	}
}

// unreachable returns the error of a proxy that cannot reach its server.
func (r *run) unreachable() error {
	for _, link := range r.links {
		if err := link.Status().Unreachable; err != nil {
			return fmt.Errorf("the proxy cannot reach the server: %w", err)
		}
	}
	return nil
}

// close gives the library a moment to disconnect by itself, so that it can remove what it keeps on a broker.
func (r *run) close(cancel func()) {
	cancel()
	for _, link := range r.links {
		r.await(context.Background(), r.timing.Quiet, func() bool { return link.Status().Open == 0 })
		link.Close()
	}
	if r.releasePort != nil {
		r.releasePort()
	}
}
