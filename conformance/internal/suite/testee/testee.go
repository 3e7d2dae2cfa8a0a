// Package testee is the testee for Assay's own STOMP client: it carries out the orders of the client suite
// (spec/testee.md) with package client, under the rules [client.MoonSTOMP] that the laws state.
//
// This package serves Assay's own tests, and is an example for those who write a testee in Go.
package testee

import (
	"context"
	"fmt"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/suite/gotestee"
	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

var can = []string{
	"receipt", "nack", "transaction", "transaction-ack", "beats", "binary", "headers", "unsubscribe-receipt",
	"disconnect-receipt", "ack-mode", "error-event", "closed-event", "choose-version", "choose-id", "1.0", "1.1", "1.2",
	"react", "react-receipt", "unread", "wait", "habit", "forward", "stuck",
}

var every = []frame.Version{frame.V10, frame.V11, frame.V12}

// Run connects to address, host:port or a ws:// URL, and carries out orders until the control connection ends, which is no error, or ctx
// does. When it returns, nothing that it started runs.
func Run(ctx context.Context, address string) error {
	if !strings.HasPrefix(address, "ws://") {
		address = "tcp://" + address
	}
	control, err := client.Dial(ctx, address, client.Config{
		Rules: client.MoonSTOMP, Host: "assay", Login: "assay", Passcode: "assay", Versions: every, Dialer: network.DialContext,
	})
	if err != nil {
		return fmt.Errorf("control connection: %w", err)
	}
	defer control.Close()
	sub, err := control.Subscribe(ctx, "/assay/orders", client.SubscribeOptions{ID: "orders"})
	if err != nil {
		return fmt.Errorf("control subscription: %w", err)
	}
	orders := func(yield func([]byte, error) bool) {
		for d, err := range sub.Messages(ctx) {
			if err != nil {
				yield(nil, err)
			} else if !yield(d.Body(), nil) {
				return
			}
		}
	}
	t := gotestee.Testee{Library: "assay", Can: can, SetsTimeouts: true, New: func(e *gotestee.Events) gotestee.Subject {
		return newSubject(address, e)
	}}
	return t.Serve(ctx, orders, func(report []byte) error {
		return control.Send(ctx, client.Message{Destination: "/assay/reports", ContentType: "application/json", Body: report})
	})
}

// A subject is the connection that is judged. Its orders come one after the other, but one that did not return in time may go on beside
// those behind it.
type subject struct {
	address string
	events  *gotestee.Events
	// life is that of the calls which outlast their order. Close ends it, so that a faulty client cannot hold the testee.
	life context.Context
	end  context.CancelFunc

	mu      sync.Mutex
	client  *client.Client // nil until it is connected
	subs    map[string]*client.Subscription
	txs     map[string]*client.Transaction
	closed  bool
	told    chan struct{} // closed when the end has been told
	telling int           // calls and goroutines that may have something to tell yet
	silent  sync.Cond     // when there are none
}

func newSubject(address string, e *gotestee.Events) *subject {
	s := &subject{address: address, events: e, subs: map[string]*client.Subscription{}, txs: map[string]*client.Transaction{}}
	s.silent.L = &s.mu
	s.life, s.end = context.WithCancel(context.Background())
	return s
}
