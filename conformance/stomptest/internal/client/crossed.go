package client

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// The other groups vary one thing at a time. These cases take every kind of header value and of body along every path of a client.

func clientCrossedCases() []conformance.Case {
	cases := slices.Concat(crossedLifeCases(), crossedRequiredCases())
	for _, p := range slices.Concat(valuePaths, bodyPaths) {
		cases = append(cases, crossedCase(p.name, p.title, p.versions, p.laws, p.needs, p.takeAll))
	}
	return append(cases, crossedCase("values-of-error", "every kind of header value is shown with an ERROR", wire.AllVersions,
		readingLaws, []string{ErrorEvents}, (*clientT).showsValuesOfError))
}

func crossedCase(name, title string, versions, laws, needs []string, run func(*clientT)) conformance.Case {
	return conformance.Case{
		ID: "stomp/client/crossed/" + name, Title: title, Versions: versions, Needs: conformance.Needs{Options: needs},
		Laws:      slices.Compact(slices.Sorted(slices.Values(laws))),
		Monitored: true, Run: runClient(run),
	}
}

// A path is one way in which a text passes through a client.
type path struct {
	name, title string
	kinds       []wire.Kind
	versions    []string
	laws, needs []string
	// open opens a session, and returns what takes one text along the path and checks it.
	open func(c *clientT) func(text string)
}

var (
	writingLaws = slices.Concat(encodingLaws, wireLaws, bodyLaws, []string{"STOMP-HDR-007", joinsTransaction})
	readingLaws = []string{"STOMP-HDR-001", "STOMP-HDR-002", "STOMP-HDR-007", "STOMP-FRAME-014", "STOMP-ESC-001", "STOMP-ESC-002"}
	namingLaws  = slices.Concat(ackLaws, encodingLaws, []string{handsOn, "STOMP-ESC-012"})

	// No law makes a library send an empty value, and an empty id names nothing.
	givenValues = slices.DeleteFunc(slices.Clone(wire.HeaderKinds), func(k wire.Kind) bool { return k.Text == "" })
)

var valuePaths = []path{
	{
		name: "values-sent", title: "every kind of header value is sent as it is",
		kinds: givenValues, versions: wire.AllVersions, laws: writingLaws, needs: []string{OwnHeaders},
		open: func(c *clientT) func(string) { return c.sender(false).value },
	},
	{
		name: "values-sent-in-transaction", title: "every kind of header value is sent as it is in a transaction",
		kinds: givenValues, versions: wire.AllVersions, laws: writingLaws, needs: []string{OwnHeaders, wire.Transactions},
		open: func(c *clientT) func(string) { return c.sender(true).value },
	},
	{
		name: "values-received", title: "every kind of header value is shown as it was sent",
		kinds: wire.HeaderKinds, versions: wire.AllVersions, laws: readingLaws,
		open: func(c *clientT) func(string) { return c.listening().showsValue },
	},
	{
		name: "values-acknowledged", title: "ACK repeats every kind of message id",
		kinds: givenValues, versions: wire.AllVersions, laws: namingLaws, needs: []string{ChoiceOfAck},
		open: func(c *clientT) func(string) { return c.settler("ack") },
	},
	{
		name: "values-refused", title: "NACK repeats every kind of message id",
		kinds: givenValues, versions: wire.Since11, laws: namingLaws, needs: []string{ChoiceOfAck, wire.Nack},
		open: func(c *clientT) func(string) { return c.settler("nack") },
	},
	{
		name: "values-of-receipts", title: "every kind of receipt id is written and told as it is",
		kinds: givenValues, versions: wire.AllVersions, laws: append([]string{receiptLaw}, writingLaws...), needs: []string{wire.Receipts, OwnHeaders},
		open: func(c *clientT) func(string) { return c.sender(false).receiptID },
	},
	{
		name: "values-of-subscriptions", title: "a subscription with any kind of id gets its messages and can be ended",
		kinds: givenValues, versions: wire.Since11, laws: append([]string{handsOn, "STOMP-UNSUBSCRIBE-001"}, writingLaws...), needs: []string{ChoiceOfID},
		open: func(c *clientT) func(string) { return c.sender(false).subscriptionID },
	},
}

var bodyPaths = []path{
	{
		name: "bodies-sent", title: "every kind of body is sent as it is",
		kinds: wire.BodyKinds, versions: wire.AllVersions, laws: writingLaws,
		open: func(c *clientT) func(string) { return c.sender(false).body },
	},
	{
		name: "bodies-sent-in-transaction", title: "every kind of body is sent as it is in a transaction",
		kinds: wire.BodyKinds, versions: wire.AllVersions, laws: writingLaws, needs: []string{wire.Transactions},
		open: func(c *clientT) func(string) { return c.sender(true).body },
	},
	{
		name: "bodies-received", title: "every kind of body is shown as it was sent, with and without content-length",
		kinds: wire.BodyKinds, versions: wire.AllVersions, laws: []string{"STOMP-BODY-014", "STOMP-BODY-003", "STOMP-BODY-005"},
		open: func(c *clientT) func(string) { return c.listening().showsBody },
	},
}

func (p path) takeAll(c *clientT) {
	take := p.open(c)
	for i, k := range wire.KindsOf(p.kinds, c.Version(), c.Has(Binary)) {
		before := c.breaks
		c.situation, c.condition, c.suspects = "", "", nil
		take(k.Text)
		if c.breaks == before {
			continue
		}
		// The first kind is the plainest, so what fails there fails for all. A later one may have left half a frame in its session.
		if i == 0 || !c.startsAgain() {
			return
		}
		take = p.open(c)
	}
}

// reinterpretable reports whether nothing in text is special to STOMP, so that only a layer beneath it could change it.
func reinterpretable(text string) bool {
	special := func(r rune) bool { return r < ' ' || r > '~' || r == '\\' || r == ':' }
	return text != "" && text == strings.TrimSpace(text) && !strings.ContainsFunc(text, special)
}

// What completes "Loses …" for such a text.
const (
	reinterpretedValue = "a frame with a header value that looks like a number, a constant or markup"
	reinterpretedBody  = "a frame whose body looks like a number, a constant or markup"
)

// meetsText names the input if no feature of the frame would, and text is not the plainest of its table.
func (c *clientT) meetsText(text, input string) {
	if reinterpretable(text) && text != wire.HeaderKinds[0].Text {
		c.meets(input)
	}
}

// readingLaw returns the law that says how such a header value is read.
func readingLaw(value, version string) string {
	switch {
	case value == "":
		return "STOMP-HDR-002"
	case value != strings.TrimSpace(value):
		return "STOMP-HDR-007"
	case !isASCII(value):
		return "STOMP-FRAME-014"
	case spelled(value, version) == value:
		return "STOMP-HDR-001"
	case version == "1.1":
		return "STOMP-ESC-002"
	}
	return "STOMP-ESC-001"
}

const valueIsData = "a header value reaches the user as it was sent"

func (s *subscription) showsValue(value string) {
	c, law := s.c, readingLaw(value, s.p.Version)
	c.meetsText(value, reinterpretedValue)
	s.Deliver("with a value", plain, "1", "x-value", value)
	c.shows(c.DeliveredAs(law, valueIsData, "with a value"), law, valueIsData, "x-value", value)
}

// showsValuesOfError has all kinds in one frame, since an ERROR ends its session.
func (c *clientT) showsValuesOfError() {
	kinds := wire.KindsOf(wire.HeaderKinds, c.Version(), false)
	f := wire.NewFrame("ERROR", "message", "over", plain, "1")
	for _, k := range kinds {
		f.With("x-kind-"+k.Name, k.Text)
	}
	e := c.showsError(f)
	c.showsHeaders(e)
	// What is special in one value says nothing about the others.
	for _, k := range kinds {
		c.input.latest, c.situation = nil, ""
		c.input.addHeaders(wire.NewFrame("ERROR", "x-kind-"+k.Name, k.Text), c.Version())
		c.meetsText(k.Text, reinterpretedValue)
		c.showsOne(e, readingLaw(k.Text, c.Version()), valueIsData, "x-kind-"+k.Name, k.Text)
	}
}

func (s *subscription) showsBody(body string) {
	c := s.c
	c.meetsText(body, reinterpretedBody)
	if !isText(body) {
		s.Deliver(body, "content-type", "application/octet-stream")
		c.DeliveredAs("STOMP-BODY-003", opaque, body)
		return
	}
	s.Deliver(body, "content-type", "text/plain")
	c.DeliveredAs("STOMP-BODY-014", opaque, body)
	s.write("content-type:text/plain\n", body)
	c.DeliveredAs("STOMP-BODY-005", opaque, body)
}

// isText reports whether a body can be given to a library as a string.
func isText(body string) bool { return utf8.ValidString(body) && !strings.Contains(body, "\x00") }

// settler returns what delivers a message under an id and orders its "ack" or "nack".
func (c *clientT) settler(do string) func(id string) {
	sub := c.SubscribeAs(c.Connect(), "s-1", "client")
	return func(id string) {
		c.meetsText(id, reinterpretedValue)
		m := sub.named(id)
		e := c.hands(sub, m)
		var f *wire.Frame
		if do == "ack" {
			f = c.acks(sub, e)
		} else {
			c.acked = e
			o := c.Order(do, fields{"message": e.Message})
			f = o.leadsTo(sub.p, "NACK")
			o.Done()
		}
		c.repeatsID(f, m, id)
	}
}

// A sender orders frames in one session, and perhaps in a transaction.
type sender struct {
	*clientT
	p    *wire.Conn
	tx   openTransaction
	sent int
}

func (c *clientT) sender(inTransaction bool) *sender {
	s := &sender{clientT: c, p: c.Connect()}
	if inTransaction {
		s.tx = openTransaction{"tx-1", c.begins(s.p, "tx-1").Get("transaction")}
	}
	return s
}

// carriesOut reports whether the library has carried an order out. It may refuse a text, but not the first and plainest one.
func (s *sender) carriesOut(do, law string, f fields) bool {
	s.sent++
	o := s.Order(do, f)
	switch r := o.survived(law); {
	case r.Error == "":
		return true
	case s.sent == 1:
		s.Unsupported("the library refuses to %s like that: %s", do, r.Error)
	case r.Hangs:
		s.Stopped(conformance.Break{
			Law: law, Reason: "the client neither ends nor hangs at a valid " + do, Expected: do + " returns", Seen: r.Error, Timed: true,
			Symptom: o.undone(&lost{order: do}),
		})
	default:
		s.Note("refused", "%s", r.Error)
	}
	return false
}

// send returns nil if the library refuses.
func (s *sender) send(law, body string, headers map[string]string) *wire.Frame {
	order := fields{"destination": "/queue/a", "body": octets(body), "text": isText(body)}
	if headers != nil {
		order["headers"] = headers
	}
	if s.tx.name != "" {
		order["transaction"] = s.tx.name
	}
	if !s.carriesOut("send", law, order) {
		return nil
	}
	f := s.takes(s.p, law, "what the user sends leaves as one SEND", "SEND")
	// Headers behind a line end that was not escaped are lost too, which is no second fault.
	if s.tx.name != "" && len(f.Faults) == 0 {
		s.joined(f, s.tx.id)
	}
	return f
}

func (s *sender) writingLaw(value string) string {
	if value != strings.TrimSpace(value) {
		return "STOMP-HDR-007"
	}
	return encodingLaw(s.Version())
}

func (s *sender) value(value string) {
	s.condition = "when a header has special characters"
	if reinterpretable(value) {
		s.condition = "when a header value looks like a number, a constant or markup"
	}
	law := s.writingLaw(value)
	if f := s.send(law, "x", map[string]string{"x-value": value}); f != nil {
		s.Writes(f, law, "x-value", value)
	}
}

func (s *sender) body(body string) {
	s.condition = bodyKind(body)
	if f := s.send("STOMP-BODY-014", body, nil); f != nil {
		s.bodyIs(f, body)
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
	before := s.breaks
	s.Writes(f, law, "receipt", id)
	if s.breaks > before {
		return
	}
	s.meetsText(id, reinterpretedValue)
	s.p.Confirm(f)
	const reason = "a RECEIPT is told under the id that the user gave"
	switch e := s.Await("receipt"); {
	case e.Kind == "receipt":
		s.equal(s.shownHeader("receipt-id", id, event{Headers: map[string]string{"receipt-id": e.ID}}), receiptLaw, reason, id, e.ID)
	case s.sent == 1:
		s.Unsupported("the library does not tell of a RECEIPT under an id of the user's: %s", e)
	default:
		s.Stopped(conformance.Break{
			Law: receiptLaw, Reason: reason, Expected: "RECEIPT " + wire.Quoted(id, 80) + " is told", Seen: e.String(),
			Timed: e.Kind == "none" || e.Hangs, Symptom: s.unread(e),
		})
	}
}

func (s *sender) subscriptionID(id string) {
	law := s.writingLaw(id)
	sub := &subscription{c: s.clientT, p: s.p, Destination: "/queue/" + s.Unique("q"), Ack: "auto"}
	if !s.carriesOut("subscribe", law, fields{"id": id, "destination": sub.Destination, "ack": sub.Ack}) {
		return
	}
	sub.Frame = s.takes(s.p, law, "the client subscribes", "SUBSCRIBE")
	// A library may choose an id of its own, so the text is only checked where it needs escaping.
	if sub.ID = sub.Frame.Get("id"); spelled(id, s.Version()) != id {
		before := s.breaks
		s.Writes(sub.Frame, law, "id", id)
		if s.breaks > before {
			return
		}
	}
	s.meetsText(id, reinterpretedValue)
	sub.works(handsOn, "a MESSAGE goes to the subscription that it names")
	s.Order("unsubscribe", fields{"id": id}).doneUnder("STOMP-UNSUBSCRIBE-001")
	s.namesSubscription(s.takes(s.p, "STOMP-UNSUBSCRIBE-001", "the client unsubscribes", "UNSUBSCRIBE"), sub)
}
