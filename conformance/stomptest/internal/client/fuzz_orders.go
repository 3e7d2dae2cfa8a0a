package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
	"github.com/assay/assay/model/stompmodel"
)

var orderLaws = slices.Concat(ackLaws, encodingLaws, wireLaws, []string{
	handsOn, plainLaw, sendCarries, subscribeCarries, unsubscribeCarries, transactionCarries, joinsTransaction,
	"STOMP-SUBSCRIBE-003", "STOMP-SUBSCRIBE-018", "STOMP-UNSUBSCRIBE-001", "STOMP-TX-002", "STOMP-ESC-012",
})

var (
	inTransaction = []string{wire.Transactions}
	acking        = []string{ChoiceOfAck}
)

// orderKinds are the steps of a session. A step does first what it needs, such as a subscription and a message before an ACK.
var orderKinds = []kind{
	{name: "send", what: "a send"},
	{name: "subscribe", what: "a subscribe"},
	{name: "subscribe-client", what: "a subscribe in client mode", needs: acking, basics: []string{"subscribe"}},
	{name: "subscribe-client-individual", what: "a subscribe in client-individual mode", versions: wire.Since11, needs: acking, basics: []string{"subscribe"}},
	{name: "deliver", what: "the delivery of a message", basics: []string{"subscribe"}},
	{name: "unsubscribe", what: "an unsubscribe", basics: []string{"subscribe"}},
	{name: "begin", what: "a begin", needs: inTransaction},
	{name: "commit", what: "a commit", needs: inTransaction, basics: []string{"begin"}},
	{name: "abort", what: "an abort", needs: inTransaction, basics: []string{"begin"}},
	{name: "send-in-transaction", what: "a send in a transaction", needs: inTransaction, basics: []string{"send", "begin"}},
	{name: "ack", what: "an ack", needs: acking, basics: []string{"subscribe-client", "deliver"}},
	{name: "nack", what: "a nack", versions: wire.Since11, needs: []string{ChoiceOfAck, wire.Nack}, basics: []string{"subscribe-client", "deliver"}},
	{name: "ack-in-transaction", what: "an ack in a transaction", needs: []string{ChoiceOfAck, wire.Transactions, TransactionAcks}, basics: []string{"begin", "ack"}},
	{
		name: "nack-in-transaction", what: "a nack in a transaction", versions: wire.Since11, basics: []string{"begin", "nack"},
		needs: []string{ChoiceOfAck, wire.Nack, wire.Transactions, TransactionAcks},
	},
	{name: "ack-by-name", what: "an ack of a message with a colon or a backslash in its id", needs: acking, basics: []string{"ack"}, alphabet: []string{":", `\`, `\n`}},
}

func orderLawsOf(k kind, version string) []string {
	laws := append([]string{sendCarries}, wireLaws...)
	if strings.HasSuffix(k.name, "-in-transaction") {
		laws = append(laws, joinsTransaction)
	}
	switch do, _, _ := strings.Cut(k.name, "-"); do {
	case "subscribe":
		laws = append(laws, subscribeCarries, "STOMP-SUBSCRIBE-003")
		if k.name != do {
			laws = append(laws, "STOMP-SUBSCRIBE-018")
		}
	case "deliver":
		laws = append(laws, plainLaw, handsOn)
	case "unsubscribe":
		laws = append(laws, commandLaw("UNSUBSCRIBE", version))
	case "begin", "commit", "abort":
		laws = append(laws, transactionCarries, "STOMP-TX-002")
	case "ack", "nack":
		laws = append(laws, ackLaw(version))
		if k.alphabet != nil {
			laws = append(laws, roundTripLaw(version))
		}
	}
	return laws
}

// A dialogue plays orders and follows what the library writes in the session model.
type dialogue struct {
	*clientT
	p       *wire.Conn
	model   *stompmodel.Session
	state   stompmodel.SessionState
	open    []*openSubscription
	begun   []openTransaction
	unacked []delivery
	named   int
}

type openSubscription struct {
	*subscription
	name string // in orders
}

// An openTransaction has a name in orders, and one on the wire.
type openTransaction struct{ name, id string }

type delivery struct {
	to    *openSubscription
	frame *wire.Frame
	shown event
}

func (c *clientT) playOrders(in edits, _ bool) *conformance.Break {
	model, err := stompmodel.NewSession(stompmodel.SessionConfig{MultiVersion: true, Limits: stompmodel.DefaultSessionLimits()})
	if err != nil {
		panic(err)
	}
	d := &dialogue{clientT: c, p: c.Connect(), model: model, state: model.Init()}
	d.follow(stompmodel.Sends(0, "CONNECT", "host", "assay", "accept-version", c.Version()))
	d.follow(stompmodel.Delivers(0, stompmodel.NewFrame("CONNECTED", "version", c.Version())))
	for _, e := range in {
		if d.play(e); c.Verdict() != conformance.Pass {
			return nil
		}
	}
	// Frames arrive in order, so any that an earlier order caused is here once this one is.
	d.send(openTransaction{})
	for _, f := range d.p.Drain(func(f *wire.Frame) bool { return !d.acksAutomatically(f) }) {
		s := misbehaves(conformance.SymptomUnexpected, f.Command, "Sends a frame that the user did not ask for").For("(" + conformance.EscapeMax([]byte(f.Command), 20) + ")")
		c.holds(false, s, commandLaw(f.Command, d.Version()), "each order leads to one frame", "no further frame", f.String())
	}
	return nil
}

func (d *dialogue) play(e edit) {
	var tx openTransaction
	do, inside := strings.CutSuffix(e.Kind, "-in-transaction")
	if inside || do == "commit" || do == "abort" {
		if len(d.begun) == 0 {
			d.begin()
		}
		tx = d.begun[e.N%len(d.begun)]
	}
	if len(d.open) == 0 && (do == "deliver" || do == "unsubscribe") {
		d.subscribe("auto")
	}
	switch do {
	case "send":
		d.send(tx)
	case "deliver":
		d.deliver(d.open[e.N%len(d.open)], "")
	case "unsubscribe":
		d.unsubscribe(d.open[e.N%len(d.open)])
	case "begin":
		d.begin()
	case "commit", "abort":
		d.Order(do, fields{"transaction": tx.name}).doneUnder(transactionCarries)
		f := d.takes(d.p, transactionCarries, "the transaction ends", strings.ToUpper(do))
		d.carries(f, transactionCarries, f.Command+" names its transaction", "transaction", tx.id)
		d.wrote(f)
		d.begun = slices.DeleteFunc(d.begun, func(other openTransaction) bool { return other == tx })
	case "ack", "nack":
		if len(d.unacked) == 0 {
			d.deliver(d.inClientMode(), "")
		}
		d.settle(do, d.unacked[e.N/7%len(d.unacked)], tx)
	case "ack-by-name":
		d.deliver(d.inClientMode(), kindNamed(orderKinds, do).text(e))
		d.settle("ack", d.unacked[len(d.unacked)-1], tx)
	default:
		d.subscribe(cmp.Or(strings.TrimPrefix(strings.TrimPrefix(do, "subscribe"), "-"), "auto"))
	}
}

func (d *dialogue) name(prefix string) string {
	d.named++
	return fmt.Sprint(prefix, "-", d.named)
}

func (d *dialogue) send(tx openTransaction) {
	order := fields{"body": octets(d.name("body"))}
	if tx.name != "" {
		order["transaction"] = tx.name
	}
	f := d.Sends(d.p, sendCarries, order)
	d.carries(f, sendCarries, "SEND names where the message goes", "destination", "/queue/a")
	d.belongs(f, tx)
	d.wrote(f)
}

func (d *dialogue) belongs(f *wire.Frame, tx openTransaction) {
	if tx.name != "" {
		d.joined(f, tx.id)
	} else {
		d.holds(!headerNamed(f, "transaction"), joinsUnasked(f.Command), joinsTransaction, "a frame takes part in a transaction when it is told to", "no transaction", f.String())
	}
}

func (d *dialogue) begin() {
	name := d.name("tx")
	f := d.begins(d.p, name)
	d.wrote(f)
	d.begun = append(d.begun, openTransaction{name, f.Get("transaction")})
}

func (d *dialogue) subscribe(mode string) *openSubscription {
	s := &openSubscription{name: d.name("s")}
	s.subscription = d.subscribeUnder(subscribeCarries, d.p, s.name, mode)
	d.carries(s.Frame, subscribeCarries, "SUBSCRIBE names what is subscribed to", "destination", s.Destination)
	if mode != "auto" || headerNamed(s.Frame, "ack") && d.Has(ChoiceOfAck) {
		d.carries(s.Frame, "STOMP-SUBSCRIBE-018", "the ack header says how messages are acknowledged", "ack", mode)
	}
	d.wrote(d.withID(s.Frame, "id", s))
	d.open = append(d.open, s)
	return s
}

// withID returns f with the header that names its subscription. The model needs it even in 1.0, where a destination is enough.
func (d *dialogue) withID(f *wire.Frame, header string, s *openSubscription) *wire.Frame {
	if d.Version() != "1.0" || headerNamed(f, header) {
		return f
	}
	named := *f
	named.Headers = append(slices.Clone(f.Headers), wire.Header{Name: header, Value: cmp.Or(s.ID, s.name)})
	return &named
}

func (d *dialogue) inClientMode() *openSubscription {
	if at := slices.IndexFunc(d.open, func(s *openSubscription) bool { return s.Ack != "auto" }); at >= 0 {
		return d.open[at]
	}
	return d.subscribe("client")
}

func (d *dialogue) unsubscribe(s *openSubscription) {
	d.Order("unsubscribe", fields{"id": s.name}).doneUnder(commandLaw("UNSUBSCRIBE", d.Version()))
	f := d.takes(d.p, commandLaw("UNSUBSCRIBE", d.Version()), "the client unsubscribes", "UNSUBSCRIBE")
	d.namesSubscription(f, s.subscription)
	d.wrote(d.withID(f, "id", s))
	d.open = slices.DeleteFunc(d.open, func(other *openSubscription) bool { return other == s })
	// A library may refuse to acknowledge for a subscription that has ended.
	d.unacked = slices.DeleteFunc(d.unacked, func(m delivery) bool { return m.to == s })
}

// deliver sends a message, whose id ends with suffix.
func (d *dialogue) deliver(s *openSubscription, suffix string) {
	body := d.name("message")
	m := s.named(d.name(s.Ack) + suffix).Carrying(body)
	d.meets("a MESSAGE that follows other orders")
	d.p.Send(m)
	e := d.DeliveredAs(plainLaw, "an open subscription gets its messages", body)
	d.meets("")
	d.follow(stompmodel.Delivers(0, modelFrame(d.withID(m, "subscription", s))))
	if s.Ack != "auto" {
		d.unacked = append(d.unacked, delivery{s, m, e})
	}
}

// acksAutomatically reports whether f acknowledges a message of mode auto, which is a library's choice.
func (d *dialogue) acksAutomatically(f *wire.Frame) bool {
	return f.Command == "ACK" && !slices.ContainsFunc(f.Headers, func(h wire.Header) bool { return strings.HasPrefix(h.Value, "client") })
}

func (d *dialogue) settle(do string, m delivery, tx openTransaction) {
	command, law := strings.ToUpper(do), ackLaw(d.Version())
	// The model tells whether the order is valid: an ACK must not cover one that waits for a COMMIT.
	ideal := modelFrame(wire.NewFrame(command, "id", m.frame.Get("ack"), "message-id", m.frame.Get("message-id"), "subscription", m.to.ID))
	if _, out, _ := d.model.Do(d.state, stompmodel.SessionAction{Op: stompmodel.SessionSend, Frame: ideal}); out.Reason != "" {
		return
	}
	order := fields{"message": m.shown.Message}
	if tx.name != "" {
		order["transaction"] = tx.name
	}
	d.acked = m.shown
	d.p.Drain(d.acksAutomatically)
	o := d.Order(do, order)
	var f *wire.Frame
	if do == "nack" {
		f = o.leadsTo(d.p, command)
		o.Done()
	} else {
		o.doneUnder(law)
		f = d.takes(d.p, law, "what the user acknowledges leads to an ACK", command)
	}
	header := ackHeader(d.Version())
	if id := m.frame.Get(ackSource(d.Version())); strings.ContainsAny(id, `:\`) && headerNamed(f, header) && strings.HasPrefix(f.Get(header), "client") {
		// The right header was used, so a difference is one of escaping.
		d.names(f, m.frame, roundTripLaw(d.Version()), "a name is decoded once, encoded once and otherwise left as it is", header, id)
	}
	d.AckNames(f, m.frame)
	d.belongs(f, tx)
	d.wrote(f)
	// No message is settled twice, not even after an ABORT: a library may refuse that.
	pending := d.state.Records().Deliveries
	d.unacked = slices.DeleteFunc(d.unacked, func(m delivery) bool {
		return !slices.ContainsFunc(pending, func(p stompmodel.SessionDelivery) bool { return p.MessageID == m.frame.Get("message-id") && !p.Staged })
	})
}

// wrote has the monitor judge a frame of the client, and the model take it.
func (d *dialogue) wrote(f *wire.Frame) {
	d.judgeTraffic()
	if d.Verdict() != conformance.Pass {
		d.Stop()
	}
	next, out, _ := d.model.Do(d.state, stompmodel.SessionAction{Op: stompmodel.SessionSend, Frame: modelFrame(f)})
	if out.Reason != "" {
		// The model also has rules that hold for the reference alone.
		d.Unsupported("the session model cannot follow %s: %s", f, out.Reason)
	}
	d.state = next
}

// follow has the model take a step of Assay's own.
func (d *dialogue) follow(a stompmodel.SessionAction) {
	var out stompmodel.SessionOutput
	if d.state, out, _ = d.model.Do(d.state, a); out.Reason != "" {
		d.Inconclusive("the session model refuses %s: %s", a, out.Reason)
	}
}

func commandLaw(command, version string) string {
	switch command {
	case "SEND":
		return sendCarries
	case "SUBSCRIBE":
		return subscribeCarries
	case "UNSUBSCRIBE":
		if version == "1.0" {
			return unsubscribeCarries
		}
		return "STOMP-UNSUBSCRIBE-001"
	case "ACK", "NACK":
		return ackLaw(version)
	case "BEGIN", "COMMIT", "ABORT":
		return transactionCarries
	}
	return plainLaw
}

// modelFrame leaves out the body, and the request for a receipt, which is answered at once.
func modelFrame(f *wire.Frame) stompmodel.Frame {
	out := stompmodel.Frame{Command: f.Command}
	for _, h := range f.Headers {
		if h.Name != "receipt" && h.Name != "content-length" && h.Value != "" {
			out.Headers = append(out.Headers, stompmodel.Header(h))
		}
	}
	return out
}
