package conformance

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/connection/transcript"

	"github.com/assay/assay/conformance/internal/connection/transport"
)

// A Chunk is the data of one read.
type Chunk struct {
	Data []byte
	At   time.Time // arrival
}

// ErrFlood ends a connection on which a target sent more than 96 MiB.
var ErrFlood = transport.ErrFlood

// A Conn is a connection to a target that is recorded in the case's transcript. It is read in the background, so that arrival times
// are exact. Call its methods only from the case's goroutine.
type Conn struct {
	Name   string
	stream transport.Stream
	reader *transport.Reader
	log    transcript.Conn
	write  time.Duration
	tap    *func([]byte) // nil: only the transcript sees what is written; a pointer keeps Conn comparable

	narrow bool // its buffers are to stay small

	asked    atomic.Pointer[time.Time] // the latest write
	awaiting *connections              // is told of the first bytes that arrive; nil after that
}

// wholeLines escapes the beginning of a write. It cuts no line, since a part of a secret could not be masked.
func wholeLines(p []byte) string {
	if len(p) <= transcript.MaxRecordOctets {
		return Escape(p)
	}
	end := bytes.LastIndexByte(p[:transcript.MaxRecordOctets], '\n') + 1
	return fmt.Sprintf("%s… (%d bytes)", Escape(p[:end]), len(p))
}

func (c *Conn) endedByTarget() bool {
	how, _ := c.Ending()
	return how != Open && how != Ours
}

// Hold stops reading until Release, to simulate a slow peer; a read in progress still completes. Data that the target sends meanwhile
// fills the socket buffers. The end of the connection is noticed only after Release.
func (c *Conn) Hold() {
	c.log.Event(transport.EventHeld)
	c.reader.Hold(true)
}

// HoldAfter is [Conn.Hold] once so many bytes have been read in all, as for a peer that reads the beginning of a long answer.
func (c *Conn) HoldAfter(bytes int) {
	c.log.Event(fmt.Sprintf("held after %d bytes", bytes))
	c.reader.HoldAfter(bytes)
}

// SetReadBuffer fixes the size of the socket's receive buffer, which Linux would enlarge to many megabytes for a fast reader. Call it
// before much has been read.
func (c *Conn) SetReadBuffer(bytes int) error {
	if c.narrow {
		return nil
	}
	return transport.SetReadBuffer(c.stream, bytes)
}

// Release resumes reading after Hold.
func (c *Conn) Release() {
	c.log.Event("released: reading goes on")
	c.reader.Hold(false)
}

// Write sends p, in one piece if the transport allows. It times out after the reply deadline, so that a target that does not read cannot
// hang the case.
func (c *Conn) Write(p []byte) (int, error) { return c.WriteWithin(p, c.write) }

// WriteWithin is like [Conn.Write] with another timeout.
func (c *Conn) WriteWithin(p []byte, timeout time.Duration) (int, error) {
	c.log.Bytes(">", p)
	if c.tap != nil {
		(*c.tap)(p)
	}
	c.asked.Store(new(time.Now()))
	if err := c.stream.SetWriteDeadline(time.Now().Add(timeout)); err != nil {
		return 0, err
	}
	return c.stream.Write(p)
}

// Unread returns how many written bytes wait for the target to read them. At 0, the next write reaches it in another read. It is known
// only on Linux, for a peer in the same network namespace that is no WebSocket server.
func (c *Conn) Unread() (n int, known bool) { return transport.Unread(c.stream) }

// InTransit returns how many bytes the target has written that wait in the kernel, as they do after [Conn.Hold]. It is known where
// [Conn.Unread] is.
func (c *Conn) InTransit() (n int, known bool) { return transport.InTransit(c.stream) }

// Next returns the next bytes that arrived. ok is false if nothing arrived by the deadline or the connection has ended;
// [Conn.Ending] tells which.
func (c *Conn) Next(ctx context.Context, deadline time.Time) (chunk Chunk, ok bool) {
	read, ok := c.reader.Next(ctx, deadline)
	if asked := c.asked.Load(); ok && asked != nil && c.awaiting != nil {
		c.awaiting.answered(*asked, read.At)
		c.awaiting = nil
	}
	return Chunk(read), ok
}

// Notify has a token put into news, if that has room, whenever bytes arrive or the connection ends. A case that waits on several
// connections at once gives them all one channel with room for one token, and calls [Conn.Next] on each after it has taken that.
func (c *Conn) Notify(news chan<- struct{}) { c.reader.Notify(news) }

// Ending reports how the connection ended and when; Open if it has not.
func (c *Conn) Ending() (Ending, time.Time) {
	how, when := c.reader.Ending()
	return Ending(how), when
}

// CloseWrite half-closes the connection; reading continues.
func (c *Conn) CloseWrite() error {
	c.log.Event("sending direction closed by us")
	return c.stream.CloseWrite()
}

// Close closes the connection in an orderly way. On a WebSocket it first sends a Close frame, and does not wait for the answer.
func (c *Conn) Close() {
	if !c.owesCloseFrame() {
		c.HangUp()
		return
	}
	c.log.Event(transport.EventCloseFrame(transport.NormalClosure))
	c.reader.End(func() error {
		err := c.stream.Close()
		if err != nil {
			c.log.Event("the Close frame could not be written")
		}
		return err
	})
}

// HangUp closes the socket as the end of a process does. It differs from [Conn.Close] only on a WebSocket, which gets no Close frame.
func (c *Conn) HangUp() {
	if c.owesCloseFrame() {
		c.log.Event(transport.EventHangUp)
	}
	c.reader.End(func() error { return transport.HangUp(c.stream) })
}

// Reset ends the connection by a TCP reset.
func (c *Conn) Reset() {
	c.log.Event(transport.EventReset)
	c.reader.End(c.stream.Reset)
}

// Dial opens a byte stream to a target as a run does, over TCP, TLS or WebSocket. ctx applies only to connecting.
func Dial(ctx context.Context, target Target, p Profile, subprotocols []string) (io.ReadWriteCloser, error) {
	d, err := dial.New(target, p, subprotocols)
	if err != nil {
		return nil, err
	}
	return d.Dial(ctx)
}
