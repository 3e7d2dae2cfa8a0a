package client

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const receiptLaw = "STOMP-RECEIPT-007"

const unordered = "RECEIPT frames that arrive in another order than it asked for them"

var confirmsAnother = driver.LosesData(conformance.SymptomAccepted, "receipt-id", "Takes a RECEIPT with another receipt-id as the confirmation of its frame").
	After(driver.ConfirmsEarly)

func clientReceiptCases() []conformance.Case {
	needs := conformance.Needs{Options: []string{traits.Receipts}}
	return []conformance.Case{
		{
			ID:       "stomp/client/receipt/is-told",
			Title:    "the RECEIPT of a SEND is told to the user",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run:      confirms(receiptLaw, func(p *check.Conn, w *waiting) { p.Send(w.receipt()) }),
		},
		{
			ID:       "stomp/client/receipt/with-more-headers",
			Title:    "a RECEIPT with headers that the client does not know confirms as well",
			Laws:     []string{receiptLaw},
			Versions: traits.Since11,
			Needs:    needs,
			Run: confirms(receiptLaw, func(p *check.Conn, w *waiting) {
				p.Send(wire.NewFrame("RECEIPT", "x-server", "1", "receipt-id", w.id, "x-empty", "", "message-id", "m-9", "date", `Mon\: 1`))
			}),
		},
		{
			ID:       "stomp/client/receipt/with-content-length",
			Title:    "a RECEIPT with content-length:0 confirms as well",
			Laws:     []string{receiptLaw},
			Versions: traits.Only12,
			Needs:    needs,
			Run: confirms(receiptLaw, func(p *check.Conn, w *waiting) {
				w.c.Meets("a RECEIPT with content-length:0")
				p.Send(w.receipt().With("content-length", "0"))
			}),
		},
		{
			ID:       "stomp/client/receipt/repeated-header",
			Title:    "of two receipt-id headers the first holds",
			Laws:     []string{receiptLaw, "STOMP-HDR-009"},
			Versions: traits.Since11,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				w := sendsForReceipt(c, p, nil)
				p.Send(w.receipt().With("receipt-id", "another"))
				if told, seen := w.isTold(); !told {
					c.Broken(conformance.Break{
						Law: "STOMP-HDR-009", Reason: "of repeated headers the first holds", Expected: "RECEIPT " + w.id + " is told", Seen: seen,
						Symptom: c.Unread(w.instead),
					})
				}
			}),
		},
		{
			ID:       "stomp/client/receipt/in-pieces",
			Title:    "a RECEIPT that comes octet by octet confirms as well",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: confirms("STOMP-FRAME-012", func(p *check.Conn, w *waiting) {
				for _, b := range w.receipt().Encode(p.Version) {
					p.Raw([]byte{b})
				}
			}),
		},
		{
			ID:       "stomp/client/receipt/behind-line-ends",
			Title:    "a RECEIPT behind EOLs confirms as well",
			Laws:     []string{"STOMP-FRAME-010"},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: confirms("STOMP-FRAME-010", func(p *check.Conn, w *waiting) {
				p.RawString("\n\n\n")
				p.Send(w.receipt())
			}),
		},
		{
			ID:       "stomp/client/receipt/not-before-it-comes",
			Title:    "a frame is not told to be confirmed before its RECEIPT",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				w := sendsForReceipt(c, p, nil)
				w.untold(driver.ConfirmsEarly, "without a RECEIPT nothing is confirmed")
				p.Send(w.receipt())
				w.told("the RECEIPT confirms its frame")
			}),
		},
		{
			ID:       "stomp/client/receipt/of-another-frame",
			Title:    "a RECEIPT for another id confirms nothing",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				w := sendsForReceipt(c, p, nil)
				p.Send(wire.NewFrame("RECEIPT", "receipt-id", w.id+"-not"))
				if w.untold(confirmsAnother, "a RECEIPT confirms the frame that it names, and no other") {
					return
				}
				c.Meets("a RECEIPT that follows one with an unknown receipt-id")
				p.Send(w.receipt())
				w.told("the RECEIPT confirms its frame")
			}),
		},
		{
			ID:       "stomp/client/receipt/any-order",
			Title:    "three RECEIPTs that come in another order are told under their ids",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				c.Meets(unordered)
				p := c.Connect()
				w := threeWaiting(c, p)
				for _, i := range []int{2, 0, 1} {
					p.Send(w[i].receipt())
					w[i].told("receipts are told in whatever order they come")
				}
			}),
		},
		{
			ID:       "stomp/client/receipt/in-one-packet",
			Title:    "three RECEIPTs and a MESSAGE in one packet are all told",
			Laws:     []string{receiptLaw, "STOMP-SUBSCRIBE-016"},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				sub := c.Subscribe(p, "auto")
				w := threeWaiting(c, p)
				c.Suspect(driver.Symptom{Cause: driver.Reading(unordered)})
				p.SendAll(w[1].receipt(), sub.MessageFrame("between"), w[0].receipt(), w[2].receipt())
				tells(c, []string{w[0].id, w[1].id, w[2].id}, []string{"between"})
			}),
		},
		{
			ID:       "stomp/client/receipt/ids-differ",
			Title:    "receipts that are waited for have different ids",
			Laws:     []string{"STOMP-RECEIPT-003"},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				w := threeWaiting(c, c.Connect())
				ids := fmt.Sprintf("%q %q %q", w[0].id, w[1].id, w[2].id)
				s := driver.Misbehaves(conformance.SymptomDuplicate, "receipt", "Gives two pending receipts the same id")
				c.Holds(w[0].id != w[1].id && w[1].id != w[2].id && w[0].id != w[2].id, s, "STOMP-RECEIPT-003",
					"else a RECEIPT does not say what it confirms", "three ids", ids)
			}),
		},
		{
			ID:       "stomp/client/receipt/message-before-it",
			Title:    "a MESSAGE between a frame and its RECEIPT is shown, and the RECEIPT told",
			Laws:     []string{receiptLaw, "STOMP-SUBSCRIBE-016"},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE that arrives while it waits for a RECEIPT")
				p := c.Connect()
				sub := c.Subscribe(p, "auto")
				w := sendsForReceipt(c, p, nil)
				sub.Deliver("between-1")
				sub.Deliver("between-2")
				p.Send(w.receipt())
				bodies := []string{"between-1", "between-2"}
				if !w.waits {
					tells(c, []string{w.id}, bodies)
					return
				}
				w.told("messages may come before a RECEIPT")
				tells(c, nil, slices.DeleteFunc(bodies, func(body string) bool { return slices.Contains(w.passed, body) }))
			}),
		},
		{
			ID:       "stomp/client/receipt/one-after-the-other",
			Title:    "four frames in turn are confirmed in turn",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				for i := range 4 {
					if i > 0 {
						c.Meets("a RECEIPT that is not the first of its session")
					}
					w := sendsForReceipt(c, p, driver.Fields{"body": driver.Octets(fmt.Sprintf("n-%d", i))})
					p.Send(w.receipt())
					w.told("each RECEIPT confirms its frame")
				}
			}),
		},
		{
			ID:       "stomp/client/receipt/of-subscribe",
			Title:    "the RECEIPT of a SUBSCRIBE is told",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    needs,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("the RECEIPT of a SUBSCRIBE")
				p := c.Connect()
				w := awaitsReceipt(c, p, "subscribe", "SUBSCRIBE", driver.Fields{"id": "s-1", "destination": "/queue/a", "ack": "auto"})
				p.Send(w.receipt())
				w.told("any frame but CONNECT may be confirmed")
			}),
		},
		{
			ID:       "stomp/client/receipt/of-unsubscribe",
			Title:    "the RECEIPT of an UNSUBSCRIBE is told",
			Laws:     []string{receiptLaw},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.UnsubscribeReceipts}},
			Run: driver.Run(func(c *driver.T) {
				c.Meets("the RECEIPT of an UNSUBSCRIBE")
				p := c.Connect()
				c.SubscribeAs(p, "s-1", "auto")
				w := awaitsReceipt(c, p, "unsubscribe", "UNSUBSCRIBE", driver.Fields{"id": "s-1"})
				p.Send(w.receipt())
				w.told("any frame but CONNECT may be confirmed")
			}),
		},
		{
			ID:       "stomp/client/receipt/id-with-escapes",
			Title:    "an id with a colon and a backslash is written, read and told as it is",
			Laws:     append([]string{receiptLaw}, driver.EncodingLaws...),
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts, driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				const id = `r:1\c2`
				p := c.Connect()
				p.Receipts = false
				f := c.Sends(p, "", driver.Fields{"headers": map[string]string{"receipt": id}})
				if got, ok := driver.HeaderAsWritten(f, "receipt", c.Version()); !ok || !strings.HasPrefix(got, "r") || !strings.HasSuffix(got, "c2") {
					c.Unsupported("the library does not let its user choose the id: receipt %q", got)
				}
				c.Writes(f, driver.EncodingLaw(c.Version()), "receipt", id)
				p.Send(wire.NewFrame("RECEIPT", "receipt-id", id))
				switch e := c.Await("receipt"); e.Kind {
				case "receipt":
					s := c.ShownHeader("receipt-id", id, driver.Event{Headers: map[string]string{"receipt-id": e.ID}})
					c.Matches(s, receiptLaw, "the id is told decoded", id, e.ID)
				default:
					c.Unsupported("the library does not tell of a RECEIPT under an id of the user's: %s", e)
				}
			}),
		},
	}
}

// A waiting is a frame of the client that waits for its RECEIPT.
type waiting struct {
	c     *driver.T
	o     *driver.Order
	frame *wire.Frame
	id    string
	waits bool // the library waits by itself, and reports when it has the RECEIPT
	// passed are the bodies of messages that were shown before the RECEIPT was.
	passed  []string
	instead driver.Event // what the user got in place of the RECEIPT
}

// sendsForReceipt orders a SEND with a receipt, which the broker withholds.
func sendsForReceipt(c *driver.T, p *check.Conn, f driver.Fields) *waiting {
	all := driver.Fields{"destination": "/queue/a", "body": driver.Octets("x"), "text": true}
	maps.Copy(all, f)
	return awaitsReceipt(c, p, "send", "SEND", all)
}

// awaitsReceipt orders something with a receipt, which the broker withholds.
func awaitsReceipt(c *driver.T, p *check.Conn, do, command string, f driver.Fields) *waiting {
	p.Receipts = false
	f["receipt"] = true
	w := &waiting{c: c, o: c.Order(do, f)}
	w.frame = w.o.LeadsTo(p, command)
	var asked bool
	w.id, asked = w.frame.Lookup("receipt")
	if !asked {
		c.Unsupported("the library asks for no receipt on %s", command)
	}
	w.waits = !w.o.Reports(c.Timing().Quiet)
	if !w.waits {
		w.o.Done()
	}
	return w
}

// threeWaiting orders three SENDs with receipts, all withheld.
func threeWaiting(c *driver.T, p *check.Conn) [3]*waiting {
	var w [3]*waiting
	for i := range w {
		w[i] = sendsForReceipt(c, p, driver.Fields{"body": driver.Octets(fmt.Sprintf("n-%d", i))})
		if w[i].waits {
			c.Unsupported("the library waits for each RECEIPT before it does anything else")
		}
	}
	return w
}

func (w *waiting) receipt() *wire.Frame { return wire.NewFrame("RECEIPT", "receipt-id", w.id) }

// isTold waits until the user knows of the RECEIPT: by the end of the call that waits for it, or else by being shown
// it, as by a library that gives up at another frame and leaves the rest to its user.
func (w *waiting) isTold() (told bool, seen string) {
	w.c.Step()
	if w.waits {
		r, err := w.o.Try()
		if err != nil {
			w.instead = driver.Failure(err)
			return false, err.Error()
		}
		if r.Error == "" {
			return true, ""
		}
		seen = "the library fails: " + r.Error + ", then shows "
	}
	for {
		e := w.c.Next(w.c.Timing().Reply)
		w.instead = e
		if seen != "" && e.Kind == "none" {
			w.instead = driver.Failure(nil)
		}
		switch e.Kind {
		case "receipt":
			return e.ID == w.id, seen + e.String()
		case "message":
			w.passed = append(w.passed, e.Body)
		default:
			return false, seen + e.String()
		}
	}
}

// told needs the user to know of the RECEIPT that was given.
func (w *waiting) told(reason string) { w.toldUnder(receiptLaw, reason) }

func (w *waiting) toldUnder(law, reason string) {
	if told, seen := w.isTold(); !told {
		w.c.Stopped(conformance.Break{
			Law: law, Reason: reason, Expected: "RECEIPT " + w.id + " is told", Seen: seen,
			Timed: w.instead.Hangs || strings.HasSuffix(seen, "nothing") || strings.Contains(seen, "in time"), Symptom: w.c.Unread(w.instead),
		})
	}
}

// untold needs the user not to be told of it within the quiet window. Over is true when the session has ended, as it
// may where a RECEIPT came that nobody has asked for.
func (w *waiting) untold(s driver.Symptom, reason string) (over bool) {
	return w.untoldUnder(receiptLaw, s, reason)
}

func (w *waiting) untoldUnder(law string, s driver.Symptom, reason string) (over bool) {
	c := w.c
	c.Step()
	if w.waits {
		if !w.o.Reports(c.Timing().Quiet) {
			return false
		}
		r, err := w.o.Try()
		c.Holds(err != nil || r.Error != "", s, law, reason, "no confirmation", "the library says that its frame is confirmed")
		return true
	}
	for {
		switch e := c.Next(c.Timing().Quiet); {
		case e.Kind == "receipt" && e.ID == w.id:
			c.Stopped(conformance.Break{Law: law, Reason: reason, Expected: "no confirmation of " + w.id, Seen: e.String(), Symptom: s})
		case e.Kind == "closed" || e.Kind == "lost":
			c.Note("instead of a confirmation", "%s", e)
			return true
		case e.Kind == "none":
			return false
		}
	}
}

// confirms is a case that gives the receipt of a SEND in some way.
func confirms(law string, give func(*check.Conn, *waiting)) driver.CaseFunc {
	return driver.Run(func(c *driver.T) {
		p := c.Connect()
		w := sendsForReceipt(c, p, nil)
		give(p, w)
		w.toldUnder(law, "the RECEIPT confirms its frame")
	})
}

// tells needs these receipts and messages to be told, in any order.
func tells(c *driver.T, receipts, bodies []string) {
	c.Step()
	for len(receipts)+len(bodies) > 0 {
		e := c.Next(c.Timing().Reply)
		switch e.Kind {
		case "receipt":
			receipts = slices.DeleteFunc(receipts, func(id string) bool { return id == e.ID })
		case "message":
			bodies = slices.DeleteFunc(bodies, func(body string) bool { return body == e.Body })
		default:
			law := receiptLaw
			if len(receipts) == 0 {
				law = "STOMP-SUBSCRIBE-016"
			}
			c.Stopped(conformance.Break{
				Law: law, Reason: "neither a RECEIPT nor a MESSAGE hides the other", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs,
				Expected: strings.TrimSpace("receipts " + strings.Join(receipts, " ") + " messages " + strings.Join(bodies, " ")), Symptom: c.Unread(e),
			})
		}
	}
}
