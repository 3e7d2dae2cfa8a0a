package limits

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

const (
	kiB = 1 << 10
	miB = 1 << 20
)

// Quantities returns what is measured of a client. The id of a quantity that a profile can state is its key there.
func Quantities() []limit.Quantity {
	const bytes, messages = result.UnitBytes, result.UnitMessages
	quantity := func(id framelimits.Name, title, unit string, measure func(*meter)) limit.Quantity {
		return limit.Quantity{ID: string(id), Title: title, Unit: unit, Needs: needs[id], Measure: func(_ context.Context, m *limit.Meter) {
			measure(&meter{Meter: m, own: driver.Of(m.T)})
		}}
	}
	return []limit.Quantity{
		quantity(framelimits.Line, "Received line", bytes, received(framelimits.Line, "", limit.Range{Least: 32, From: kiB, Ceiling: 256 * kiB})),
		quantity("unfinished-line", "Received line that never ends", bytes, (*meter).unfinishedLine),
		quantity(framelimits.Headers, "Received headers", "headers", received(framelimits.Headers, "", limit.Range{Least: 4, From: 64, Ceiling: 2048})),
		quantity(framelimits.Body, "Received body", bytes, received(framelimits.Body, "", bodies)),
		quantity("uncounted-body", "Received body without content-length", bytes, received(framelimits.Body, framelimits.Uncounted, bodies)),
		quantity(framelimits.SendLine, "Sent line", bytes, sent(framelimits.SendLine, "", limit.Range{Least: 32, From: kiB, Ceiling: 256 * kiB})),
		quantity(framelimits.SendHeaders, "Sent headers", "headers", sent(framelimits.SendHeaders, "", limit.Range{Least: 8, From: 64, Ceiling: 2048})),
		quantity(framelimits.SendBody, "Sent body", bytes, sent(framelimits.SendBody, "", bodies)),
		quantity("send-text", "Sent body, given as text", bytes, sent(framelimits.SendBody, asText, bodies)),
		quantity(framelimits.Subscriptions, "Subscriptions", "subscriptions", held(framelimits.Subscriptions)),
		quantity(framelimits.Transactions, "Open transactions", "transactions", held(framelimits.Transactions)),
		quantity(framelimits.Receipts, "Receipts that are owed", "receipts", held(framelimits.Receipts)),
		quantity(framelimits.Unacknowledged, "Unacknowledged messages", messages, held(framelimits.Unacknowledged)),
		quantity(framelimits.Queue, "Messages that nobody reads", messages, (*meter).queue),
		quantity(framelimits.WriteBuffer, "Writes that the broker does not read", bytes, (*meter).writeBuffer),
	}
}

var bodies = limit.Range{Least: 1, From: 64 * kiB, Ceiling: 4 * miB}

// The ceilings of what has no range.
const (
	mostSlots   = 1500
	mostUnread  = 4096
	mostInBytes = 32 * miB
)

// A meter plays the trials of one quantity.
type meter struct {
	*limit.Meter
	own   *driver.T // the case's process; nil once that cannot open another session
	kept  *session  // serves the trials of sizes for as long as they work
	begun bool
}

// play runs a trial in a new session, or in the kept one. prepare is called for a new one.
func (m *meter) play(what string, prepare func(*session), trial func(*session) limit.Outcome) (o limit.Outcome) {
	if m.kept == nil && m.begun && m.own != nil && (m.own.Process.Ended() != "" || !m.own.StartsAgain()) {
		m.own = nil
	}
	m.begun = true
	if m.own == nil {
		return m.playApart(what, prepare, trial)
	}
	if m.kept == nil {
		m.kept = open(m.own)
		prepare(m.kept)
		m.Sample()
	}
	m.own.Rewind()
	m.own.Event("", what)
	o = trial(m.kept)
	m.Sample()
	if o.Beyond != "" {
		m.kept = nil
	}
	return o
}

func (m *meter) playApart(what string, prepare func(*session), trial func(*session) limit.Outcome) (o limit.Outcome) {
	played := false
	res := m.T.Try(driver.Run(func(c *driver.T) {
		s := open(c)
		prepare(s)
		c.Event("", what)
		o, played = trial(s), true
	}))
	m.T.Adopt(res)
	if !played {
		m.T.OutOfTime("%s: %s", what, res.Reason)
	}
	return o
}

func unprepared(*session) {}

func listening(s *session) { s.listen(nil) }

func received(part framelimits.Name, form framelimits.Form, r limit.Range) func(*meter) {
	return func(m *meter) {
		m.Search(r, func(n int, _ bool) limit.Outcome {
			return m.play(fmt.Sprintf("%s: %d", part, n), listening, func(s *session) limit.Outcome {
				got := s.receive(framelimits.Shape{Part: part, Form: form, Size: n}.Bytes(s.head()...), nil, false)
				if got.Beyond == "" && !got.wentOn {
					return outcome(result.BeyondLoss, "")
				}
				return got.Outcome
			})
		})
	}
}

func sent(part framelimits.Name, form framelimits.Form, r limit.Range) func(*meter) {
	return func(m *meter) {
		r, added := r, 0
		// An order carries its headers, and the testee may read orders with the same library.
		if most := m.own.Traits.FrameLimit; most > 0 && part != framelimits.SendBody {
			r.Ceiling = min(r.Ceiling, max(most-kiB, most/2)/map[framelimits.Name]int{framelimits.SendLine: 1, framelimits.SendHeaders: len(`"h1000":"v",`)}[part])
		}
		prepare := func(s *session) {
			f, o := s.send(outgoing{body: 1})
			s.require(o, "send")
			added = len(f.Headers)
		}
		m.Search(r, func(n int, _ bool) limit.Outcome {
			return m.play(fmt.Sprintf("%s: %d", part, n), prepare, func(s *session) limit.Outcome {
				_, o := s.send(outgoingOf(framelimits.Shape{Part: part, Form: form, Size: n}, added))
				return o
			})
		})
	}
}

// held takes slots until the client objects. That is a limit if it does so at the same number in a second session.
func held(name framelimits.Name) func(*meter) {
	return func(m *meter) {
		m.Search(limit.Range{Least: 1, From: mostSlots, Ceiling: mostSlots}, func(n int, _ bool) limit.Outcome {
			defer func() { m.kept = nil }()
			return m.play(fmt.Sprintf("%s: %d", name, n), unprepared, func(s *session) limit.Outcome {
				slots := s.slotsOf(name)
				for i := range n {
					if o := slots.take(i); o.Beyond != "" {
						o.Reached = i
						return o
					}
				}
				return limit.Outcome{}
			})
		})
	}
}

func (m *meter) unfinishedLine() {
	m.Reached(m.play("a line that never ends", listening, func(s *session) limit.Outcome {
		if s.Traits.NoSpanning {
			s.Unsupported("the client does not read a frame that spans WebSocket messages")
		}
		start := strings.Join(append(s.head(), "k:"), "\n")
		return s.unfinished([]byte(start), "A", mostInBytes, s.replyDeadline(), s.Timing().Quiet)
	}))
}

func (m *meter) queue() {
	trial := func(n int, whole bool) (o limit.Outcome, waits bool) {
		defer func() { m.kept = nil }()
		o = m.play(fmt.Sprintf("%d messages that nobody takes", n), unprepared, func(s *session) limit.Outcome {
			q := s.slotsOf(framelimits.Queue).(*queue)
			if _, known := s.conn.Socket.Unread(); !known {
				s.Unsupported("this platform does not tell how far a client has read")
			}
			o := q.flood(0, n)
			if waits = o.Beyond == result.BeyondWaiting; waits {
				return o
			}
			m.Sample()
			if !whole {
				n = 1
			}
			return q.drain(0, n)
		})
		return o, waits
	}
	switch o, waits := trial(mostUnread, true); {
	case waits:
		m.Reached(o)
	case o.Beyond == "":
		m.Answer(result.Limit{Works: mostUnread}, "")
	default:
		// Taking the first message shows a close. Only taking all shows a loss.
		m.Search(limit.Range{Least: 1, From: mostUnread, Ceiling: mostUnread}, func(n int, patient bool) limit.Outcome {
			later, _ := trial(n, patient || o.Beyond == result.BeyondLoss)
			return later
		})
	}
}

func (m *meter) writeBuffer() {
	body := 32 * kiB
	sendOne := func(s *session) limit.Outcome {
		_, o := s.send(outgoing{body: body})
		return o
	}
	for body > 1 && m.play(fmt.Sprintf("a body of %d bytes", body), unprepared, sendOne).Beyond != "" {
		body /= 8
	}
	m.Reached(m.play("the broker does not read", unprepared, func(s *session) limit.Outcome {
		b := s.stopReading(max(body, 1))
		o := b.fill(mostInBytes, time.Now().Add(2*s.Timing().Reply))
		switch {
		case o.Beyond != "":
			return o
		case o.Reached < miB:
			s.OutOfTime("the calls have not filled the kernel's buffers in time")
		}
		m.Sample()
		if lost := b.isDelivered(); lost.Beyond != "" {
			s.Unsupported("no call fails, but of %d bytes only %d arrive: %s", b.accepted, b.reads.Octets, describe(lost))
		}
		return o
	}))
}
