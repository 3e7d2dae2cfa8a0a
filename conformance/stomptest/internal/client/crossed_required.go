package client

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Each header that a server's frame must have: absent, empty and repeated. The group deviant has a MESSAGE and a CONNECTED that lack
// one, and a CONNECTED with an empty one.

const (
	firstHolds = "of repeated headers the first holds"
	repeatLaw  = "STOMP-HDR-009"
)

func crossedRequiredCases() []conformance.Case {
	return []conformance.Case{
		crossedCase("message-headers-repeated", "of each required header of a MESSAGE the first holds", traits.Since11,
			[]string{repeatLaw}, nil, takesFirstOfMessage),
		crossedCase("message-headers-empty", "a MESSAGE with an empty destination, message-id or subscription", traits.Since11,
			[]string{"STOMP-SUBSCRIBE-014"}, nil, func(c *driver.T) {
				tries(c, takesIncomplete, "STOMP-SUBSCRIBE-014", "a MESSAGE has destination, message-id and subscription", c.Broken,
					emptied("destination"), emptied("message-id"), emptied("subscription"))
			}),
		crossedCase("receipt-id-absent-empty-repeated", "a RECEIPT whose first receipt-id is not the frame's confirms nothing", traits.AllVersions,
			[]string{receiptLaw, repeatLaw}, []string{traits.Receipts}, needsReceiptID),
		crossedCase("connected-headers-repeated", "of each header of a CONNECTED the first holds", traits.Since11,
			[]string{repeatLaw}, nil, takesFirstOfConnected),
	}
}

// emptied is a MESSAGE in which a header has no value.
func emptied(name string) deviant {
	return framed("empty "+name, func(s *driver.Subscription) *wire.Frame { return s.MessageFrame("bad").Without(name).With(name, "") })
}

func takesFirstOfMessage(c *driver.T) {
	s := c.Listening()
	for _, name := range []string{"destination", "message-id", "subscription"} {
		m := s.Deliver("repeats "+name, name, "older")
		e := c.DeliveredAs(repeatLaw, firstHolds, "repeats "+name)
		if _, shows := e.Headers[name]; shows {
			showsOne(c, e, repeatLaw, firstHolds, name, m.Get(name))
		}
	}
}

func needsReceiptID(c *driver.T) {
	for i, head := range [][]string{nil, {"receipt-id", ""}, {"receipt-id", "another"}} {
		p := c.Connect()
		w := sendsForReceipt(c, p, driver.Fields{"body": driver.Octets(fmt.Sprint("n-", i))})
		f := wire.NewFrame("RECEIPT", head...)
		if f.Get("receipt-id") != "" && c.Version() != "1.0" {
			p.Send(f.With("receipt-id", w.id))
			w.untoldUnder(repeatLaw, c.Unread(driver.Event{Kind: "message"}).After(driver.ConfirmsEarly, confirmsAnother), firstHolds)
		} else {
			p.Send(f)
			w.untold(confirmsAnother, "a RECEIPT confirms the frame that it names, and no other")
		}
		// An invalid RECEIPT may have ended the process, or left the library waiting.
		if !c.StartsAgain() {
			return
		}
	}
}

func takesFirstOfConnected(c *driver.T) {
	p, connect, o := c.Dial(nil)
	c.NeedsOffer(connect)
	p.Receipts = true
	other := traits.Since11[1-slices.Index(traits.Since11, p.Version)]
	p.Send(driver.ConnectedFrame(p, connect).With("version", other).With("session", "older").With("heart-beat", "1,1"))
	if r := succeeds(c, o, repeatLaw, firstHolds); r.Release != "" {
		c.Matches(c.Unread(driver.Event{Kind: "message"}), repeatLaw, firstHolds, p.Version, r.Release)
	}
	worksFromTheStart(c, p, repeatLaw, firstHolds)
}
