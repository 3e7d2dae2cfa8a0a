package client

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/gotestee"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	stomp "github.com/assay/assay/impl/stomp/client"
)

// A consumer is a minimal library with one fault, which calls the application from the goroutine that reads.
type consumer struct {
	gotestee.Subject // nil: for the orders that no test gives
	fault, address   string
	events           *gotestee.Events
	life             context.Context
	die              func() // as its process would
	readers          *sync.WaitGroup
	conn             net.Conn
	calls            int // that send or acknowledge
}

func (c *consumer) Connect(ctx context.Context, _ gotestee.Order) (version string, err error) {
	if c.conn, err = network.DialContext(ctx, "tcp", c.address); err != nil {
		return "", err
	}
	context.AfterFunc(c.life, c.Close)
	c.readers.Go(c.read)
	return "1.2", c.write(wire.NewFrame("CONNECT", "accept-version", "1.2", "host", "assay"))
}

func (c *consumer) read() {
	r, buffer, count := wire.Reader{Version: "1.2"}, make([]byte, 4096), 0
	var latest *wire.Frame
	for {
		n, err := c.conn.Read(buffer)
		if err != nil {
			c.events.Closed(err.Error())
			return
		}
		for _, f := range r.Feed(buffer[:n], time.Time{}) {
			if f.Command == "ERROR" && c.fault == "dies of an ERROR" {
				c.die()
				return
			}
			if f.Command != "MESSAGE" {
				continue
			}
			count++
			switch {
			case c.fault == "dies of bytes" && !utf8.Valid(f.Body):
				return
			case c.fault == "loses the fifth" && count == 5, c.fault == "loses one behind a call" && c.calls == 4 && count == 5:
				continue
			case c.fault == "reuses its frame" && latest != nil:
				*latest = *f
			}
			headers := map[string]string{}
			for _, h := range f.Headers {
				headers[h.Name] = h.Value
			}
			latest = f
			c.events.Message(f, headers, f.Body)
		}
	}
}

func (c *consumer) write(f *wire.Frame) error {
	_, err := c.conn.Write(f.Encode("1.2"))
	return err
}

func (c *consumer) call(f *wire.Frame) error {
	c.calls++
	switch late := c.calls > 20; {
	case c.fault == "deadlocks" && late:
		<-c.life.Done()
	case c.fault == "times out" && late:
		select {
		case <-c.life.Done():
		case <-time.After(10 * time.Second):
		}
		return errors.New("timeout")
	case c.fault == "refuses":
		return errors.New("not from a callback")
	case c.fault == "forgets a frame" && c.calls == 9:
		return nil
	}
	err := c.write(f)
	if err != nil && c.fault == "waits on a dead socket" {
		<-c.life.Done()
	}
	return err
}

func (c *consumer) Subscribe(_ context.Context, o gotestee.Order) error {
	return c.write(wire.NewFrame("SUBSCRIBE", "id", o.ID, "destination", o.Destination, "ack", o.Ack))
}

func (c *consumer) Send(_ context.Context, o gotestee.Order) (bool, error) {
	return false, c.call(wire.NewFrame("SEND", "destination", o.Destination).Carrying(string(o.Body)))
}

func (c *consumer) Settle(_ context.Context, _ gotestee.Order, message any) error {
	return c.call(wire.NewFrame("ACK", "id", message.(*wire.Frame).Get("ack")))
}

func (c *consumer) Forward(_ context.Context, o gotestee.Order, message any) error {
	m := message.(*wire.Frame)
	if o.Body == nil {
		o.Body = m.Body
	}
	headers := map[string]string{"destination": o.Destination, "content-length": fmt.Sprint(len(o.Body)), "x-order": m.Get("x-order")}
	if name, keeps := strings.CutPrefix(c.fault, "keeps "); keeps {
		headers[name] = m.Get(name)
	} else if c.fault == "strips the original" {
		m.Without("ack")
	}
	f := &wire.Frame{Command: "SEND", Body: o.Body, Uncounted: true}
	for name, value := range headers {
		f.With(name, value)
	}
	return c.call(f)
}

func (c *consumer) Close() { _ = c.conn.Close() }

func serveConsumer(ctx context.Context, address, fault string) error {
	var readers sync.WaitGroup
	defer readers.Wait()
	life, end := context.WithCancel(ctx)
	defer end()
	control, err := stomp.Dial(ctx, "tcp://"+address, stomp.Config{Host: "assay", Dialer: network.DialContext})
	if err != nil {
		return err
	}
	defer control.Close()
	sub, err := control.Subscribe(ctx, "/assay/orders", stomp.SubscribeOptions{})
	if err != nil {
		return err
	}
	orders := func(yield func([]byte, error) bool) {
		for m, err := range sub.Messages(ctx) {
			if err != nil || !yield(m.Body(), nil) {
				return
			}
		}
	}
	testee := gotestee.Testee{Can: strings.Fields("1.2 habit forward ack-mode closed-event"), New: func(e *gotestee.Events) gotestee.Subject {
		return &consumer{fault: fault, address: address, events: e, life: life, die: func() { _ = control.Close() }, readers: &readers}
	}}
	return testee.Serve(ctx, orders, func(report []byte) error {
		return control.Send(ctx, stomp.Message{Destination: "/assay/reports", Body: report})
	})
}

func TestAnApplicationsHabitsFindTheFaultsThatNeedThem(t *testing.T) {
	t.Parallel()
	const answering = " when the application replies to each message and acknowledges each message, in a burst of 300 messages"
	for _, c := range []struct {
		fault, id string
		want      conformance.Verdict
		headline  string
	}{
		{"none", "habit/answers-a-burst", conformance.Pass, ""},
		{"none", "habit/replies-slowly", conformance.Pass, ""},
		{"refuses", "habit/answers-a-burst", conformance.Unsupported, ""},
		{"loses the fifth", "habit/answers-a-burst", conformance.Unsupported, ""},
		{"deadlocks", "habit/answers-a-burst", conformance.Lax, "Hangs" + answering},
		{"times out", "habit/answers-a-burst", conformance.Lax, "Hangs until a call times out" + answering},
		{"forgets a frame", "habit/answers-a-burst", conformance.Lax, "Does not send every SEND" + answering},
		{"loses one behind a call", "habit/replies-slowly", conformance.Lax, "Silently loses messages when the application takes a moment"},
		{"none", "habit/loses-the-connection", conformance.Pass, ""},
		{"waits on a dead socket", "habit/loses-the-connection", conformance.Lax, "Hangs when the application takes a moment for each message and replies"},
		{"none", "forward/whole@1.2", conformance.Pass, ""},
		{"refuses", "forward/whole@1.2", conformance.Unsupported, ""},
		{"keeps destination", "forward/whole@1.2", conformance.Lax, "Sends a forwarded message back to where it came from"},
		{"reuses its frame", "forward/whole@1.2", conformance.Lax, "Changes a message that the application keeps"},
		{"none", "forward/other-body@1.2", conformance.Pass, ""},
		{"keeps content-length", "forward/other-body@1.2", conformance.Lax, "Sends the content-length of a received message with another body"},
		{"none", "forward/then-ack@1.2", conformance.Pass, ""},
		{"strips the original", "forward/then-ack@1.2", conformance.Lax, "Does not acknowledge a message that it has forwarded"},
		{"dies of an ERROR", "deviant/frames-after-error@1.2", conformance.Lax, "Crashes on an invalid frame"},
		{"none", "decode/goes-on-after-binary@1.2", conformance.Pass, ""},
		{"dies of bytes", "decode/goes-on-after-binary@1.2", conformance.Lax, "Delivers nothing more after a frame whose body is not UTF-8"},
	} {
		virtual.Run(t, c.fault+" in "+c.id, func(t *testing.T) {
			suite := Suite()
			suite.Reference = func(context.Context) (*conformance.Reference, error) {
				run := func(ctx context.Context, address string) error { return serveConsumer(ctx, address, c.fault) }
				return &conformance.Reference{Testee: run, Profile: conformance.Profile{Versions: traits.Only12}, Stop: func() {}}, nil
			}
			got := suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+c.id)
			if got.Verdict != c.want || c.headline != "" && !strings.HasPrefix(got.Findings[0].Headline, c.headline) {
				t.Errorf("want %s %s: %s", c.want, c.headline, suitetest.Told(got))
			}
		})
	}
}
