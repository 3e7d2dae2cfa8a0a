package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Dial orders the testee to open a session in the case's version and takes the connection in up to its
// CONNECT, which it returns. It is to be answered, by Connected or otherwise; then the order has a report.
func (c *clientT) Dial(f fields) (*wire.Conn, *wire.Frame, *order) {
	v := cmp.Or(c.traits.version, c.Version(), c.Best())
	all := fields{"version": v, "beats": []int{0, 0}}
	for k, x := range f {
		all[k] = x
	}
	_, chosen := all["login"]
	c.steer()
	earlier := c.sessions + len(c.subjects)
	if earlier > 0 {
		c.testee.Dismiss()
		if !chosen {
			// A library that reconnects by itself repeats an earlier login, which tells it from the subject that is ordered now.
			all["login"], all["passcode"] = fmt.Sprint("subject", earlier+1), "assay"
		}
	}
	c.testee.ChooseSubprotocol(subprotocolOf(v))
	o := c.Order("connect", all)
	p, got := c.awaitConnect(o, o.connection(), v)
	for login := got.Get("login"); earlier > 0 && !chosen && login != all["login"]; login = got.Get("login") {
		c.spent = true
		conn, err := c.testee.AcceptWithin("subject", c.Timing().Quiet)
		if err != nil {
			break // the testee passes no login on
		}
		c.Note("reconnect", "the library opened a connection of its own accord, which is left unanswered")
		p, got = c.awaitConnect(o, conn, v)
	}
	c.subjects, c.input = append(c.subjects, p), follow(p)
	c.input.webSocket = p.Socket.OverWebSocket()
	p.Write = (&sessionWriter{c: c, p: p, in: c.input}).write
	return p, got, o
}

// connection waits for the connection that an order to connect leads to, until the order has failed.
func (o *order) connection() *conformance.Conn {
	c := o.c
	for deadline := o.sent.Add(max(o.wait, c.Timing().Reply)); ; {
		r, _ := o.peek()
		failed := r.Error != "" || r.Unsupported != "" || over(c.control) || !time.Now().Before(deadline) || c.Context().Err() != nil
		if conn, err := c.testee.AcceptWithin(fmt.Sprintf("subject-%d", len(c.subjects)+1), glance); err == nil {
			return conn
		}
		if failed {
			break
		}
	}
	switch r, err := o.Try(); {
	case err != nil:
		c.Blocked("prerequisite", "the client opens no connection: %v", err)
	case r.Error != "":
		c.Blocked("prerequisite", "the client opens no connection, and reports: %s", r.Error)
	}
	c.Blocked("prerequisite", "the client reports a session, but has not connected to Assay")
	return nil
}

func (c *clientT) awaitConnect(o *order, conn *conformance.Conn, v string) (*wire.Conn, *wire.Frame) {
	p := c.monitored(conn)
	p.Version, p.Reader.Version = v, v
	c.Step()
	got := o.connectFrame(p)
	if got.Frame == nil {
		if o.reports(c.Timing().Quiet) {
			if r, _ := o.peek(); r.Error != "" {
				c.Blocked("prerequisite", "the client sends no CONNECT, and reports: %s", r.Error)
			}
		}
		p.Miss("", "the client connects", "CONNECT", got)
	}
	return p, got.Frame
}

// connectFrame waits for the CONNECT on the connection that an order to connect has led to, until the order has failed.
func (o *order) connectFrame(p *wire.Conn) wire.Reply {
	for deadline := time.Now().Add(max(o.wait, o.c.Timing().Reply)); ; {
		r, _ := o.peek()
		got := p.Await(func(f *wire.Frame) bool { return f.Command == "CONNECT" || f.Command == "STOMP" }, glance)
		if !got.Timed || r.Error != "" || !time.Now().Before(deadline) || o.c.Context().Err() != nil {
			return got
		}
	}
}

// glance is how long one of two connections is waited on before the other is looked at.
const glance = 20 * time.Millisecond

// offers reports whether a CONNECT offers a version; one without accept-version offers 1.0.
func offers(connect *wire.Frame, version string) bool {
	accept, ok := connect.Lookup("accept-version")
	if !ok {
		return version == "1.0"
	}
	return slices.Contains(strings.Split(strings.ReplaceAll(accept, " ", ""), ","), version)
}

// connectedFrame returns the CONNECTED that a broker answers a CONNECT with, in the peer's version.
func connectedFrame(p *wire.Conn, connect *wire.Frame, kv ...string) *wire.Frame {
	f := wire.NewFrame("CONNECTED")
	if _, ok := connect.Lookup("accept-version"); ok {
		f.With("version", p.Version)
	}
	f.With("session", "session-1").With("server", "assay/1")
	if p.Version != "1.0" {
		f.With("heart-beat", "0,0")
	}
	for i := 0; i+1 < len(kv); i += 2 {
		f.Headers = slices.DeleteFunc(f.Headers, func(h wire.Header) bool { return h.Name == kv[i] })
		f.With(kv[i], kv[i+1])
	}
	return f
}

// Connect opens a session in the case's version, which the broker chooses from what the client offers.
func (c *clientT) Connect() *wire.Conn { return c.ConnectWith(nil) }

// ConnectWith is Connect with more fields in the order.
func (c *clientT) ConnectWith(f fields, connected ...string) *wire.Conn {
	p, connect, o := c.Dial(f)
	if !offers(connect, p.Version) {
		c.Unsupported("the client does not offer %s: accept-version %q", p.Version, connect.Get("accept-version"))
	}
	p.Receipts = true
	p.Send(connectedFrame(p, connect, connected...))
	r, err := o.Try()
	switch {
	case err != nil:
		c.Blocked("stomp/client/connect/opens-a-session", "%v", err)
	case r.Error != "":
		c.Blocked("stomp/client/connect/opens-a-session", "the library failed: %s", r.Error)
	}
	return p
}

// A subscription is a subscription of the subject.
type subscription struct {
	c           *clientT
	p           *wire.Conn
	ID          string // as on the wire; empty if the client sent none
	Destination string
	Ack         string
	Frame       *wire.Frame // its SUBSCRIBE
}

// Subscribe orders a subscription and takes its SUBSCRIBE in.
func (c *clientT) Subscribe(p *wire.Conn, ack string) *subscription {
	return c.SubscribeAs(p, fmt.Sprintf("s%d", c.numbered), ack)
}

// SubscribeAs is Subscribe under an id, which a library may overrule.
func (c *clientT) SubscribeAs(p *wire.Conn, id, ack string) *subscription {
	return c.subscribeUnder("", p, id, ack)
}

// subscribeUnder is SubscribeAs for a case about subscribing, where a failure breaks law.
func (c *clientT) subscribeUnder(law string, p *wire.Conn, id, ack string) *subscription {
	dest := "/queue/" + c.Unique("q")
	o := c.Order("subscribe", fields{"id": id, "destination": dest, "ack": ack})
	// The report comes first: it may say that the testee cannot ask its library for this, and then no frame is due.
	o.doneUnder(law)
	f := c.takes(p, law, "the client subscribes", "SUBSCRIBE")
	s := &subscription{c: c, p: p, ID: f.Get("id"), Destination: dest, Ack: ack, Frame: f}
	if s.Ack == "" {
		s.Ack = "auto"
	}
	return s
}

// MessageFrame returns the next MESSAGE of a subscription, as the version has it.
func (s *subscription) MessageFrame(body string, kv ...string) *wire.Frame {
	s.c.messages++
	n := s.c.messages
	f := wire.NewFrame("MESSAGE", "destination", s.Destination, "message-id", fmt.Sprintf("m-%d", n))
	if s.ID != "" {
		f.With("subscription", s.ID)
	}
	if s.p.Version == "1.2" && s.Ack != "auto" {
		f.With("ack", fmt.Sprintf("a-%d", n))
	}
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	f.Body = []byte(body)
	return f
}

// Deliver sends one MESSAGE and returns it.
func (s *subscription) Deliver(body string, kv ...string) *wire.Frame {
	f := s.MessageFrame(body, kv...)
	s.p.Send(f)
	return f
}

// AckNames checks that an ACK or NACK names a message as its version demands (STOMP-ACK-001 to -003).
func (c *clientT) AckNames(f, m *wire.Frame) {
	law := map[string]string{"1.0": "STOMP-ACK-001", "1.1": "STOMP-ACK-002", "1.2": "STOMP-ACK-003"}[c.Version()]
	const reason = "an acknowledgement names the message by the header that the version has for it"
	switch c.Version() {
	case "1.2":
		c.names(f, m, law, reason, "id", m.Get("ack"))
	case "1.1":
		c.names(f, m, law, reason, "subscription", m.Get("subscription"))
		fallthrough
	default:
		c.names(f, m, law, reason, "message-id", m.Get("message-id"))
	}
}

// names checks one header of an ACK or NACK for m.
func (c *clientT) names(f, m *wire.Frame, law, reason, name, want string) bool {
	return c.equal(c.misnamed(f, m, name, want), law, reason, want, f.Get(name))
}
