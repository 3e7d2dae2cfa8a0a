package released

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/ssetest/parsertest"
	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// These are the faulty targets on which 5fdad18d wrote its files. Each server also has a sound form.

// listen opens an address on the network of ctx, until the test ends.
func listen(ctx context.Context, t *testing.T, address string) net.Listener {
	t.Helper()
	l, err := network.Listen(ctx, address)
	check(t, err)
	t.Cleanup(func() { _ = l.Close() })
	return l
}

func serveHTTP(t *testing.T, l net.Listener, h http.Handler) {
	server := &http.Server{Handler: h}
	go func() { _ = server.Serve(l) }() // until it is closed
	t.Cleanup(func() { _ = server.Close() })
}

// A windowBroker is the reference with a page that counts its subscriptions. If it is faulty, it counts a subscription until the
// connection closes, and it sends every message but the first twice to a connection that has asked for a window of one.
type windowBroker struct {
	net.Listener
	faulty        bool
	subscriptions atomic.Int64
}

var windowOfOne = regexp.MustCompile(`\n(prefetch-count|x-window):1\n`)

func serveWindowBroker(ctx context.Context, t *testing.T, l net.Listener, faulty bool) *windowBroker {
	t.Helper()
	name := "sound/1"
	if faulty {
		name = "faulty/1"
	}
	reference, err := broker.New(broker.Config{Server: name})
	check(t, err)
	b := &windowBroker{Listener: l, faulty: faulty}
	var serving sync.WaitGroup
	serving.Go(func() { _ = reference.Serve(ctx, b) }) // until the test ends
	t.Cleanup(serving.Wait)
	return b
}

func (b *windowBroker) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	fmt.Fprintf(w, `{"subscriptions": %d}`, b.subscriptions.Load())
}

func (b *windowBroker) Accept() (net.Conn, error) {
	c, err := b.Listener.Accept()
	return &windowConn{Conn: c, broker: b}, err
}

type windowConn struct {
	net.Conn
	broker        *windowBroker
	in, out       []byte // the beginning of a frame
	subscriptions int64
	hasWindow     atomic.Bool
	hasDelivered  bool
}

// wholeFrames adds p to what is pending, and takes out the frames that are complete. It is right only for bodies without NUL.
func wholeFrames(pending *[]byte, p []byte) [][]byte {
	frames := bytes.SplitAfter(append(*pending, p...), []byte{0})
	*pending = frames[len(frames)-1]
	return frames[:len(frames)-1]
}

func hasCommand(frame []byte, command string) bool {
	return bytes.HasPrefix(bytes.TrimLeft(frame, "\r\n"), []byte(command+"\n"))
}

func (c *windowConn) count(n int64) {
	c.subscriptions += n
	c.broker.subscriptions.Add(n)
}

func (c *windowConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	for _, frame := range wholeFrames(&c.in, p[:n]) {
		switch {
		case hasCommand(frame, "SUBSCRIBE"):
			c.count(1)
			if windowOfOne.Match(frame) {
				c.hasWindow.Store(true)
			}
		case hasCommand(frame, "UNSUBSCRIBE") && !c.broker.faulty:
			c.count(-1)
		}
	}
	if err != nil {
		c.count(-c.subscriptions)
	}
	return n, err
}

func (c *windowConn) Write(p []byte) (int, error) {
	var written []byte
	for _, frame := range wholeFrames(&c.out, p) {
		written = append(written, frame...)
		if c.broker.faulty && c.hasWindow.Load() && hasCommand(frame, "MESSAGE") {
			if c.hasDelivered {
				written = append(written, frame...)
			}
			c.hasDelivered = true
		}
	}
	_, err := c.Conn.Write(written)
	return len(p), err
}

// tickingFeed makes 20 events a second, and can replay them all. If it is faulty, it leaves the first missed event out of a replay.
func tickingFeed(faulty bool) http.HandlerFunc {
	const tick = 50 * time.Millisecond
	start := time.Now()
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		newest := int(time.Since(start) / tick)
		sent, err := strconv.Atoi(r.Header.Get("Last-Event-ID"))
		if err != nil || sent < 0 || sent >= newest {
			sent = newest
		} else if faulty {
			sent++
		}
		for n := sent + 1; ; n++ {
			w.(http.Flusher).Flush()
			select {
			case <-time.After(time.Until(start.Add(time.Duration(n) * tick))):
				fmt.Fprintf(w, "id: %d\ndata: tick %[1]d\n\n", n)
			case <-r.Context().Done():
				return
			}
		}
	}
}

// misreading changes a byte only in a stream with two tildes in a row, which no seed has.
func misreading[T any](read func(*testing.T, io.Reader) []T) func(*testing.T, []byte) []T {
	return func(t *testing.T, stream []byte) []T {
		return read(t, bytes.NewReader(bytes.Replace(stream, []byte("~~"), []byte("~-"), 1)))
	}
}

// decodeByModel has no limits, as empty options demand. Each NUL ends a feed, since a feed that fails returns no frames.
func decodeByModel(t *testing.T, r io.Reader) (frames []decodertest.Frame) {
	stream, err := io.ReadAll(r)
	check(t, err)
	const most = math.MaxInt32
	cfg := stompcodec.CodecConfig{Version: stompcodec.V12, Line: most, Headers: most, Body: most, Events: most}
	decoded, err := stompcodec.Decode(cfg, bytes.SplitAfter(stream, []byte{0}), true)
	check(t, err)
	for _, e := range decoded.Events {
		if !e.Heartbeat {
			frames = append(frames, e.Frame)
		}
	}
	return frames
}

func parseData(t *testing.T, r io.Reader) (events []parsertest.Event) {
	for _, e := range parseEvents(t, r) {
		events = append(events, parsertest.Event{Data: e.Data})
	}
	return events
}

func FuzzDecodertest(f *testing.F) {
	skipWithoutSavedInput(f)
	decodertest.Fuzz(f, decodertest.Options{}, misreading(decodeByModel))
}

func FuzzDecodertestStream(f *testing.F) {
	skipWithoutSavedInput(f)
	decodertest.FuzzStream(f, decodertest.StreamOptions{}, stumbling(decodeByModel))
}

func FuzzDecodertestDiff(f *testing.F) {
	skipWithoutSavedInput(f)
	decodertest.FuzzDiff(f, decodertest.Diff{
		A: decodertest.Decoder{Decode: decodeFrames}, B: decodertest.Decoder{Decode: stumbling(decodeFrames)}, OnlyDecided: true,
	})
}

func FuzzParsertest(f *testing.F) {
	skipWithoutSavedInput(f)
	parsertest.Fuzz(f, parsertest.Options{NoIDs: true, NoTypes: true}, misreading(parseData))
}

func FuzzParsertestStream(f *testing.F) {
	skipWithoutSavedInput(f)
	parsertest.FuzzStream(f, parsertest.StreamOptions{NoIDs: true, NoTypes: true}, stumbling(parseData))
}

func FuzzParsertestDiff(f *testing.F) {
	skipWithoutSavedInput(f)
	parsertest.FuzzDiff(f, parsertest.Diff{A: parsertest.Parser{Parse: parseEvents}, B: parsertest.Parser{Parse: stumbling(parseEvents)}, OnlyDecided: true})
}
