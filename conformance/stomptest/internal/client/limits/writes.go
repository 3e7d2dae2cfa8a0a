package limits

import (
	"time"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// A backlog is what a client has sent to a broker that has stopped reading.
type backlog struct {
	session  *session
	message  outgoing
	size     int          // of its frame
	accepted int          // bytes of the calls that have returned
	reads    record.Reads // a read that was under way still completes
}

// stopReading sends one message of that size as a control first.
func (s *session) stopReading(body int) *backlog {
	b := &backlog{session: s, message: outgoing{body: body}}
	f, o := s.send(b.message)
	s.require(o, "send")
	b.size = len(f.Encode(s.conn.Version))
	if _, known := s.conn.Socket.InTransit(); !known {
		s.Unsupported("this platform does not tell what the kernel holds of a client's writes")
	}
	s.conn.Sinks = append(s.conn.Sinks, &b.reads)
	s.conn.Socket.Hold()
	s.Spent = true
	return b
}

// held returns the bytes that are in the library, and not in the kernel.
func (b *backlog) held() int {
	inKernel, _ := b.session.conn.Socket.InTransit()
	b.session.conn.TakeIn()
	return max(b.accepted-b.reads.Octets-inKernel, 0)
}

// add sends one more. Reached is what the library held before.
func (b *backlog) add() (o limit.Outcome) {
	before := b.held()
	pending := b.session.Order("send", b.session.sendOrder(b.message))
	// A call that returns only once the broker reads again has waited for that.
	if !pending.Reports(b.session.Timing().Reply/2) && b.session.Process.Ended() == "" {
		b.session.conn.Socket.Release()
		o = outcome(result.BeyondWaiting, "")
	} else if o = b.session.reported(pending); o.Beyond != "" {
		b.session.conn.Socket.Release()
		if o.Beyond == result.BeyondRefusal && b.session.conn.Ends(b.session.Timing().Quiet) {
			o.Beyond = result.BeyondClose
		}
	} else {
		b.accepted += b.size
	}
	o.Reached = before
	return o
}

// fill sends until a call fails or waits, or the library holds more than most bytes.
func (b *backlog) fill(most int, until time.Time) limit.Outcome {
	for time.Now().Before(until) {
		if o := b.add(); o.Beyond != "" {
			return o
		}
		if b.held() <= most {
			continue
		}
		// The library's writer may only be behind.
		if b.session.conn.Ends(b.session.Timing().Quiet); b.held() > most {
			break
		}
	}
	return limit.Outcome{Reached: b.held()}
}

// isDelivered reads again, and returns how the bytes of the accepted calls fail to come. A library may have closed without failing a call.
func (b *backlog) isDelivered() limit.Outcome {
	b.session.conn.Socket.Release()
	for b.reads.Octets < b.accepted-b.size/2 {
		b.session.conn.Inbox = nil
		if b.session.conn.Pull(b.session.replyDeadline()) {
			continue
		}
		if b.session.over() {
			return outcome(result.BeyondClose, "")
		}
		return outcome(result.BeyondLoss, "")
	}
	return limit.Outcome{}
}
