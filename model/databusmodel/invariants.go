package databusmodel

import (
	"errors"
	"fmt"

	"github.com/assay/assay/model"
)

// Invariants returns the state invariants. If Config.Race is set, the only invariant is that this race does not occur.
func (m *Cluster) Invariants() []model.Invariant[State] {
	if m.cfg.Race != "" {
		return m.raceStates()
	}
	return []model.Invariant[State]{
		{Law: "DATABUS-INV-001", Title: "records are well-formed, and a worker's load equals its number of assignments", Holds: m.wellFormed},
		{Law: "DATABUS-INV-003", Title: "each handler is called at most once per accepted publication", Holds: m.onceEach},
		{Law: "DATABUS-INV-004", Title: "no topic has two owners once all frames are delivered and all tabs have flushed and reconciled", Holds: m.oneOwner},
		{Law: "DATABUS-INV-005", Title: "old and new owner are never both subscribed during a graceful handoff", Holds: m.noOverlap},
		{Law: "DATABUS-LIVE-001", Title: "a topic is served again within 13 s of its crashed owner's last heartbeat", Holds: m.takenOver},
		{Law: "DATABUS-LIVE-003", Title: "each lost frame delays recovery by at most one heartbeat", Holds: m.compensated},
		{Law: "DATABUS-LIVE-004", Title: "unsubscribed topics are cleaned up within 16 s, and dead workers' records within 13 s", Holds: m.cleaned},
	}
}

// EdgeInvariants returns the invariants on transitions.
func (m *Cluster) EdgeInvariants() []model.EdgeInvariant[State, Action, Outcome] {
	if m.cfg.Race != "" {
		return m.raceEdges()
	}
	return []model.EdgeInvariant[State, Action, Outcome]{
		{Law: "DATABUS-INV-002", Title: "handlers run only in subscribed tabs, for publications that an owner accepted", Check: m.rightfulCalls},
		{Law: "DATABUS-INV-006", Title: "only the application changes a tab's subscriptions", Check: m.intentKept},
		{Law: "DATABUS-INV-006", Title: "a reconcile leaves a subscriber record for every subscribed topic", Check: m.intentStored},
		{Law: "DATABUS-INV-007", Title: "a reconcile leaves no assignment without a route that names the worker", Check: m.assignmentsNamed},
		{Law: "DATABUS-HANDOFF-003", Title: "the old owner's transport has unsubscribed when ROUTE_RELEASED is accepted", Check: m.letGoFirst},
		{Law: "DATABUS-LIVE-004", Title: "a reconcile leaves no subscriber record of a tab without a worker", Check: m.orphansGone},
	}
}

func (m *Cluster) wellFormed(s State) error {
	for x, r := range s.store.routes[:m.cfg.Topics] {
		if r.there && (r.gen < 1 || r.owner >= m.cfg.Tabs) {
			return fmt.Errorf("the route of %s is malformed: %v", topicName(uint8(x)), r)
		}
	}
	for i := range m.cfg.Tabs {
		t := &s.tabs[i]
		if t.phase != running {
			continue
		}
		rec := t.record()
		if t.pend.worker[i] == set {
			rec = t.pend.rec
		} else if s.store.workers[i].there {
			rec = s.store.workers[i]
		}
		if n := count(t.asg); rec.load != n || t.load != n {
			return fmt.Errorf("%s has %d assignments but records load %d", tabName(i), n, rec.load)
		}
	}
	return nil
}

func (m *Cluster) onceEach(s State) error {
	for by := range m.cfg.Tabs {
		for t := range m.cfg.Tabs {
			if n := s.pub.calls[by][t]; n > 1 {
				return fmt.Errorf("%s called its handlers %d times for one publication that %s accepted", tabName(t), n, tabName(by))
			}
		}
	}
	return nil
}

func (m *Cluster) oneOwner(s State) error {
	for x := range m.cfg.Topics {
		if !m.quiet(&s) || !m.double(&s, x) {
			continue
		}
		if end := m.later(s, 1); m.double(&end, x) {
			return fmt.Errorf("two workers hold %s although each has reconciled: %v", topicName(x), end)
		}
	}
	return nil
}

// graceful reports whether, in this scope, owners change only by handoff. That excludes two pagehides with Config.Split: a handoff target
// that leaves between the two steps counts as dead, and its successor does not wait for the old owner.
func (m *Cluster) graceful() bool {
	b := &m.cfg.Budgets
	return (b.Hide < 2 || !m.cfg.Split) && b.User == 0 && b.Crash == 0 && b.Freeze == 0 && b.Fail == 0 && b.Open == 0 &&
		m.cfg.TabIDs == [maxTabs]uint8{0, 1, 2}
}

func (m *Cluster) noOverlap(s State) error {
	if !m.graceful() {
		return nil
	}
	for x := range m.cfg.Topics {
		var srv uint8
		for i := range m.cfg.Tabs {
			srv |= s.tabs[i].srv >> x & 1 << i
		}
		if count(srv) > 1 {
			return fmt.Errorf("the transports of %s are subscribed to %s at the same time", tabSet(srv), topicName(x))
		}
	}
	return nil
}

func (m *Cluster) lost(s *State) uint8 { return m.cfg.Budgets.Loss - s.left.Loss }

func (m *Cluster) takenOver(s State) error {
	if m.cfg.Budgets.Crash == 0 {
		return nil
	}
	return m.within(&s, true, heartbeat+ttl+heartbeat*m.lost(&s))
}

func (m *Cluster) compensated(s State) error {
	if m.cfg.Budgets.Crash > 0 {
		return nil
	}
	return m.within(&s, true, heartbeat*m.lost(&s))
}

func (m *Cluster) cleaned(s State) error {
	for w := range m.cfg.Tabs {
		if r := s.store.workers[w]; r.there && r.age > heartbeat+ttl && s.tabs[w].phase != running && m.awake(&s) != 0 {
			return fmt.Errorf("the worker record of %s still exists %d s after its last heartbeat", tabName(w), r.age)
		}
	}
	return m.within(&s, false, heartbeat+ttl+heartbeat*(1+m.lost(&s)))
}

// within checks that no topic has been in an incorrect state for more than seconds. wanted selects topics with or without subscribers.
func (m *Cluster) within(s *State, wanted bool, seconds uint8) error {
	for x := range m.cfg.Topics {
		if m.wanted(s, x) == wanted && s.idle[x] > seconds {
			return fmt.Errorf("topic %s has not converged for %d s, want at most %d", topicName(x), s.idle[x], seconds)
		}
	}
	return nil
}

func (m *Cluster) rightfulCalls(_ State, _ Action, _ State, o Outcome) error {
	for _, e := range o.Effects() {
		if e.Kind == EffectDispatch && e.Odd {
			return fmt.Errorf("%v", e)
		}
	}
	return nil
}

func (m *Cluster) intentKept(before State, a Action, after State, _ Outcome) error {
	for i := range m.cfg.Tabs {
		want := before.tabs[i].sub
		if i == a.Tab {
			switch a.Op {
			case OpSubscribe:
				want |= bit(a.Topic)
			case OpUnsubscribe:
				want &^= bit(a.Topic)
			case OpCrash, OpOpen:
				want = 0
			}
		}
		if got := after.tabs[i].sub; got != want {
			return fmt.Errorf("%s subscribes to %s, but its application subscribed to %s", tabName(i), topicSet(got), topicSet(want))
		}
	}
	return nil
}

// reconciles reports whether the action makes its tab reconcile.
func (m *Cluster) reconciles(before *State, a Action) bool {
	switch a.Op {
	case OpBeat, OpShow, OpVisibility:
		return true
	case OpDeliver:
		return before.wire[a.Peer][a.Tab].frames[0].kind == FrameRegistry
	}
	return false
}

func (m *Cluster) intentStored(before State, a Action, after State, _ Outcome) error {
	if !m.reconciles(&before, a) {
		return nil
	}
	k := m.task(&after, &Outcome{}, a.Tab)
	for x := range m.cfg.Topics {
		if k.tab.sub&bit(x) != 0 && k.subscribers(x)&bit(k.tabID(a.Tab)) == 0 {
			return fmt.Errorf("%s subscribes to %s but has no subscriber record", tabName(a.Tab), topicName(x))
		}
	}
	return nil
}

func (m *Cluster) assignmentsNamed(before State, a Action, after State, _ Outcome) error {
	if !m.reconciles(&before, a) {
		return nil
	}
	k := m.task(&after, &Outcome{}, a.Tab)
	for x := range m.cfg.Topics {
		if r := k.route(x); k.tab.asg&bit(x) != 0 && (!r.there || r.owner != a.Tab) {
			return errors.New(tabName(a.Tab) + " is assigned " + topicName(x) + ", and its route is " + r.String())
		}
	}
	return nil
}

// orphansGone checks that a reconcile leaves no subscriber record of a tab without a worker. Every heartbeat reconciles, so a crashed
// tab's records are gone 13 s after its last heartbeat. DATABUS-GC-001
func (m *Cluster) orphansGone(before State, a Action, after State, _ Outcome) error {
	if !m.reconciles(&before, a) {
		return nil
	}
	k := m.task(&after, &Outcome{}, a.Tab)
	var tabs uint8
	for w := range m.cfg.Tabs {
		if k.worker(w).there {
			tabs |= bit(k.tabID(w))
		}
	}
	for x := range m.cfg.Topics {
		if orphans := k.subscribers(x) &^ tabs; orphans != 0 {
			return fmt.Errorf("the reconcile of %s leaves orphan subscriber records of %s for topic %s", tabName(a.Tab), tabSet(orphans), topicName(x))
		}
	}
	return nil
}

// letGoFirst checks that ROUTE_RELEASED is accepted only after the old owner's transport has unsubscribed, which a stale frame would
// violate. An old owner that has rejoined since the handoff is exempt, because it may own the topic again by election.
func (m *Cluster) letGoFirst(before State, a Action, _ State, o Outcome) error {
	k, old := m.task(&before, &Outcome{}, a.Tab), &before.tabs[a.Peer]
	for _, e := range o.Effects() {
		if e.Kind == EffectAccept && old.srv&bit(e.Topic) != 0 && k.route(e.Topic).fromLife == old.incarnation {
			return fmt.Errorf("%v while the transport of %s is subscribed", e, tabName(a.Peer))
		}
	}
	return nil
}
