package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func clientSubscribeCases() []conformance.Case {
	return slices.Concat(clientUnsubscribeCases(), []conformance.Case{
		{
			ID:       "stomp/client/subscribe/destination-and-id",
			Title:    "SUBSCRIBE carries the destination and, since 1.1, an id",
			Laws:     []string{driver.SubscribeCarries, driver.SendCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeUnder(driver.SubscribeCarries, c.Connect(), "s-1", "auto")
				law := driver.SubscribeCarries
				if c.Version() == "1.0" {
					law = driver.SendCarries
				}
				c.Carries(sub.Frame, law, "SUBSCRIBE names what is subscribed to", "destination", sub.Destination)
				if c.Version() != "1.0" {
					c.Holds(sub.ID != "", c.SentHeader(sub.Frame, "id", "s-1"), law, "since 1.1 a subscription has an id", "id", sub.Frame.String())
				}
			}),
		},
		{
			ID:       "stomp/client/subscribe/id-of-the-user",
			Title:    "the id that the user chooses is the one sent",
			Laws:     []string{driver.SubscribeCarries},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfID}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeUnder(driver.SubscribeCarries, c.Connect(), "the-one", "auto")
				c.Carries(sub.Frame, driver.SubscribeCarries, "the library lets its user choose the id", "id", "the-one")
			}),
		},
		{
			ID:       "stomp/client/subscribe/ids-differ",
			Title:    "ten open subscriptions have ten ids, and each gets its messages",
			Laws:     []string{"STOMP-SUBSCRIBE-003", "STOMP-SUBSCRIBE-016", driver.SubscribeCarries},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				ids, want := map[string]bool{}, []string(nil)
				var subs []*driver.Subscription
				for i := range 10 {
					sub := c.SubscribeUnder(driver.SubscribeCarries, p, fmt.Sprintf("s-%d", i), "auto")
					ids[sub.ID], subs = true, append(subs, sub)
				}
				c.Holds(len(ids) == 10, monitor.SameIDs, "STOMP-SUBSCRIBE-003", "open subscriptions of a connection have different ids", "10 ids", fmt.Sprint(len(ids)))
				c.Meets("a MESSAGE for one of several subscriptions")
				for i, sub := range subs {
					want = append(want, fmt.Sprintf("for-%d", i))
					sub.Deliver(want[i])
				}
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "each message goes to the subscription that it names", want...)
			}),
		},
		{
			ID:       "stomp/client/subscribe/ids-differ-on-one-destination",
			Title:    "two subscriptions to one destination have different ids",
			Laws:     []string{"STOMP-SUBSCRIBE-003"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				a, b := subscribeTwice(c, c.Connect())
				c.Holds(a.ID != b.ID, monitor.SameIDs, "STOMP-SUBSCRIBE-003", "open subscriptions of a connection have different ids", "two ids", fmt.Sprintf("%q twice", a.ID))
			}),
		},
		{
			ID:       "stomp/client/subscribe/ack-auto",
			Title:    "a subscription without acknowledgements says ack:auto or nothing",
			Laws:     []string{"STOMP-SUBSCRIBE-018"},
			Versions: traits.AllVersions,
			Run:      subscribesWith("auto"),
		},
		{
			ID:       "stomp/client/subscribe/ack-client",
			Title:    "a subscription with cumulative acknowledgements says ack:client",
			Laws:     []string{"STOMP-SUBSCRIBE-018"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck}},
			Run:      subscribesWith("client"),
		},
		{
			ID:       "stomp/client/subscribe/ack-client-individual",
			Title:    "a subscription with acknowledgements of single messages says ack:client-individual",
			Laws:     []string{"STOMP-SUBSCRIBE-018"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck}},
			Run:      subscribesWith("client-individual"),
		},
		{
			ID:       "stomp/client/subscribe/message-goes-where-it-names",
			Title:    "a MESSAGE goes to the subscription that it names, whatever its destination",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE whose destination differs from its subscription's")
				p := c.Connect()
				a, b := c.SubscribeAs(p, "s-1", "auto"), c.SubscribeAs(p, "s-2", "auto")
				// A broker may deliver to b what was sent to another place, as with wildcards.
				p.Send(wire.NewFrame("MESSAGE", "destination", a.Destination, "message-id", "m-1", "subscription", b.ID).Carrying("to b"))
				p.Send(wire.NewFrame("MESSAGE", "destination", "/queue/elsewhere", "message-id", "m-2", "subscription", a.ID).Carrying("to a"))
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "the subscription header decides who gets a message", "to a", "to b")
			}),
		},
		{
			ID:       "stomp/client/subscribe/two-on-one-destination",
			Title:    "of two subscriptions to one destination each gets its own messages",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				a, b := subscribeTwice(c, c.Connect())
				b.Deliver("b-1")
				a.Deliver("a-1")
				b.Deliver("b-2")
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "a message is shown once, to the subscription that it names", "a-1", "b-1", "b-2")
			}),
		},
		{
			ID:       "stomp/client/subscribe/order-within-a-subscription",
			Title:    "the messages of a subscription are shown in the order in which they came",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				sub := c.Subscribe(c.Connect(), "auto")
				want := wire.NumberedBodies("m", 30)
				for _, body := range want {
					sub.Deliver(body)
				}
				got, s := showsAll(c, "STOMP-SUBSCRIBE-016", "every message is shown", want)
				slices.Sort(want)
				if !c.Matches(s, "STOMP-SUBSCRIBE-016", "every message is shown once", strings.Join(want, " "), strings.Join(slices.Sorted(slices.Values(got)), " ")) {
					return
				}
				if !slices.Equal(got, wire.NumberedBodies("m", 30)) {
					c.Chose("STOMP-SUBSCRIBE-016", "no version says that a client keeps the order", strings.Join(got, " "))
				}
			}),
		},
		{
			ID:       "stomp/client/subscribe/message-before-receipt",
			Title:    "a MESSAGE that comes before the RECEIPT of its SUBSCRIBE is shown",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE that arrives before the RECEIPT of its SUBSCRIBE")
				p := c.Connect()
				p.Receipts = false
				o := c.Order("subscribe", driver.Fields{"id": "s-1", "destination": "/queue/a", "ack": "auto", "receipt": true})
				f := o.LeadsTo(p, "SUBSCRIBE")
				sub := &driver.Subscription{Client: c, Conn: p, ID: f.Get("id"), Destination: "/queue/a", Ack: "auto", Frame: f}
				sub.Deliver("early")
				p.Confirm(f)
				o.Survived("STOMP-SUBSCRIBE-016")
				c.DeliveredAs("STOMP-SUBSCRIBE-016", "the broker has subscribed before it says so", "early")
			}),
		},
		{
			ID:       "stomp/client/subscribe/message-with-the-receipt",
			Title:    "a MESSAGE in one packet with the RECEIPT of its SUBSCRIBE is shown",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE in the same packet as the RECEIPT of its SUBSCRIBE")
				p := c.Connect()
				p.Receipts = false
				o := c.Order("subscribe", driver.Fields{"id": "s-1", "destination": "/queue/a", "ack": "auto", "receipt": true})
				f := o.LeadsTo(p, "SUBSCRIBE")
				sub := &driver.Subscription{Client: c, Conn: p, ID: f.Get("id"), Destination: "/queue/a", Ack: "auto", Frame: f}
				p.SendAll(wire.NewFrame("RECEIPT", "receipt-id", f.Get("receipt")), sub.MessageFrame("one"), sub.MessageFrame("two"))
				o.Survived("STOMP-SUBSCRIBE-016")
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "what comes with a RECEIPT is not lost", "one", "two")
			}),
		},
	})
}

// subscribesWith is a case that reads the ack header of a SUBSCRIBE.
func subscribesWith(mode string) driver.CaseFunc {
	return driver.Run(func(c *driver.T) {
		if mode != "auto" {
			c.Condition = "with ack:" + mode
		}
		f := c.SubscribeUnder("STOMP-SUBSCRIBE-018", c.Connect(), "s-1", mode).Frame
		got, ok := f.Lookup("ack")
		if mode == "auto" && !ok {
			return
		}
		if got != mode && !c.Has(driver.ChoiceOfAck) {
			c.Unsupported("the library chooses the ack mode itself: %s", wire.Quoted(got, 40))
		}
		s := c.SentHeader(f, "ack", mode)
		if s.Subject == "ack" {
			s.Headline = "Does not send the ack mode that the user chose"
		}
		c.Matches(s, "STOMP-SUBSCRIBE-018", "the ack header says how messages are acknowledged", mode, got)
	})
}

// subscribeTwice orders two subscriptions, s-1 and s-2, to one destination.
func subscribeTwice(c *driver.T, p *check.Conn) (a, b *driver.Subscription) {
	destination := "/topic/" + c.Unique("t")
	var subs [2]*driver.Subscription
	for i, id := range []string{"s-1", "s-2"} {
		o := c.Order("subscribe", driver.Fields{"id": id, "destination": destination, "ack": "auto"})
		f := o.LeadsTo(p, "SUBSCRIBE")
		o.Done()
		subs[i] = &driver.Subscription{Client: c, Conn: p, ID: f.Get("id"), Destination: destination, Ack: "auto", Frame: f}
	}
	c.Meets("messages for two subscriptions to one destination")
	return subs[0], subs[1]
}

// showsAll takes as many messages as there are bodies. The symptom is that of the first that is not one of them, or is shown again.
func showsAll(c *driver.T, law, reason string, bodies []string) (got []string, s driver.Symptom) {
	for _, body := range bodies {
		e := c.Delivered(law, reason)
		if s.Headline == "" && (e.Again || !slices.Contains(bodies, e.Body)) {
			s = c.ShownBody(body, e)
		}
		got = append(got, e.Body)
	}
	return got, s
}

// ShownOnce needs exactly these bodies to be shown, in any order: each once, and nothing else within the quiet
// window.
func ShownOnce(c *driver.T, law, reason string, bodies ...string) {
	got, s := showsAll(c, law, reason, bodies)
	if e := c.Next(c.Timing().Quiet); e.Kind == "message" {
		got, s = append(got, e.Body), cmp.Or(s, c.Unread(e))
	}
	slices.Sort(got)
	want := slices.Sorted(slices.Values(bodies))
	c.Matches(s, law, reason, strings.Join(want, ", "), strings.Join(got, ", "))
}
