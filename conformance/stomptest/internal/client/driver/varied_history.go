package driver

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A history is something legal that a session has done some times before its case begins. It is a prerequisite and is not judged: the
// generators do that.
type history struct {
	vary.Amount
	needs string // an option, if any
	play  func(c *T, p *check.Conn, n int)
}

func earlier(most int, one, several string) vary.Amount {
	return vary.Amount{Name: "earlier " + several, Least: 1, Most: most, OneIn: 3, When: func(n int) string {
		return "the session has had " + vary.Times(n, one, several) + " before"
	}}
}

var histories = []history{
	{Amount: earlier(129, "a send", "sends"), play: func(c *T, p *check.Conn, n int) {
		for range n {
			c.Sends(p, "", nil)
		}
	}},
	{Amount: earlier(129, "a message", "messages"), play: func(c *T, p *check.Conn, n int) {
		s := c.SubscribeAs(p, "earlier", "auto")
		for i := range n {
			s.deliverEarlier(fmt.Sprint("earlier-", i))
		}
	}},
	{Amount: earlier(33, "an ack", "acks"), needs: ChoiceOfAck, play: func(c *T, p *check.Conn, n int) {
		s := c.SubscribeAs(p, "acked", "client")
		for i := range n {
			c.Do("ack", Fields{"message": s.deliverEarlier(fmt.Sprint("acked-", i)).Message})
			c.Takes(p, "", "the client acknowledges", "ACK")
		}
	}},
	{Amount: earlier(17, "another subscription", "open subscriptions"), play: func(c *T, p *check.Conn, n int) {
		for i := range n {
			c.SubscribeAs(p, fmt.Sprint("open-", i), "auto")
		}
	}},
	{Amount: earlier(17, "an unsubscribe", "unsubscribes"), play: func(c *T, p *check.Conn, n int) {
		for i := range n {
			id := fmt.Sprint("ended-", i)
			c.SubscribeAs(p, id, "auto")
			c.Do("unsubscribe", Fields{"id": id})
			c.Takes(p, "", "the client unsubscribes", "UNSUBSCRIBE")
		}
	}},
	{Amount: earlier(17, "a commit", "commits"), needs: traits.Transactions, play: transactions("commit")},
	{Amount: earlier(17, "an abort", "aborts"), needs: traits.Transactions, play: transactions("abort")},
}

var earlierBody = vary.Amount{Name: "size of an earlier body", Most: 64<<10 + 1, OneIn: 2, When: func(n int) string {
	if n == 0 {
		return "an earlier message has an empty body"
	}
	return "an earlier message has a body of " + vary.Times(n, "one byte", "bytes")
}}

func transactions(end string) func(*T, *check.Conn, int) {
	return func(c *T, p *check.Conn, n int) {
		for i := range n {
			name := fmt.Sprint(end, "-", i)
			c.Begins(p, name)
			c.Sends(p, "", Fields{"transaction": name})
			c.Do(end, Fields{"transaction": name})
			c.Takes(p, "", "the transaction ends", strings.ToUpper(end))
		}
	}
}

func (s *Subscription) deliverEarlier(body string) Event {
	s.Deliver(body)
	e := s.Client.Await("message")
	if e.Kind != "message" || e.Body != Shown(body) {
		s.Client.Blocked("prerequisite", "an earlier message is not shown: %s", e)
	}
	return e
}

// playHistory plays the chosen histories in a new session, and leaves nothing of them for the case to find.
func (c *T) playHistory(p *check.Conn) {
	before := c.Numbered
	for _, h := range histories {
		if h.needs != "" && !c.Has(h.needs) {
			continue
		}
		if n, chosen := h.Of(c.Context()); chosen {
			h.play(c, p, n)
		}
	}
	if n, chosen := earlierBody.Of(c.Context()); chosen {
		c.SubscribeAs(p, "sized", "auto").deliverEarlier(c.Repeated("x", n))
	}
	if c.Numbered == before {
		return
	}
	// Frames arrive in order, so any that the history has caused, such as an automatic ACK, is here once this one is.
	c.Sends(p, "", nil)
	p.Drain(wire.AnyFrame)
	// Some libraries report the receipts that they have asked for by themselves.
	for c.Next(glance).Kind == "receipt" {
	}
	c.Taken = nil
}
