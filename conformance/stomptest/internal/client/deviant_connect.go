package client

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

var (
	takesEarlyFrame = driver.Accepts("Accepts another frame before CONNECTED")
	takesAnyVersion = driver.Accepts("Accepts a version that it did not offer")
)

func clientDeviantConnectCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/deviant/frame-in-place-of-connected",
			Title:    "a MESSAGE or RECEIPT in answer to CONNECT is no session",
			Laws:     []string{"STOMP-CONNECT-018", "STOMP-CONNECT-017"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				for _, f := range []*wire.Frame{
					wire.NewFrame("MESSAGE", "destination", "/queue/a", "message-id", "1", "subscription", "1").Carrying("bad"),
					wire.NewFrame("RECEIPT", "receipt-id", "1"),
				} {
					p, connect, o := c.Dial(driver.Fields{"wait": 2 * c.Timing().Quiet})
					c.NeedsOffer(connect)
					p.Send(f)
					r, err := o.Try()
					c.Holds(err != nil || r.Error != "", driver.Accepts("Takes a MESSAGE or RECEIPT for CONNECTED").After(connectsAnyway),
						"STOMP-CONNECT-018", "only CONNECTED opens a session", f.Command+": no session", "the library says that it is connected")
					c.Holds(p.Ends(c.Timing().Quiet), takesEarlyFrame, "STOMP-CONNECT-017", "only CONNECTED and ERROR answer a CONNECT", f.Command+": the client closes the connection", "it is open")
					p.Close()
					if err != nil && !r.Hangs {
						c.Note("instead of an error", "%v", err)
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/frame-before-connected",
			Title:    "a MESSAGE before CONNECTED",
			Laws:     []string{"STOMP-CONNECT-017"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, connect, o := c.Dial(nil)
				c.NeedsOffer(connect)
				p.SendAll(wire.NewFrame("MESSAGE", "destination", "/queue/a", "message-id", "1", "subscription", "1").Carrying("bad"), driver.ConnectedFrame(p, connect))
				reports(c, o, takesEarlyFrame, "STOMP-CONNECT-017", "CONNECTED comes before any MESSAGE", "MESSAGE, then CONNECTED")
			}),
		},
		{
			ID:       "stomp/client/deviant/version-not-offered",
			Title:    "CONNECTED with a version that the client did not offer",
			Laws:     []string{"STOMP-NEGOTIATE-008"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				for _, v := range []string{"1.0", "1.1", "1.2", "1.3", "2.0", "1.2 ", "", "one"} {
					p, connect, o := c.Dial(nil)
					c.NeedsOffer(connect)
					if driver.Offers(connect, v) {
						p.Close()
						_, _ = o.Try()
						continue
					}
					p.Send(wire.NewFrame("CONNECTED", "version", v))
					going := reports(c, o, takesAnyVersion, "STOMP-NEGOTIATE-008", "CONNECTED names a version that the client offered", fmt.Sprintf("version:%q to accept-version:%q", v, connect.Get("accept-version")))
					p.Close()
					if !going {
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/no-version",
			Title:    "CONNECTED without a version to a client that did not offer 1.0",
			Laws:     []string{"STOMP-NEGOTIATE-008"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p, connect, o := c.Dial(nil)
				c.NeedsOffer(connect)
				if driver.Offers(connect, "1.0") {
					c.Unsupported("the client offers 1.0 too: accept-version %q", connect.Get("accept-version"))
				}
				p.Send(wire.NewFrame("CONNECTED", "session", "session-1"))
				reports(c, o, takesAnyVersion, "STOMP-NEGOTIATE-008", "a CONNECTED without version opens a 1.0 session", fmt.Sprintf("no version to accept-version:%q", connect.Get("accept-version")))
			}),
		},
		{
			ID:       "stomp/client/deviant/heart-beat-malformed",
			Title:    "CONNECTED with a heart-beat that is not two numbers",
			Laws:     []string{"STOMP-HEARTBEAT-009"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				for _, v := range []string{"", ",", "1", "1,2,3", "a,b", "1.5,2", "-1,-1", "1000, 1000", "99999999999999999999,0"} {
					p, connect, o := c.Dial(nil)
					c.NeedsOffer(connect)
					p.Send(driver.ConnectedFrame(p, connect, "heart-beat", v))
					going := reports(c, o, driver.Accepts("Accepts a malformed heart-beat header"),
						"STOMP-HEARTBEAT-009", "a heart-beat is two numbers and a comma", fmt.Sprintf("heart-beat:%q", v))
					p.Close()
					if !going {
						return
					}
				}
			}),
		},
	}
}

// reports takes the report of a connect order whose CONNECTED no conforming broker sends. The reference refuses it;
// what others do is recorded. It tells whether the client can go on.
func reports(c *driver.T, o *driver.Order, s driver.Symptom, law, reason, what string) bool {
	c.Step()
	r, err := o.Try()
	switch {
	case err != nil:
		c.Note(what, "%v", err)
		return r.Hangs
	case r.Error != "":
		c.Note(what, "refused: %s", r.Error)
	default:
		c.Broken(conformance.Break{
			Law: law, Reason: reason, Expected: what + ": no session",
			Seen: what + ": the library says that it is connected, in version " + fmt.Sprintf("%q", r.Release), Symptom: s,
		})
	}
	return true
}
