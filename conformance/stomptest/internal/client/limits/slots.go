package limits

import (
	"strconv"
	"time"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

// Slots are the records of one kind that a client holds. They are numbered as they are taken, and the oldest is freed first.
type slots interface {
	take(n int) limit.Outcome
	free(n int) limit.Outcome
	// late takes what a call for slot n has put off until there was room, and reports whether that has come.
	late(n int) bool
}

// slotsOf prepares the session for the slots of a limit.
func (s *session) slotsOf(name framelimits.Name) slots {
	switch name {
	case framelimits.Subscriptions:
		return subscriptions{s}
	case framelimits.Transactions:
		return transactions{s}
	case framelimits.Receipts:
		s.conn.Receipts = false
		return &receipts{s, map[int]*wire.Frame{}}
	case framelimits.Queue:
		s.listen(driver.Fields{"unread": true})
		return &queue{session: s}
	}
	mode := "client-individual"
	if s.conn.Version == "1.0" {
		mode = "client"
	}
	s.listen(driver.Fields{"ack": mode})
	return &deliveries{s, map[int]int{}}
}

func slotID(n int) string { return "n" + strconv.Itoa(n) }

// release gives an order that frees a slot. If its frame has asked for a receipt, the slot may be free only once that is read.
func (s *session) release(do string, fields driver.Fields, command string) limit.Outcome {
	f, o := s.call(do, fields, command)
	if f != nil && f.Get("receipt") != "" {
		s.settle()
	}
	return o
}

func (s *session) comes(command string) bool {
	f, _ := s.written(command)
	return f != nil
}

type subscriptions struct{ session *session }

func (s subscriptions) take(n int) limit.Outcome {
	order := driver.Fields{"id": slotID(n), "destination": destination + slotID(n), "ack": "auto"}
	if s.session.Has(driver.LeavesUnread) {
		order["unread"] = true // a reader for each would use up the library's waiters
	}
	_, o := s.session.call("subscribe", order, "SUBSCRIBE")
	return o
}

func (s subscriptions) free(n int) limit.Outcome {
	return s.session.release("unsubscribe", driver.Fields{"id": slotID(n)}, "UNSUBSCRIBE")
}

func (s subscriptions) late(int) bool { return s.session.comes("SUBSCRIBE") }

type transactions struct{ session *session }

func (s transactions) take(n int) limit.Outcome {
	_, o := s.session.call("begin", driver.Fields{"transaction": slotID(n)}, "BEGIN")
	return o
}

func (s transactions) free(n int) limit.Outcome {
	if n%2 == 0 {
		return s.session.release("commit", driver.Fields{"transaction": slotID(n)}, "COMMIT")
	}
	return s.session.release("abort", driver.Fields{"transaction": slotID(n)}, "ABORT")
}

func (s transactions) late(int) bool { return s.session.comes("BEGIN") }

type receipts struct {
	session *session
	owed    map[int]*wire.Frame
}

func (s *receipts) take(n int) (o limit.Outcome) {
	order := s.session.order("send", s.session.sendOrder(outgoing{body: 1, receipt: true}))
	if n == 0 && !order.Reports(s.session.Timing().Reply/2) {
		s.session.conn.Receipts = true
		for _, f := range s.session.conn.Drain(wire.Is("SEND")) {
			s.session.conn.Confirm(f)
		}
		if r, _ := order.Try(); r.Receipt {
			s.session.Unsupported("the library waits for each receipt, and a testee makes one call at a time")
		}
		s.session.OutOfTime("a send with a receipt does not return in time")
	}
	if o = s.session.reported(order); o.Beyond == "" {
		s.owed[n], o = s.session.written("SEND")
	}
	return o
}

func (s *receipts) free(n int) limit.Outcome {
	s.session.conn.Confirm(s.owed[n])
	if e := s.session.Await("receipt"); e.Kind != "receipt" {
		return s.session.instead(e)
	}
	return limit.Outcome{}
}

func (s *receipts) late(int) bool { return s.session.comes("SEND") }

type deliveries struct {
	session *session
	shown   map[int]int // the testee's numbers of the messages
}

func (s *deliveries) take(n int) limit.Outcome {
	s.session.write(s.session.message(slotID(n)))
	return s.arrives(n)
}

func (s *deliveries) arrives(n int) limit.Outcome {
	e := s.session.event(nil)
	s.shown[n] = e.Message
	return s.session.isMessage(e, slotID(n))
}

func (s *deliveries) free(n int) limit.Outcome {
	return s.session.release("ack", driver.Fields{"message": s.shown[n]}, "ACK")
}

func (s *deliveries) late(n int) bool { return s.arrives(n).Beyond == "" }

// isMessage returns what an event means where the message with that body is due.
func (s *session) isMessage(e driver.Event, body string) limit.Outcome {
	switch {
	case e.Kind != "message":
		return s.instead(e)
	case e.Body != driver.Shown(body):
		return outcome(result.BeyondLoss, "")
	}
	return limit.Outcome{}
}

// A queue holds the messages that the application has not taken. Only taking one shows that they are still there.
type queue struct {
	*session
	padding int // of each body
	settled bool
	octets  int // written so far
}

func (q *queue) body(n int) string { return slotID(n) + framelimits.Padding(q.padding) }

// inOneRead is how many messages are written before the client has to have read them. A decoder may limit the frames of one read.
const inOneRead = 64

func (q *queue) take(n int) limit.Outcome {
	q.settled = false
	frame := q.message(q.body(n))
	q.octets += len(frame)
	taken := q.write(frame)
	if n%inOneRead == inOneRead-1 || q.padding > 1<<10 || !taken {
		return q.isRead()
	}
	return limit.Outcome{}
}

// isRead waits until the client has read all, and tells a client that has stopped reading from a busy one.
func (q *queue) isRead() limit.Outcome {
	for before, since, checked := -1, time.Now(), false; q.Context().Err() == nil; {
		unread, _ := q.conn.Socket.Unread()
		switch {
		case q.conn.Ends(time.Millisecond / 4):
			return outcome(result.BeyondClose, "")
		case unread == 0:
			return limit.Outcome{}
		case unread != before:
			before, since, checked = unread, time.Now(), false
		case time.Since(since) < q.Timing().Quiet:
		case checked || !q.isResponsive():
			return outcome(result.BeyondWaiting, "")
		default:
			since, checked = time.Now(), true
		}
	}
	return outcome(result.BeyondWaiting, "")
}

func (q *queue) free(n int) limit.Outcome {
	if !q.settled {
		q.settle()
		q.settled = true
	}
	return q.isMessage(q.event(nil), q.body(n))
}

func (q *queue) late(int) bool { return true }

// drain takes the messages from first up to end. Reached is how many have come in order.
func (q *queue) drain(first, end int) limit.Outcome {
	for n := first; n < end; n++ {
		if o := q.free(n); o.Beyond != "" {
			if o.Reached = n - first; o.Beyond == result.BeyondWaiting && q.isResponsive() {
				o.Beyond = result.BeyondLoss
			}
			return o
		}
	}
	return limit.Outcome{}
}

// flood writes the messages from first up to end. Reached is about how many of them the client has read.
func (q *queue) flood(first, end int) (o limit.Outcome) {
	written := 0
	for written < end-first && o.Beyond == "" {
		o = q.take(first + written)
		written++
	}
	if o.Beyond == "" {
		o = q.isRead()
	}
	unread, _ := q.conn.Socket.Unread()
	o.Reached = written * max(q.octets-unread, 0) / max(q.octets, 1)
	return o
}
