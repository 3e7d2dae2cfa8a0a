package client

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The other groups vary one thing at a time. These cases take every kind of header value and of body along every path of a client.

func clientCrossedCases() []conformance.Case {
	cases := slices.Concat(crossedLifeCases(), crossedRequiredCases())
	for _, p := range slices.Concat(valuePaths, bodyPaths) {
		cases = append(cases, crossedCase(p.name, p.title, p.versions, p.laws, p.needs, p.takeAll))
	}
	return append(cases, crossedCase("values-of-error", "every kind of header value is shown with an ERROR", traits.AllVersions,
		readingLaws, []string{driver.ErrorEvents}, showsValuesOfError))
}

func crossedCase(name, title string, versions, laws, needs []string, run func(*driver.T)) conformance.Case {
	return conformance.Case{
		ID: "stomp/client/crossed/" + name, Title: title, Versions: versions, Needs: conformance.Needs{Options: needs},
		Laws:      slices.Compact(slices.Sorted(slices.Values(laws))),
		Monitored: true, Run: driver.Run(run),
	}
}

// A path is one way in which a text passes through a client.
type path struct {
	name, title string
	kinds       []grammar.Kind
	versions    []string
	laws, needs []string
	// open opens a session, and returns what takes one text along the path and checks it.
	open func(c *driver.T) func(text string)
}

var (
	writingLaws = slices.Concat(driver.EncodingLaws, driver.WireLaws, driver.BodyLaws, []string{"STOMP-HDR-007", driver.JoinsTransaction})
	readingLaws = []string{"STOMP-HDR-001", "STOMP-HDR-002", "STOMP-HDR-007", "STOMP-FRAME-014", "STOMP-ESC-001", "STOMP-ESC-002"}
	namingLaws  = slices.Concat(driver.AckLaws, driver.EncodingLaws, []string{driver.HandsOn, "STOMP-ESC-012"})

	// No law makes a library send an empty value, and an empty id names nothing.
	givenValues = slices.DeleteFunc(slices.Clone(grammar.HeaderKinds), func(k grammar.Kind) bool { return k.Text == "" })
)

var valuePaths = []path{
	{
		name: "values-sent", title: "every kind of header value is sent as it is",
		kinds: givenValues, versions: traits.AllVersions, laws: writingLaws, needs: []string{driver.OwnHeaders},
		open: func(c *driver.T) func(string) { return newSender(c, false).value },
	},
	{
		name: "values-sent-in-transaction", title: "every kind of header value is sent as it is in a transaction",
		kinds: givenValues, versions: traits.AllVersions, laws: writingLaws, needs: []string{driver.OwnHeaders, traits.Transactions},
		open: func(c *driver.T) func(string) { return newSender(c, true).value },
	},
	{
		name: "values-received", title: "every kind of header value is shown as it was sent",
		kinds: grammar.HeaderKinds, versions: traits.AllVersions, laws: readingLaws,
		open: received(showsValue),
	},
	{
		name: "values-acknowledged", title: "ACK repeats every kind of message id",
		kinds: givenValues, versions: traits.AllVersions, laws: namingLaws, needs: []string{driver.ChoiceOfAck},
		open: func(c *driver.T) func(string) { return settler(c, "ack") },
	},
	{
		name: "values-refused", title: "NACK repeats every kind of message id",
		kinds: givenValues, versions: traits.Since11, laws: namingLaws, needs: []string{driver.ChoiceOfAck, traits.Nack},
		open: func(c *driver.T) func(string) { return settler(c, "nack") },
	},
	{
		name: "values-of-receipts", title: "every kind of receipt id is written and told as it is",
		kinds: givenValues, versions: traits.AllVersions, laws: append([]string{receiptLaw}, writingLaws...), needs: []string{traits.Receipts, driver.OwnHeaders},
		open: func(c *driver.T) func(string) { return newSender(c, false).receiptID },
	},
	{
		name: "values-of-subscriptions", title: "a subscription with any kind of id gets its messages and can be ended",
		kinds: givenValues, versions: traits.Since11, laws: append([]string{driver.HandsOn, "STOMP-UNSUBSCRIBE-001"}, writingLaws...), needs: []string{driver.ChoiceOfID},
		open: func(c *driver.T) func(string) { return newSender(c, false).subscriptionID },
	},
}

var bodyPaths = []path{
	{
		name: "bodies-sent", title: "every kind of body is sent as it is",
		kinds: grammar.BodyKinds, versions: traits.AllVersions, laws: writingLaws,
		open: func(c *driver.T) func(string) { return newSender(c, false).body },
	},
	{
		name: "bodies-sent-in-transaction", title: "every kind of body is sent as it is in a transaction",
		kinds: grammar.BodyKinds, versions: traits.AllVersions, laws: writingLaws, needs: []string{traits.Transactions},
		open: func(c *driver.T) func(string) { return newSender(c, true).body },
	},
	{
		name: "bodies-received", title: "every kind of body is shown as it was sent, with and without content-length",
		kinds: grammar.BodyKinds, versions: traits.AllVersions, laws: []string{"STOMP-BODY-014", "STOMP-BODY-003", "STOMP-BODY-005"},
		open: received(showsBody),
	},
}

// received opens a subscription, and has show check each text on it.
func received(show func(*driver.Subscription, string)) func(*driver.T) func(string) {
	return func(c *driver.T) func(string) {
		s := c.Listening()
		return func(text string) { show(s, text) }
	}
}

func (p path) takeAll(c *driver.T) {
	take := p.open(c)
	for i, k := range grammar.KindsOf(p.kinds, c.Version(), c.Has(driver.Binary)) {
		before := c.Breaks
		c.Situation, c.Condition, c.Suspects = "", "", nil
		take(k.Text)
		if c.Breaks == before {
			continue
		}
		// The first kind is the plainest, so what fails there fails for all. A later one may have left half a frame in its session.
		if i == 0 || !c.StartsAgain() {
			return
		}
		take = p.open(c)
	}
}

// meetsText names the input if no feature of the frame would, and text is not the plainest of its table.
func meetsText(c *driver.T, text, input string) {
	if driver.Reinterpretable(text) && text != grammar.HeaderKinds[0].Text {
		c.Meets(input)
	}
}

// readingLaw returns the law that says how such a header value is read.
func readingLaw(value, version string) string {
	switch {
	case value == "":
		return "STOMP-HDR-002"
	case value != strings.TrimSpace(value):
		return "STOMP-HDR-007"
	case !driver.IsASCII(value):
		return "STOMP-FRAME-014"
	case driver.Spelled(value, version) == value:
		return "STOMP-HDR-001"
	case version == "1.1":
		return "STOMP-ESC-002"
	}
	return "STOMP-ESC-001"
}

const valueIsData = "a header value reaches the user as it was sent"

func showsValue(s *driver.Subscription, value string) {
	c, law := s.Client, readingLaw(value, s.Conn.Version)
	meetsText(c, value, driver.ReinterpretedValue)
	s.Deliver("with a value", driver.Plain, "1", "x-value", value)
	shows(c, c.DeliveredAs(law, valueIsData, "with a value"), law, valueIsData, "x-value", value)
}

// showsValuesOfError has all kinds in one frame, since an ERROR ends its session.
func showsValuesOfError(c *driver.T) {
	kinds := grammar.KindsOf(grammar.HeaderKinds, c.Version(), false)
	f := wire.NewFrame("ERROR", "message", "over", driver.Plain, "1")
	for _, k := range kinds {
		f.With("x-kind-"+k.Name, k.Text)
	}
	e := showsError(c, f)
	showsHeaders(c, e)
	// What is special in one value says nothing about the others.
	for _, k := range kinds {
		c.Fed.Latest, c.Situation = nil, ""
		c.Fed.AddHeaders(wire.NewFrame("ERROR", "x-kind-"+k.Name, k.Text), c.Version())
		meetsText(c, k.Text, driver.ReinterpretedValue)
		showsOne(c, e, readingLaw(k.Text, c.Version()), valueIsData, "x-kind-"+k.Name, k.Text)
	}
}

func showsBody(s *driver.Subscription, body string) {
	c := s.Client
	meetsText(c, body, driver.ReinterpretedBody)
	if !driver.IsText(body) {
		s.Deliver(body, "content-type", "application/octet-stream")
		c.DeliveredAs("STOMP-BODY-003", opaque, body)
		return
	}
	s.Deliver(body, "content-type", "text/plain")
	c.DeliveredAs("STOMP-BODY-014", opaque, body)
	write(s, "content-type:text/plain\n", body)
	c.DeliveredAs("STOMP-BODY-005", opaque, body)
}

// settler returns what delivers a message under an id and orders its "ack" or "nack".
func settler(c *driver.T, do string) func(id string) {
	sub := c.SubscribeAs(c.Connect(), "s-1", "client")
	return func(id string) {
		meetsText(c, id, driver.ReinterpretedValue)
		m := sub.Named(id)
		e := hands(c, sub, m)
		var f *wire.Frame
		if do == "ack" {
			f = acks(c, sub, e)
		} else {
			c.Acked = e
			o := c.Order(do, driver.Fields{"message": e.Message})
			f = o.LeadsTo(sub.Conn, "NACK")
			o.Done()
		}
		repeatsID(c, f, m, id)
	}
}

// A sender orders frames in one session, and perhaps in a transaction.
type sender struct {
	*driver.T
	p    *check.Conn
	tx   driver.OpenTransaction
	sent int
}

func newSender(c *driver.T, inTransaction bool) *sender {
	s := &sender{T: c, p: c.Connect()}
	if inTransaction {
		s.tx = driver.OpenTransaction{Name: "tx-1", ID: c.Begins(s.p, "tx-1").Get("transaction")}
	}
	return s
}

// carriesOut reports whether the library has carried an order out. It may refuse a text, but not the first and plainest one.
func (s *sender) carriesOut(do, law string, f driver.Fields) bool {
	s.sent++
	switch r := s.Order(do, f).Survived(law); {
	case r.Error == "":
		return true
	case s.sent == 1:
		s.Unsupported("the library refuses to %s like that: %s", do, r.Error)
	default:
		s.Note("refused", "%s", r.Error)
	}
	return false
}

// send returns nil if the library refuses.
func (s *sender) send(law, body string, headers map[string]string) *wire.Frame {
	order := driver.Fields{"destination": "/queue/a", "body": driver.Octets(body), "text": driver.IsText(body)}
	if headers != nil {
		order["headers"] = headers
	}
	if s.tx.Name != "" {
		order["transaction"] = s.tx.Name
	}
	if !s.carriesOut("send", law, order) {
		return nil
	}
	f := s.Takes(s.p, law, "what the user sends leaves as one SEND", "SEND")
	// Headers behind a line end that was not escaped are lost too, which is no second fault.
	if s.tx.Name != "" && len(f.Faults) == 0 {
		s.Joined(f, s.tx.ID)
	}
	return f
}

func (s *sender) writingLaw(value string) string {
	if value != strings.TrimSpace(value) {
		return "STOMP-HDR-007"
	}
	return driver.EncodingLaw(s.Version())
}

func (s *sender) value(value string) {
	s.Condition = "when a header has special characters"
	if driver.Reinterpretable(value) {
		s.Condition = "when a header value looks like a number, a constant or markup"
	}
	law := s.writingLaw(value)
	if f := s.send(law, "x", map[string]string{"x-value": value}); f != nil {
		s.Writes(f, law, "x-value", value)
	}
}

func (s *sender) body(body string) {
	s.Condition = bodyKind(body)
	if f := s.send("STOMP-BODY-014", body, nil); f != nil {
		s.BodyIs(f, body)
	}
}

func (s *sender) receiptID(id string) {
	s.p.Receipts = false
	law := s.writingLaw(id)
	f := s.send(law, "x", map[string]string{"receipt": id})
	if f == nil {
		return
	}
	if f.Get("receipt") != id && s.sent == 1 {
		s.Unsupported("the library does not let its user choose the id: receipt %q", f.Get("receipt"))
	}
	before := s.Breaks
	s.Writes(f, law, "receipt", id)
	if s.Breaks > before {
		return
	}
	meetsText(s.T, id, driver.ReinterpretedValue)
	s.p.Confirm(f)
	const reason = "a RECEIPT is told under the id that the user gave"
	switch e := s.Await("receipt"); {
	case e.Kind == "receipt":
		s.Matches(s.ShownHeader("receipt-id", id, driver.Event{Headers: map[string]string{"receipt-id": e.ID}}), receiptLaw, reason, id, e.ID)
	case s.sent == 1:
		s.Unsupported("the library does not tell of a RECEIPT under an id of the user's: %s", e)
	default:
		s.Stopped(conformance.Break{
			Law: receiptLaw, Reason: reason, Expected: "RECEIPT " + wire.Quoted(id, 80) + " is told", Seen: e.String(),
			Timed: e.Kind == "none" || e.Hangs, Symptom: s.Unread(e),
		})
	}
}

func (s *sender) subscriptionID(id string) {
	law := s.writingLaw(id)
	sub := &driver.Subscription{Client: s.T, Conn: s.p, Destination: "/queue/" + s.Unique("q"), Ack: "auto"}
	if !s.carriesOut("subscribe", law, driver.Fields{"id": id, "destination": sub.Destination, "ack": sub.Ack}) {
		return
	}
	sub.Frame = s.Takes(s.p, law, "the client subscribes", "SUBSCRIBE")
	// A library may choose an id of its own, so the text is only checked where it needs escaping.
	sub.ID = sub.Frame.Get("id")
	if driver.Spelled(id, s.Version()) != id {
		before := s.Breaks
		s.Writes(sub.Frame, law, "id", id)
		if s.Breaks > before {
			return
		}
	}
	meetsText(s.T, id, driver.ReinterpretedValue)
	works(sub, driver.HandsOn, "a MESSAGE goes to the subscription that it names")
	s.Order("unsubscribe", driver.Fields{"id": id}).DoneUnder("STOMP-UNSUBSCRIBE-001")
	s.NamesSubscription(s.Takes(s.p, "STOMP-UNSUBSCRIBE-001", "the client unsubscribes", "UNSUBSCRIBE"), sub)
}
