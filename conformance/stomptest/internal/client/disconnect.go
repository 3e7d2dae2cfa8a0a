package client

import (
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

var (
	leavesEarly  = driver.Misbehaves(conformance.SymptomCloses, "DISCONNECT", "Closes the connection without waiting for the RECEIPT of DISCONNECT")
	hangsLeaving = driver.Symptom{
		Kind: conformance.SymptomCrash, Subject: "DISCONNECT", Consequence: conformance.Crashes,
		Headline: "Hangs when the connection ends during DISCONNECT", Cause: "an end during DISCONNECT",
	}
)

const lastReceipt = "the RECEIPT of DISCONNECT"

func clientDisconnectCases() []conformance.Case {
	withReceipt := conformance.Needs{Options: []string{driver.DisconnectReceipts}}
	return []conformance.Case{
		{
			ID:       "stomp/client/disconnect/with-receipt",
			Title:    "a client that leaves sends DISCONNECT and asks for a receipt",
			Laws:     []string{"STOMP-DISCONNECT-001"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				_, f := leaves(c, p, "STOMP-DISCONNECT-001", 0)
				c.Holds(driver.HeaderNamed(f, "receipt"), monitor.LeavesUnasking,
					"STOMP-DISCONNECT-001", "a receipt tells that what was sent has arrived", "receipt", f.String())
				p.Send(wire.NewFrame("RECEIPT", "receipt-id", f.Get("receipt")))
			}),
		},
		{
			ID:       "stomp/client/disconnect/waits-for-the-receipt",
			Title:    "the connection stays open until the RECEIPT has come",
			Laws:     []string{"STOMP-DISCONNECT-001"},
			Versions: traits.Since11,
			Needs:    withReceipt,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				_, f := leavesWithReceipt(c, p)
				c.Step()
				if p.Ends(c.Timing().Quiet) {
					c.Broken(conformance.Break{
						Law: "STOMP-DISCONNECT-001", Reason: "a graceful client waits for the RECEIPT", Expected: "an open connection", Seen: "closed before the RECEIPT",
						Symptom: leavesEarly,
					})
				}
				c.Watched(c.Timing().Quiet)
				p.Confirm(f)
			}),
		},
		{
			ID:       "stomp/client/disconnect/closes-then",
			Title:    "the client closes the connection once the RECEIPT has come",
			Laws:     []string{"STOMP-DISCONNECT-001"},
			Versions: traits.Since11,
			Needs:    withReceipt,
			Run: driver.Run(func(c *driver.T) {
				c.Meets(lastReceipt)
				p := c.Connect()
				o, f := leavesWithReceipt(c, p)
				p.Confirm(f)
				c.Closes(p, driver.Misbehaves(conformance.SymptomStaysOpen, "DISCONNECT", "Leaves the connection open after the RECEIPT of DISCONNECT").After(c.Basics("")...),
					"STOMP-DISCONNECT-001", "a graceful client closes the connection after the RECEIPT")
				p.Close()
				succeeds(c, o, "STOMP-DISCONNECT-001", "with the RECEIPT and the end of the connection the client is done")
			}),
		},
		{
			ID:       "stomp/client/disconnect/everything-sent-before",
			Title:    "what was sent before DISCONNECT leaves before it",
			Laws:     []string{driver.SendCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				for _, body := range wire.NumberedBodies("n", 20) {
					c.Do("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets(body), "text": true})
				}
				c.Order("disconnect", nil).LeadsTo(p, "DISCONNECT")
				var got []string
				for _, f := range p.Drain(wire.Is("SEND")) {
					got = append(got, string(f.Body))
				}
				want := wire.NumberedBodies("n", 20)
				c.Condition = "for messages that are still queued at DISCONNECT"
				c.Matches(c.SentBodies(want, got), driver.SendCarries, "leaving in order loses nothing", strings.Join(want, " "), strings.Join(got, " "))
			}),
		},
		{
			ID:       "stomp/client/disconnect/no-frame-after",
			Title:    "no frame follows DISCONNECT while messages still arrive",
			Laws:     []string{"STOMP-DISCONNECT-002"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				ack := "auto"
				if c.Has(driver.ChoiceOfAck) {
					ack = "client"
				}
				sub := c.SubscribeAs(p, "s-1", ack)
				deliversAll(c, sub, 2)
				_, f := leaves(c, p, "", 0)
				for _, body := range wire.NumberedBodies("late", 3) {
					sub.Deliver(body)
				}
				c.Quiet(p, monitor.AfterDisconnect, "STOMP-DISCONNECT-002", "a client must send no frame after DISCONNECT", wire.AnyFrame)
				p.Confirm(f)
			}),
		},
		{
			ID:       "stomp/client/disconnect/no-frame-after-with-transaction",
			Title:    "no frame follows DISCONNECT while a transaction is open",
			Laws:     []string{"STOMP-DISCONNECT-002"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Transactions}},
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.Begins(p, "tx-1")
				c.Sends(p, "", driver.Fields{"transaction": "tx-1"})
				_, f := leaves(c, p, "", 0)
				c.Quiet(p, monitor.AfterDisconnect, "STOMP-DISCONNECT-002", "a client must send no frame after DISCONNECT: what is open ends with it", wire.AnyFrame)
				p.Confirm(f)
			}),
		},
		{
			ID:       "stomp/client/disconnect/no-frame-after-the-receipt",
			Title:    "no frame follows the RECEIPT of a DISCONNECT",
			Laws:     []string{"STOMP-DISCONNECT-002"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.SubscribeAs(p, "s-1", "auto")
				_, f := leaves(c, p, "", 0)
				p.Confirm(f)
				c.Quiet(p, monitor.AfterDisconnect, "STOMP-DISCONNECT-002", "a client must send no frame after DISCONNECT", wire.AnyFrame)
			}),
		},
		{
			ID:       "stomp/client/ambiguity/send-after-disconnect",
			Title:    "a user who sends while the RECEIPT of the DISCONNECT is awaited",
			Laws:     []string{"STOMP-DISCONNECT-005"},
			Versions: traits.Since11,
			Needs:    withReceipt,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				o, _ := leaves(c, p, "", c.Timing().Quiet)
				if r, err := o.Try(); err != nil && !r.Hangs {
					c.Unsupported("the library lets its user do nothing meanwhile: %v", err)
				}
				seen := "refused"
				c.Unmonitored(p)
				if r, err := c.Order("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets("x"), "text": true}).Try(); err != nil || r.Error == "" {
					seen = "not refused, and not sent"
				}
				if p.Watch(wire.Is("SEND"), c.Timing().Quiet) != nil {
					// The user did what the protocol forbids; that the library lets them is not forbidden to it.
					seen = "sent"
				}
				c.Chose("STOMP-DISCONNECT-005", "a library may refuse what its user must not do", seen)
			}),
		},
		{
			ID:       "stomp/client/disconnect/messages-before-the-receipt",
			Title:    "messages and a heart-beat before the RECEIPT do no harm",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    withReceipt,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("messages that arrive before the RECEIPT of DISCONNECT")
				c.Suspect(driver.Symptom{Cause: driver.Reading(lastReceipt)})
				p := c.Connect()
				sub := c.SubscribeAs(p, "s-1", "auto")
				o, f := leavesWithReceipt(c, p)
				for _, body := range wire.NumberedBodies("late", 5) {
					sub.Deliver(body)
				}
				p.RawString("\n")
				p.Confirm(f)
				partsWithClient(p)
				succeeds(c, o, receiptLaw, "a broker may send until it has read DISCONNECT; its RECEIPT confirms it")
			}),
		},
		{
			ID:       "stomp/client/disconnect/other-receipt-before",
			Title:    "the RECEIPT of an earlier frame is not that of DISCONNECT",
			Laws:     []string{receiptLaw},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.DisconnectReceipts, traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				c.Meets("another RECEIPT before that of DISCONNECT")
				c.Suspect(driver.Symptom{Cause: driver.Reading(lastReceipt)})
				p := c.Connect()
				w := sendsForReceipt(c, p, nil)
				if w.waits {
					c.Unsupported("the library waits for each RECEIPT before it does anything else")
				}
				o, f := leavesWithReceipt(c, p)
				p.Send(w.receipt())
				c.Step()
				if p.Ends(c.Timing().Quiet) {
					c.Broken(conformance.Break{
						Law: receiptLaw, Reason: "a RECEIPT confirms the frame that it names", Expected: "an open connection", Seen: "closed after the RECEIPT of another frame",
						Symptom: driver.Misbehaves(conformance.SymptomCloses, "DISCONNECT", "Takes the RECEIPT of an earlier frame for that of DISCONNECT").After(leavesEarly, confirmsAnother),
					})
				}
				p.Confirm(f)
				partsWithClient(p)
				succeeds(c, o, receiptLaw, "the RECEIPT confirms DISCONNECT")
			}),
		},
		{
			ID:       "stomp/client/disconnect/closed-with-the-receipt",
			Title:    "a broker that closes right behind the RECEIPT",
			Laws:     []string{driver.EndLaw},
			Versions: traits.AllVersions,
			Needs:    withReceipt,
			Run: leavesWhen(func(p *check.Conn, f *wire.Frame) {
				p.Confirm(f)
				p.Close()
			}),
		},
		{
			ID:       "stomp/client/disconnect/closed-without-the-receipt",
			Title:    "a broker that closes when it has read DISCONNECT, without a RECEIPT",
			Laws:     []string{driver.EndLaw},
			Versions: traits.AllVersions,
			Needs:    withReceipt,
			Run:      leavesWhen(func(p *check.Conn, _ *wire.Frame) { p.HangUp() }),
		},
		{
			ID:       "stomp/client/disconnect/reset",
			Title:    "a broker that resets the connection when it has read DISCONNECT",
			Laws:     []string{driver.EndLaw},
			Versions: traits.AllVersions,
			Run:      leavesWhen(func(p *check.Conn, _ *wire.Frame) { p.Reset() }),
		},
		{
			ID:       "stomp/client/disconnect/error-instead-of-the-receipt",
			Title:    "a broker that answers DISCONNECT with ERROR and closes",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Needs:    withReceipt,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				o, _ := leavesWithReceipt(c, p)
				p.Send(wire.NewFrame("ERROR", "message", "cannot leave").Carrying("no"))
				p.Close()
				r, err := o.Try()
				if r.Error != "" && !r.Hangs {
					c.Note("disconnect fails", "%s", r.Error)
					return
				}
				seen := c.Await("error")
				c.Step()
				if seen.Kind != "error" && seen.Kind != "closed" || err != nil {
					told := seen.String()
					if err != nil {
						told += ", and " + err.Error()
					}
					c.Broken(conformance.Break{
						Law: "STOMP-ERROR-012", Reason: "an ERROR is not swallowed", Expected: "a failure, the ERROR or the end", Timed: true,
						Seen:    told,
						Symptom: driver.Misbehaves(conformance.SymptomMissing, "ERROR", "Does not tell the user of an ERROR that answers DISCONNECT").After(swallowsError, leavesEarly, hangsLeaving),
					})
				}
			}),
		},
		{
			ID:       "stomp/client/disconnect/and-again",
			Title:    "a client that has left opens another session",
			Laws:     []string{"STOMP-CONNECT-018"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				o := c.Order("disconnect", nil)
				o.LeadsTo(p, "DISCONNECT")
				partsWithClient(p)
				if _, err := o.Try(); err != nil {
					c.Blocked("prerequisite", "%v", err)
				}
				c.Meets("a second session after DISCONNECT")
				p, f, o := c.Dial(nil)
				p.Receipts = true
				p.Send(driver.ConnectedFrame(p, f))
				succeeds(c, o, "STOMP-CONNECT-018", "each connection has a session of its own")
				worksFromTheStart(c, p, "STOMP-CONNECT-018", "a session after another one works")
			}),
		},
	}
}

// leaves orders the end of the session and takes DISCONNECT in, whose receipt the broker withholds; those of frames
// before it, it gives. One that does not come breaks law, or blocks when law is empty. Zero for the wait means the
// reply deadline.
func leaves(c *driver.T, p *check.Conn, law string, wait time.Duration) (*driver.Order, *wire.Frame) {
	p.Drain(wire.AnyFrame)
	p.Receipts = false
	more := driver.Fields{}
	if wait > 0 {
		more["wait"] = wait
	}
	o := c.Order("disconnect", more)
	before := 0
	f := c.TakesSuch(p, law, "a client that leaves says so", "DISCONNECT", func(f *wire.Frame) bool {
		if f.Command == "DISCONNECT" {
			return true
		}
		before++
		p.Confirm(f)
		return false
	})
	p.Inbox = p.Inbox[before:]
	return o, f
}

// partsWithClient closes the connection as soon as the client has, or after the reply deadline: a client may wait for
// both directions to be closed before it is done.
func partsWithClient(p *check.Conn) {
	p.Ends(p.T.Timing().Reply)
	p.Close()
}

// leavesWithReceipt is leaves for a library whose DISCONNECT asks for a receipt.
func leavesWithReceipt(c *driver.T, p *check.Conn) (*driver.Order, *wire.Frame) {
	o, f := leaves(c, p, "", 0)
	if !driver.HeaderNamed(f, "receipt") {
		c.Unsupported("the library asks for no receipt on DISCONNECT")
	}
	return o, f
}

// leavesWhen is a case in which the broker ends the connection in its own way once it has read DISCONNECT. The
// client comes to an end, successful or not, and does not hang.
func leavesWhen(end func(*check.Conn, *wire.Frame)) driver.CaseFunc {
	return driver.Run(func(c *driver.T) {
		p := c.Connect()
		o, f := leaves(c, p, "", 0)
		end(p, f)
		c.Step()
		r, err := o.Try()
		switch {
		case err != nil:
			s := hangsLeaving
			if e := driver.Failure(err); e.Kind == "lost" && !e.Hangs {
				s.Headline = "Crashes when the connection ends during DISCONNECT"
			}
			c.Broken(conformance.Break{
				Law: driver.EndLaw, Reason: "the last frame may be lost, and a client must not hang for it",
				Expected: "the client has left", Seen: err.Error(), Timed: true, Symptom: s,
			})
		case r.Error != "":
			c.Note("leaving fails", "%s", r.Error)
		}
	})
}
