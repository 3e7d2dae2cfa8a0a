package host

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

const (
	// Limits of one write. Lines that stay in the queue can still be dropped in favour of newer ones.
	batchLines  = 64
	batchOctets = 256 << 10
	// again is the redial delay while the channel is closing.
	again = 10 * time.Millisecond
	// pause is the redial delay while the channel is open.
	pause = 100 * time.Millisecond
)

// A peer is the outgoing side for one other bus: a queue of lines and the goroutine that sends them.
type peer struct {
	c    *channel
	id   string
	wake chan struct{}
	// Used only by run's goroutine.
	turn    int64     // sequence number of the current connection
	dialled time.Time // time of the last dial attempt

	mu     sync.Mutex
	lines  [][]byte // queued lines, oldest first
	octets int
	conn   net.Conn  // nil while there is no connection
	until  time.Time // deadline for sending after Close; zero while the channel is open
}

// put queues a line. On overflow it drops the oldest lines, because newer frames are more useful to a slow peer.
func (p *peer) put(line []byte) {
	p.mu.Lock()
	cfg := &p.c.host.cfg
	p.lines = append(p.lines, line)
	p.octets += len(line)
	for len(p.lines) > cfg.Queue || p.octets > cfg.QueueBytes {
		p.shift()
		p.c.host.count.dropped.Add(1)
	}
	p.mu.Unlock()
	p.notify()
}

// shift removes and returns the oldest queued line. The lock is held.
func (p *peer) shift() []byte {
	line := p.lines[0]
	p.lines[0], p.lines = nil, p.lines[1:]
	p.octets -= len(line)
	return line
}

// notify wakes the peer's goroutine without blocking.
func (p *peer) notify() {
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// finish tells the goroutine to exit once the queue is sent or the deadline until has passed (DATABUS-RACE-007).
func (p *peer) finish(until time.Time) {
	p.mu.Lock()
	p.until = until
	if p.conn != nil {
		_ = p.conn.SetWriteDeadline(until)
	}
	p.mu.Unlock()
	p.notify()
}

// run sends queued lines until the peer is gone, or the channel is closed and the queue is drained.
func (p *peer) run() {
	defer p.c.removePeer(p)
	defer p.end()
	for {
		conn, gone := p.reach()
		if gone {
			return
		}
		for conn != nil {
			lines := p.take()
			if len(lines) == 0 {
				break
			}
			if !p.send(conn, lines) {
				conn = nil
			}
		}
		if p.over() || !p.wait() {
			return
		}
	}
}

// take removes and returns the next batch of lines to write.
func (p *peer) take() (lines net.Buffers) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for size := 0; len(p.lines) > 0 && len(lines) < batchLines && size < batchOctets; {
		line := p.shift()
		size += len(line)
		lines = append(lines, line)
	}
	return lines
}

// send writes lines and reports success. It may block indefinitely, since a stalled peer delays only its own queue. Lines lost with the
// connection are not resent.
func (p *peer) send(conn net.Conn, lines net.Buffers) bool {
	all := len(lines)
	_, err := lines.WriteTo(conn)
	p.c.host.count.sent.Add(int64(all - len(lines)))
	p.c.host.count.dropped.Add(int64(len(lines)))
	if err != nil {
		p.lose(conn)
	}
	return err == nil
}

// over reports whether the channel is closed and either the queue is empty or the deadline has passed.
func (p *peer) over() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return !p.until.IsZero() && (len(p.lines) == 0 || !time.Now().Before(p.until))
}

// wait blocks until the goroutine is woken or a redial is due. It reports false if the channel's context has ended.
func (p *peer) wait() bool {
	var retry <-chan time.Time
	p.mu.Lock()
	until := p.until
	p.mu.Unlock()
	if rest := p.redialDelay(until); !until.IsZero() {
		retry = time.After(again)
	} else if rest > 0 {
		retry = time.After(rest)
	}
	select {
	case <-p.wake:
	case <-retry:
	case <-p.c.ctx.Done():
		return false
	}
	return true
}

// redialDelay returns the time left before the peer may be dialled again. Without this delay, a peer that closes every connection at once, for
// example because it is full, would be redialled in a busy loop.
func (p *peer) redialDelay(until time.Time) time.Duration {
	if !until.IsZero() {
		return time.Until(p.dialled.Add(again))
	}
	return time.Until(p.dialled.Add(pause))
}

// reach returns the connection to the peer, dialling if needed, or nil if none can be made now. gone reports that the socket is missing
// or has no listener; such a dead socket is removed.
func (p *peer) reach() (conn net.Conn, gone bool) {
	p.mu.Lock()
	conn, until := p.conn, p.until
	p.mu.Unlock()
	if conn != nil {
		return conn, false
	}
	if p.redialDelay(until) > 0 {
		return nil, false
	}
	p.dialled = time.Now()
	path := p.c.path(p.id)
	ctx, cancel := context.WithTimeout(p.c.ctx, p.c.host.cfg.Patience)
	defer cancel()
	if !until.IsZero() {
		ctx, cancel = context.WithDeadline(ctx, until)
		defer cancel()
	}
	conn, err := new(net.Dialer).DialContext(ctx, "unix", path)
	switch {
	case errors.Is(err, syscall.ECONNREFUSED), errors.Is(err, wsaConnRefused):
		if os.Remove(path) == nil {
			p.c.host.count.removed.Add(1)
		}
		return nil, true
	case errors.Is(err, fs.ErrNotExist):
		return nil, true
	case err != nil:
		return nil, false
	}
	return p.greet(conn), false
}

// greet sends the hello on a new connection and makes it the peer's current connection. It returns nil if the write fails.
func (p *peer) greet(conn net.Conn) net.Conn {
	p.turn++
	line, err := json.Marshal(hello{Databus: helloVersion, Channel: p.c.name, From: p.c.own(), Turn: p.turn})
	if err != nil {
		panic(err)
	}
	p.mu.Lock()
	p.conn = conn
	if !p.until.IsZero() {
		_ = conn.SetWriteDeadline(p.until)
	}
	p.mu.Unlock()
	p.c.host.running.Go(func() { p.watch(conn) })
	if _, err := conn.Write(append(line, '\n')); err != nil {
		p.lose(conn)
		return nil
	}
	return conn
}

// watch detects the end of a connection by reading from it; the peer never sends data back.
func (p *peer) watch(conn net.Conn) {
	stop := context.AfterFunc(p.c.ctx, func() { _ = conn.Close() })
	defer stop()
	_, _ = conn.Read(make([]byte, 1))
	p.lose(conn)
	p.notify()
}

// lose closes a connection and forgets it.
func (p *peer) lose(conn net.Conn) {
	_ = conn.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conn == conn {
		p.conn = nil
	}
}

// end drops the queued lines and closes the connection.
func (p *peer) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.c.host.count.dropped.Add(int64(len(p.lines)))
	p.lines, p.octets = nil, 0
	if p.conn != nil {
		_ = p.conn.Close()
	}
}

// wsaConnRefused is ECONNREFUSED as Windows reports it.
const wsaConnRefused syscall.Errno = 10061
