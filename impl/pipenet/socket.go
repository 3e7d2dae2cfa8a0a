package pipenet

import (
	"bytes"
	"io"
	"net"
	"os"
	"sync"
	"syscall"
	"time"
)

// socketBuffer is how many bytes may be on their way in one direction, unless its reader says otherwise.
const socketBuffer = 512 << 10

// A Socket is one end of a connection of a [Host]. It is a [net.Conn], and ends as a socket of Linux does.
type Socket struct {
	changed       *sync.Cond // of both ends; its lock guards them
	peer          *Socket
	local, remote *net.TCPAddr

	received bytes.Buffer
	capacity int       // of received
	arrives  time.Time // what the peer has done shows only from then on
	finished bool      // the peer writes no more
	reset    bool      // by the peer
	reported bool      // a read has returned the reset

	closed, halfClosed, discards bool
	readBy, writeBy              time.Time
	pausedUntil                  func() time.Time
}

func newSockets(a, b *net.TCPAddr) (*Socket, *Socket) {
	changed := sync.NewCond(new(sync.Mutex))
	one, other := &Socket{changed: changed, local: a, remote: b}, &Socket{changed: changed, local: b, remote: a}
	one.capacity, other.capacity = socketBuffer, socketBuffer
	one.peer, other.peer = other, one
	return one, other
}

// update changes the state of the connection, and wakes whoever waits.
func (s *Socket) update(change func()) {
	s.changed.L.Lock()
	defer s.changed.L.Unlock()
	change()
	s.changed.Broadcast()
}

// wait waits for a change, and no longer than until the earliest of the times that are yet to come.
func (s *Socket) wait(limits ...time.Time) {
	for _, limit := range limits {
		if left := time.Until(limit); left > 0 {
			defer time.AfterFunc(left, func() { s.update(func() {}) }).Stop()
		}
	}
	s.changed.Wait()
}

// Pause makes this end act like that of a process which stands still until the time that the function returns: it reads nothing, and
// the peer sees nothing of what it does.
func (s *Socket) Pause(until func() time.Time) { s.update(func() { s.pausedUntil = until }) }

func (s *Socket) resumes() time.Time {
	if s.pausedUntil == nil {
		return time.Time{}
	}
	return s.pausedUntil()
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// sent notes that the peer has something new to see.
func (s *Socket) sent() {
	s.peer.arrives = later(s.peer.arrives, s.resumes())
	s.changed.Broadcast()
}

func (s *Socket) failure(op string, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Source: s.local, Addr: s.remote, Err: err}
}

func passed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

// Read returns what has arrived before it reports the end of the connection.
func (s *Socket) Read(p []byte) (int, error) {
	s.changed.L.Lock()
	defer s.changed.L.Unlock()
	for {
		from := later(s.arrives, s.resumes())
		switch {
		case s.closed:
			return 0, s.failure("read", net.ErrClosed)
		case passed(s.readBy):
			return 0, s.failure("read", os.ErrDeadlineExceeded)
		case time.Now().Before(from):
		case s.received.Len() > 0 || len(p) == 0:
			s.changed.Broadcast()
			return s.received.Read(p)
		case s.reset && !s.finished && !s.reported:
			s.reported = true
			return 0, s.failure("read", syscall.ECONNRESET)
		case s.finished || s.reset:
			return 0, io.EOF
		}
		s.wait(from, s.readBy)
	}
}

// Write waits while the peer's buffer is full. A peer that has closed answers with a reset.
func (s *Socket) Write(p []byte) (n int, err error) {
	s.changed.L.Lock()
	defer s.changed.L.Unlock()
	for {
		switch room := s.peer.capacity - s.peer.received.Len(); {
		case s.closed:
			return n, s.failure("write", net.ErrClosed)
		case passed(s.writeBy):
			return n, s.failure("write", os.ErrDeadlineExceeded)
		case s.halfClosed || s.reset && !time.Now().Before(s.arrives):
			return n, s.failure("write", syscall.EPIPE)
		case len(p) == 0:
			return 0, nil
		case s.peer.closed:
			s.reset = true
			s.changed.Broadcast()
			return len(p), nil
		case room > 0:
			written, _ := s.peer.received.Write(p[n:min(len(p), n+room)]) // a buffer takes all
			s.sent()
			n += written
			if n == len(p) {
				return n, nil
			}
		}
		s.wait(s.writeBy)
	}
}

// CloseWrite ends the sending direction.
func (s *Socket) CloseWrite() error {
	s.update(func() {
		s.halfClosed, s.peer.finished = true, s.peer.finished || !s.closed
		s.sent()
	})
	return nil
}

// SetCapacity sets how many bytes the peer can write before this end has to read.
func (s *Socket) SetCapacity(bytes int) { s.update(func() { s.capacity = bytes }) }

// SetLinger with 0 makes Close reset the connection.
func (s *Socket) SetLinger(seconds int) error {
	s.update(func() { s.discards = seconds == 0 })
	return nil
}

// Close ends the connection, by a reset if something has arrived that was not read.
func (s *Socket) Close() (err error) {
	s.update(func() {
		switch {
		case s.closed:
			err = s.failure("close", net.ErrClosed)
			return
		case s.discards || s.received.Len() > 0:
			s.peer.reset = true
		default:
			s.peer.finished = true
		}
		s.closed, s.received = true, bytes.Buffer{}
		s.sent()
	})
	return err
}

// Unread returns how many bytes this end has written that the peer has not read.
func (s *Socket) Unread() int {
	s.changed.L.Lock()
	defer s.changed.L.Unlock()
	return s.peer.received.Len()
}

// Readable reports whether a read would return bytes at once.
func (s *Socket) Readable() bool {
	s.changed.L.Lock()
	defer s.changed.L.Unlock()
	return s.received.Len() > 0 && !time.Now().Before(later(s.arrives, s.resumes()))
}

// LocalAddr returns a [*net.TCPAddr].
func (s *Socket) LocalAddr() net.Addr { return s.local }

// RemoteAddr returns a [*net.TCPAddr].
func (s *Socket) RemoteAddr() net.Addr { return s.remote }

// SetDeadline sets both deadlines.
func (s *Socket) SetDeadline(t time.Time) error {
	s.update(func() { s.readBy, s.writeBy = t, t })
	return nil
}

// SetReadDeadline bounds the reads, also one that waits.
func (s *Socket) SetReadDeadline(t time.Time) error {
	s.update(func() { s.readBy = t })
	return nil
}

// SetWriteDeadline bounds the writes, also one that waits.
func (s *Socket) SetWriteDeadline(t time.Time) error {
	s.update(func() { s.writeBy = t })
	return nil
}
