package check

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Alive opens a session and waits for a receipt, the least that a target in working order does.
func Alive(_ context.Context, t *conformance.T) {
	s := NewT(t)
	p := s.Connect("alive")
	if !s.Known.NoneLeft {
		p.Sync()
	}
	p.Close()
}

// workerThreads is as many as a broker is taken to have. It gives each the next connection in turn, and a deadlock may stop only one.
const workerThreads = 32

// Responds is Alive for each thread of a broker, but content with the answer to a SUBSCRIBE: a broker whose memory or disk is full may
// hold every SEND back.
func Responds(_ context.Context, t *conformance.T) {
	s := NewT(t)
	for range workerThreads {
		s.Connect("client").Close()
	}
	sender, subscriber := s.Connect("sender"), s.Connect("subscriber")
	if s.Known.NoneLeft || !s.Receipts("SUBSCRIBE") || !s.Has(traits.Acks) {
		return
	}
	// Without an ACK the subscription takes nothing away.
	subscriber.Send(wire.NewFrame("SUBSCRIBE", "id", "responds", "destination", s.SyncSink(), "ack", "client", "receipt", "responds"))
	answersSubscribe := func(f *wire.Frame) bool { return f.Command == "MESSAGE" || f.Get("receipt-id") == "responds" }
	if sender.Barrier().Timed && subscriber.Await(answersSubscribe, s.Profile().Timing().Quiet).Timed {
		s.Inconclusive("it opens sessions, and answers neither SEND nor SUBSCRIBE")
	}
}
