package client

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

const (
	webSocketGroup = "stomp/client/websocket/"
	binaryCase     = webSocketGroup + "binary-message"
	spanningCase   = webSocketGroup + "frame-over-several-messages"
	sharingCase    = webSocketGroup + "frames-in-one-message"
)

// unacceptable is the WebSocket status for a kind of message that an endpoint does not take (RFC 6455, section 7.4.1).
const unacceptable = 1003

func webSocketCase(id, title, law string, run func(*clientT), options ...string) conformance.Case {
	c := clientCase(id, title, nil, law, run)
	c.Needs = conformance.Needs{Options: options, Transports: []string{"ws"}}
	return c
}

func clientWebSocketCases() []conformance.Case {
	return append([]conformance.Case{
		webSocketCase(webSocketGroup+"text-message", "a frame in a text message is read", "STOMP-BODY-014", func(c *clientT) {
			c.conveys("STOMP-BODY-014", opaque, "text/plain", "text", "größe 日本語")
		}),
		webSocketCase(binaryCase, "a frame in a binary message is read", "STOMP-WS-005", (*clientT).readsBinary),
		webSocketCase(webSocketGroup+"text-is-utf-8", "a body that is not UTF-8 is not sent in a text message", "STOMP-WS-002", func(c *clientT) {
			p := c.Connect()
			if f := c.Sends(p, "", fields{"body": octets("\xff\xfe"), "text": false}); utf8.Valid(f.Body) {
				c.Blocked("stomp/client/send/not-utf8", "the client changes the body: %s", f)
			}
			c.holds(p.Socket.InvalidText() == nil, losesData(conformance.SymptomMalformed, "WebSocket", "Sends a body that is not UTF-8 in a WebSocket text message"),
				"STOMP-WS-002", "a WebSocket text message is valid UTF-8", "a binary message", "the text message "+conformance.EscapeMax(p.Socket.InvalidText(), 160))
		}, Binary),
		webSocketCase(webSocketGroup+"fragmented-message", "a frame in a fragmented message is read", "STOMP-WS-001", func(c *clientT) {
			c.meets("a fragmented WebSocket message")
			c.listening().fragmented("STOMP-WS-001", "the fragments of a WebSocket message are joined", false)
		}),
		webSocketCase(webSocketGroup+"ping", "a ping is answered and harms nothing", "STOMP-WS-003", func(c *clientT) {
			const reason = "a ping gets its pong, and the session goes on"
			s := c.readingText()
			c.meets("a WebSocket ping")
			s.whileReceiving("STOMP-WS-003", reason, "after a ping", func() error {
				defer s.Deliver("after a ping")
				return s.p.Socket.Ping(c.Context())
			})
		}),
		webSocketCase(webSocketGroup+"ping-between-fragments", "a ping inside a fragmented message is answered and harms nothing", "STOMP-WS-003", func(c *clientT) {
			s := c.listening()
			s.fragmented("", "a fragmented message without a ping is read", false)
			c.meets("a ping between the fragments of a WebSocket message")
			c.suspect(symptom{Cause: reading("a WebSocket ping")})
			s.fragmented("STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed", true)
		}),
		webSocketCase(webSocketGroup+"heart-beat-message", "a message of one EOL is a heart-beat", "STOMP-WS-004", func(c *clientT) {
			s := c.Subscribe(c.beating(0, time.Minute, ms(time.Minute)+",0"), "auto")
			s.needsText()
			s.p.RawString("\n")
			s.works("STOMP-WS-004", "a session goes on after a heart-beat in a message of its own")
		}, wire.HeartBeats),
		customary(spanningCase, "a frame that spans several messages", (*subscription).spanning),
		customary(sharingCase, "several frames in one message", (*subscription).sharing),
		customary(webSocketGroup+"empty-message", "an empty message between two frames", func(s *subscription) event {
			_, _ = s.c.unmonitored(s.p).Write(nil)
			s.c.Event(s.p.Name, "empty WebSocket message")
			return s.inOneMessage()
		}),
	}, clientHandshakeCases()...)
}

// readingText opens a session in which a frame in one text message is read: the control of the cases about other messages.
func (c *clientT) readingText() *subscription {
	s := c.listening()
	s.needsText()
	return s
}

func (s *subscription) needsText() {
	if e := s.inOneMessage(); e.Kind != "message" {
		s.c.Blocked(webSocketGroup+"text-message", "a frame in one text message is not delivered: %s", e)
	}
}

// customary is a case about what most clients read, and no specification demands.
func customary(id, title string, send func(*subscription) event) conformance.Case {
	return webSocketCase(id, title, "STOMP-FRAME-012", func(c *clientT) {
		s := c.readingText()
		c.Step()
		if e := send(s); e.Kind != "message" {
			c.Chose("STOMP-FRAME-012", "no specification says how frames map to WebSocket messages", "does not read "+title)
			c.Note("shown", "%s", e)
		}
	})
}

// shows returns the last event if the next ones are messages with these bodies, and otherwise the first that is not. A message with
// another body has the kind "wrong message".
func (s *subscription) shows(bodies ...string) (e event) {
	for _, body := range bodies {
		if e = s.c.Next(s.c.Timing().Reply); e.Kind == "message" && e.Body != body {
			e.Kind = "wrong message"
		}
		if e.Kind != "message" {
			s.c.spent = true
			break
		}
	}
	return e
}

// The experiments that the probe and the cases share. They write to the socket, past the sessionWriter, which would refuse what the probe has
// seen fail.

func (s *subscription) encoded(body string) []byte { return s.MessageFrame(body).Encode(s.p.Version) }

func (s *subscription) inOneMessage() event {
	_, _ = s.c.unmonitored(s.p).Write(s.encoded("whole"))
	return s.shows("whole")
}

func (s *subscription) inBinary() event {
	_ = s.c.unmonitored(s.p).WriteBinary(s.encoded("binary"))
	return s.shows("binary")
}

func (s *subscription) spanning() event {
	f := s.encoded("in pieces")
	for _, piece := range [][]byte{f[:12], f[12 : len(f)-4]} {
		_, _ = s.c.unmonitored(s.p).Write(piece)
		s.p.Pull(time.Now().Add(glance))
		if e := s.c.Next(time.Millisecond); e.Kind != "none" {
			s.c.spent, e.Kind = true, strings.Replace(e.Kind, "message", "wrong message", 1)
			return e
		}
	}
	_, _ = s.c.unmonitored(s.p).Write(f[len(f)-4:])
	return s.shows("in pieces")
}

func (s *subscription) sharing() event {
	_, _ = s.c.unmonitored(s.p).Write(slices.Concat(s.encoded("first"), s.encoded("second")))
	return s.shows("first", "second")
}

func (c *clientT) readsBinary() {
	s := c.readingText()
	c.meets("a binary WebSocket message")
	c.Step()
	e := s.inBinary()
	b := conformance.Break{
		Law: "STOMP-WS-005", Reason: "a frame in a binary WebSocket message is read like one in a text message",
		Expected: "the message is delivered, or the client closes with status 1003", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs,
		Symptom: c.unread(e),
	}
	switch {
	case e.Kind == "message":
	case c.subjectEnded() && s.p.Socket.CloseCode() == unacceptable:
		c.Chose(b.Law, "an endpoint that understands only text may refuse a binary message", "closes with status 1003")
	case c.Has(Binary):
		c.Broken(b)
	default:
		c.Loose(b)
	}
}

// fragmented delivers a MESSAGE in fragments, cut inside its command and inside a character.
func (s *subscription) fragmented(law, reason string, ping bool) {
	const body = "日本"
	// Without content-length, which some clients count in characters.
	s.write("", body)
	if e := s.shows(body); e.Kind != "message" {
		s.c.Blocked("stomp/client/decode/uncounted", "the frame in one fragment is not delivered: %s", e)
	}
	f := []byte(s.raw("", body))
	s.whileReceiving(law, reason, body, func() error {
		return s.c.unmonitored(s.p).WriteFragments(s.c.Context(), ping, f[:2], f[2:len(f)-2], f[len(f)-2:])
	})
}

// whileReceiving calls write, which may wait for a pong, and expects a message. The order comes first: a library may read, and so
// answer pings, only while its user waits for a message.
func (s *subscription) whileReceiving(law, reason, body string, write func() error) {
	c := s.c
	o := c.Order("receive", nil)
	err := write()
	e := c.received(o)
	c.Step()
	b := conformance.Break{Law: law, Reason: reason, Expected: "the message is delivered", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs, Symptom: c.unread(e)}
	switch {
	case errors.Is(err, context.DeadlineExceeded) && !e.Over():
		b.Expected, b.Seen, b.Timed = "a pong", fmt.Sprintf("none within %v", c.Timing().Reply), true
		b.Symptom = misbehaves(conformance.SymptomMissing, "pong", "Does not answer a WebSocket ping")
	case e.Kind == "message" && e.Body == body:
		return
	}
	c.Missed(b, conformance.Open)
}
