package fuzzer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

var orderLaws = slices.Concat(driver.AckLaws, driver.EncodingLaws, driver.WireLaws, []string{
	driver.HandsOn, plainLaw, driver.SendCarries, driver.SubscribeCarries, driver.UnsubscribeCarries, driver.TransactionCarries, driver.JoinsTransaction,
	"STOMP-SUBSCRIBE-003", "STOMP-SUBSCRIBE-018", "STOMP-UNSUBSCRIBE-001", "STOMP-TX-002", "STOMP-ESC-012", driver.GoesOnIn10,
})

var (
	inTransaction = []string{traits.Transactions}
	acking        = []string{driver.ChoiceOfAck}
)

// orderKinds are the steps of a session. A step does first what it needs, such as a subscription and a message before an ACK.
var orderKinds = []kind{
	{name: "send", what: "a send"},
	{name: "subscribe", what: "a subscribe"},
	{name: "subscribe-client", what: "a subscribe in client mode", needs: acking, basics: []string{"subscribe"}},
	{name: "subscribe-client-individual", what: "a subscribe in client-individual mode", versions: traits.Since11, needs: acking, basics: []string{"subscribe"}},
	{name: "deliver", what: "the delivery of a message", basics: []string{"subscribe"}},
	{name: "unsubscribe", what: "an unsubscribe", basics: []string{"subscribe"}},
	{name: "begin", what: "a begin", needs: inTransaction},
	{name: "commit", what: "a commit", needs: inTransaction, basics: []string{"begin"}},
	{name: "abort", what: "an abort", needs: inTransaction, basics: []string{"begin"}},
	{name: "send-in-transaction", what: "a send in a transaction", needs: inTransaction, basics: []string{"send", "begin"}},
	{name: "ack", what: "an ack", needs: acking, basics: []string{"subscribe-client", "deliver"}},
	{name: "nack", what: "a nack", versions: traits.Since11, needs: []string{driver.ChoiceOfAck, traits.Nack}, basics: []string{"subscribe-client", "deliver"}},
	{name: "ack-in-transaction", what: "an ack in a transaction", needs: []string{driver.ChoiceOfAck, traits.Transactions, driver.TransactionAcks}, basics: []string{"begin", "ack"}},
	{
		name: "nack-in-transaction", what: "a nack in a transaction", versions: traits.Since11, basics: []string{"begin", "nack"},
		needs: []string{driver.ChoiceOfAck, traits.Nack, traits.Transactions, driver.TransactionAcks},
	},
	{name: "ack-by-name", what: "an ack of a message with a colon or a backslash in its id", needs: acking, basics: []string{"ack"}, alphabet: []string{":", `\`, `\n`}},
	{name: "unsubscribe-crossed", what: "an unsubscribe that a MESSAGE crosses", basics: []string{"deliver", "unsubscribe"}},
	{name: "subscribe-as", what: "a subscribe with an unusual id", needs: []string{driver.ChoiceOfID}, basics: []string{"deliver", "unsubscribe"}, part: &grammar.SubscriptionID},
	{name: "begin-as", what: "a transaction with an unusual id", needs: inTransaction, basics: []string{"send-in-transaction", "commit"}, part: &grammar.TransactionID},
	{name: "ack-as", what: "an ack of a message with an unusual id", needs: acking, basics: []string{"ack"}, part: &driver.MessageID},
	// The session model keeps 256 subscriptions, transactions and messages.
	{name: "repeat", what: "a step that is repeated", most: 129, after: []string{"send", "deliver", "subscribe", "commit", "send-in-transaction", "ack"}},
}

func orderLawsOf(k kind, version string) []string {
	laws := append([]string{driver.SendCarries}, driver.WireLaws...)
	if strings.HasSuffix(k.name, "-in-transaction") {
		laws = append(laws, driver.JoinsTransaction)
	}
	switch do, _, _ := strings.Cut(k.name, "-"); do {
	case "subscribe":
		laws = append(laws, driver.SubscribeCarries, "STOMP-SUBSCRIBE-003")
		if k.name != do && k.part == nil {
			laws = append(laws, "STOMP-SUBSCRIBE-018")
		}
	case "deliver":
		laws = append(laws, plainLaw, driver.HandsOn)
	case "unsubscribe":
		laws = append(laws, commandLaw("UNSUBSCRIBE", version))
		if k.name != do {
			laws = append(laws, driver.GoesOnLaw(version))
		}
	case "begin", "commit", "abort":
		laws = append(laws, driver.TransactionCarries, "STOMP-TX-002")
	case "ack", "nack":
		laws = append(laws, driver.AckLaw(version))
		if k.alphabet != nil {
			laws = append(laws, driver.RoundTripLaw(version))
		}
	}
	return laws
}

// A dialogue plays orders and follows what the library writes in the session model.
type dialogue struct {
	*driver.T
	p       *check.Conn
	model   *stompmodel.Session
	state   stompmodel.SessionState
	open    []*openSubscription
	begun   []driver.OpenTransaction
	unacked []delivery
	named   int
	passed  []string // bodies of messages that have crossed an UNSUBSCRIBE, which may be shown at any time
	chosen  []string // ids from the grammar
}

type openSubscription struct {
	*driver.Subscription
	name string // in orders
}

type delivery struct {
	to    *openSubscription
	frame *wire.Frame
	shown driver.Event
}

func playOrders(c *driver.T, in edits, _ bool) *conformance.Break {
	model, err := stompmodel.NewSession(stompmodel.SessionConfig{MultiVersion: true, Limits: stompmodel.DefaultSessionLimits()})
	if err != nil {
		panic(err)
	}
	d := &dialogue{T: c, p: c.Connect(), model: model, state: model.Init()}
	d.follow(stompmodel.Sends(0, "CONNECT", "host", "assay", "accept-version", c.Version()))
	d.follow(stompmodel.Delivers(0, stompmodel.NewFrame("CONNECTED", "version", c.Version())))
	for _, e := range in.unrolled() {
		d.play(e)
		if c.Verdict() != conformance.Pass {
			return nil
		}
	}
	// Frames arrive in order, so any that an earlier order caused is here once this one is.
	d.send(driver.OpenTransaction{})
	for _, f := range d.p.Drain(func(f *wire.Frame) bool { return !d.acksAutomatically(f) }) {
		s := driver.Misbehaves(conformance.SymptomUnexpected, f.Command, "Sends a frame that the user did not ask for").For("(" + conformance.EscapeMax([]byte(f.Command), 20) + ")")
		c.Holds(false, s, commandLaw(f.Command, d.Version()), "each order leads to one frame", "no further frame", f.String())
	}
	return nil
}

// unrolled writes out the first repetition. Several would take too long, and outgrow the session model.
func (in edits) unrolled() (steps edits) {
	repeated := false
	for _, e := range in {
		switch {
		case e.Kind != "repeat":
			steps = append(steps, e)
		case len(steps) > 0 && !repeated:
			steps, repeated = append(steps, slices.Repeat(steps[len(steps)-1:], max(0, e.N-1))...), true
		}
	}
	return steps
}

func (d *dialogue) play(e edit) {
	var tx driver.OpenTransaction
	do, inside := strings.CutSuffix(e.Kind, "-in-transaction")
	if inside || do == "commit" || do == "abort" {
		if len(d.begun) == 0 {
			d.begin(d.name("tx"))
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
		d.begin(d.name("tx"))
	case "commit", "abort":
		d.end(do, tx)
	case "unsubscribe-crossed":
		d.crossUnsubscribe()
	case "subscribe-as":
		s := d.subscribeAs(d.unused(e.ID), "auto")
		d.deliver(s, "")
		d.unsubscribe(s)
	case "begin-as":
		tx = d.begin(d.unused(e.ID))
		d.send(tx)
		d.end("commit", tx)
	case "ack-as":
		d.deliverAs(d.inClientMode(), d.unused(e.ID))
		d.settle("ack", d.unacked[len(d.unacked)-1], tx)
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

// unused returns id, or a plain one if the session has had it. A library may refuse to use one again.
func (d *dialogue) unused(id string) string {
	if id == "" || slices.Contains(d.chosen, id) {
		return d.name("again")
	}
	d.chosen = append(d.chosen, id)
	return id
}

func (d *dialogue) send(tx driver.OpenTransaction) {
	order := driver.Fields{"body": driver.Octets(d.name("body"))}
	if tx.Name != "" {
		order["transaction"] = tx.Name
	}
	f := d.Sends(d.p, driver.SendCarries, order)
	d.Carries(f, driver.SendCarries, "SEND names where the message goes", "destination", "/queue/a")
	d.belongs(f, tx)
	d.wrote(f)
}

func (d *dialogue) belongs(f *wire.Frame, tx driver.OpenTransaction) {
	if tx.Name != "" {
		d.Joined(f, tx.ID)
	} else {
		d.Holds(!driver.HeaderNamed(f, "transaction"), driver.JoinsUnasked(f.Command), driver.JoinsTransaction, "a frame takes part in a transaction when it is told to", "no transaction", f.String())
	}
}

func (d *dialogue) begin(name string) driver.OpenTransaction {
	f := d.Begins(d.p, name)
	d.wrote(f)
	d.begun = append(d.begun, driver.OpenTransaction{Name: name, ID: f.Get("transaction")})
	return d.begun[len(d.begun)-1]
}

func (d *dialogue) end(do string, tx driver.OpenTransaction) {
	d.Order(do, driver.Fields{"transaction": tx.Name}).DoneUnder(driver.TransactionCarries)
	f := d.Takes(d.p, driver.TransactionCarries, "the transaction ends", strings.ToUpper(do))
	d.Carries(f, driver.TransactionCarries, f.Command+" names its transaction", "transaction", tx.ID)
	d.wrote(f)
	d.begun = slices.DeleteFunc(d.begun, func(other driver.OpenTransaction) bool { return other == tx })
}

func (d *dialogue) subscribe(mode string) *openSubscription { return d.subscribeAs(d.name("s"), mode) }

func (d *dialogue) subscribeAs(name, mode string) *openSubscription {
	s := &openSubscription{name: name}
	d.MayRefuseID = slices.Contains(d.chosen, name)
	s.Subscription = d.SubscribeUnder(driver.SubscribeCarries, d.p, s.name, mode)
	d.MayRefuseID = false
	d.Carries(s.Frame, driver.SubscribeCarries, "SUBSCRIBE names what is subscribed to", "destination", s.Destination)
	if mode != "auto" || driver.HeaderNamed(s.Frame, "ack") && d.Has(driver.ChoiceOfAck) {
		d.Carries(s.Frame, "STOMP-SUBSCRIBE-018", "the ack header says how messages are acknowledged", "ack", mode)
	}
	d.wrote(d.withID(s.Frame, "id", s))
	d.open = append(d.open, s)
	return s
}

// withID returns f with the header that names its subscription. The model needs it even in 1.0, where a destination is enough.
func (d *dialogue) withID(f *wire.Frame, header string, s *openSubscription) *wire.Frame {
	if d.Version() != "1.0" || driver.HeaderNamed(f, header) {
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
	d.Order("unsubscribe", driver.Fields{"id": s.name}).DoneUnder(commandLaw("UNSUBSCRIBE", d.Version()))
	f := d.Takes(d.p, commandLaw("UNSUBSCRIBE", d.Version()), "the client unsubscribes", "UNSUBSCRIBE")
	d.unsubscribed(s, f)
}

// crossUnsubscribe sends a message for a subscription before the broker deals with its UNSUBSCRIBE. Another one has to go on.
func (d *dialogue) crossUnsubscribe() {
	const reason = "a broker may send until it reads UNSUBSCRIBE; other subscriptions go on"
	law, late, body := driver.GoesOnLaw(d.Version()), d.name("late"), d.name("message")
	ending, other := d.subscribe("auto"), d.subscribe("auto")
	d.p.Receipts = false
	o := d.Order("unsubscribe", driver.Fields{"id": ending.name})
	f := o.LeadsTo(d.p, "UNSUBSCRIBE")
	d.Meets(driver.AfterCrossing)
	d.p.Send(ending.Named(d.name("auto")).Carrying(late))
	d.p.Confirm(f)
	d.p.Receipts = true
	o.Survived(law)
	// A library that reads only when it is asked would otherwise get both messages at once, and be blamed for the wrong thing.
	if e := d.Next(driver.LongOrder); e.Over() {
		d.RequireMessage(e, law, reason)
	}
	d.p.Send(other.Named(d.name("auto")).Carrying(body))
	d.passed = append(d.passed, late)
	d.shown(law, reason, body)
	d.Meets("")
	d.unsubscribed(ending, f)
}

func (d *dialogue) unsubscribed(s *openSubscription, f *wire.Frame) {
	d.NamesSubscription(f, s.Subscription)
	d.wrote(d.withID(f, "id", s))
	d.open = slices.DeleteFunc(d.open, func(other *openSubscription) bool { return other == s })
	// A library may refuse to acknowledge for a subscription that has ended.
	d.unacked = slices.DeleteFunc(d.unacked, func(m delivery) bool { return m.to == s })
}

// deliver sends a message, whose id ends with suffix.
func (d *dialogue) deliver(s *openSubscription, suffix string) { d.deliverAs(s, d.name(s.Ack)+suffix) }

func (d *dialogue) deliverAs(s *openSubscription, id string) {
	body := d.name("message")
	m := s.Named(id).Carrying(body)
	d.Meets("a MESSAGE that follows other orders")
	d.p.Send(m)
	e := d.shown(plainLaw, "an open subscription gets its messages", body)
	d.Meets("")
	d.follow(stompmodel.Delivers(0, modelFrame(d.withID(m, "subscription", s))))
	if s.Ack != "auto" {
		d.unacked = append(d.unacked, delivery{s, m, e})
	}
}

// shown waits for the message with that body.
func (d *dialogue) shown(law, reason, body string) driver.Event {
	e := d.Delivered(law, reason)
	for slices.Contains(d.passed, e.Body) && !e.Again {
		e = d.Delivered(law, reason)
	}
	d.Matches(d.ShownBody(body, e), law, reason, body, e.Body)
	return e
}

// acksAutomatically reports whether f acknowledges a message of mode auto, or refuses one that came too late, which is a library's choice.
func (d *dialogue) acksAutomatically(f *wire.Frame) bool {
	settles := f.Command == "ACK" || f.Command == "NACK" && d.passed != nil
	return settles && !slices.ContainsFunc(f.Headers, func(h wire.Header) bool { return strings.HasPrefix(h.Value, "client") })
}

func (d *dialogue) settle(do string, m delivery, tx driver.OpenTransaction) {
	command, law := strings.ToUpper(do), driver.AckLaw(d.Version())
	// The model tells whether the order is valid: an ACK must not cover one that waits for a COMMIT.
	ideal := modelFrame(wire.NewFrame(command, "id", m.frame.Get("ack"), "message-id", m.frame.Get("message-id"), "subscription", m.to.ID))
	if _, out, _ := d.model.Do(d.state, stompmodel.SessionAction{Op: stompmodel.SessionSend, Frame: ideal}); out.Reason != "" {
		return
	}
	order := driver.Fields{"message": m.shown.Message}
	if tx.Name != "" {
		order["transaction"] = tx.Name
	}
	d.Acked = m.shown
	d.p.Drain(d.acksAutomatically)
	o := d.Order(do, order)
	var f *wire.Frame
	if do == "nack" {
		f = o.LeadsTo(d.p, command)
		o.Done()
	} else {
		o.DoneUnder(law)
		f = d.Takes(d.p, law, "what the user acknowledges leads to an ACK", command)
	}
	header := driver.AckHeader(d.Version())
	if id := m.frame.Get(driver.AckSource(d.Version())); strings.ContainsAny(id, `:\`) && driver.HeaderNamed(f, header) && strings.HasPrefix(f.Get(header), "client") {
		// The right header was used, so a difference is one of escaping.
		d.Names(f, m.frame, driver.RoundTripLaw(d.Version()), "a name is decoded once, encoded once and otherwise left as it is", header, id)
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
	d.JudgeTraffic()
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
	d.state, out, _ = d.model.Do(d.state, a)
	if out.Reason != "" {
		d.Inconclusive("the session model refuses %s: %s", a, out.Reason)
	}
}

func commandLaw(command, version string) string {
	switch command {
	case "SEND":
		return driver.SendCarries
	case "SUBSCRIBE":
		return driver.SubscribeCarries
	case "UNSUBSCRIBE":
		if version == "1.0" {
			return driver.UnsubscribeCarries
		}
		return "STOMP-UNSUBSCRIBE-001"
	case "ACK", "NACK":
		return driver.AckLaw(version)
	case "BEGIN", "COMMIT", "ABORT":
		return driver.TransactionCarries
	}
	return plainLaw
}

// modelFrame leaves out the body, and the request for a receipt, which is answered at once.
func modelFrame(f *wire.Frame) stompcodec.Frame {
	out := stompcodec.Frame{Command: f.Command}
	for _, h := range f.Headers {
		if h.Name != "receipt" && h.Name != "content-length" && h.Value != "" {
			out.Headers = append(out.Headers, stompcodec.Header(h))
		}
	}
	return out
}
