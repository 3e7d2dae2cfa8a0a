package client

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

const afterUnsubscribe = "a MESSAGE that arrives after another subscription has ended"

// clientUnsubscribeCases are about the end of a subscription, and about what is still on its way then.
func clientUnsubscribeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/subscribe/unsubscribe-names-it",
			Title:    "UNSUBSCRIBE names an open subscription: by its id, in 1.0 by that or its destination",
			Laws:     []string{"STOMP-UNSUBSCRIBE-001", driver.UnsubscribeCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.SubscribeAs(p, "s-1", "auto")
				b := c.SubscribeAs(p, "s-2", "auto")
				unsubscribes(c, "s-2", b)
			}),
		},
		{
			ID:       "stomp/client/subscribe/unsubscribe-names-each",
			Title:    "subscriptions that end in another order than they began are named one by one",
			Laws:     []string{"STOMP-UNSUBSCRIBE-001", driver.UnsubscribeCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				open := map[string]*driver.Subscription{}
				for _, id := range []string{"s-1", "s-2", "s-3"} {
					open[id] = c.SubscribeAs(p, id, "auto")
				}
				for _, id := range []string{"s-2", "s-3", "s-1"} {
					unsubscribes(c, id, open[id])
				}
			}),
		},
		{
			ID:       "stomp/client/subscribe/others-go-on",
			Title:    "the end of one subscription leaves another as it was",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a, b := c.SubscribeAs(p, "s-1", "auto"), c.SubscribeAs(p, "s-2", "auto")
				a.Deliver("a-1")
				c.DeliveredAs("STOMP-SUBSCRIBE-016", "an open subscription gets its messages", "a-1")
				c.Do("unsubscribe", driver.Fields{"id": "s-1"})
				c.Meets(afterUnsubscribe)
				b.Deliver("b-1")
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "an open subscription gets its messages", "b-1")
			}),
		},
		{
			ID:       "stomp/client/subscribe/one-of-two-on-a-destination-ends",
			Title:    "of two subscriptions to one destination the one that is left goes on",
			Laws:     []string{"STOMP-SUBSCRIBE-016", "STOMP-UNSUBSCRIBE-001"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a, b := subscribeTwice(c, p)
				c.Do("unsubscribe", driver.Fields{"id": "s-1"})
				c.NamesSubscription(c.Takes(p, "STOMP-UNSUBSCRIBE-001", "the client unsubscribes", "UNSUBSCRIBE"), a)
				c.Suspect(driver.Symptom{Cause: driver.Reading(afterUnsubscribe)})
				b.Deliver("b-1")
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "the subscription that is left gets its messages", "b-1")
			}),
		},
		{
			ID:       "stomp/client/subscribe/again-after-unsubscribe",
			Title:    "an id may be used again after its subscription has ended",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.SubscribeAs(p, "s-1", "auto").Deliver("first")
				c.DeliveredAs("STOMP-SUBSCRIBE-016", "an open subscription gets its messages", "first")
				c.Do("unsubscribe", driver.Fields{"id": "s-1"})
				c.Meets("a MESSAGE for a subscription that reuses an id")
				c.SubscribeAs(p, "s-1", "auto").Deliver("second")
				ShownOnce(c, "STOMP-SUBSCRIBE-016", "the subscription that uses the id now gets the messages", "second")
			}),
		},
		{
			ID:       "stomp/client/subscribe/message-that-crosses-unsubscribe",
			Title:    "a MESSAGE that the broker sent before it read UNSUBSCRIBE does no harm",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a, b := c.SubscribeAs(p, "s-1", "auto"), c.SubscribeAs(p, "s-2", "auto")
				crossing(c, p, "s-1", func() { a.Deliver("late") })
				b.Deliver("for the other")
				shownButFor(c, "late", "STOMP-SUBSCRIBE-016", "a broker may send until it reads UNSUBSCRIBE; other subscriptions go on", "for the other")
			}),
		},
		{
			ID:       "stomp/client/subscribe/many-messages-cross-unsubscribe",
			Title:    "many messages on their way to a subscription that ends do no harm",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a, b := c.SubscribeAs(p, "s-1", "auto"), c.SubscribeAs(p, "s-2", "auto")
				crossing(c, p, "s-1", func() {
					for range 30 {
						a.Deliver("late")
					}
				})
				b.Deliver("for the other")
				shownButFor(c, "late", "STOMP-SUBSCRIBE-016", "a broker may send until it reads UNSUBSCRIBE; other subscriptions go on", "for the other")
			}),
		},
		{
			ID:       "stomp/client/subscribe/message-that-crosses-is-acknowledgeable",
			Title:    "a session with acknowledgements survives a MESSAGE that crosses UNSUBSCRIBE",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck}},
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a, b := c.SubscribeAs(p, "s-1", "client"), c.SubscribeAs(p, "s-2", "client")
				crossing(c, p, "s-1", func() { a.Deliver("late") })
				m := b.Deliver("for the other")
				e := shownButFor(c, "late", "STOMP-SUBSCRIBE-016", "other subscriptions go on", "for the other")
				c.Do("ack", driver.Fields{"message": e.Message})
				f := c.Takes(p, "", "the message of the other subscription is acknowledged", "ACK")
				c.Note("acknowledged", "%s for %s", f, m)
			}),
		},
		{
			ID:       "stomp/client/ambiguity/message-after-unsubscribe",
			Title:    "a MESSAGE of a subscription that has ended, receipt and all",
			Laws:     []string{"STOMP-UNSUBSCRIBE-007"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				a := c.SubscribeAs(p, "s-1", "auto")
				c.Do("unsubscribe", driver.Fields{"id": "s-1"})
				a.Deliver("too late")
				e := c.Next(c.Timing().Quiet)
				c.Chose("STOMP-UNSUBSCRIBE-007", "no conforming broker sends it, and no version says what a client makes of it", e.Kind)
			}),
		},
	}
}

// unsubscribes orders the end of a subscription and checks the UNSUBSCRIBE.
func unsubscribes(c *driver.T, id string, s *driver.Subscription) {
	law := "STOMP-UNSUBSCRIBE-001"
	if c.Version() == "1.0" {
		law = driver.UnsubscribeCarries
	}
	c.Order("unsubscribe", driver.Fields{"id": id}).DoneUnder(law)
	c.NamesSubscription(c.Takes(s.Conn, law, "the client unsubscribes", "UNSUBSCRIBE"), s)
}

// crossing orders the end of a subscription and lets the broker send something before it deals with that.
func crossing(c *driver.T, p *check.Conn, id string, meanwhile func()) {
	p.Receipts = false
	o := c.Order("unsubscribe", driver.Fields{"id": id})
	f := c.Takes(p, "", "the client unsubscribes", "UNSUBSCRIBE")
	c.Meets(driver.AfterCrossing)
	c.Suspect(driver.Symptom{Cause: driver.Reading(afterUnsubscribe)})
	meanwhile()
	p.Confirm(f)
	p.Receipts = true
	o.Survived("STOMP-SUBSCRIBE-016") // an error does no harm if the other subscription goes on, which the case checks next
}

// shownButFor waits for the message with that body and returns it. Those with the other body may be shown or not:
// no version says what becomes of a message that crosses UNSUBSCRIBE.
func shownButFor(c *driver.T, passing, law, reason, body string) driver.Event {
	shown := 0
	for deadline := time.Now().Add(2 * c.Timing().Reply); ; shown++ {
		e := c.Delivered(law, reason)
		if e.Body == passing && !e.Again && time.Now().After(deadline) {
			c.OutOfTime("the client has shown only %d of the messages that come first within %v", shown+1, 2*c.Timing().Reply)
		}
		if e.Body != passing || time.Now().After(deadline) {
			c.Note("messages shown after UNSUBSCRIBE", "%d", shown)
			c.Matches(c.ShownBody(body, e), law, reason, body, e.Body)
			return e
		}
	}
}
