package features

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// A link is one connection through a proxy that gives the reference a feature or a limit.
type link struct {
	client, server network.Conn
	mu             longlock.Mutex
	notes          map[string]string
}

// An edit sees each frame in both directions, and reports whether it goes on.
type edit func(l *link, f *wire.Frame) bool

func (l *link) toClient(f *wire.Frame) { _, _ = l.client.Write(f.Encode("1.2")) }

// swallow confirms a frame and drops it.
func (l *link) swallow(f *wire.Frame) bool {
	if id, asked := f.Lookup("receipt"); asked {
		l.toClient(wire.NewFrame("RECEIPT", "receipt-id", id))
	}
	return false
}

func (l *link) refuse() bool {
	l.toClient(wire.NewFrame("ERROR", "message", "not here"))
	_ = l.client.CloseWrite()
	return false
}

func (l *link) relay(to, from network.Conn, change edit) {
	defer func() { _ = to.CloseWrite() }()
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 64<<10)
	for {
		n, err := from.Read(buf)
		for _, f := range reader.Feed(buf[:n], time.Time{}) {
			l.mu.Lock()
			if change(l, f) {
				_, _ = to.Write(f.Encode("1.2"))
			}
			l.mu.Unlock()
		}
		if err != nil {
			return
		}
	}
}

// serve returns the reference with some limits, behind a proxy if change is not nil.
func serve(t *testing.T, limits broker.Limits, change edit) conformance.Target {
	t.Helper()
	ctx := virtual.TargetContext(t)
	b, err := broker.New(broker.Config{Limits: limits, HeartBeat: heartbeat.Pair{Send: 300}})
	if err != nil {
		t.Fatal(err)
	}
	listener, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() { _ = b.Serve(context.Background(), listener) }()
	t.Cleanup(func() { _ = b.Close() })
	address := listener.Addr().String()
	if change != nil {
		address = virtual.Serve(t, func(client network.Conn) {
			server, err := network.DialWithin(ctx, listener.Addr().String(), time.Second)
			if err != nil {
				return
			}
			defer server.Close()
			l := &link{client: client, server: server, notes: map[string]string{}}
			go l.relay(client, server, change)
			l.relay(server, client, change)
			_, _ = io.Copy(io.Discard, client)
		})
	}
	brokers.Store(t, b)
	target, err := conformance.ParseTarget("tcp://" + address)
	if err != nil {
		t.Fatal(err)
	}
	return target
}
