// Package link carries the substrate over WebSocket: it runs the handshake, redials when a connection ends, and replaces a peer's old
// connection with its new one. Start with [Dialer] and [Listener].
//
// This package is a part of the reference substrate. Programs start from package substrate.
//
// One binary message is one frame (SUBSTRATE-WIRE-001). This package does not parse frames.
package link

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/farewell"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/wire"
)

// WebSocket close codes. Package handshake defines the codes for a failed handshake.
const (
	CloseProtocol   = 4004 // a malformed message (SUBSTRATE-WIRE-006)
	CloseSuperseded = 4005 // the same peer has a newer connection (SUBSTRATE-RECONNECT-004)
	CloseOtherPeer  = 4006 // the remote id differs from the expected one (SUBSTRATE-RECONNECT-006)
	CloseTooLarge   = 4009 // a message of more than wire.MaxFrame octets (SUBSTRATE-LIMIT-001)
)

// A Conn is a connection whose handshake has completed. One goroutine may read; any number may write and close.
type Conn struct {
	socket
	result *handshake.Result
	turn   uint64
	alive  keepalive
	ended  atomic.Pointer[EndError] // set when this side starts to close, before the socket is closed
}

// ID returns the connection's unique id, which is the same at both ends (SUBSTRATE-HANDSHAKE-003).
func (c *Conn) ID() string { return c.result.ConnID() }

// Peer returns the id of the other side, proven if authentication is on.
func (c *Conn) Peer() string { return c.result.Peer }

// Turn returns the connection's position in the listener's accept order. Of two connections from one peer, the higher turn supersedes the
// lower, whichever Ready callback runs first. It is 0 for a dialled connection.
func (c *Conn) Turn() uint64 { return c.turn }

// Result returns the outcome of the handshake.
func (c *Conn) Result() *handshake.Result { return c.result }

// Read returns the next message. A text or oversized message closes the connection, as does the end of ctx. Once the connection has
// ended, the error is an [*EndError].
func (c *Conn) Read(ctx context.Context) ([]byte, error) {
	stop := c.alive.watch(&c.socket)
	b, err := receive(ctx, c.ws, wire.MaxFrame, &c.alive)
	stop()
	if end := c.ended.Load(); end != nil {
		// Messages on a connection that a newer one has replaced are dropped (SUBSTRATE-RECONNECT-004).
		return nil, end
	}
	switch {
	case errors.Is(err, errText):
		return nil, c.fail(&EndError{Code: CloseProtocol, Local: true, Reason: "a text message"})
	case errors.Is(err, errTooLarge):
		return nil, c.fail(&EndError{Code: CloseTooLarge, Local: true, Reason: fmt.Sprintf("a message of more than %d octets", wire.MaxFrame)})
	case err != nil:
		return nil, endOf(err)
	}
	return b, nil
}

// Write sends one message. It blocks while the peer is not reading; if ctx ends meanwhile, the connection is closed.
func (c *Conn) Write(ctx context.Context, b []byte) error {
	if end := c.ended.Load(); end != nil {
		return end
	}
	if err := c.ws.Write(ctx, websocket.MessageBinary, b); err != nil {
		return endOf(err)
	}
	return nil
}

// Close sends a close frame with the code, and waits a few seconds at most for the peer's. Only the first call has an effect.
func (c *Conn) Close(code uint16, reason string) {
	_ = c.fail(&EndError{Code: code, Local: true, Reason: reason})
}

// fail ends the connection once, and returns why it ended.
func (c *Conn) fail(end *EndError) error {
	if !c.ended.CompareAndSwap(nil, end) {
		return c.ended.Load()
	}
	c.closeGracefully(end)
	return end
}

// closeGracefully sends a close frame and closes the socket, whether the peer answers or not.
func (c *Conn) closeGracefully(end *EndError) {
	c.closeWithCode(end.Code, end.Reason)
}

// closeTimeout is how long to wait for the peer's close frame.
const closeTimeout = 5 * time.Second

// A socket is a WebSocket together with its underlying stream, so that it can be closed gracefully or abruptly.
type socket struct {
	ctx   context.Context // once ctx ends, the socket stops waiting for the peer's close frame
	ws    *websocket.Conn
	below io.Closer // the stream underneath ws
}

// closeWithCode performs the close handshake with a code, and closes the socket.
func (s *socket) closeWithCode(code uint16, reason string) {
	farewell.Say(s.ctx, s.ws, s.below, closeTimeout, websocket.StatusCode(code), reason)
	s.cut()
}

// cut closes the socket without a close frame.
func (s *socket) cut() {
	_ = s.below.Close()
	_ = s.ws.CloseNow()
}

// An EndError says how a connection ended.
type EndError struct {
	Code   uint16 // the close frame's code; 0 if there was no close frame
	Local  bool   // this side ended the connection
	Reason string
	Err    error // the transport error, if one ended the connection
}

func (e *EndError) Error() string {
	by := "by the peer"
	if e.Local {
		by = "by this side"
	}
	switch {
	case e.Code == 0:
		return fmt.Sprintf("substrate link: the connection ended without a close frame: %v", e.Err)
	case e.Reason == "":
		return fmt.Sprintf("substrate link: closed %s with code %d", by, e.Code)
	default:
		return fmt.Sprintf("substrate link: closed %s with code %d: %s", by, e.Code, e.Reason)
	}
}

func (e *EndError) Unwrap() error { return e.Err }

// endOf converts a socket error to an EndError.
func endOf(err error) *EndError {
	var end websocket.CloseError
	if errors.As(err, &end) {
		return &EndError{Code: uint16(end.Code), Reason: end.Reason}
	}
	return &EndError{Err: err}
}

var (
	errText     = errors.New("a text message")
	errTooLarge = errors.New("a message above the limit")
)

// receive reads one binary message of at most limit bytes, and copies the bytes to progress as they arrive.
func receive(ctx context.Context, ws *websocket.Conn, limit int64, progress io.Writer) ([]byte, error) {
	kind, r, err := ws.Reader(ctx)
	if err != nil {
		return nil, err
	}
	if kind != websocket.MessageBinary {
		return nil, errText
	}
	b, err := io.ReadAll(io.TeeReader(io.LimitReader(r, limit+1), progress))
	if err != nil {
		return nil, err
	}
	if int64(len(b)) > limit {
		return nil, errTooLarge
	}
	return b, nil
}
