package client

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// clientHandshakeCases are about how a WebSocket opens and closes.
func clientHandshakeCases() []conformance.Case {
	const subprotocols, closing = "STOMP-WS-007", "STOMP-WS-006"
	return []conformance.Case{
		webSocketCase(webSocketGroup+"subprotocol-offer", "the subprotocols that a client offers", subprotocols, func(c *clientT) {
			p, _, _ := c.Dial(fields{"version": "default"})
			offer := "none"
			if names := p.Socket.Subprotocols(); len(names) > 0 {
				offer = conformance.EscapeMax([]byte(strings.Join(names, ", ")), 200)
			}
			c.Chose(subprotocols, "no text says which subprotocols a STOMP client offers", offer)
		}),
		webSocketCase(webSocketGroup+"subprotocol-none", "a server that chooses no subprotocol", subprotocols, func(c *clientT) {
			seen := "does not connect"
			if c.connectsWith("") {
				seen = "connects"
			}
			c.Chose(subprotocols, "a client may insist on a subprotocol or go on without", seen)
		}),
		webSocketCase(webSocketGroup+"subprotocol-not-offered", "a subprotocol that the client did not offer is refused", subprotocols, func(c *clientT) {
			c.holds(!c.connectsWith("not-offered.assay"), accepts("Accepts a WebSocket subprotocol that it did not offer"), subprotocols,
				"a client fails the connection if the server names a subprotocol that was not offered", "no session", "the library says that it is connected")
		}),
		webSocketCase(webSocketGroup+"close-is-answered", "a Close frame is answered with one, whatever its status", closing, func(c *clientT) {
			for _, code := range []int{1000, 1001, 1011, 4000} {
				c.answersClose(code)
			}
		}),
		webSocketCase(webSocketGroup+"close-is-told", "the user learns of a Close frame", closing, func(c *clientT) {
			_ = c.readingText().p.Socket.WriteClose(1001)
			c.Step()
			if e := c.Await("closed"); e.Kind != "closed" {
				c.Chose(closing, "no text says when a library reports the end of a WebSocket", "not within the reply deadline")
				c.Note("shown", "%s", e)
			}
		}, ClosedEvents),
		webSocketCase(webSocketGroup+"close-status", "the status with which a client closes after DISCONNECT", closing, func(c *clientT) {
			p := c.Connect()
			_, _ = c.Order("disconnect", nil).Try()
			const noStatus = 1005 // RFC 6455, section 7.1.5
			seen, ended := "leaves it to the server", c.subjectEnded()
			switch code := p.Socket.CloseCode(); {
			case code == noStatus:
				seen = "with a Close frame that has no status"
			case code != 0:
				seen = fmt.Sprintf("with status %d", code)
			case ended:
				seen = "without a Close frame"
			}
			c.Chose(closing, "no text says how a client closes the WebSocket after DISCONNECT", seen)
		}),
	}
}

// subprotocolOf answers a handshake as brokers do: with the subprotocol of the version if that is offered, or else with another of STOMP.
func subprotocolOf(version string) func(offered []string) string {
	return func(offered []string) string {
		for _, name := range []string{"v" + strings.Replace(version, ".", "", 1) + ".stomp", "v12.stomp", "v11.stomp", "v10.stomp", "stomp"} {
			if slices.Contains(offered, name) {
				return name
			}
		}
		return ""
	}
}

// connectsWith reports whether a session comes about if the handshake is answered with that subprotocol.
func (c *clientT) connectsWith(subprotocol string) bool {
	c.Connect() // the control
	c.spent = true
	c.testee.ChooseSubprotocol(func([]string) string { return subprotocol })
	o := c.Order("connect", fields{"version": c.Best(), "beats": []int{0, 0}})
	p := c.monitored(o.connection())
	c.Event(p.Name, "handshake answered with subprotocol "+wire.Quoted(subprotocol, 80))
	p.Version, p.Reader.Version = c.Best(), c.Best()
	if connect := o.connectFrame(p).Frame; connect != nil {
		p.Send(connectedFrame(p, connect))
	}
	r, err := o.Try()
	return err == nil && r.Error == ""
}

func (c *clientT) answersClose(code int) {
	p := c.readingText().p
	o := c.Order("receive", nil) // a library may read only while its user waits
	_ = p.Socket.WriteClose(code)
	ended := p.Ends(c.Timing().Close)
	how, _ := p.Socket.Ending()
	b := conformance.Break{
		Law: "STOMP-WS-006", Reason: "a Close frame is answered with a Close frame", Expected: fmt.Sprintf("a Close frame in answer to status %d", code),
		Seen: "connection " + how.String(), Timed: !ended, Symptom: misbehaves(conformance.SymptomMissing, "Close", "Does not answer a WebSocket Close frame"),
	}
	c.Step()
	switch {
	case !ended:
		c.Loose(b)
		c.Stop()
	case p.Socket.CloseCode() == 0:
		c.Missed(b, how)
	}
	if _, err := o.Try(); err != nil {
		c.Note("after the Close frame", "%v", err)
		c.Stop()
	}
}
