package client

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func clientAckCases() []conformance.Case {
	modes := conformance.Needs{Options: []string{driver.ChoiceOfAck}}
	return slices.Concat(clientAckValueCases(), []conformance.Case{
		{
			ID:       "stomp/client/ack/names-the-message",
			Title:    "ACK names the message by the header that the version has for it",
			Laws:     driver.AckLaws,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				m := sub.MessageFrame("one")
				c.AckNames(acks(c, sub, hands(c, sub, m)), m)
			}),
		},
		{
			ID:       "stomp/client/ack/names-the-message-individually",
			Title:    "ACK of an individual message names it",
			Laws:     driver.AckLaws,
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				m := sub.MessageFrame("one")
				c.AckNames(acks(c, sub, hands(c, sub, m)), m)
			}),
		},
		{
			ID:       "stomp/client/ack/second-of-three",
			Title:    "of three messages the second alone is acknowledged",
			Laws:     driver.AckLaws,
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				sent, shown := deliversAll(c, sub, 3)
				c.AckNames(acks(c, sub, shown[1]), sent[1])
				c.Quiet(sub.Conn, driver.LosesData(conformance.SymptomUnexpected, "ACK", "Acknowledges messages that the user has not acknowledged"),
					driver.AckLaw(c.Version()), "the other two were not acknowledged by the user", wire.Is("ACK"))
			}),
		},
		{
			ID:       "stomp/client/ack/cumulative",
			Title:    "an ACK of the last of three messages names the last",
			Laws:     driver.AckLaws,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				sent, shown := deliversAll(c, sub, 3)
				c.AckNames(acks(c, sub, shown[2]), sent[2])
			}),
		},
		{
			ID:       "stomp/client/ack/every-one",
			Title:    "each of five messages that the user acknowledges has its ACK",
			Laws:     append([]string{"STOMP-ACK-004"}, driver.AckLaws...),
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				sent, shown := deliversAll(c, sub, 5)
				for i, e := range shown {
					c.Acked = e
					c.Do("ack", driver.Fields{"message": e.Message})
					f := c.Takes(sub.Conn, "STOMP-ACK-004", "what was processed is acknowledged", "ACK")
					c.AckNames(f, sent[i])
				}
			}),
		},
		{
			ID:       "stomp/client/ack/in-any-order",
			Title:    "individual messages acknowledged out of order are each named",
			Laws:     driver.AckLaws,
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				sent, shown := deliversAll(c, sub, 4)
				for _, i := range []int{3, 0, 2, 1} {
					c.AckNames(acks(c, sub, shown[i]), sent[i])
				}
			}),
		},
		{
			ID:       "stomp/client/ack/of-two-subscriptions",
			Title:    "messages of two subscriptions with one message-id are told apart",
			Laws:     driver.AckLaws,
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				subs := []*driver.Subscription{c.SubscribeAs(p, "s-1", "client-individual"), c.SubscribeAs(p, "s-2", "client-individual")}
				var sent []*wire.Frame
				var shown []driver.Event
				c.Meets("a MESSAGE whose message-id another subscription has had")
				// One message may go to several subscriptions, under one message-id.
				for i, sub := range subs {
					m := sub.MessageFrame("copy " + sub.ID)
					m.Headers = slices.DeleteFunc(m.Headers, func(h wire.Header) bool { return h.Name == "message-id" })
					p.Send(m.With("message-id", "same"))
					sent, shown = append(sent, m), append(shown, c.DeliveredAs(driver.AckLaw(c.Version()), "the message is shown", "copy "+subs[i].ID))
				}
				for _, i := range []int{1, 0} {
					c.AckNames(acks(c, subs[i], shown[i]), sent[i])
				}
			}),
		},
		{
			ID:       "stomp/client/ack/nack-names-the-message",
			Title:    "NACK names the message as ACK does",
			Laws:     driver.AckLaws,
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck, traits.Nack}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				sent, shown := deliversAll(c, sub, 2)
				o := c.Order("nack", driver.Fields{"message": shown[1].Message})
				c.AckNames(o.LeadsTo(sub.Conn, "NACK"), sent[1])
				o.Done()
				c.AckNames(acks(c, sub, shown[0]), sent[0])
			}),
		},
		{
			ID:       "stomp/client/ack/no-nack-in-1.0",
			Title:    "no NACK is sent in 1.0, which does not have it",
			Laws:     []string{"STOMP-NACK-001"},
			Versions: traits.Only10,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck, traits.Nack}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				sub.Deliver("one")
				e := c.Delivered("STOMP-NACK-001", "the message is shown")
				switch r, err := c.Order("nack", driver.Fields{"message": e.Message}).Try(); {
				case driver.Hangs(err):
					c.Blocked("prerequisite", "%v", err)
				case err != nil || r.Error != "":
					c.Note("refused", "%s %v", r.Error, err)
				}
				c.Quiet(sub.Conn, monitor.NacksIn10,
					"STOMP-NACK-001", "1.0 has no NACK: a client that is asked for one refuses", wire.Is("NACK"))
			}),
		},
		{
			ID:       "stomp/client/ack/in-transaction",
			Title:    "an ACK inside a transaction carries its name",
			Laws:     append([]string{driver.JoinsTransaction}, driver.AckLaws...),
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck, traits.Transactions, driver.TransactionAcks}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				sent, shown := deliversAll(c, sub, 2)
				begin := c.Begins(sub.Conn, "tx-1")
				c.Order("ack", driver.Fields{"message": shown[1].Message, "transaction": "tx-1"}).DoneUnder(driver.JoinsTransaction)
				f := c.Takes(sub.Conn, driver.AckLaw(c.Version()), "the message is acknowledged", "ACK")
				c.AckNames(f, sent[1])
				c.Joined(f, begin.Get("transaction"))
				c.Do("commit", driver.Fields{"transaction": "tx-1"})
			}),
		},
		{
			ID:       "stomp/client/ack/nack-in-transaction",
			Title:    "a NACK inside a transaction carries its name",
			Laws:     append([]string{driver.JoinsTransaction}, driver.AckLaws...),
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck, traits.Nack, traits.Transactions, driver.TransactionAcks}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client-individual")
				sent, shown := deliversAll(c, sub, 1)
				begin := c.Begins(sub.Conn, "tx-1")
				o := c.Order("nack", driver.Fields{"message": shown[0].Message, "transaction": "tx-1"})
				f := o.LeadsTo(sub.Conn, "NACK")
				o.Done()
				c.AckNames(f, sent[0])
				c.Joined(f, begin.Get("transaction"))
			}),
		},
		{
			ID:       "stomp/client/ack/outside-transaction",
			Title:    "an ACK that is not in the open transaction does not carry its name",
			Laws:     append([]string{driver.JoinsTransaction}, driver.AckLaws...),
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck, traits.Transactions}},
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				sent, shown := deliversAll(c, sub, 1)
				c.Begins(sub.Conn, "tx-1")
				f := acks(c, sub, shown[0])
				c.AckNames(f, sent[0])
				c.Holds(!driver.HeaderNamed(f, "transaction"), driver.JoinsUnasked("ACK"), driver.JoinsTransaction, "an ACK takes part in a transaction when it is told to", "no transaction", f.String())
			}),
		},
		ackChoice("stomp/client/ambiguity/ack-on-auto", "messages of an auto subscription, and what the library does by itself",
			conformance.Needs{}, "auto", "with auto a client need not acknowledge"),
		ackChoice("stomp/client/ambiguity/ack-before-the-user-does", "messages of a client subscription that the user has not acknowledged",
			modes, "client", "when a message counts as processed is the library's matter"),
		{
			ID:       "stomp/client/ambiguity/ack-after-unsubscribe",
			Title:    "a message that is acknowledged after its subscription has ended",
			Laws:     []string{"STOMP-UNSUBSCRIBE-008"},
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				_, shown := deliversAll(c, sub, 1)
				c.Do("unsubscribe", driver.Fields{"id": "s-1"})
				seen := "no ACK"
				if r, err := c.Order("ack", driver.Fields{"message": shown[0].Message}).Try(); err == nil && r.Error == "" &&
					sub.Conn.Watch(wire.Is("ACK"), c.Timing().Quiet) != nil {
					seen = "ACK"
				}
				c.Chose("STOMP-UNSUBSCRIBE-008", "no version says whether it may still be acknowledged", seen)
			}),
		},
	})
}

// ackChoice records whether a library acknowledges messages that its user has been shown.
func ackChoice(id, title string, needs conformance.Needs, mode, reason string) conformance.Case {
	const law = "STOMP-ACK-004"
	return conformance.Case{ID: id, Title: title, Laws: []string{law}, Versions: traits.AllVersions, Needs: needs, Run: driver.Run(func(c *driver.T) {
		sub := c.SubscribeAs(c.Connect(), "s-1", mode)
		deliversAll(c, sub, 2)
		seen := "no ACK"
		if sub.Conn.Watch(wire.Is("ACK"), c.Timing().Quiet) != nil {
			seen = "ACK"
		}
		c.Chose(law, reason, seen)
	})}
}

// deliversAll delivers n messages to a subscription and waits until the user has them.
func deliversAll(c *driver.T, sub *driver.Subscription, n int) (sent []*wire.Frame, shown []driver.Event) {
	for _, body := range wire.NumberedBodies("m", n) {
		sent = append(sent, sub.Deliver(body))
	}
	for range n {
		e := c.Await("message")
		if e.Kind != "message" {
			c.Blocked("prerequisite", "a message is not shown: %s", e)
		}
		shown = append(shown, e)
	}
	return sent, shown
}

// acks orders the acknowledgement of a message and returns its ACK.
func acks(c *driver.T, sub *driver.Subscription, e driver.Event) *wire.Frame {
	c.Acked = e
	o := c.Order("ack", driver.Fields{"message": e.Message})
	r, err := o.Try()
	if err != nil || r.Error != "" {
		c.Stopped(conformance.Break{
			Law: driver.AckLaw(c.Version()), Reason: "a message that was delivered can be acknowledged",
			Expected: "ACK", Seen: strings.TrimSpace("the library fails: " + r.Error), Timed: err != nil, Symptom: o.Undone(err),
		})
	}
	return c.Takes(sub.Conn, driver.AckLaw(c.Version()), "what the user acknowledges leads to an ACK", "ACK")
}

// hands delivers a message and waits until the user has it. No other case sends these messages, so one that is not
// shown is a finding, except in 1.0, which has no law for it.
func hands(c *driver.T, sub *driver.Subscription, m *wire.Frame) driver.Event {
	sub.Conn.Send(m)
	if c.Version() != "1.0" {
		return c.Delivered(driver.HandsOn, "the message is shown")
	}
	e := c.Await("message")
	if e.Kind != "message" {
		c.Blocked("prerequisite", "the message is not shown: %s", e)
	}
	return e
}
