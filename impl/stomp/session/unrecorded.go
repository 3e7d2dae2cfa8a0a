package session

import (
	"iter"

	"github.com/assay/assay/impl/stomp/frame"
)

// StopRecording leaves the deliveries of the subscription id to the caller, who settles them with
// [Session.SendUnrecorded]. They need no ack value and count against no limit. Call it before the first one arrives.
func (s *Session) StopRecording(id string) {
	if sub := s.subs[id]; sub != nil {
		sub.mode = auto
	}
}

// SendUnrecorded is [Session.Send] for the ACK or NACK of a delivery that [Session.StopRecording] has left to the caller.
func (s *Session) SendUnrecorded(dst []byte, now int64, f *frame.Frame) ([]byte, error) {
	if err := s.advance(OpSend, now); err != nil {
		return dst, err
	}
	if s.state != Active || f.Command != frame.ACK && f.Command != frame.NACK {
		return dst, refuse(ReasonCommand, "unrecorded %s in state %s", f.Command, s.state)
	}
	out, err := s.enc.Append(dst, f)
	if err != nil {
		return dst, caused(OpSend, ReasonEncoding, err)
	}
	if s.clock != nil {
		must(s.clock.Sent(now))
	}
	return out, nil
}

// Unsettled iterates over the recorded deliveries of the subscription id, in the order of arrival: the value by which an
// ACK names each, and whether a transaction has staged it. The loop may settle the delivery that it is given.
func (s *Session) Unsettled(id string) iter.Seq2[string, bool] {
	return func(yield func(string, bool) bool) {
		sub := s.subs[id]
		if sub == nil {
			return
		}
		for d := sub.first; d != nil; {
			next := d.next
			if !yield(d.key.id, d.staged != nil) {
				return
			}
			d = next
		}
	}
}
