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
