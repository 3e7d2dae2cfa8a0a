package link

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// DefaultKeepalive is how long a connection may be silent before it is pinged.
const DefaultKeepalive = 30 * time.Second

// keepalive ends a half-open connection. It uses WebSocket pings, which every peer answers, whatever its version of the substrate.
// Only the dialer pings: its next connection supersedes the listener's, and two pings that cross would deadlock an unbuffered transport.
type keepalive struct {
	interval time.Duration // zero or negative disables pings
	heard    atomic.Bool   // data has arrived since the last ping
}

// watch pings while one read waits, and cuts the socket if an interval after a ping has brought neither a pong nor data. It runs only
// during a read, because a pong is seen only then.
func (k *keepalive) watch(s *socket) (stop func()) {
	interval := k.interval
	if interval <= 0 {
		return func() {}
	}
	var stopped atomic.Bool
	var mu sync.Mutex // guards timer
	var timer *time.Timer
	mu.Lock()
	defer mu.Unlock()
	timer = time.AfterFunc(interval, func() {
		k.heard.Store(false)
		ctx, cancel := context.WithTimeout(context.Background(), interval)
		defer cancel()
		err := s.ws.Ping(ctx)
		mu.Lock()
		defer mu.Unlock()
		switch {
		case stopped.Load():
		case err != nil && !k.heard.Load():
			s.cut()
		default:
			timer.Reset(interval)
		}
	})
	return func() {
		stopped.Store(true)
		timer.Stop()
	}
}

// Write records that data has arrived, so that a large message on a slow link is not mistaken for an idle connection.
func (k *keepalive) Write(p []byte) (int, error) {
	k.heard.Store(true)
	return len(p), nil
}
