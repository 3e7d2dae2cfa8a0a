package client

import (
	"context"
	"errors"
	"fmt"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// unacceptable is the WebSocket status for a kind of message that an endpoint does not take (RFC 6455, section 7.4.1).
const unacceptable = 1003

func webSocketCase(id, title, law string, run func(*driver.T), options ...string) conformance.Case {
	c := clientCase(id, title, nil, law, run)
	c.Needs = conformance.Needs{Options: options, Transports: []string{"ws"}}
	return c
}

func clientWebSocketCases() []conformance.Case {
	return append([]conformance.Case{
		webSocketCase(driver.WebSocketGroup+"text-message", "a frame in a text message is read", "STOMP-BODY-014", func(c *driver.T) {
			conveys(c, "STOMP-BODY-014", opaque, "text/plain", "text", "größe 日本語")
		}),
		webSocketCase(driver.BinaryCase, "a frame in a binary message is read", "STOMP-WS-005", readsBinary),
		webSocketCase(driver.WebSocketGroup+"text-is-utf-8", "a body that is not UTF-8 is not sent in a text message", "STOMP-WS-002", func(c *driver.T) {
			p := c.Connect()
			if f := c.Sends(p, "", driver.Fields{"body": driver.Octets("\xff\xfe"), "text": false}); utf8.Valid(f.Body) {
				c.Blocked("stomp/client/send/not-utf8", "the client changes the body: %s", f)
			}
			c.Holds(p.Socket.InvalidText() == nil, driver.LosesData(conformance.SymptomMalformed, "WebSocket", "Sends a body that is not UTF-8 in a WebSocket text message"),
				"STOMP-WS-002", "a WebSocket text message is valid UTF-8", "a binary message", "the text message "+conformance.EscapeMax(p.Socket.InvalidText(), 160))
		}, driver.Binary),
		webSocketCase(driver.WebSocketGroup+"fragmented-message", "a frame in a fragmented message is read", "STOMP-WS-001", func(c *driver.T) {
			c.Meets("a fragmented WebSocket message")
			fragmented(c.Listening(), "STOMP-WS-001", "the fragments of a WebSocket message are joined", false)
		}),
		webSocketCase(driver.WebSocketGroup+"ping", "a ping is answered and harms nothing", "STOMP-WS-003", func(c *driver.T) {
			const reason = "a ping gets its pong, and the session goes on"
			s := readingText(c)
			c.Meets("a WebSocket ping")
			whileReceiving(s, "STOMP-WS-003", reason, "after a ping", func() error {
				defer s.Deliver("after a ping")
				return s.Conn.Socket.Ping(c.Context())
			})
		}),
		webSocketCase(driver.WebSocketGroup+"ping-between-fragments", "a ping inside a fragmented message is answered and harms nothing", "STOMP-WS-003", func(c *driver.T) {
			s := c.Listening()
			fragmented(s, "", "a fragmented message without a ping is read", false)
			c.Meets("a ping between the fragments of a WebSocket message")
			c.Suspect(driver.Symptom{Cause: driver.Reading("a WebSocket ping")})
			fragmented(s, "STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed", true)
		}),
		webSocketCase(driver.WebSocketGroup+"heart-beat-message", "a message of one EOL is a heart-beat", "STOMP-WS-004", func(c *driver.T) {
			s := c.Subscribe(beating(c, 0, time.Minute, driver.Millis(time.Minute)+",0"), "auto")
			needsText(s)
			s.Conn.RawString("\n")
			works(s, "STOMP-WS-004", "a session goes on after a heart-beat in a message of its own")
		}, traits.HeartBeats),
		customary(driver.SpanningCase, "a frame that spans several messages", (*driver.Subscription).Spanning),
		customary(driver.SharingCase, "several frames in one message", (*driver.Subscription).Sharing),
		customary(driver.WebSocketGroup+"empty-message", "an empty message between two frames", func(s *driver.Subscription) driver.Event {
			_, _ = s.Client.Unmonitored(s.Conn).Write(nil)
			s.Client.Event(s.Conn.Name, "empty WebSocket message")
			return s.InOneMessage()
		}),
	}, clientHandshakeCases()...)
}

// readingText opens a session in which a frame in one text message is read: the control of the cases about other messages.
func readingText(c *driver.T) *driver.Subscription {
	s := c.Listening()
	needsText(s)
	return s
}

func needsText(s *driver.Subscription) {
	if e := s.InOneMessage(); e.Kind != "message" {
		s.Client.Blocked(driver.WebSocketGroup+"text-message", "a frame in one text message is not delivered: %s", e)
	}
}

// customary is a case about what most clients read, and no specification demands.
func customary(id, title string, send func(*driver.Subscription) driver.Event) conformance.Case {
	return webSocketCase(id, title, "STOMP-FRAME-012", func(c *driver.T) {
		s := readingText(c)
		c.Step()
		if e := send(s); e.Kind != "message" {
			c.Chose("STOMP-FRAME-012", "no specification says how frames map to WebSocket messages", "does not read "+title)
			c.Note("shown", "%s", e)
		}
	})
}

// The experiments that the probe and the cases share. They write to the socket, past the sessionWriter, which would refuse what the probe has
// seen fail.

func readsBinary(c *driver.T) {
	s := readingText(c)
	c.Meets("a binary WebSocket message")
	c.Step()
	e := s.InBinary()
	b := conformance.Break{
		Law: "STOMP-WS-005", Reason: "a frame in a binary WebSocket message is read like one in a text message",
		Expected: "the message is delivered, or the client closes with status 1003", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs,
		Symptom: c.Unread(e),
	}
	switch {
	case e.Kind == "message":
	case c.SubjectEnded() && s.Conn.Socket.CloseCode() == unacceptable:
		c.Chose(b.Law, "an endpoint that understands only text may refuse a binary message", "closes with status 1003")
	case c.Has(driver.Binary):
		c.Broken(b)
	default:
		c.Loose(b)
	}
}

// fragmented delivers a MESSAGE in fragments, cut inside its command and inside a character.
func fragmented(s *driver.Subscription, law, reason string, ping bool) {
	const body = "日本"
	// Without content-length, which some clients count in characters.
	write(s, "", body)
	if e := s.Shows(body); e.Kind != "message" {
		s.Client.Blocked("stomp/client/decode/uncounted", "the frame in one fragment is not delivered: %s", e)
	}
	f := []byte(raw(s, "", body))
	whileReceiving(s, law, reason, body, func() error {
		return s.Client.Unmonitored(s.Conn).WriteFragments(s.Client.Context(), ping, f[:2], f[2:len(f)-2], f[len(f)-2:])
	})
}

// whileReceiving calls write, which may wait for a pong, and expects a message. The order comes first: a library may read, and so
// answer pings, only while its user waits for a message.
func whileReceiving(s *driver.Subscription, law, reason, body string, write func() error) {
	c := s.Client
	o := c.Order("receive", nil)
	err := write()
	e := c.Received(o)
	c.Step()
	b := conformance.Break{Law: law, Reason: reason, Expected: "the message is delivered", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs, Symptom: c.Unread(e)}
	switch {
	case errors.Is(err, context.DeadlineExceeded) && !e.Over():
		b.Expected, b.Seen, b.Timed = "a pong", fmt.Sprintf("none within %v", c.Timing().Reply), true
		b.Symptom = driver.Misbehaves(conformance.SymptomMissing, "pong", "Does not answer a WebSocket ping")
	case e.Kind == "message" && e.Body == body:
		return
	}
	c.Missed(b, conformance.Open)
}
