package conformance

import (
	"context"
	"errors"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

// OverWebSocket reports whether the connection is a WebSocket.
func (c *Conn) OverWebSocket() bool {
	_, ok := c.stream.(*transport.WebSocket)
	return ok
}

func (c *Conn) owesCloseFrame() bool {
	s, ok := c.stream.(*transport.WebSocket)
	return ok && s.OwesClose() && !c.reader.Closed()
}

// CloseCode returns the status with which the target closed a WebSocket; 0 if it did not.
func (c *Conn) CloseCode() int {
	if s, ok := c.stream.(*transport.WebSocket); ok {
		return s.CloseCode()
	}
	return 0
}

// InvalidText returns the target's first WebSocket text message that was not UTF-8; nil if there was none.
func (c *Conn) InvalidText() []byte {
	if s, ok := c.stream.(*transport.WebSocket); ok {
		return s.InvalidText()
	}
	return nil
}

// WriteFragments sends one WebSocket text message with a fragment for each part. With ping, a ping follows the first fragment and its
// pong is awaited.
func (c *Conn) WriteFragments(ctx context.Context, ping bool, parts ...[]byte) error {
	s, ok := c.stream.(*transport.WebSocket)
	if !ok {
		return errors.ErrUnsupported
	}
	ctx, cancel := context.WithTimeout(ctx, c.write)
	defer cancel()
	return s.WriteFragments(ctx, c.log, ping, parts)
}

// WriteBinary sends one binary WebSocket message, where [Conn.Write] sends text if p is UTF-8.
func (c *Conn) WriteBinary(p []byte) error {
	s, ok := c.stream.(*transport.WebSocket)
	if !ok {
		return errors.ErrUnsupported
	}
	c.log.Event("binary WebSocket message")
	c.log.Bytes(">", p)
	if err := s.SetWriteDeadline(time.Now().Add(c.write)); err != nil {
		return err
	}
	_, err := s.WriteMessage(p, true)
	return err
}

// Ping sends a WebSocket ping and waits for its pong, for at most the reply deadline.
func (c *Conn) Ping(ctx context.Context) error {
	s, ok := c.stream.(*transport.WebSocket)
	if !ok {
		return errors.ErrUnsupported
	}
	ctx, cancel := context.WithTimeout(ctx, c.write)
	defer cancel()
	c.log.Event("ping")
	return s.Ping(ctx)
}

// WriteClose sends a Close frame on a WebSocket. Reading continues; see [Conn.CloseCode] for the answer.
func (c *Conn) WriteClose(code int) error {
	s, ok := c.stream.(*transport.WebSocket)
	if !ok {
		return errors.ErrUnsupported
	}
	c.log.Event(transport.EventCloseFrame(code))
	return s.WriteClose(code)
}

// Subprotocols returns those that the client offered, on a WebSocket that a [Listener] accepted.
func (c *Conn) Subprotocols() []string {
	if s, ok := c.stream.(*transport.WebSocket); ok {
		return s.Offered()
	}
	return nil
}
