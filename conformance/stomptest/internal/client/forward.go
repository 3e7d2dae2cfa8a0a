package client

import (
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const (
	forwardLaw = "STOMP-SEND-010"
	// onward is where an application sends what it has received.
	onward = "/queue/onward"
)

// forwardCases give the library back what it has handed over.
func forwardCases() []conformance.Case {
	one := func(name, title string, run func(*driver.T), needs ...string) conformance.Case {
		return conformance.Case{
			ID: "stomp/client/forward/" + name, Title: title, Laws: []string{forwardLaw}, Versions: traits.AllVersions,
			Needs: conformance.Needs{Options: append(needs, driver.Forwards)}, Run: driver.Run(run),
		}
	}
	return []conformance.Case{
		one("whole", "a received message is sent on with its body and headers, to the destination that the application names", forwardsWhole),
		one("other-body", "the headers of a received message can be sent with another body", forwardsOtherBody),
		one("then-ack", "a message that was sent on can still be acknowledged", acknowledgesForwarded, driver.ChoiceOfAck),
	}
}

// A held message is one that the application has received, with the frame that brought it.
type held struct {
	driver.Event
	frame *wire.Frame
}

func receive(s *driver.Subscription, body string, kv ...string) held {
	f := s.Deliver(body, kv...)
	e := s.Client.Await("message")
	if e.Kind != "message" || e.Body != body {
		s.Client.Blocked("stomp/client/decode/text", "a plain message is not delivered: %s", e)
	}
	return held{e, f}
}

// forward returns the SEND, or else the library's error. The monitor does not see it, since the application has a part in whatever is
// wrong with it.
func (m held) forward(c *driver.T, p *check.Conn, order driver.Fields) (sent *wire.Frame, refusal string) {
	c.Unmonitored(p)
	order["message"], order["destination"] = m.Message, onward
	c.Condition = "when it is given the headers of a received message"
	if r := c.Order("forward", order).Survived(forwardLaw); r.Error != "" {
		return nil, r.Error
	}
	return c.Takes(p, forwardLaw, "a message that is sent on leaves as one SEND", "SEND"), ""
}

// forwardWhole ends the case if the library refuses, as it may.
func (m held) forwardWhole(c *driver.T, p *check.Conn) *wire.Frame {
	sent, refusal := m.forward(c, p, driver.Fields{})
	if sent == nil {
		c.Unsupported("the library refuses the headers of a received message: %s", refusal)
	}
	return sent
}

func forwardsWhole(c *driver.T) {
	const body, name, value = "the first message", "x-order", "17"
	s := c.Listening()
	// A library that reads the next frame into the memory of the last one shows that only once a next one has come.
	first, _ := receive(s, body, name, value), receive(s, "a later, different text", name, "18")
	sent := first.forwardWhole(c, s.Conn)
	returns := driver.LosesData(conformance.SymptomChanged, "destination of a forwarded message", "Sends a forwarded message to another destination than the call names")
	if sent.Get("destination") == s.Destination {
		returns.Headline = "Sends a forwarded message back to where it came from, although the call names another destination"
	}
	c.Matches(returns, forwardLaw, "the destination of the call prevails over that among the headers", onward, sent.Get("destination"))
	changes := driver.LosesData(conformance.SymptomChanged, "forwarded message", "Changes a message that the application keeps and then forwards")
	c.Matches(changes, forwardLaw, "a message stays as it was delivered", body, string(sent.Body))
	if first.Headers[name] == value {
		c.Matches(changes, forwardLaw, "a message stays as it was delivered", value, sent.Get(name))
	}
}

func forwardsOtherBody(c *driver.T) {
	const body = "a question"
	s := c.Listening()
	if !driver.HeaderNamed(c.Sends(s.Conn, "", nil), "content-length") {
		c.Unsupported("the library leaves content-length to its user")
	}
	m := receive(s, body)
	m.forwardWhole(c, s.Conn)
	// The longer one comes first, since a count that is too large shows only as a frame without an end.
	for _, other := range []string{"an answer that is longer", "short"} {
		sent, refusal := m.forward(c, s.Conn, driver.Fields{"body": driver.Octets(other), "text": true})
		if sent == nil {
			c.Note("another body", "is refused: %s", refusal)
			continue
		}
		count, counted := sent.Lookup("content-length")
		stale := driver.LosesData(conformance.SymptomMalformed, "content-length of a forwarded message", "Sends the content-length of a received message with another body")
		if !c.Holds(!counted || count != strconv.Itoa(len(body)), stale, forwardLaw, "a library that counts bodies counts the one that it sends",
			"content-length:"+strconv.Itoa(len(other))+", or an error", conformance.EscapeMax(sent.Raw, 300)) {
			return
		}
		changes := driver.LosesData(conformance.SymptomChanged, "new body of a forwarded message", "Changes a body that is sent with the headers of a received message")
		c.Matches(changes, forwardLaw, "the body of the call is the one that is sent", other, string(sent.Body))
	}
}

func acknowledgesForwarded(c *driver.T) {
	s := c.Subscribe(c.Connect(), "client")
	source, name := driver.AckSource(s.Conn.Version), driver.AckHeader(s.Conn.Version)
	acknowledge := func(m held) string {
		if r := c.Order("ack", driver.Fields{"message": m.Message}).Survived(""); r.Error != "" {
			return "the library fails: " + r.Error
		}
		return c.Takes(s.Conn, "", "the client acknowledges", "ACK").Get(name)
	}
	if plain := receive(s, "only acknowledged"); acknowledge(plain) != plain.frame.Get(source) {
		c.Blocked("stomp/client/ack/names-the-message", "an ACK does not name even a message that was not sent on")
	}
	m := receive(s, "forwarded")
	m.forwardWhole(c, s.Conn)
	spoils := driver.LosesData(conformance.SymptomChanged, "ACK of a forwarded message", "Does not acknowledge a message that it has forwarded")
	c.Matches(spoils, forwardLaw, "sending a message on leaves it as it was", m.frame.Get(source), acknowledge(m))
}
