package released

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"testing"

	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// These are the faulty targets on which 523dc800 wrote its files.

// serveFragileBroker serves the reference at $BROKER_ADDRESS, and panics at the header fatal:yes.
func serveFragileBroker() {
	b, err := broker.New(broker.Config{})
	l, listenErr := net.Listen("tcp", os.Getenv("BROKER_ADDRESS"))
	if err := errors.Join(err, listenErr); err != nil {
		panic(err)
	}
	_ = b.Serve(context.Background(), fragileListener{l}) // until the process is ended
}

type fragileListener struct{ net.Listener }

func (l fragileListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return fragileConn{c}, err
}

type fragileConn struct{ net.Conn }

func (c fragileConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if bytes.Contains(p[:n], []byte("\nfatal:yes\n")) {
		go func() { panic("a fatal header") }()
		select {}
	}
	return n, err
}

// A stumblingReader changes a byte only in a stream that begins with three pieces of five bytes, so an input whose pieces are decoded
// differently misses the fault.
type stumblingReader struct {
	io.Reader
	reads, fives int
}

func (r *stumblingReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if r.reads++; n == 5 {
		r.fives++
	}
	if r.reads == 3 && r.fives == 3 {
		p[0] ^= 1
	}
	return n, err
}

func stumbling[T any](read func(*testing.T, io.Reader) []T) func(*testing.T, io.Reader) []T {
	return func(t *testing.T, r io.Reader) []T { return read(t, &stumblingReader{Reader: r}) }
}

func decodeFrames(t *testing.T, r io.Reader) (frames []stompcodec.Frame) {
	d, err := frame.NewDecoder(frame.DecoderConfig{Version: frame.V12})
	check(t, err)
	for buffer := make([]byte, 4096); err == nil; {
		var n int
		n, err = r.Read(buffer)
		events, refusal := d.Feed(buffer[:n])
		for _, e := range events {
			if e.Frame == nil {
				continue
			}
			one := stompcodec.Frame{Command: e.Frame.Command.String(), Body: e.Frame.Body}
			for _, h := range e.Frame.Headers {
				one.Headers = append(one.Headers, stompcodec.Header(h))
			}
			frames = append(frames, one)
		}
		err = errors.Join(err, refusal)
	}
	return frames
}

func parseEvents(_ *testing.T, r io.Reader) (events []ssestream.StreamEvent) {
	var p sse.Parser
	for buffer := make([]byte, 4096); ; {
		n, err := r.Read(buffer)
		p.Feed(buffer[:n])
		for m, ok := p.Next(); ok; m, ok = p.Next() {
			events = append(events, ssestream.StreamEvent{Type: m.Type, Data: string(m.Data), LastEventID: m.ID})
		}
		if err != nil {
			return events
		}
	}
}

func FuzzStumblingDecoder(f *testing.F) {
	skipWithoutSavedInput(f)
	decodertest.FuzzStream(f, decodertest.StreamOptions{}, stumbling(decodeFrames))
}

func FuzzStumblingDecoderDiff(f *testing.F) {
	skipWithoutSavedInput(f)
	decodertest.FuzzDiff(f, decodertest.Diff{
		A: decodertest.Decoder{Decode: decodeFrames}, B: decodertest.Decoder{Decode: stumbling(decodeFrames)}, OnlyDecided: true,
	})
}

func FuzzStumblingParser(f *testing.F) {
	skipWithoutSavedInput(f)
	parsertest.FuzzStream(f, parsertest.StreamOptions{}, stumbling(parseEvents))
}

func FuzzStumblingParserDiff(f *testing.F) {
	skipWithoutSavedInput(f)
	parsertest.FuzzDiff(f, parsertest.Diff{A: parsertest.Parser{Parse: parseEvents}, B: parsertest.Parser{Parse: stumbling(parseEvents)}, OnlyDecided: true})
}
