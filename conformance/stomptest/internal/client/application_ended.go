package client

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// An endedSession is one whose application goes on giving orders after the broker has ended the connection. No application can avoid
// that. Each call may fail, and none may crash.
type endedSession struct {
	Unread int      `json:"unread,omitempty"` // messages that the application has not taken by then
	End    string   `json:"end,omitempty"`    // "reset" or "error"; empty: a close
	Calls  []string `json:"calls,omitempty"`
}

const mostUnread = 257

// lateCalls end with the one after which a testee takes no other.
var lateCalls = []string{"unsubscribe", "send", "subscribe", "ack", "nack", "begin", "commit", "abort", "disconnect"}

// unreadCounts are the usual sizes of a buffer, with a session between them that has read everything.
var unreadCounts = []int{16, 0, 1, 64, 32, 0, 10, 100, 8, 0, 20, 128, 256}

type endedDrawnKey struct{}

// drawEnded goes through the counts in order, since a session takes too long to leave them to chance. The first pass begins each
// session with the call that is about the unread messages. Later ones have any order, and sometimes one message more.
func drawEnded(c *driver.T, r *rand.Rand) endedSession {
	n := int(casecontext.Shared[atomic.Int64](c.Context(), endedDrawnKey{}).Add(1) - 1)
	s := endedSession{End: generate.OneOf(r, "", "", "reset", "error")}
	if c.Has(driver.LeavesUnread) {
		s.Unread = unreadCounts[n%len(unreadCounts)]
	}
	switch {
	case s.Unread == 0:
	case n < len(unreadCounts):
		s.End, s.Calls = "", []string{"unsubscribe"}
	default:
		s.Unread += r.IntN(2)
	}
	for _, i := range r.Perm(len(lateCalls) - 1) {
		s.Calls = append(s.Calls, slices.Repeat(lateCalls[i:i+1], 1+r.IntN(2))...)
	}
	if r.IntN(4) == 0 && n >= len(unreadCounts) {
		s.Calls = nil
	}
	s.Calls = append(s.Calls, "disconnect")
	return s
}

func (s endedSession) features() []string {
	return append([]string{fmt.Sprint(s.Unread, " unread"), "ends by " + s.End}, s.Calls...)
}

func (s endedSession) play(c *driver.T) {
	if s.Unread < 0 || s.Unread > mostUnread || slices.ContainsFunc(s.Calls, func(call string) bool { return !slices.Contains(lateCalls, call) }) {
		c.Inconclusive("the steps of the replay are invalid: allowed are up to %d unread messages, and the calls %v", mostUnread, lateCalls)
	}
	if s.Unread > 0 && !c.Has(driver.LeavesUnread) {
		c.Unsupported("the testee cannot leave messages unread")
	}
	orders := s.open(c)
	// A call may wait for the application to read, or for a time limit of the library that the testee has not set.
	mayWait, latest := s.Unread > 0 || !c.Limited, "receive"
	for _, call := range s.Calls {
		order, possible := orders[call]
		if !possible {
			continue
		}
		if latest = call; mayWait {
			order["wait"] = c.Timing().Quiet
		}
		r, err := c.Order(call, order).Try()
		s.judge(c, call, r, err, mayWait)
		if r.Hangs || call == "disconnect" {
			break
		}
		// A testee may forget what it has ended, and a crash at the next use would then be its own.
		switch call {
		case "unsubscribe":
			delete(orders, call)
		case "commit", "abort":
			delete(orders, "commit")
			delete(orders, "abort")
		}
	}
	// Reading releases a call that waits for room.
	for range s.Unread + 3 {
		r, err := c.Order("receive", driver.Fields{"wait": c.Timing().Quiet / 10}).Try()
		if s.judge(c, latest, r, err, true); r.Event == "none" || r.Error != "" {
			break
		}
	}
}

// open plays the session up to the end of its connection, and returns the orders that are valid for all that the application knows.
func (s endedSession) open(c *driver.T) map[string]driver.Fields {
	connect := driver.Fields{}
	if s.Unread == 0 {
		connect["timeout"] = (c.Timing().Reply / 2).Milliseconds()
	}
	p := c.ConnectWith(connect)
	orders := map[string]driver.Fields{
		"send":        {"destination": "/queue/a", "body": driver.Octets("late"), "text": true},
		"subscribe":   {"id": "late", "destination": "/queue/late", "ack": "auto"},
		"unsubscribe": {"id": "open"},
		"disconnect":  {},
	}
	calls := func(a, b string) bool { return slices.Contains(s.Calls, a) || slices.Contains(s.Calls, b) }
	if c.Has(driver.ChoiceOfAck) && calls("ack", "nack") {
		c.SubscribeAs(p, "acking", "client").Deliver("to settle")
		e := c.Await("message")
		if e.Kind != "message" {
			c.Blocked("prerequisite", "a plain message is not delivered: %s", e)
		}
		orders["ack"] = driver.Fields{"message": e.Message}
		if c.Has(traits.Nack) && p.Version != "1.0" {
			orders["nack"] = orders["ack"]
		}
	}
	if c.Has(traits.Transactions) {
		orders["begin"] = driver.Fields{"transaction": "late"}
		if calls("commit", "abort") {
			c.Begins(p, "open")
			orders["commit"], orders["abort"] = driver.Fields{"transaction": "open"}, driver.Fields{"transaction": "open"}
		}
	}
	sub := &driver.Subscription{Client: c, Conn: p, Destination: "/queue/open", Ack: "auto"}
	c.Do("subscribe", driver.Fields{"id": "open", "destination": sub.Destination, "ack": sub.Ack, "unread": s.Unread > 0})
	sub.ID = c.Takes(p, "", "the client subscribes", "SUBSCRIBE").Get("id")
	for _, body := range wire.NumberedBodies("unread", s.Unread) {
		sub.Deliver(body)
	}
	moment := c.Timing().Quiet / 10 // no report says when the library has read the messages, or the end
	switch s.End {
	case "reset":
		time.Sleep(moment)
		p.Reset()
	case "error":
		p.Send(wire.NewFrame("ERROR", "message", "shutting down"))
		p.Close()
	default:
		p.HangUp()
	}
	time.Sleep(moment)
	return orders
}

// judge ends the case unless the testee has reported on an order. call is the latest one into the library.
func (s endedSession) judge(c *driver.T, call string, r driver.Report, err error, mayWait bool) {
	c.Step()
	b := conformance.Break{
		Law: driver.EndLaw, Expected: call + " returns, with or without an error", Seen: r.Error,
		Symptom: driver.Symptom{Kind: conformance.SymptomCrash, Subject: "a call after the end", Consequence: conformance.Crashes},
	}
	if err != nil {
		b.Seen = err.Error()
	}
	when := "in " + call + " after the connection has ended"
	if s.Unread > 0 {
		when += " with messages unread"
	}
	switch hangs := driver.Hangs(err); {
	case r.Panics || err != nil && !hangs:
		b.Reason, b.Symptom.Headline, b.Symptom.Cause = "no call crashes after the connection has ended", "Crashes "+when, "crashes after the end"
	case hangs && !mayWait && !c.Process.Unused():
		c.Unsupported("%s does not return while the library waits for the answer to a connection of its own", call)
	case hangs && !mayWait:
		b.Reason, b.Symptom.Headline, b.Symptom.Cause = "no call hangs after the connection has ended", "Hangs "+when, "hangs after the end"
		b.Timed = true
	case err != nil && !r.Hangs:
		c.Unsupported("%s does not return, which may be for a time limit of the library or until its messages are read", call)
	default:
		return
	}
	c.Stopped(b)
}
