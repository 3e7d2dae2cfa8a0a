package stress

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A client is a connection without a transcript, which would neither hold nor keep up with a load test.
type client struct {
	io.ReadWriteCloser
	codec       wire.Conn
	buffer, out []byte
	unhook      func() bool
	webSocket   bool
	err         error // of a write
}

// A refusal is an ERROR frame of the broker.
type refusal string

func (r refusal) Error() string { return string(r) }

func (w *workload) connect(ctx context.Context) (*client, error) {
	stream, err := conformance.Dial(ctx, w.s.Target(), w.s.Profile(), w.subprotocols)
	if err != nil {
		return nil, err
	}
	version := w.version
	c := &client{ReadWriteCloser: stream, buffer: make([]byte, 64<<10), codec: wire.Conn{Client: w.s.Client, Version: version, Reader: wire.Reader{Version: version}}}
	c.webSocket = strings.HasPrefix(w.s.Target().Scheme, "ws")
	c.unhook = context.AfterFunc(ctx, func() { _ = stream.Close() })
	if err = c.send(w.s.ConnectFrame(version)); err == nil {
		err = c.await("CONNECTED", 1)
	}
	return c, err
}

func (c *client) close() {
	c.unhook()
	_ = c.Close()
}

// queue buffers a frame, which may be changed afterwards. Over WebSocket each is a message of its own.
func (c *client) queue(f *wire.Frame) {
	c.out = f.Append(c.out, c.codec.Version)
	if c.webSocket {
		_ = c.flush() // the error is kept for the next flush
	}
}

func (c *client) flush() error {
	if len(c.out) > 0 && c.err == nil {
		_, c.err = c.Write(c.out)
	}
	c.out = c.out[:0]
	return c.err
}

func (c *client) send(f *wire.Frame) error {
	c.queue(c.codec.Client.WithProfile(f))
	return c.flush()
}

func (c *client) read() ([]*wire.Frame, error) {
	n, err := c.Read(c.buffer)
	frames := c.codec.Reader.Feed(c.buffer[:n], time.Now())
	if i := slices.IndexFunc(frames, wire.Is("ERROR")); i >= 0 {
		return nil, refusal(frames[i].String())
	}
	if len(c.codec.Reader.Buf) > 1<<20 {
		return nil, errors.New("a frame of over 1 MiB")
	}
	return frames, err
}

// await reads until n frames of a command have come.
func (c *client) await(command string, n int) error {
	for n > 0 {
		frames, err := c.read()
		if err != nil {
			return err
		}
		for _, f := range frames {
			if f.Command == command {
				n--
			}
		}
	}
	return nil
}
