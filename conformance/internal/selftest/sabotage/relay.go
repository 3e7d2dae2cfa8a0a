package sabotage

import (
	"context"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
)

// halfClosedFor is how long a relay keeps a connection whose client has stopped sending. It is longer than any wait for an answer.
const halfClosedFor = 30 * time.Second

// Relay returns an address at which a server is reached through the saboteur, until the test ends. [Exit] closes that port.
func (s *Saboteur) Relay(t testing.TB, address string, cut Protocol) string {
	t.Helper()
	ctx, exit := context.WithCancel(virtual.TargetContext(t))
	l, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	context.AfterFunc(ctx, func() { _ = l.Close() })
	var serving sync.WaitGroup
	serving.Go(func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			serving.Go(func() {
				if s.relay(ctx, c.(network.Conn), address, cut) == ErrExited {
					exit()
				}
			})
		}
	})
	t.Cleanup(func() {
		exit()
		serving.Wait()
	})
	return l.Addr().String()
}

func (s *Saboteur) relay(ctx context.Context, client network.Conn, address string, cut Protocol) error {
	defer client.Close()
	server, err := network.Dial(ctx, address)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(withAttempt(ctx, func() *attempt { return s.dialled.by(client.RemoteAddr()) }))
	defer cancel()
	context.AfterFunc(ctx, func() {
		_ = client.Close()
		_ = server.Close()
	})
	var forwarding sync.WaitGroup
	forwarding.Go(func() {
		if _, err := io.Copy(server, client); err != nil {
			_ = network.Reset(server)
			cancel()
			return
		}
		_ = server.CloseWrite()
		// A client that has only closed its sending direction still waits for answers.
		sleep(ctx, halfClosedFor)
		cancel()
	})
	err = s.Copy(ctx, client, server, cut)
	cancel()
	forwarding.Wait()
	return err
}
