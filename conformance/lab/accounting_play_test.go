//go:build linux

package lab

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/impl/stomp/client"
	"github.com/assay/assay/impl/stomp/frame"
)

// venue is a running broker, and the kinds of destination that it has.
type venue struct {
	url    string
	config client.Config
	kinds  []destinationKind
	// repeatsAuto is set for a broker that can keep a message which it sends while an AckAuto subscription ends.
	repeatsAuto bool
}

const (
	// messagePatience is how long a message that is due may take.
	messagePatience = 20 * time.Second
	// neighborMessages is how many messages a consumer's other subscription leaves unacknowledged.
	neighborMessages = 3
	// lastMessage is the number of the message that marks the end of what a broker has kept.
	lastMessage = -1
)

func (v venue) account(t *testing.T, consumers []consumer) {
	for _, c := range consumers {
		t.Run(c.String(), func(t *testing.T) {
			t.Logf("%#v", c)
			word := "ledger" + rand.Text()
			p := &play{t: t, venue: v, consumer: c, word: word, destination: fmt.Sprintf(c.kind.format, word), handed: map[int]bool{}}
			p.run()
		})
	}
}

// play is the life of one consumer.
type play struct {
	consumer
	t           *testing.T
	venue       venue
	word        string // unique
	destination string

	producer *client.Client
	client   *client.Client
	socket   net.Conn
	sub      *client.Subscription
	handed   map[int]bool // what the application has had and, if that is its job, has acknowledged
	reported bool         // a call has said that messages may be lost
}

func (p *play) run() {
	p.producer = p.dial(p.venue.config)
	p.connect()
	if p.neighbor {
		p.subscribeNeighbor()
	}
	p.sub = p.subscribe(p.client, p.mode)
	sent := make(chan error, 1)
	go func() { sent <- p.send(p.destination, p.sent) }()
	awaitProducer := sync.OnceValue(func() error { return <-sent })
	if p.speed == late {
		p.must("send", awaitProducer())
	}
	p.consume()
	if !p.abrupt {
		p.must("send", awaitProducer())
	}
	p.end()
	// The rest of a topic's messages is for nobody, and RabbitMQ can drop their producer when the subscriber's queue goes.
	if err := awaitProducer(); p.kind.keeps {
		p.must("send", err)
		p.balance()
	}
	p.close()
	if p.neighbor {
		p.balanceNeighbor()
	}
}

func (p *play) must(what string, err error) {
	p.t.Helper()
	if e, ok := errors.AsType[*client.Error](err); ok && e.Frame != nil {
		p.t.Fatalf("%s: %v: %.300q", what, err, e.Frame.Body)
	}
	if err != nil {
		p.t.Fatalf("%s: %v", what, err)
	}
}

func (p *play) dial(cfg client.Config) *client.Client {
	c, err := client.Dial(p.t.Context(), p.venue.url, cfg)
	p.must("dial", err)
	p.t.Cleanup(func() { _ = c.Close() })
	return c
}

// identified returns the configuration of a connection that can own the durable subscription.
func (p *play) identified() client.Config {
	cfg := p.venue.config
	if p.kind.headers != nil {
		cfg.Headers = []frame.Header{{Name: "client-id", Value: p.word}}
	}
	return cfg
}

func (p *play) connect() {
	cfg := p.identified()
	cfg.Versions = []frame.Version{p.version}
	cfg.Dialer = func(ctx context.Context, network, address string) (_ net.Conn, err error) {
		p.socket, err = new(net.Dialer).DialContext(ctx, network, address)
		return p.socket, err
	}
	p.client = p.dial(cfg)
}

func (p *play) subscribe(c *client.Client, mode client.AckMode) *client.Subscription {
	s, err := c.Subscribe(p.t.Context(), p.destination, client.SubscribeOptions{ID: "ledger", Ack: mode, Confirm: true, Headers: p.kind.headers})
	p.must("subscribe", err)
	return s
}

func (p *play) message(destination string, number int) client.Message {
	return client.Message{Destination: destination, Body: fmt.Appendf(nil, "%-*d", p.size, number)}
}

func (p *play) number(d *client.Delivery) int {
	n, err := strconv.Atoi(strings.TrimSpace(string(d.Body())))
	p.must("the number of a message", err)
	return n
}

// send sends the messages 0 to n-1, and returns when the broker has them.
func (p *play) send(destination string, n int) error {
	for i := range n - 1 {
		if err := p.producer.Send(p.t.Context(), p.message(destination, i)); err != nil {
			return err
		}
	}
	return p.producer.SendReceipt(p.t.Context(), p.message(destination, n-1))
}

func (p *play) next(s *client.Subscription, channel bool) (*client.Delivery, error) {
	ctx, cancel := context.WithTimeout(p.t.Context(), messagePatience)
	defer cancel()
	if !channel {
		return s.Next(ctx)
	}
	select {
	case d, open := <-s.C():
		if !open {
			return s.Next(ctx)
		}
		return d, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (p *play) neighborQueue() string { return fmt.Sprintf(queueKind.format, p.word+"-neighbor") }

// subscribeNeighbor makes a subscription with a window, whose messages nobody acknowledges.
func (p *play) subscribeNeighbor() {
	p.must("send", p.send(p.neighborQueue(), neighborMessages))
	window := []frame.Header{{Name: "prefetch-count", Value: strconv.Itoa(neighborMessages)}}
	s, err := p.client.Subscribe(p.t.Context(), p.neighborQueue(), client.SubscribeOptions{Ack: client.AckClient, Headers: window})
	p.must("subscribe", err)
	for range neighborMessages {
		_, err := p.next(s, false)
		p.must("a message of the neighbor", err)
	}
}

// consume takes the messages before the ending, which must come in order and without a gap.
func (p *play) consume() {
	for i := range p.takes {
		d, err := p.next(p.sub, p.channel)
		p.must(fmt.Sprintf("message %d of %d", i, p.sent), err)
		if n := p.number(d); n != i {
			p.t.Fatalf("message %d came in place of %d, and no call has failed", n, i)
		}
		if p.speed == steady && i%(p.takes/10+1) == 0 {
			time.Sleep(time.Millisecond)
		}
		if p.acknowledges() && i >= p.settles {
			// A full window would bring no more.
			if i >= p.settles+4 {
				return
			}
			continue
		}
		p.handed[i] = true
		if p.mode == client.AckIndividual || p.mode == client.AckClient && (i%5 == 0 || i == p.settles-1) {
			p.must("ack", d.Ack(p.t.Context()))
		}
	}
}

func (p *play) end() {
	if p.mode == client.AckAuto && p.ending == closes {
		// No client can tell of a message that is on its way, so one must have come.
		for start := time.Now(); p.client.Stats().Events == 0 && time.Since(start) < messagePatience; {
			time.Sleep(time.Millisecond)
		}
	}
	switch p.ending {
	case finishes, disconnects:
		p.note("disconnect", p.client.Disconnect(p.t.Context()))
	case closes:
		p.close()
	case unsubscribes:
		p.note("unsubscribe", p.sub.Unsubscribe(p.t.Context()))
	case isCut:
		p.must("cut", p.socket.Close())
		// A client that has paused its reading notices the cut only when it writes.
		p.reported = p.client.SendReceipt(p.t.Context(), p.message(p.destination, lastMessage)) != nil
	}
	if p.readsOn && !p.acknowledges() {
		p.readOn()
	}
	// A durable subscription has one connection at a time.
	if p.ending != unsubscribes || p.mode == client.AckAuto || p.kind.headers != nil {
		p.close()
	}
}

func (p *play) close() { p.note("close", p.client.Close()) }

// note accepts no error but the report of a loss in the one mode that allows it.
func (p *play) note(what string, err error) {
	p.t.Helper()
	if p.mode == client.AckAuto && errors.Is(err, client.ErrLost) {
		p.reported = true
		return
	}
	p.must(what, err)
}

// readOn takes what the client still offers.
func (p *play) readOn() {
	for {
		d, err := p.next(p.sub, p.channel)
		if err != nil {
			if p.ending != isCut && err != io.EOF && !errors.Is(err, client.ErrClosed) {
				p.t.Errorf("after the ending: %v", err)
			}
			return
		}
		n := p.number(d)
		if n != len(p.handed) {
			p.t.Fatalf("after the ending, message %d came in place of %d", n, len(p.handed))
		}
		p.handed[n] = true
	}
}

// balance reads what the broker has kept, and compares that with what was handed over.
func (p *play) balance() {
	owed := p.sent - len(p.handed)
	if p.mode == client.AckAuto && p.reported {
		owed = 0
	}
	s := p.subscribe(p.successor(), client.AckAuto)
	p.must("send", p.producer.SendReceipt(p.t.Context(), p.message(p.destination, lastMessage)))
	kept, twice := map[int]bool{}, 0
	// Messages that go back to a queue can be behind the last one.
	for !kept[lastMessage] || len(kept)-1 < owed {
		d, err := p.next(s, false)
		if err != nil {
			p.t.Fatalf("of %d messages, %d were handed over and %d are at the broker, and no call has told of a loss: %v",
				p.sent, len(p.handed), len(kept)-1, err)
		}
		if n := p.number(d); p.handed[n] {
			twice++
		} else {
			kept[n] = true
		}
	}
	if twice > 0 && p.ending != isCut && !(p.mode == client.AckAuto && p.venue.repeatsAuto) {
		p.t.Errorf("%d of the %d messages that were handed over are at the broker too", twice, len(p.handed))
	}
}

// successor connects in the consumer's place. A broker refuses its client-id until it has seen the consumer go.
func (p *play) successor() *client.Client {
	for start := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		c, err := client.Dial(p.t.Context(), p.venue.url, p.identified())
		if err == nil {
			p.t.Cleanup(func() { _ = c.Close() })
			return c
		}
		if time.Since(start) > messagePatience {
			p.must("dial", err)
		}
	}
}

func (p *play) balanceNeighbor() {
	s, err := p.dial(p.venue.config).Subscribe(p.t.Context(), p.neighborQueue(), client.SubscribeOptions{Ack: client.AckAuto})
	p.must("subscribe", err)
	for i := range neighborMessages {
		if _, err := p.next(s, false); err != nil {
			p.t.Fatalf("the other subscription has acknowledged none of its %d messages, and %d are at the broker", neighborMessages, i)
		}
	}
}
