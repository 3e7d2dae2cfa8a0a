package transport

import (
	"crypto/rand"
	"errors"
	"io"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

// NormalClosure is the status of the Close frame that [WebSocket.Close] sends (RFC 6455, section 7.4.1).
const NormalClosure = 1000

// leavingTime is how long the last bytes of a WebSocket may wait for room in the socket. Only a peer that does not read makes them wait.
const leavingTime = 250 * time.Millisecond

var errMidFrame = errors.New("another frame is being written")

// Close sends a Close frame, if one is owed, and ends the connection. It does not wait for the peer's answer, which may never come.
func (s *WebSocket) Close() error {
	var err error
	if s.OwesClose() {
		limit := time.AfterFunc(leavingTime, func() { _ = s.socket.Close() })
		err = s.WriteClose(NormalClosure)
		limit.Stop()
	}
	_ = s.hangUp() // the peer's answer may have ended the connection already
	return err
}

// HangUp ends a stream as the end of a process does: the socket is closed in order, and a WebSocket gets no Close frame.
func HangUp(s Stream) error {
	if ws, ok := s.(*WebSocket); ok {
		return ws.hangUp()
	}
	return s.Close()
}

func (s *WebSocket) hangUp() error {
	// TLS would wait five seconds for room for its close_notify.
	defer time.AfterFunc(leavingTime, func() { _ = s.socket.Close() }).Stop()
	return s.conn.CloseNow()
}

// Reset ends the connection by a TCP reset. The socket goes first, so that TLS cannot announce an orderly end.
func (s *WebSocket) Reset() error {
	err := network.Reset(s.socket)
	_ = s.conn.CloseNow()
	return err
}

// OwesClose reports whether the connection is open, as far as it has been read, and no Close frame has been sent on it.
func (s *WebSocket) OwesClose() bool { return !s.ended.Load() && !s.out.closing.Load() }

// WriteClose sends a Close frame. The library's own Close would compete with Read for the answer.
func (s *WebSocket) WriteClose(code int) error {
	s.out.closing.Store(true)
	if s.writing.Load() {
		return errMidFrame
	}
	_, err := s.out.to.Write(closeFrame(code, !s.accepted))
	return err
}

// closeFrame returns a Close frame without a reason. A client has to mask its frames (RFC 6455, section 5.3).
func closeFrame(code int, masked bool) []byte {
	const finalClose, maskBit = 0x88, 0x80
	high, low := byte(code>>8), byte(code)
	if !masked {
		return []byte{finalClose, 2, high, low}
	}
	var key [4]byte
	_, _ = rand.Read(key[:]) // it never fails
	return []byte{finalClose, maskBit | 2, key[0], key[1], key[2], key[3], high ^ key[0], low ^ key[1]}
}

// An outlet takes what the library writes. The library does not know of a Close frame that [WebSocket.WriteClose] has sent, and nothing
// may follow that (RFC 6455, section 5.5.1).
type outlet struct {
	to      io.Writer
	closing atomic.Bool
}

func (o *outlet) Write(p []byte) (int, error) {
	if o.closing.Load() {
		return len(p), nil
	}
	return o.to.Write(p)
}
