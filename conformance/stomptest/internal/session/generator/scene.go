package generator

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A Step is one line of a session.
type Step = session.Step

// A scene is what some steps have come to, as far as it can be known before they are played.
type scene struct {
	session.Abilities
	Load
	conns [session.MaxPeers]connection
	sent  []string // the destinations that have had a SEND
}

type connection struct {
	closed       bool
	subs         []subscription
	transactions []string
	twins        []subscription // two for each id that a doubtful SUBSCRIBE has used again
}

type subscription struct{ label, destination, mode string }

func newScene(a session.Abilities, before ...Step) *scene {
	s := &scene{Abilities: a}
	for _, st := range before {
		s.take(st)
	}
	return s
}

// allows reports whether a step makes sense: everything that is legal of a client, the odd but legal included. A step that is marked as
// doubtful makes sense only where it is doubtful.
func (s *scene) allows(st Step) bool {
	kind := kindOf(st)
	if kind == nil || session.Conn(st) >= s.Peers {
		return false
	}
	c := &s.conns[session.Conn(st)]
	switch {
	case st.Of != "" && c.closed != session.Connects(st):
		return false
	case session.IsRaw(st) && (st.Again > 0 || st.Packing.Framing != ""):
		return false
	case st.Doubtful:
		doubt, can := kind.operation.(doubter)
		// Without a receipt nothing would tell what the broker has made of the frame.
		plain := s.Version != "1.0" && !st.Unordered && st.Again == 0 && !s.Mute[st.Frame.Command]
		if !can || !plain || !doubt.isDoubtful(s, c, st) {
			return false
		}
	case session.InTransaction(st) && !c.hasBegun(st), !kind.allowed(s, c, st):
		return false
	}
	return carries(s.Abilities, st) && s.hasRoomFor(st)
}

func (s *scene) take(st Step) {
	s.count(st)
	if effect, has := kindOf(st).operation.(changer); has {
		effect.apply(s, &s.conns[session.Conn(st)], st)
	}
}

// tryTake takes a step if it makes sense, which it reports.
func (s *scene) tryTake(st Step) bool {
	allowed := s.allows(st)
	if allowed {
		s.take(st)
	}
	return allowed
}

func (s *scene) subscribed(destination string) bool {
	return slices.ContainsFunc(s.conns[:], func(c connection) bool { return c.subscribed(destination) })
}

// reaches reports whether the target has the destination of a step.
func (s *scene) reaches(st Step) bool {
	destination := session.Destination(st)
	return destination != "" && (s.Topics || !session.IsTopic(destination))
}

func (s *scene) maySubscribe(st Step) bool {
	return s.reaches(st) && (!s.NoLoopback || session.Conn(st) > 0)
}

func (s *scene) maySend(st Step) bool { return !s.NoLoopback || session.Conn(st) == 0 }

func (c *connection) subscribed(destination string) bool {
	return slices.ContainsFunc(c.subs, func(sub subscription) bool { return sub.destination == destination })
}

// find returns the index of the subscription that a step names, or -1.
func (c *connection) find(st Step) int {
	label := session.Label(st)
	return slices.IndexFunc(c.subs, func(sub subscription) bool {
		return sub.label == label || label == "" && sub.destination == session.Destination(st)
	})
}

func (c *connection) hasTwins(st Step) bool {
	return slices.ContainsFunc(c.twins, func(sub subscription) bool { return sub.label == session.Label(st) })
}

func (c *connection) hasBegun(st Step) bool {
	return slices.Contains(c.transactions, session.Label(st))
}

func (sub subscription) needsAcks() bool { return sub.mode != "auto" }

func possible(a session.Abilities, steps []Step) []Step {
	s, kept := newScene(a), make([]Step, 0, len(steps))
	for _, st := range steps {
		if s.tryTake(st) {
			kept = append(kept, st)
		}
	}
	return kept
}

// Tidy returns a session that can be played: it is spelt throughout, and lacks the steps that make no sense where they stand.
func Tidy(a session.Abilities, steps []Step) []Step {
	steps = session.Spell(possible(a, steps))
	if slices.ContainsFunc(steps, func(st Step) bool { return st.Doubtful }) {
		return possible(a, steps) // an id that was unknown may now be the spelling of another
	}
	return steps
}

// FirstImpossible returns the index of the first step that makes no sense, or that the target cannot do; -1 if there is none.
func FirstImpossible(a session.Abilities, steps []Step) int {
	s := newScene(a)
	return slices.IndexFunc(steps, func(st Step) bool { return !s.tryTake(st) })
}

// ifPossible returns nil unless the target can do all the steps.
func ifPossible(a session.Abilities, steps []Step) []Step {
	if FirstImpossible(a, steps) >= 0 {
		return nil
	}
	return steps
}

// Reconnecting adds the CONNECT that a user may leave out before the next frame of a connection that has ended.
func Reconnecting(steps []Step) (whole []Step) {
	var closed [session.MaxPeers]bool
	for _, st := range steps {
		if conn := session.Conn(st); st.Of != "" && st.Of != scenario.Visitors {
			if closed[conn] && st.Do == scenario.Send && !session.Connects(st) {
				whole = append(whole, session.Frame(conn, "CONNECT"))
			}
			closed[conn] = st.Do == scenario.Leave || st.Sends("DISCONNECT")
		}
		whole = append(whole, st)
	}
	return whole
}
