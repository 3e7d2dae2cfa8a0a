package monitor

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// STOMP has no header that ties a MESSAGE to its SEND. Where other producers may exist, a MESSAGE with the body of a SEND may be theirs.
// An id in the body proves nothing, since a retry or a requeue keeps it.

// A certainty is how sure it is that a MESSAGE stems from a SEND.
type certainty int

const (
	unknown  certainty = iota
	possible           // a finding is lax
	likely             // it is a fail if no other producer can have sent it, unless a better MESSAGE follows
	proven
)

// maxSuspicions bounds those that wait.
const maxSuspicions = 64

// A suspicion is a finding that later traffic may clear.
type suspicion struct {
	finding      Finding
	msg          *message
	subscription uint64 // whose next copy of msg clears it
	due          time.Time
	holds        func() bool
}

// distinctive reports whether a text is unlikely to be in two messages: it has an id, a time or a counter.
func distinctive(text string) bool { return len(text) >= 12 && strings.ContainsAny(text, "0123456789") }

// sharesMark reports whether a MESSAGE has a distinctive user header of a SEND.
func (m *Monitor) sharesMark(d delivery, s *send) bool {
	return slices.ContainsFunc(s.Headers, func(h Header) bool {
		return distinctive(h.Value) && d.Get(h.Name) == h.Value && m.isUsers(s, h, d.on.version)
	})
}

// vouches reports whether a delivery can only stem from the SENDs of its message, because all producers are known. A message that
// nobody was seen to send refutes that for its destination.
func (m *Monitor) vouches(d delivery) bool {
	if !m.cfg.AllProducers || m.garbled || m.bodies.forgot || !d.msg.certain() {
		return false
	}
	use, _ := m.bodies.get(d.msg.body)
	return use.sends == d.msg.count && m.destination(d.sub.destination).foreign == 0
}

// identity says how sure it is that a MESSAGE stems from a SEND with its body.
func (m *Monitor) identity(d delivery, s *send) certainty {
	switch {
	case m.complete():
		return proven
	case m.vouches(d):
		return likely
	case m.cfg.Complete || m.sends.forgot || m.destination(d.sub.destination).foreign > 0 || d.copy == 0 || d.copy > d.msg.count:
		return unknown
	}
	sure := unknown
	// A queue may have held older messages, which a new subscription gets first.
	if d.sub.At.Before(s.At) {
		sure++
	}
	if distinctive(string(d.Body[:min(len(d.Body), 1024)])) || m.sharesMark(d, s) {
		sure++
	}
	return sure
}

// bodyIdentity is identity for a SEND whose body differs.
func (m *Monitor) bodyIdentity(d delivery, s *send, difference conformance.Symptom) certainty {
	headers, compared := m.missing(s, d)
	switch {
	case m.complete() && len(headers) == 0 && compared > 0:
		return proven
	case m.cfg.Complete && !m.complete():
		return unknown
	case recognisable(difference) && (m.complete() || len(headers) == 0 && d.sub.At.Before(s.At)), m.cfg.AllProducers && m.sharesMark(d, s):
		return likely
	}
	return possible
}

func (m *Monitor) sureAtMost() certainty {
	if m.complete() {
		return proven
	}
	return likely
}

// accuse reports a finding about a delivery, at once if it is proven and otherwise after a wait.
func (m *Monitor) accuse(d delivery, sure certainty, f Finding) {
	if sure == proven {
		m.cfg.Found(f)
		return
	}
	if sure == possible || !m.cfg.Complete && !m.cfg.Cases && !m.vouches(d) {
		f.Loose, f.Reason = true, f.Reason+", unless this is another producer's message with the same body"
		if m.cfg.Private && !m.cfg.AllProducers {
			f.Reason += "; --all-producers says that there is none"
		}
	}
	place := m.destination(d.sub.destination)
	foreign := place.foreign
	m.suspect(&suspicion{finding: f, msg: d.msg, subscription: d.sub.serial, holds: func() bool {
		return place.foreign == foreign || recognisable(f.Symptom)
	}}, d.At)
}

func (m *Monitor) suspect(s *suspicion, now time.Time) {
	if len(m.suspicions) < maxSuspicions {
		s.due = now.Add(m.cfg.Timing.Reply)
		m.suspicions = append(m.suspicions, s)
	}
}

// clearSuspicions drops those that a delivery shows to have been about another producer's message: its body was taken to have
// been changed, or the subscription has now had more copies than were sent.
func (m *Monitor) clearSuspicions(d delivery) {
	m.dropSuspicions(func(s *suspicion) bool {
		return s.msg == d.msg && (s.finding.Law == passesBodies.law || s.subscription == d.sub.serial && d.copy > d.msg.count)
	})
}

func (m *Monitor) dropSuspicions(drop func(*suspicion) bool) {
	if len(m.suspicions) > 0 {
		m.suspicions = slices.DeleteFunc(m.suspicions, drop)
	}
}

func (m *Monitor) settleSuspicions(due func(*suspicion) bool) {
	m.dropSuspicions(func(s *suspicion) bool {
		if due(s) && s.holds() {
			m.cfg.Found(s.finding)
		}
		return due(s)
	})
}
