// Package transport dials and accepts byte streams over TCP, TLS and WebSocket. It knows nothing of cases or laws.
package transport

import (
	"crypto/tls"
	"io"
	"net"
	"time"
)

// A Stream is a connection over any transport.
type Stream interface {
	io.ReadWriteCloser
	// CloseWrite ends the sending direction, where the transport can.
	CloseWrite() error
	// Reset ends the connection abruptly, discarding what is unsent.
	Reset() error
	// SetWriteDeadline bounds the writes that follow.
	SetWriteDeadline(time.Time) error
}

type tcpStream struct{ *net.TCPConn }

// TCP returns c as a Stream.
func TCP(c *net.TCPConn) Stream { return tcpStream{c} }

func (s tcpStream) Reset() error {
	_ = s.SetLinger(0)
	return s.Close()
}

type tlsStream struct{ *tls.Conn }

func (s tlsStream) Reset() error {
	if c, ok := s.NetConn().(*net.TCPConn); ok {
		_ = c.SetLinger(0)
	}
	return s.NetConn().Close()
}

// Unread returns how many bytes have reached the peer of a stream and wait for it to read them. That is known only on Linux, for a
// peer in the same network namespace, and not for a WebSocket.
func Unread(s io.Writer) (n int, known bool) {
	c, ok := s.(net.Conn)
	if !ok {
		return 0, false
	}
	peer, isTCP := c.RemoteAddr().(*net.TCPAddr)
	own, _ := c.LocalAddr().(*net.TCPAddr)
	if !isTCP || own == nil {
		return 0, false
	}
	return unreadAt(peer, own)
}
