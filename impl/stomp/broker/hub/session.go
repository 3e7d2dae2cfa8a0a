package hub

import (
	"slices"
	"strings"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

type state uint8

const (
	fresh  state = iota // before CONNECT
	active              // after CONNECTED
	ending              // ERROR, the last RECEIPT or nothing more is in out; no frame is handled
	gone                // the driver let go of it
)

// Session is one connection. Only the methods of its [Hub] change it.
type Session struct {
	id      string
	state   state
	version frame.Version
	opened  int64
	clock   *heartbeat.Clock // nil: no heart-beats
	problem *Problem

	output
	pause
	reading, acking pace
	evicted         bool
	dirty           bool

	subs         map[string]*subscription
	list         []*subscription // the same, in the order of SUBSCRIBE
	starved      []*subscription // those that left their queue's ready list for want of credit
	unacked      map[string]*delivery
	unackedBytes int
	copies       int    // those of unacked that come from topics
	copyBytes    int    // their bytes
	deliveries   uint64 // ack values given out
	txs          map[string]*transaction
	stagedOps    int
	stagedBytes  int
}

// ID returns the session header's value, unique in the hub.
func (s *Session) ID() string { return s.id }

// Version returns the version in force: before CONNECT, the highest on offer.
func (s *Session) Version() frame.Version { return s.version }

// Active reports whether the session is between CONNECTED and its end.
func (s *Session) Active() bool { return s.state == active }

// Ended reports whether the session handles no more frames: once [Hub.Take] returns nothing, the
// connection can be closed.
func (s *Session) Ended() bool { return s.state >= ending }

// Evicted reports whether the session was ended as too slow. Its backlog is dropped, so little more than ERROR is left to write.
func (s *Session) Evicted() bool { return s.evicted }

// Problem returns why the session got an ERROR, or nil.
func (s *Session) Problem() *Problem { return s.problem }

// Received tells that octets of s arrived at now, even if they complete no frame.
func (h *Hub) Received(s *Session, now int64) {
	h.now = now
	// STOMP-HEARTBEAT-007
	if s.clock != nil {
		_ = s.clock.Received(now)
	}
}

// Tick does what is due at now: a heart-beat, or the end of a peer that is silent, never sent CONNECT, or has stalled while s
// waits for it.
func (h *Hub) Tick(s *Session, now int64) {
	h.now = now
	defer h.resume()
	if s.Paused() {
		h.Received(s, now) // its heart-beats are not read meanwhile
		h.evictStalled(s)
	}
	switch {
	case s.state == fresh && now-s.opened >= h.cfg.ConnectTimeout:
		h.Fail(s, problem("no CONNECT in time"))
	case s.state == active && s.clock != nil:
		due, dead, err := s.clock.Poll(now)
		if err != nil {
			return
		}
		if dead {
			// STOMP-HEARTBEAT-008
			h.Fail(s, problem("no heart-beat in time"))
			return
		}
		if due && s.Idle() {
			// STOMP-HEARTBEAT-004, STOMP-HEARTBEAT-006
			h.emitBeat(s)
		}
	}
}

// Deadline returns when [Hub.Tick] should be called next if nothing happens before, or
// [heartbeat.Never].
func (h *Hub) Deadline(s *Session, now int64) int64 {
	switch {
	case s.Paused():
		return now + pauseTick
	case s.state == fresh:
		return s.opened + h.cfg.ConnectTimeout
	case s.state == active && s.clock != nil:
		next := s.clock.Next()
		if next <= now && !s.Idle() {
			// A beat cannot overtake what is being written.
			next = now + 50
		}
		return next
	}
	return heartbeat.Never
}

// laden reports whether s has as many deliveries that wait for ACK as it may.
func (h *Hub) laden(s *Session) bool {
	return len(s.unacked) >= h.cfg.Limits.Unacked || s.unackedBytes >= h.cfg.Limits.UnackedBytes
}

// get returns the value of a header that the protocol defines.
func (s *Session) get(f *frame.Frame, name string) (string, bool) {
	v, ok := f.Get(name)
	if s.version == frame.V10 {
		// STOMP-HDR-008
		v = strings.Trim(v, " ")
	}
	return v, ok
}

func (s *Session) drop(sub *subscription) {
	delete(s.subs, sub.key)
	i := slices.Index(s.list, sub)
	s.list = slices.Delete(s.list, i, i+1)
	if i := slices.Index(s.starved, sub); i >= 0 {
		s.starved = slices.Delete(s.starved, i, i+1)
	}
}
