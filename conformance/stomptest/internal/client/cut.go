package client

import (
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const noWhole = "without its NUL there is no frame: a part of one is shown to nobody"

// takesPart is the symptom of a client that takes the beginning of a frame for the frame. One parser reads them all.
func takesPart(command string) driver.Symptom {
	s := driver.Misbehaves(conformance.SymptomAccepted, "", "Accepts a frame that was cut off before its NUL")
	if command == "MESSAGE" || command == "RECEIPT" {
		s.Consequence = conformance.LosesData
	}
	return s.For("(" + command + ")")
}

func clientCutCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/cut/connected",
			Title:    "a connection that ends inside CONNECTED is no session",
			Laws:     []string{"STOMP-FRAME-001", driver.EndLaw},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				everyCut(c, 1, func(cut int, end func(*check.Conn)) (of int, going bool) {
					p, connect, o := c.Dial(driver.Fields{"wait": c.Timing().Reply / 2})
					c.NeedsOffer(connect)
					f := driver.ConnectedFrame(p, connect).Encode(p.Version)
					p.Raw(f[:cut])
					end(p)
					r, err := o.TryAfterEnd()
					if err == nil && r.Error == "" {
						c.Broken(conformance.Break{
							Law: "STOMP-FRAME-001", Reason: noWhole, Expected: fmt.Sprintf("no session of the first %d of %d octets of CONNECTED", cut, len(f)),
							Seen: "the library says that it is connected", Symptom: takesPart("CONNECTED").After(connectsAnyway, connectsOnClose),
						})
						return 0, true
					}
					return len(f), err == nil || r.Hangs
				})
				servesStill(c)
			}),
		},
		{
			ID:       "stomp/client/cut/connected-stalls",
			Title:    "a CONNECTED that never ends is no session",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				for i, cut := range []int{1, 2} {
					p, connect, o := c.Dial(driver.Fields{"wait": c.Timing().Quiet * 2})
					c.NeedsOffer(connect)
					f := driver.ConnectedFrame(p, connect).Encode(p.Version)
					p.Raw(f[:len(f)-cut])
					r, err := o.Try()
					c.Holds(err != nil || r.Error != "", takesPart("CONNECTED").After(connectsAnyway), "STOMP-FRAME-001", noWhole,
						fmt.Sprintf("no session of a CONNECTED that lacks its last %d octets", i+1), "the library says that it is connected")
					if err != nil && !r.Hangs {
						c.Note("instead of an error", "%v", err)
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/client/cut/message",
			Title:    "a connection that ends inside a MESSAGE without content-length",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Run:      driver.Run(func(c *driver.T) { cutMessages(c, shortFrame) }),
		},
		{
			ID:       "stomp/client/cut/counted-message",
			Title:    "a connection that ends inside a MESSAGE with content-length",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				cutMessages(c, func(s *driver.Subscription) string {
					return string(s.MessageFrame("counted\nbody").Encode(s.Conn.Version))
				})
			}),
		},
		{
			ID:       "stomp/client/cut/receipt",
			Title:    "a connection that ends inside a RECEIPT confirms nothing",
			Laws:     []string{"STOMP-FRAME-001", driver.EndLaw},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				everyCut(c, 3, func(cut int, end func(*check.Conn)) (of int, going bool) {
					p := c.Connect()
					w := sendsForReceipt(c, p, nil)
					f := w.receipt().Encode(p.Version)
					p.Raw(f[:cut])
					end(p)
					where := fmt.Sprintf("no receipt of the first %d of %d octets of RECEIPT", cut, len(f))
					if w.waits {
						r, err := w.o.TryAfterEnd()
						c.Holds(err != nil || r.Error != "", takesPart("RECEIPT").After(driver.ConfirmsEarly), "STOMP-FRAME-001", noWhole,
							where, "the library says that the frame is confirmed")
						return len(f), err == nil || r.Hangs
					}
					return len(f), showsNo(c, "receipt", where)
				})
				servesStill(c)
			}),
		},
		{
			ID:       "stomp/client/cut/error",
			Title:    "a connection that ends inside an ERROR",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				f := wire.NewFrame("ERROR", "message", "over").Carrying("it is over").Encode(c.Version())
				everyCut(c, 4, func(cut int, end func(*check.Conn)) (of int, going bool) {
					s := c.Listening()
					s.Conn.Raw(f[:cut])
					end(s.Conn)
					return len(f), showsNo(c, "error", fmt.Sprintf("no ERROR of the first %d of %d octets", cut, len(f)))
				})
				servesStill(c)
			}),
		},
	}
}

// everyCut tries places to cut, stride octets apart and the last octet always, over sessions of one process: a
// hang-up and a reset by turns. A slow client is tried at fewer. try tells how many octets there are, and whether
// the client can go on.
func everyCut(c *driver.T, stride int, try func(cut int, end func(*check.Conn)) (of int, going bool)) {
	began := time.Now()
	for n, cut := 0, 1; ; n++ {
		c.Step()
		end := (*check.Conn).HangUp
		if n%2 == 1 {
			end = (*check.Conn).Reset
		}
		of, going := try(cut, end)
		if !going {
			c.Note("cuts", "the client did not go on after the cut behind octet %d", cut)
			c.Stop()
		}
		if cut >= of-1 {
			return
		}
		if n == 0 {
			stride = max(stride, int(time.Duration(of)*time.Since(began)/(c.Deadline()/4)))
		}
		cut = min(cut+stride, of-1)
		if time.Since(began) > c.Deadline()/2 {
			c.Note("cuts", "tried up to octet %d in the time there was, and the last", cut)
			c.Step()
			if _, going := try(of-1, (*check.Conn).HangUp); !going {
				c.Stop()
			}
			return
		}
	}
}

// cutMessages cuts a MESSAGE at every other octet, and before the last one.
func cutMessages(c *driver.T, frame func(s *driver.Subscription) string) {
	everyCut(c, 2, func(cut int, end func(*check.Conn)) (of int, going bool) {
		s := c.Listening()
		f := fixed(frame)(s)
		s.Conn.RawString(f[:cut])
		end(s.Conn)
		return len(f), showsNo(c, "message", fmt.Sprintf("no message of the first %d of %d octets, %s", cut, len(f), wire.Quoted(f[max(0, cut-6):cut], 6)))
	})
	servesStill(c)
}

// showsNo takes what the library shows of a session that was cut, up to its end, and needs none of it to be of that
// kind. It tells whether the client can go on.
func showsNo(c *driver.T, kind, expected string) bool {
	for range 8 {
		e := c.Next(c.CloseWait())
		b := conformance.Break{Law: "STOMP-FRAME-001", Reason: noWhole, Expected: expected, Seen: e.String(), Symptom: takesPart(strings.ToUpper(kind))}
		if kind == "receipt" {
			b.Symptom = b.Symptom.After(driver.ConfirmsEarly)
		}
		switch {
		case e.Kind == kind && kind == "error":
			// It does no harm to tell a user what came of an ERROR.
			c.Tolerated(b)
			return true
		case e.Kind == kind:
			c.Stopped(b)
		case e.Kind == "lost":
			c.Note("cuts", "%s", e)
			return false
		case e.Kind == "closed" || e.Kind == "none":
			return true
		}
	}
	return true
}

// servesStill opens one more session in the same process.
func servesStill(c *driver.T) {
	c.Meets("a new session after one that ended inside a frame")
	p := c.Connect()
	s := c.Subscribe(p, "auto")
	s.Deliver("behind the cuts")
	c.DeliveredAs("STOMP-FRAME-001", "a new connection begins with a new stream: nothing is left of those that were cut", "behind the cuts")
}
