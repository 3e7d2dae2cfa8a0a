package hub

import (
	"slices"

	"github.com/assay/assay/impl/stomp/frame"
)

// Flow control has one rule: whoever adds to the backlog of a full session is paused until that session has room again, or has
// stalled and is ended. So a burst costs a subscriber nothing, and a stalled one costs the others a wait of StallTimeout at most.

// pauseTick is how often, in milliseconds, a paused session looks for stalled ones.
const pauseTick = 50

// A pause is what keeps a session's next frame from being handled.
type pause struct {
	awaited     *destination // a topic with a full subscriber
	unpublished []*message   // committed to topics, and waiting behind that
	receipt     *frame.Frame // owed once those are published
	unread      bool         // its own output is full
}

// Paused reports whether the driver must hold back the next frame of s. As long as it is, the driver calls [Hub.Tick] at each
// [Hub.Deadline] and whenever s is in [Hub.Dirty]. [Hub.Handle] and [Hub.Gone] end a pause, whatever memory that takes.
func (s *Session) Paused() bool { return s.awaited != nil || s.unread }

// A pace tells when a peer has last worked off a step of its backlog, or had none. Steps keep a trickle from passing for progress.
type pace struct {
	since int64
	bytes int
}

func (p *pace) restart(now int64) { *p = pace{since: now} }

func (p *pace) advance(bytes, step int, now int64) {
	if p.bytes += bytes; p.bytes >= step {
		p.restart(now)
	}
}

func (h *Hub) stalled(p pace) bool { return h.now-p.since >= h.cfg.StallTimeout }

// crowded reports whether all backlogs together are over their limit.
func (h *Hub) crowded() bool { return h.backlog > h.cfg.Limits.Backlog }

// outputFull reports whether s has to read before it is given more.
func (h *Hub) outputFull(s *Session) bool {
	l, n := &h.cfg.Limits, s.pending()
	return n > l.Outbound || s.frames > l.OutboundFrames || n > l.Credit && h.crowded()
}

// unackedFull reports whether s has to acknowledge before it is given more from topics. What it has from queues does not count: they
// fill any room at once.
func (h *Hub) unackedFull(s, sender *Session) bool {
	l := &h.cfg.Limits
	if s == sender || s.Paused() {
		// Its ACKs are behind a SEND, so to wait for them could be to wait for itself. The limit of all backlogs still holds.
		return s.copyBytes > l.Credit && h.crowded()
	}
	return s.copies > l.Unacked || s.copyBytes > l.UnackedBytes || s.copyBytes > l.Credit && h.crowded()
}

// blocked reports whether a topic has a full subscriber, for which sender has to wait.
func (h *Hub) blocked(d *destination, sender *Session) bool {
	return slices.ContainsFunc(d.subs, func(sub *subscription) bool {
		return h.outputFull(sub.session) || sub.mode != auto && h.unackedFull(sub.session, sender)
	})
}

// publishFrom publishes a message of s, or keeps it until s is resumed: one COMMIT can hold more than all subscribers have room for.
func (h *Hub) publishFrom(s *Session, d *destination, m *message) {
	if d.topic && s.awaited != nil {
		s.unpublished = append(s.unpublished, m)
		h.tidy(d)
		return
	}
	h.publish(d, m)
	if d.topic && h.blocked(d, s) {
		s.awaited = d
	}
}

// resume lets the paused sessions go on as far as there is room, in the order in which they were paused.
func (h *Hub) resume() {
	if len(h.paused) == 0 {
		return
	}
	h.paused = slices.DeleteFunc(h.paused, func(s *Session) bool {
		for s.awaited != nil && !h.blocked(s.awaited, s) {
			h.publishNext(s)
			h.mark(s) // it may wait for others now, who have stalled long ago
		}
		s.unread = s.unread && s.state == active && h.outputFull(s)
		if s.Paused() {
			return false
		}
		h.Received(s, h.now) // its silence was ours
		s.acking.restart(h.now)
		h.mark(s)
		return true
	})
}

// publishNext ends the wait of s for one topic, and publishes up to the next that is blocked.
func (h *Hub) publishNext(s *Session) {
	s.awaited = nil
	for len(s.unpublished) > 0 && s.awaited == nil {
		m := s.unpublished[0]
		s.unpublished[0], s.unpublished = nil, s.unpublished[1:]
		h.publishFrom(s, h.create(m.dest), m)
	}
	if receipt := s.receipt; receipt != nil && len(s.unpublished) == 0 {
		s.receipt = nil
		if s.state == active {
			_ = h.emit(s, receipt) // confirm has seen that it can be said
		}
	}
}

// unpause publishes all that s has committed, room or not, since s cannot wait any longer.
func (h *Hub) unpause(s *Session) {
	if !s.Paused() {
		return
	}
	for s.awaited != nil {
		h.publishNext(s)
	}
	s.unread = false
	h.paused = slices.DeleteFunc(h.paused, func(other *Session) bool { return other == s })
}

// evictStalled ends the stalled sessions for which s is paused.
func (h *Hub) evictStalled(s *Session) {
	var awaited []*Session
	if s.unread {
		awaited = append(awaited, s)
	}
	if s.awaited != nil {
		for _, sub := range s.awaited.subs {
			awaited = append(awaited, sub.session)
		}
	}
	for _, r := range awaited {
		if p := h.overLimit(r); p != nil {
			h.evict(r, p)
		}
	}
	// A session that is full only because of others must not pay for them, so the largest backlog goes first.
	for h.crowded() {
		r := h.furthestBehind()
		if r == nil || !(r.pending() > 0 && h.stalled(r.reading) || r.copies > 0 && h.stalled(r.acking)) {
			return
		}
		h.evict(r, limit("bytes wait for all subscribers", h.cfg.Limits.Backlog, h.backlog))
	}
}

// overLimit is the problem of s if it has stalled beyond a limit of one connection.
func (h *Hub) overLimit(s *Session) *Problem {
	switch l, reads, acks := &h.cfg.Limits, !h.stalled(s.reading), !h.stalled(s.acking) || s.Paused(); {
	case !reads && s.pending() > l.Outbound:
		return limit("octets wait to be written", l.Outbound, s.pending())
	case !reads && s.frames > l.OutboundFrames:
		return limit("frames wait to be written", l.OutboundFrames, s.frames)
	case !acks && s.copies > l.Unacked:
		return limit("messages wait for ACK", l.Unacked, s.copies)
	case !acks && s.copyBytes > l.UnackedBytes:
		return limit("bytes wait for ACK", l.UnackedBytes, s.copyBytes)
	}
	return nil
}

// furthestBehind returns the session with the largest backlog that can still be dropped, or nil if none has more than Credit.
func (h *Hub) furthestBehind() (furthest *Session) {
	most := h.cfg.Limits.Credit
	for _, s := range h.open {
		if n := max(s.pending(), s.copyBytes); n > most && !s.evicted {
			furthest, most = s, n
		}
	}
	return furthest
}

// evict ends s and frees its backlog at once (STOMP-LIMIT-019). A segment that is partly written stays, so that its frame ends.
func (h *Hub) evict(s *Session, p *Problem) {
	if s.evicted {
		return
	}
	s.evicted = true
	if len(s.sealed) > 0 {
		h.truncate(s, min(s.offset, 1))
	}
	p.Text = "subscriber is too slow, " + p.Text
	h.fail(s, p, nil)
	// A session that had ended already gets no ERROR, but its driver has to give up on it too.
	s.problem = p
	h.mark(s)
}
