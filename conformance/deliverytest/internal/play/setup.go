package play

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// A Setup is a library with the way in which its two sides reach each other. All runs share it.
type Setup struct {
	Library driver.Library
	Process *driver.Process // the Library, if that is a program
	Broker  string          // host:port; empty: one side listens
	Listens string          // that side
	Expect  deliverymodel.Guarantees
	// Acks says that the sender acknowledges messages, so that waiting for that makes sense.
	Acks bool

	open, opening chan struct{}
	nonce         string
	serial        atomic.Int64
	foreign       atomic.Pointer[string] // a text that reached the receiver of another run
}

// maxOpening keeps a burst of new connections within the backlog of a small broker.
const maxOpening = 16

// Init prepares s for so many runs at a time.
func (s *Setup) Init(atOnce int) {
	s.open, s.opening, s.nonce = make(chan struct{}, atOnce), make(chan struct{}, maxOpening), strings.ToLower(rand.Text()[:8])
}

// Reserve waits until another run may start. Waiting callers take turns.
func (s *Setup) Reserve(ctx context.Context) (release func(), ok bool) {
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

// Err returns why the driver can no longer be used; nil while it can.
func (s *Setup) Err() error {
	if s.Mixed() {
		return fmt.Errorf("a receiver got %s, a message of another run: the driver must give each run its own topic and client id", Short(*s.foreign.Load()))
	}
	if s.Process == nil {
		return nil
	}
	return s.Process.Err()
}

// Mixed reports whether runs have got each other's messages, so that nothing which they show can be trusted.
func (s *Setup) Mixed() bool { return s.foreign.Load() != nil }

// Printed returns the end of the driver's log, as the end of a sentence.
func (s *Setup) Printed() string {
	if s.Process == nil {
		return ""
	}
	return s.Process.Printed()
}

const loopback = "127.0.0.1"

// connect starts the proxies and opens both sides: one that listens first, or else the receiver.
func (r *run) connect(ctx context.Context) error {
	select {
	case r.opening <- struct{}{}:
		defer func() { <-r.opening }()
	case <-ctx.Done():
		return ctx.Err()
	}
	upstream, roles, port := r.Broker, []string{Receiver, Sender}, 0
	if r.Broker == "" {
		var err error
		if port, err = proxy.FreePort(); err != nil {
			return err
		}
		if upstream = net.JoinHostPort(loopback, strconv.Itoa(port)); r.Listens == Sender {
			slices.Reverse(roles)
		}
	}
	for _, role := range roles {
		e := driver.Endpoint{Run: r.name, Host: loopback, Port: port, Listen: true}
		if slices.Contains(r.Links(), role) {
			link, err := proxy.Listen(proxy.Config{Upstream: upstream, StaleFor: r.timing.Reply, Log: func(p proxy.Record) { r.record(role, p) }})
			if err != nil {
				return err
			}
			r.links[role], e.Port, e.Listen = link, link.Port(), false
		}
		if err := r.openSide(ctx, role, e); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) openSide(ctx context.Context, role string, e driver.Endpoint) error {
	opened := make(chan error, 1)
	go func() {
		if role == Receiver {
			opened <- r.Library.Receiver(ctx, e, r)
			return
		}
		send, err := r.Library.Sender(ctx, e, r)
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
			return fmt.Errorf("the %s cannot be opened: %w", role, err)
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
}
