package application_test

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/application"
	"github.com/assay/assay/conformance/stomptest/internal/application/recording"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A world is one run of a small application on a broker, under a watch that records it.
type world struct {
	t      *testing.T
	ctx    context.Context
	broker conformance.Config
	suffix string // of its destinations
	host   string // in CONNECT; empty: that of the profile

	mu       sync.Mutex
	recorder *recording.Recorder
	monitor  monitor.Watching
	clients  []*client
	seen     []*wire.Frame // by the watch
}

// An app returns what it has seen.
type app func(w *world) string

// record runs an application, and returns its outcome and the folder of its recordings.
func record(ctx context.Context, t *testing.T, broker conformance.Config, run app) (outcome, dir string) {
	t.Helper()
	w := &world{t: t, ctx: ctx, broker: broker, recorder: recording.New(false), suffix: fmt.Sprint(time.Now().UnixNano() % 1e9)}
	w.monitor = monitor.NewWatching(conformance.MonitorConfig{Found: func(conformance.Sighting) {}, Secret: func(string) {}}, func() monitor.Tap { return witnessed{w.recorder.Open(), w} })
	outcome, dir = run(w), t.TempDir()
	for _, c := range w.clients {
		c.close()
		outcome += c.failure()
	}
	if _, err := w.recorder.Save(dir, func(text string) string { return text }); err != nil {
		t.Fatal(err)
	}
	return outcome, dir
}

// witnessed keeps a copy of each frame that the recorder is given.
type witnessed struct {
	monitor.Tap
	w *world
}

func (t witnessed) Frame(side conformance.Side, f *wire.Frame) {
	seen := wire.NewFrame(f.Command)
	seen.Headers = slices.Clone(f.Headers)
	t.w.seen = append(t.w.seen, seen)
	t.Tap.Frame(side, f)
}

func filesIn(dir string) (text string) {
	files, _ := filepath.Glob(filepath.Join(dir, "*"))
	for _, file := range files {
		data, _ := os.ReadFile(file)
		text += string(data)
	}
	return text
}

// play returns what each broker has made of the recordings, joined.
func play(ctx context.Context, t *testing.T, dir string, brokers ...conformance.Config) (all []result.Played) {
	t.Helper()
	a, err := application.Load([]string{dir}, "")
	if err != nil {
		t.Fatal(err)
	}
	results, err := a.Play(ctx, brokers...)
	if err != nil {
		t.Fatal(err)
	}
	for _, res := range results {
		var sum result.Played
		for _, c := range res.Cases {
			if c.Support == nil {
				sum.Unplayed = append(sum.Unplayed, c.Reason)
				continue
			}
			p := c.Support.Played
			sum.Differences, sum.Unplayed = append(sum.Differences, p.Differences...), append(sum.Unplayed, p.Unplayed...)
			sum.Messages, sum.UnknownOptions = sum.Messages+p.Messages, append(sum.UnknownOptions, p.UnknownOptions...)
		}
		if strings.Contains(res.Footer.Remains, "removal failed") {
			t.Error(res.Footer.Remains)
		}
		all = append(all, sum)
	}
	return all
}

func holds(p result.Played) bool { return len(p.Differences)+len(p.Unplayed) == 0 }

// holdsAsPlayed overlooks the differences that no play of the recording itself has shown.
func holdsAsPlayed(p result.Played) bool {
	p.Differences = slices.DeleteFunc(slices.Clone(p.Differences), func(d result.Difference) bool {
		return d.Kind == result.DifferenceIgnored || d.Kind == result.DifferenceSharing
	})
	return holds(p)
}

// withoutIgnoredBehindAChange drops the ignored headers that follow a changed message. Without the original broker, every header
// of a feature counts as relied on, and the reference ignores most.
func withoutIgnoredBehindAChange(p result.Played) result.Played {
	if len(p.Differences) > 0 && p.Differences[0].Kind == result.DifferenceChanged {
		p.Differences = slices.DeleteFunc(p.Differences, func(d result.Difference) bool { return d.Kind == result.DifferenceIgnored })
	}
	return p
}

type client struct {
	w        *world
	conn     network.Conn
	watched  conformance.ConnMonitor // nil: it bypasses the watch
	messages chan *wire.Frame
	answers  chan *wire.Frame
	refusal  string
	closed   bool
}

func (w *world) name(destination string) string { return destination + w.suffix }

func (w *world) connect(headers ...string) *client { return w.open(true, headers) }

func (w *world) open(watched bool, headers []string) *client {
	conn, err := network.Dial(w.ctx, w.broker.Target.Address)
	if err != nil {
		w.t.Error(err)
		panic(err)
	}
	c := &client{w: w, conn: conn, messages: make(chan *wire.Frame, 10_000), answers: make(chan *wire.Frame, 100)}
	w.mu.Lock()
	if w.clients = append(w.clients, c); watched {
		c.watched = w.monitor.Open(fmt.Sprint(len(w.clients)))
	}
	w.mu.Unlock()
	go c.read()
	p := conformance.SectionOf[traits.Section](w.broker.Profile)
	c.write(wire.NewFrame("CONNECT", append([]string{"accept-version", "1.2", "host", cmp.Or(w.host, p.Host), "login", p.Login, "passcode", p.Passcode}, headers...)...))
	c.awaitAnswer()
	return c
}

// passes reports whether the connection is still open.
func (c *client) passes(side conformance.Side, data []byte) bool {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	if c.watched != nil && !c.closed {
		_ = c.watched.Wrote(side, data, time.Now())
	}
	return !c.closed
}

func (c *client) read() {
	reader, buf := wire.Reader{Version: "1.2"}, make([]byte, 64<<10)
	for {
		n, err := c.conn.Read(buf)
		if err != nil || !c.passes(conformance.ServerSide, buf[:n]) {
			return
		}
		for _, f := range reader.Feed(buf[:n], time.Now()) {
			if f.Command == "MESSAGE" {
				c.messages <- f
				continue
			}
			if f.Command == "ERROR" {
				c.w.mu.Lock()
				c.refusal = " refused"
				c.w.mu.Unlock()
			}
			c.answers <- f
		}
	}
}

func (c *client) failure() string {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	return c.refusal
}

func (c *client) write(frames ...*wire.Frame) {
	var data []byte
	for _, f := range frames {
		data = append(data, f.Encode("1.2")...)
	}
	if c.passes(conformance.ClientSide, data) {
		_, _ = c.conn.Write(data)
	}
}

func (c *client) awaitAnswer() {
	select {
	case <-c.answers:
	case <-time.After(3 * time.Second):
	}
}

func (c *client) ask(f *wire.Frame) {
	c.write(f.With("receipt", "r"))
	c.awaitAnswer()
}

func (c *client) subscribe(destination string, headers ...string) {
	c.ask(wire.NewFrame("SUBSCRIBE", append([]string{"id", destination, "destination", destination}, headers...)...))
}

func sendFrame(destination, body string, headers ...string) *wire.Frame {
	return wire.NewFrame("SEND", append([]string{"destination", destination}, headers...)...).Carrying(body)
}

func (c *client) send(destination, body string, headers ...string) {
	c.ask(sendFrame(destination, body, headers...))
}

// next returns nil if no message comes for a while.
func (c *client) next() *wire.Frame {
	select {
	case m := <-c.messages:
		return m
	case <-time.After(time.Second):
		return nil
	}
}

func (c *client) bodies() (all string) {
	for m := c.next(); m != nil; m = c.next() {
		all += string(m.Body) + ";"
	}
	return all
}

func (c *client) settle(command string, m *wire.Frame, headers ...string) {
	if m != nil {
		c.write(wire.NewFrame(command, append([]string{"id", m.Get("ack")}, headers...)...))
	}
}

func (c *client) disconnect() {
	c.ask(wire.NewFrame("DISCONNECT"))
	c.close()
}

func (c *client) close() {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	if c.watched != nil && !c.closed {
		c.watched.Ended(conformance.ClientSide, conformance.EOF, time.Now())
		c.watched.Close(true)
	}
	c.closed = true
	_ = c.conn.Close()
}
