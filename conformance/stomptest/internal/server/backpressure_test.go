package server

import (
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
)

// A backpressure makes a producer wait while its queue is full. Messages count until they are acknowledged.
type backpressure struct {
	bytes, messages int  // that fill a queue; 0: no such limit
	stopsReading    bool // otherwise it only withholds the RECEIPT of SEND and COMMIT
	// alarm, once it is set, stops the reading of each connection behind the write that has its first SEND, as in RabbitMQ.
	alarm *syncatomic.Bool
}

// A throttle applies backpressure to one connection.
type throttle struct {
	backpressure
	broker *broker.Broker
	ended  chan struct{}
	queues sync.Map // by receipt: those that its frame has added to
	// keepsOrder is set by a subscription in client mode, if frames are passed on singly. The probe then sees no reordering, and cases
	// rely on an ACK covering just what came before it on the wire. Swapping messages behind the broker would break that.
	keepsOrder syncatomic.Bool
}

func (th *throttle) isFull(queue string) bool {
	d, _ := th.broker.Destination(queue)
	return th.bytes > 0 && d.Bytes >= th.bytes || th.messages > 0 && d.Queued+d.Unsettled >= th.messages
}

// awaitRoom reports false if the connection has ended first.
func (th *throttle) awaitRoom(queues []string, client net.Conn) bool {
	for pause := time.Millisecond; slices.ContainsFunc(queues, th.isFull); pause = min(2*pause, 100*time.Millisecond) {
		select {
		case <-time.After(pause):
		case <-th.ended:
			return false
		}
		// Without reading, only a write shows that the client has gone.
		if th.stopsReading && pause == 100*time.Millisecond {
			if _, err := io.WriteString(client, "\n"); err != nil {
				return false
			}
		}
	}
	return true
}

// A throttledConn is the connection to the broker. Writes to it are the client's frames.
type throttledConn struct {
	net.Conn
	*throttle
	client net.Conn
	reader wire.Reader
	staged map[string][]string // queues, by transaction
	filled []string            // by the frame before
	sent   bool
}

func (c *throttledConn) Write(octets []byte) (int, error) {
	if c.alarm != nil && c.alarm.Load() && c.sent {
		return len(octets), nil
	}
	c.sent = c.sent || bytes.HasPrefix(octets, []byte("SEND"))
	for piece := range bytes.SplitAfterSeq(octets, []byte{0}) {
		for _, f := range c.reader.Feed(piece, time.Time{}) {
			queues := c.addsTo(f)
			if !c.stopsReading {
				c.queues.Store(f.Get("receipt"), queues)
				continue
			}
			if f.Command == "SUBSCRIBE" && f.Get("ack") == "client" {
				c.keepsOrder.Store(true)
			}
			time.Sleep(time.Microsecond) // the broker counts the frame before
			if !c.awaitRoom(slices.Concat(c.filled, queues), c.client) {
				return 0, c.Close()
			}
			c.filled = queues
		}
		if _, err := c.Conn.Write(piece); err != nil {
			return 0, err
		}
	}
	return len(octets), nil
}

// addsTo returns the queues that a frame puts messages into.
func (c *throttledConn) addsTo(f *wire.Frame) []string {
	switch tx := f.Get("transaction"); {
	case f.Command == "SEND" && tx == "":
		return []string{f.Get("destination")}
	case f.Command == "SEND":
		c.staged[tx] = append(c.staged[tx], f.Get("destination"))
	case f.Command == "BEGIN":
		delete(c.staged, tx)
	case f.Command == "COMMIT":
		return c.staged[tx]
	}
	return nil
}

// withholds reports whether a frame of the broker has to wait. It is then written once there is room.
func (th *throttle) withholds(f *wire.Frame, text string, client net.Conn) bool {
	stored, _ := th.queues.Load(f.Get("receipt-id"))
	queues, _ := stored.([]string)
	if f.Command != "RECEIPT" || !slices.ContainsFunc(queues, th.isFull) {
		return false
	}
	go func() {
		if th.awaitRoom(queues, client) {
			_, _ = io.WriteString(client, text)
		}
	}()
	return true
}

func TestWithheldReceiptIsNotLost(t *testing.T) {
	send := func(queue string) *wire.Frame { return wire.NewFrame("SEND", "destination", queue).Carrying("m") }
	// Each returns the frame that is to be confirmed once the queue is full.
	situations := map[string]func(p *check.Conn, queue string) *wire.Frame{
		"no consumer": func(_ *check.Conn, queue string) *wire.Frame { return send(queue) },
		"commit": func(p *check.Conn, queue string) *wire.Frame {
			p.SendAll(wire.NewFrame("BEGIN", "transaction", "t"), send(queue).With("transaction", "t"))
			return wire.NewFrame("COMMIT", "transaction", "t")
		},
		"a consumer does not acknowledge": func(p *check.Conn, queue string) *wire.Frame {
			p.T.Connect("consumer").Subscribe("c", queue, "client")
			return send(queue)
		},
		"the producer does not acknowledge": func(p *check.Conn, queue string) *wire.Frame {
			p.Subscribe("c", queue, "client")
			return send(queue)
		},
		"an idle consumer would take over": func(p *check.Conn, queue string) *wire.Frame {
			holder := p.T.Connect("holder")
			holder.Subscribe("c", queue, "client")
			p.Deliver(queue, wire.NumberedBodies("held", 4)...)
			for range 4 {
				holder.Message("", "the queue fills")
			}
			p.T.Connect("idle").Subscribe("c", queue, "client")
			return send(queue)
		},
	}
	var cases []conformance.Case
	for name, prepare := range situations {
		cases = append(cases, conformance.Case{
			ID: "stomp/server/receipt/" + strings.ReplaceAll(name, " ", "-"), Title: name, Laws: []string{"STOMP-RECEIPT-001"}, Versions: traits.Only12,
			Run: check.Run(func(s *check.T) {
				p, queue := s.Connect("producer"), s.Queue()
				last := prepare(p, queue)
				p.Deliver(queue, wire.NumberedBodies("m", 4)...)
				p.Send(last.With("receipt", "last"))
				p.Receipt("STOMP-RECEIPT-001", "the frame is confirmed", "last")
			}),
		})
	}
	for name, row := range map[string]struct {
		apply func(*setup)
		want  conformance.Verdict
	}{
		"withholds":     {func(s *setup) { s.backpressure = backpressure{messages: 4} }, conformance.Unsupported},
		"stops reading": {func(s *setup) { s.backpressure = backpressure{messages: 4, stopsReading: true} }, conformance.Unsupported},
		"loses":         {func(s *setup) { s.drop("receipt-id:last") }, conformance.Fail},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			var s setup
			row.apply(&s)
			res := suitetest.Whole(t, Suite().WithCases(cases...), s.start(t), time.Hour)
			if res.Footer.Counts[row.want] != len(cases) {
				t.Errorf("want all %s: %v", row.want, res.Footer.Counts)
				for _, c := range res.Cases {
					t.Log(c.ID, c.Verdict, c.Reason)
				}
			}
		})
	}
}

func TestResourceAlarmIsNoLostReceipt(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := setup{backpressure: backpressure{alarm: new(syncatomic.Bool)}}
		c := conformance.Case{ID: "stomp/server/receipt/alarm", Laws: []string{"STOMP-RECEIPT-001"}, Versions: traits.Only12}
		c.Run = check.Run(func(w *check.T) {
			s.backpressure.alarm.Store(true)
			p, queue := w.Connect("producer"), w.Queue()
			p.Confirmed(wire.NewFrame("SEND", "destination", queue).Carrying("m"))
			p.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", queue, "receipt", "last"))
			p.Receipt("STOMP-RECEIPT-001", "the frame is confirmed", "last")
		})
		if res := suitetest.One(t, Suite().WithCases(c), s.start(t), c.ID+"@1.2"); res.Verdict != conformance.Inconclusive {
			t.Error(suitetest.Told(res))
		}
	})
}

func TestVeryLargeFrameMayWaitForAConsumer(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		s := setup{backpressure: backpressure{bytes: 300 << 10, stopsReading: true}, section: traits.Section{Topic: "/queue/{name}"}}
		if c := suitetest.One(t, Suite(), s.start(t), "stomp/server/limit/20-mib-counted-body@1.2"); c.Verdict != conformance.Unsupported {
			t.Error(c.Verdict, c.Reason)
		}
	})
}

func TestOnePauseIsNotTakenForFlowControl(t *testing.T) {
	t.Parallel()
	for pause := 3 * time.Second; pause <= 9*time.Second; pause += time.Second {
		virtual.Test(t, func(t *testing.T) {
			pauses := make(chan time.Duration, 1)
			pauses <- pause + 300*time.Millisecond
			close(pauses)
			target := readingLate(t, func(read, _ []byte) (fatal bool) {
				if bytes.Contains(read, []byte("from another version")) {
					time.Sleep(<-pauses)
				}
				return false
			})
			got := suitetest.One(t, Suite(), conformance.Config{Target: target}, "stomp/server/escape/decoded-for-1.0@1.0")
			if got.Verdict != conformance.Pass || len(pauses) > 0 {
				t.Errorf("after a pause of %v: %s: %s", pause, got.Verdict, got.Reason)
			}
		})
	}
}
