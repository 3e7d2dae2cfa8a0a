package driver

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Dial orders the testee to open a session in the case's version and takes the connection in up to its
// CONNECT, which it returns. It is to be answered, by Connected or otherwise; then the order has a report.
func (c *T) Dial(f Fields) (*check.Conn, *wire.Frame, *Order) {
	v := cmp.Or(c.Traits.version, c.Version(), c.Best())
	all := Fields{"version": v, "beats": []int{0, 0}}
	for k, x := range f {
		all[k] = x
	}
	_, chosen := all["login"]
	c.steer()
	earlier := c.sessions + len(c.Subjects)
	if earlier > 0 {
		c.Process.Dismiss()
		if !chosen {
			// A library that reconnects by itself repeats an earlier login, which tells it from the subject that is ordered now.
			all["login"], all["passcode"] = fmt.Sprint("subject", earlier+1), "assay"
		}
	}
	c.Process.ChooseSubprotocol(subprotocolOf(v))
	o := c.Order("connect", all)
	p, got := c.awaitConnect(o, o.Connection(), v)
	for login := got.Get("login"); earlier > 0 && !chosen && login != all["login"]; login = got.Get("login") {
		c.Spent = true
		conn, err := c.Process.AcceptWithin("subject", c.Timing().Quiet)
		if err != nil {
			break // the testee passes no login on
		}
		c.Note("reconnect", "the library opened a connection of its own accord, which is left unanswered")
		p, got = c.awaitConnect(o, conn, v)
	}
	c.addSubject(p)
	return p, got, o
}

func (c *T) addSubject(p *check.Conn) {
	c.Subjects, c.Fed = append(c.Subjects, p), Follow(p)
	c.Fed.webSocket = p.Socket.OverWebSocket()
	p.Out = &sessionWriter{c: c, p: p, in: c.Fed}
}

// AnswerReconnect accepts the session that the client opens after its last one has ended. It returns nil if no CONNECT comes.
// connected are names and values of headers for CONNECTED.
func (c *T) AnswerReconnect(connected ...string) *check.Conn {
	conn, err := c.Process.Accept(fmt.Sprintf("subject-%d", len(c.Subjects)+1))
	if err != nil {
		return nil
	}
	p, version := c.Monitored(conn), c.Subjects[len(c.Subjects)-1].Version
	p.Version, p.Reader.Version = version, version
	c.addSubject(p)
	connect := p.Await(isConnect, c.Timing().Reply).Frame
	if connect == nil {
		return nil
	}
	p.Receipts = true
	p.Send(ConnectedFrame(p, connect, connected...))
	return p
}

func isConnect(f *wire.Frame) bool { return f.Command == "CONNECT" || f.Command == "STOMP" }

// Connection waits for the connection that an order to connect leads to, until the order has failed.
func (o *Order) Connection() *conformance.Conn {
	c := o.Client
	for deadline := o.Sent.Add(max(o.Wait, c.Timing().Reply)); ; {
		r, _ := o.peek()
		failed := r.Error != "" || r.Unsupported != "" || Over(c.ControlConn) || !time.Now().Before(deadline) || c.Context().Err() != nil
		if conn, err := c.Process.AcceptWithin(fmt.Sprintf("subject-%d", len(c.Subjects)+1), glance); err == nil {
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

func (c *T) awaitConnect(o *Order, conn *conformance.Conn, v string) (*check.Conn, *wire.Frame) {
	p := c.Monitored(conn)
	p.Version, p.Reader.Version = v, v
	c.Step()
	got := o.ConnectFrame(p)
	if got.Frame == nil {
		if o.Reports(c.Timing().Quiet) {
			if r, _ := o.peek(); r.Error != "" {
				c.Blocked("prerequisite", "the client sends no CONNECT, and reports: %s", r.Error)
			}
		}
		p.Miss("", "the client connects", "CONNECT", got)
	}
	return p, got.Frame
}

// ConnectFrame waits for the CONNECT on the connection that an order to connect has led to, until the order has failed.
func (o *Order) ConnectFrame(p *check.Conn) wire.Reply {
	for deadline := time.Now().Add(max(o.Wait, o.Client.Timing().Reply)); ; {
		r, _ := o.peek()
		got := p.Await(isConnect, glance)
		if !got.Timed || r.Error != "" || !time.Now().Before(deadline) || o.Client.Context().Err() != nil {
			return got
		}
	}
}

// glance is how long one of two connections is waited on before the other is looked at.
const glance = 20 * time.Millisecond

// Offers reports whether a CONNECT offers a version; one without accept-version offers 1.0.
func Offers(connect *wire.Frame, version string) bool {
	accept, ok := connect.Lookup("accept-version")
	if !ok {
		return version == "1.0"
	}
	return slices.Contains(strings.Split(strings.ReplaceAll(accept, " ", ""), ","), version)
}

// ConnectedFrame returns the CONNECTED that a broker answers a CONNECT with, in the peer's version.
func ConnectedFrame(p *check.Conn, connect *wire.Frame, kv ...string) *wire.Frame {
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
func (c *T) Connect() *check.Conn { return c.ConnectWith(nil) }

// ConnectWith is Connect with more fields in the order.
func (c *T) ConnectWith(f Fields, connected ...string) *check.Conn {
	call, silent := c.unanswered()
	if silent {
		limited := Fields{"timeout": c.Timing().Quiet.Milliseconds()}
		maps.Copy(limited, f)
		f = limited
	}
	p, connect, o := c.Dial(f)
	if !Offers(connect, p.Version) {
		c.Unsupported("the client does not offer %s: accept-version %q", p.Version, connect.Get("accept-version"))
	}
	p.Receipts = true
	p.Send(ConnectedFrame(p, connect, connected...))
	r, err := o.Try()
	switch {
	case err != nil:
		c.Blocked("stomp/client/connect/opens-a-session", "%v", err)
	case r.Error != "":
		c.Blocked("stomp/client/connect/opens-a-session", "the library failed: %s", r.Error)
	}
	c.playHistory(p)
	if silent {
		c.staySilent(p, call, r.Timeout)
	}
	return p
}

// A Subscription is a subscription of the subject.
type Subscription struct {
	Client      *T
	Conn        *check.Conn
	ID          string // as on the wire; empty if the client sent none
	Destination string
	Ack         string
	Frame       *wire.Frame // its SUBSCRIBE
}

// Subscribe orders a subscription and takes its SUBSCRIBE in.
func (c *T) Subscribe(p *check.Conn, ack string) *Subscription {
	return c.SubscribeAs(p, fmt.Sprintf("s%d", c.Numbered), ack)
}

// SubscribeAs is Subscribe under an id, which a library may overrule.
func (c *T) SubscribeAs(p *check.Conn, id, ack string) *Subscription {
	return c.SubscribeUnder("", p, id, ack)
}

// SubscribeUnder is SubscribeAs for a case about subscribing, where a failure breaks law.
func (c *T) SubscribeUnder(law string, p *check.Conn, id, ack string) *Subscription {
	dest := "/queue/" + c.Unique("q") + variation.Choice(c.Context(), destinationEnd)
	o := c.Order("subscribe", Fields{"id": id, "destination": dest, "ack": ack})
	// The report comes first: it may say that the testee cannot ask its library for this, and then no frame is due.
	o.DoneUnder(law)
	f := c.Takes(p, law, "the client subscribes", "SUBSCRIBE")
	s := &Subscription{Client: c, Conn: p, ID: f.Get("id"), Destination: dest, Ack: ack, Frame: f}
	if s.Ack == "" {
		s.Ack = "auto"
	}
	return s
}

// MessageFrame returns the next MESSAGE of a subscription, as the version has it.
func (s *Subscription) MessageFrame(body string, kv ...string) *wire.Frame {
	s.Client.Messages++
	n := s.Client.Messages
	f := wire.NewFrame("MESSAGE", "destination", s.Destination, "message-id", s.Client.spelled(messageID, fmt.Sprintf("m-%d", n)))
	if s.ID != "" {
		f.With("subscription", s.ID)
	}
	if s.Conn.Version == "1.2" && s.Ack != "auto" {
		f.With("ack", s.Client.spelled(messageID, fmt.Sprintf("a-%d", n)))
	}
	s.Client.addChosenHeader(f)
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	f.Body = []byte(body)
	return f
}

// Deliver sends one MESSAGE and returns it.
func (s *Subscription) Deliver(body string, kv ...string) *wire.Frame {
	f := s.MessageFrame(body, kv...)
	s.Conn.Send(f)
	return f
}

// AckNames checks that an ACK or NACK names a message as its version demands (STOMP-ACK-001 to -003).
func (c *T) AckNames(f, m *wire.Frame) {
	law := map[string]string{"1.0": "STOMP-ACK-001", "1.1": "STOMP-ACK-002", "1.2": "STOMP-ACK-003"}[c.Version()]
	const reason = "an acknowledgement names the message by the header that the version has for it"
	switch c.Version() {
	case "1.2":
		c.Names(f, m, law, reason, "id", m.Get("ack"))
	case "1.1":
		c.Names(f, m, law, reason, "subscription", m.Get("subscription"))
		fallthrough
	default:
		c.Names(f, m, law, reason, "message-id", m.Get("message-id"))
	}
}

// Names checks one header of an ACK or NACK for m.
func (c *T) Names(f, m *wire.Frame, law, reason, name, want string) bool {
	return c.Matches(c.Misnamed(f, m, name, want), law, reason, want, f.Get(name))
}

const BareConnected = "a CONNECTED without optional headers"

// NeedsOffer ends the case as unsupported when the client does not offer the case's version.
func (c *T) NeedsOffer(connect *wire.Frame) {
	if v := c.Version(); v != "" && !Offers(connect, v) {
		c.Unsupported("the client does not offer %s: accept-version %q", v, connect.Get("accept-version"))
	}
}

// Over reports whether the connection has ended as far as is known by now.
func Over(p *check.Conn) bool {
	e, _ := p.Socket.Ending()
	return e != conformance.Open
}
