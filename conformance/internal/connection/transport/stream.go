// Package transport dials and accepts byte streams over TCP, TLS and WebSocket. It knows nothing of cases or laws.
package transport

import (
	"crypto/tls"
	"io"
	"net"
	"syscall"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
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

type tcpStream struct{ network.Conn }

// TCP returns c as a Stream.
func TCP(c network.Conn) Stream { return tcpStream{c} }

func (s tcpStream) Reset() error { return network.Reset(s.Conn) }

// NetConn returns the socket, as [tls.Conn] does.
func (s tcpStream) NetConn() net.Conn { return s.Conn }

// socketOf returns the socket beneath a stream; nil if it is not known.
func socketOf(s io.Writer) net.Conn {
	if above, ok := s.(interface{ NetConn() net.Conn }); ok {
		return above.NetConn()
	}
	c, _ := s.(net.Conn)
	return c
}

// readable reports whether bytes have arrived on a stream that nobody has read yet, as far as that is known.
func readable(s Stream) bool {
	switch c := socketOf(s).(type) {
	case interface{ Readable() bool }:
		return c.Readable()
	case syscall.Conn:
		return hasArrived(c)
	}
	return false
}

type tlsStream struct{ *tls.Conn }

func (s tlsStream) Reset() error { return network.Reset(s.NetConn().(network.Conn)) }

// Unread returns how many bytes have reached the peer of a stream and wait for it to read them. That is known only on Linux, for a
// peer in the same network namespace, and not for a WebSocket that Assay has dialled.
func Unread(s io.Writer) (n int, known bool) {
	c := socketBelow(s)
	if inMemory, ok := c.(interface{ Unread() int }); ok {
		return inMemory.Unread(), true
	}
	peer, own := endsOf(c)
	if peer == nil || own == nil {
		return 0, false
	}
	q, known := queuesAt(peer, own)
	return q.unread, known
}

// InTransit returns how many bytes the peer of a stream has written that have not been read from it. Those that have arrived and are
// not yet acknowledged count twice.
func InTransit(s io.Writer) (n int, known bool) {
	peer, own := endsOf(socketBelow(s))
	if peer == nil || own == nil {
		return 0, false
	}
	there, known := queuesAt(peer, own)
	here, alsoKnown := queuesAt(own, peer)
	return there.unsent + here.unread, known && alsoKnown
}

// SetReadBuffer fixes the size of the kernel's receive buffer. It does nothing for a stream without a socket of its own.
func SetReadBuffer(s io.Writer, bytes int) error {
	if c, ok := socketBelow(s).(interface{ SetReadBuffer(int) error }); ok {
		return c.SetReadBuffer(bytes)
	}
	return nil
}

// queues are the bytes that the kernel holds for one socket.
type queues struct{ unread, unsent int }

func socketBelow(s io.Writer) net.Conn {
	if ws, ok := s.(*WebSocket); ok && ws.accepted {
		return ws.socket
	}
	return socketOf(s)
}

// endsOf returns nil for what is no TCP connection.
func endsOf(c net.Conn) (peer, own *net.TCPAddr) {
	if c != nil {
		peer, _ = c.RemoteAddr().(*net.TCPAddr)
		own, _ = c.LocalAddr().(*net.TCPAddr)
	}
	return peer, own
}
