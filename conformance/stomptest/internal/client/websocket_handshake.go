package client

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// clientHandshakeCases are about how a WebSocket opens and closes.
func clientHandshakeCases() []conformance.Case {
	const subprotocols, closing = "STOMP-WS-007", "STOMP-WS-006"
	return []conformance.Case{
		webSocketCase(driver.WebSocketGroup+"subprotocol-offer", "the subprotocols that a client offers", subprotocols, func(c *driver.T) {
			p, _, _ := c.Dial(driver.Fields{"version": "default"})
			offer := "none"
			if names := p.Socket.Subprotocols(); len(names) > 0 {
				offer = conformance.EscapeMax([]byte(strings.Join(names, ", ")), 200)
			}
			c.Chose(subprotocols, "no text says which subprotocols a STOMP client offers", offer)
		}),
		webSocketCase(driver.WebSocketGroup+"subprotocol-none", "a server that chooses no subprotocol", subprotocols, func(c *driver.T) {
			seen := "does not connect"
			if connectsWith(c, "") {
				seen = "connects"
			}
			c.Chose(subprotocols, "a client may insist on a subprotocol or go on without", seen)
		}),
		webSocketCase(driver.WebSocketGroup+"subprotocol-not-offered", "a subprotocol that the client did not offer is refused", subprotocols, func(c *driver.T) {
			c.Holds(!connectsWith(c, "not-offered.assay"), driver.Accepts("Accepts a WebSocket subprotocol that it did not offer"), subprotocols,
				"a client fails the connection if the server names a subprotocol that was not offered", "no session", "the library says that it is connected")
		}),
		webSocketCase(driver.WebSocketGroup+"close-is-answered", "a Close frame is answered with one, whatever its status", closing, func(c *driver.T) {
			for _, code := range []int{1000, 1001, 1011, 4000} {
				answersClose(c, code)
			}
		}),
		webSocketCase(driver.WebSocketGroup+"close-is-told", "the user learns of a Close frame", closing, func(c *driver.T) {
			_ = readingText(c).Conn.Socket.WriteClose(1001)
			c.Step()
			if e := c.Await("closed"); e.Kind != "closed" {
				c.Chose(closing, "no text says when a library reports the end of a WebSocket", "not within the reply deadline")
				c.Note("shown", "%s", e)
			}
		}, driver.ClosedEvents),
		webSocketCase(driver.WebSocketGroup+"close-status", "the status with which a client closes after DISCONNECT", closing, func(c *driver.T) {
			p := c.Connect()
			_, _ = c.Order("disconnect", nil).Try()
			const noStatus = 1005 // RFC 6455, section 7.1.5
			seen, ended := "leaves it to the server", c.SubjectEnded()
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

// connectsWith reports whether a session comes about if the handshake is answered with that subprotocol.
func connectsWith(c *driver.T, subprotocol string) bool {
	c.Connect() // the control
	c.Spent = true
	c.Process.ChooseSubprotocol(func([]string) string { return subprotocol })
	o := c.Order("connect", driver.Fields{"version": c.Best(), "beats": []int{0, 0}})
	p := c.Monitored(o.Connection())
	c.Event(p.Name, "handshake answered with subprotocol "+wire.Quoted(subprotocol, 80))
	p.Version, p.Reader.Version = c.Best(), c.Best()
	if connect := o.ConnectFrame(p).Frame; connect != nil {
		p.Send(driver.ConnectedFrame(p, connect))
	}
	r, err := o.Try()
	return err == nil && r.Error == ""
}

func answersClose(c *driver.T, code int) {
	p := readingText(c).Conn
	o := c.Order("receive", nil) // a library may read only while its user waits
	_ = p.Socket.WriteClose(code)
	ended := p.Ends(c.Timing().Close)
	how, _ := p.Socket.Ending()
	b := conformance.Break{
		Law: "STOMP-WS-006", Reason: "a Close frame is answered with a Close frame", Expected: fmt.Sprintf("a Close frame in answer to status %d", code),
		Seen: "connection " + how.String(), Timed: !ended, Symptom: driver.Misbehaves(conformance.SymptomMissing, "Close", "Does not answer a WebSocket Close frame"),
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
