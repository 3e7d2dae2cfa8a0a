package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// invariantCases check invariants after every step of some fixed scenarios.
func invariantCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("inv/records", "in every state of a long history each record is in order, and each load is that of its worker",
			suitedef.Laws("DATABUS-INV-001"), nil, func(t *driver.T) { history(t, soundRecords) }),
		driver.Case("inv/gates", "whoever is called wants the topic, and its publication came to an owner",
			suitedef.Laws("DATABUS-INV-002"), nil, func(t *driver.T) { history(t, soundCalls) }),
		driver.Case("inv/gate-of-a-former-owner", "what comes to one that is no owner any more reaches nobody",
			suitedef.Laws("DATABUS-INV-002"), nil, formerOwner),
		driver.Case("inv/once", "one publication that one owner takes reaches each handler once, also while there are two owners",
			suitedef.Laws("DATABUS-INV-003"), suitedef.Needs(driver.Freezes), takesOnce),
		driver.Case("inv/one-owner", "whenever all is quiet no topic has two owners",
			suitedef.Laws("DATABUS-INV-004"), nil, func(t *driver.T) { history(t, soundOwners) }),
		driver.Case("inv/one-owner-after-a-sleep", "nor when an owner slept so long that it was replaced",
			suitedef.Laws("DATABUS-INV-004"), suitedef.Needs(driver.Freezes), ownsNoMore),
		driver.Case("inv/no-overlap", "in no state of a handoff do both hold the topic, whatever arrives first",
			suitedef.Laws("DATABUS-INV-005"), nil, overlapsNot),
		driver.Case("inv/no-overlap-of-a-late-release", "nor when an owner finds out late that it handed over",
			suitedef.Laws("DATABUS-INV-005"), suitedef.Needs(driver.Forges), overlapsNotLate),
		driver.Case("inv/intent", "what a tab wants is what its application asked for, and is recorded",
			suitedef.Laws("DATABUS-INV-006"), nil, func(t *driver.T) { history(t, soundIntent) }),
		driver.Case("inv/assignments", "after a reconcile a worker owns only what a route gives it",
			suitedef.Laws("DATABUS-INV-007"), suitedef.Needs(driver.Forges), func(t *driver.T) { history(t, soundAssignments) }),
	}
}

// A scenarioState is the state of the scenario that history runs: each tab's expected subscriptions, and the effects of the last step.
type scenarioState struct {
	o     *driver.Origin
	tabs  []*driver.Tab
	wants map[string][]string // the sorted topics that each tab subscribes to, by tab name
	did   driver.Effects
	quiet bool // no frame is in flight and the cluster has had time to recover
	step  int
}

// want records that a tab subscribes to a topic, or no longer does.
func (l *scenarioState) want(one *driver.Tab, topic string, wanted bool) {
	l.wants[one.Name] = slices.DeleteFunc(l.wants[one.Name], func(s string) bool { return s == topic })
	if wanted {
		l.wants[one.Name] = driver.Sorted(append(l.wants[one.Name], topic))
	}
}

// nonOwner returns a tab that does not own the topic, either in memory or by the stored route.
func (l *scenarioState) nonOwner(topic string) *driver.Tab {
	s := l.o.Snapshot()
	for _, one := range slices.Backward(l.tabs) {
		if !slices.Contains(s.Assigned(topic), one.Name) && s.Owner(topic) != one.Worker {
			return one
		}
	}
	l.o.T.Blocked("prerequisite", "all tabs own %s", topic)
	return nil
}

func (l *scenarioState) sub(n int, topic string) {
	l.want(l.tabs[n], topic, true)
	l.did = append(l.did, l.tabs[n].Subscribe(topic)...)
}

func (l *scenarioState) unsub(n int, topic string) {
	l.did = append(l.did, l.tabs[n].Unsubscribe(topic)...)
	l.want(l.tabs[n], topic, false)
}

// history runs a long fixed scenario with three tabs, and calls check after each step.
func history(t *driver.T, check func(*driver.T, *scenarioState)) {
	o := t.Origin()
	l := &scenarioState{o: o, tabs: []*driver.Tab{o.Tab("A"), o.Tab("B"), o.Tab("C")}, wants: map[string][]string{}}
	a, b, c := l.tabs[0], l.tabs[1], l.tabs[2]
	do := func(ds driver.Effects) { l.did = append(l.did, ds...) }
	quiet := func() { do(o.Settle()); l.quiet = true }
	for _, move := range []func(){
		func() { l.sub(2, "x") }, func() { do(o.Drain()) }, func() { l.sub(1, "x") }, func() { l.sub(1, "y") }, func() { l.sub(0, "z") }, quiet,
		func() { do(o.Server("x", "1")) }, func() { do(o.Drain()) }, func() { do(c.Publish("y", "2")) }, func() { do(a.Visibility("hidden")) },
		func() { do(o.Advance(driver.Heartbeat)) }, func() { do(a.PageHide()) }, func() { do(o.Drain()) }, func() { do(o.Server("x", "3")) },
		func() { l.unsub(2, "x") }, quiet, func() { do(a.PageShow()) }, func() { do(l.nonOwner("z").Emit("z", "4")) },
		func() { do(o.Drain()) }, quiet,
		func() { l.sub(2, "z") }, func() { do(o.Pass(1000)) }, func() { do(b.PageHide()) }, func() { do(b.PageShow()) }, quiet,
		func() { do(o.Server("y", "5")) }, func() { do(a.Visibility("visible")) }, func() { l.unsub(1, "y") }, func() { do(o.Pass(2*driver.Heartbeat + 1)) },
		func() { do(o.Server("z", "6")) }, quiet, func() { l.sub(0, "x") }, func() { do(l.nonOwner("x").Emit("x", "7")) },
		func() { do(o.Drain()) }, quiet,
		func() { do(c.PageHide()) }, func() { do(a.PageHide()) }, func() { do(o.Drain()) }, func() { do(c.PageShow()) }, func() { do(a.PageShow()) }, quiet,
	} {
		l.did, l.quiet = nil, false
		move()
		l.step++
		check(t, l)
	}
}

func soundRecords(t *driver.T, l *scenarioState) {
	const law = "DATABUS-INV-001"
	s := l.o.Snapshot()
	at := fmt.Sprintf("step %d: ", l.step)
	t.Equal(law, at+"keys that are no record", 0, len(s.Other))
	for id, w := range s.Workers {
		t.Check(w.WorkerID == id && w.TabID != "" && w.Load >= 0 && slices.Contains([]string{"active", "standby"}, w.Role) &&
			slices.Contains([]string{"connecting", "connected", "disconnected", "error"}, w.Status) &&
			slices.Contains([]string{"visible", "hidden"}, w.Visibility) && w.RegisteredAt <= w.HeartbeatAt && w.HeartbeatAt <= s.Now,
			law, at+"the fields of each worker record are valid", "a valid value in each field", driver.JSON(w))
	}
	for key, r := range s.Routes {
		t.Check(r.TopicKey == key && r.WorkerID != "" && r.TabID != "" && r.Generation >= 1 && (r.ConfirmedAt == 0 || r.ConfirmedAt >= r.UpdatedAt),
			law, at+"the fields of each route record are valid", "its topic, an owner, a generation, and a confirmation that is not older", driver.JSON(r))
		if w, found := s.Workers[r.WorkerID]; found {
			t.Equal(law, at+"the tab of a route is that of its worker", w.TabID, r.TabID)
		}
	}
	for _, one := range l.tabs {
		if w, found := s.Worker(one); found {
			t.Equal(law, at+"the load of tab "+one.Name, len(s.Tab(one).Assigned), w.Load)
		}
	}
}

func soundCalls(t *driver.T, l *scenarioState) {
	const law = "DATABUS-INV-002"
	for _, d := range l.did.Of(driver.DidDispatch) {
		t.Check(slices.Contains(l.wants[d.Tab], d.Topic), law, fmt.Sprintf("step %d: tab %s is called for what it wants", l.step, d.Tab),
			fmt.Sprint(l.wants[d.Tab]), d.Topic)
		t.Check(string(d.Data) != "4" && string(d.Data) != "7", law, fmt.Sprintf("step %d: what comes to one that owns nothing of it is dropped", l.step),
			"not dispatched", d.String())
	}
}

func soundOwners(t *driver.T, l *scenarioState) {
	const law = "DATABUS-INV-004"
	if !l.quiet {
		t.Step()
		return
	}
	s := l.o.Snapshot()
	for _, topic := range []string{"x", "y", "z"} {
		t.Check(len(s.Assigned(topic)) <= 1, law, fmt.Sprintf("step %d: who owns %s", l.step, topic), "at most one", driver.JSON(s.Assigned(topic)))
		t.Check(len(s.Served(topic)) <= 1, law, fmt.Sprintf("step %d: whom the server sends %s", l.step, topic), "at most one", driver.JSON(s.Served(topic)))
	}
}

func soundIntent(t *driver.T, l *scenarioState) {
	const law = "DATABUS-INV-006"
	s := l.o.Snapshot()
	for _, one := range l.tabs {
		v := s.Tab(one)
		t.Equal(law, fmt.Sprintf("step %d: what tab %s wants", l.step, one.Name), fmt.Sprint(l.wants[one.Name]), fmt.Sprint(driver.Sorted(v.Subscribed)))
		if !l.quiet || !v.Active {
			continue
		}
		for _, topic := range l.wants[one.Name] {
			t.Check(slices.Contains(s.Subscribers(topic), one.ID), law, fmt.Sprintf("step %d: that tab %s wants %s is recorded", l.step, one.Name, topic),
				one.ID, driver.JSON(s.Subscribers(topic)))
		}
	}
}

func soundAssignments(t *driver.T, l *scenarioState) {
	const law = "DATABUS-INV-007"
	for _, one := range l.tabs {
		one.Nudge()
		s := l.o.Snapshot()
		for _, topic := range s.Tab(one).Assigned {
			t.Equal(law, fmt.Sprintf("step %d: whom the route of %s names, which tab %s owns", l.step, topic, one.Name), one.Worker, s.Owner(topic))
		}
	}
}

func formerOwner(t *driver.T) {
	const law = "DATABUS-INV-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	a.PageShow()
	o.Drain()
	o.Served("", "the topic stays with the next owner", "x", b)
	did := append(a.Emit("x", "1"), o.Drain()...)
	t.Equal(law, "what the former owner hands on", 0, len(did.Of(driver.DidDispatch))+driver.CountOf(did, "post EVENT"))
	did = append(b.Emit("x", "2"), o.Drain()...)
	t.Equal(law, "handler calls in the subscriber for a publication that the current owner receives", 1, driver.CountOf(did.By(c), "dispatch x"))
	did = append(b.Emit("never", "3"), o.Drain()...)
	t.Equal(law, "handler calls for a publication on a topic without an owner", 0, len(did.Of(driver.DidDispatch)))
}

func takesOnce(t *driver.T) {
	const law = "DATABUS-INV-003"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	c.Handle("x", "second")
	a.Freeze()
	o.Advance(driver.Heartbeat + driver.TTL)
	a.Thaw()
	did := append(a.Emit("x", "1"), b.Emit("x", "2")...)
	did = append(did, c.Emit("x", "3")...)
	did = append(did, o.Settle()...)
	for _, data := range []string{"1", "2", "3"} {
		for _, one := range []*driver.Tab{a, b, c} {
			for _, handler := range []string{"x", "second"} {
				n := len(did.By(one).Of(driver.DidDispatch).Where(func(d *driver.Effect) bool { return string(d.Data) == data && d.Handler == handler }))
				t.Check(n <= 1, law, fmt.Sprintf("how often handler %s of tab %s is called for publication %s", handler, one.Name, data), "at most once", fmt.Sprint(n))
			}
		}
	}
	o.Single("", "in the end", "x")
	did = append(o.Server("x", "4"), o.Drain()...)
	t.Equal(law, "how often the handlers of tab C are called with one owner", 2, len(did.By(c).Of(driver.DidDispatch)))
}

func overlapsNot(t *driver.T) {
	const law = "DATABUS-INV-005"
	o := t.Origin()
	for n, first := range []string{"b", "c"} {
		r := roomOf(o, n, -1)
		r.a.Subscribe(r.x)
		o.Drain()
		r.c.Subscribe(r.x)
		o.Drain()
		o.Served("", "the first tab serves itself", r.x, r.a)
		r.a.PageHide()
		for len(o.Wire()) > 0 {
			next := o.Wire()[0]
			for _, f := range o.Wire() {
				if f.To[:1] == first {
					next = f
					break
				}
			}
			o.Deliver(next)
			s := o.Snapshot()
			t.Check(len(s.Served(r.x)) <= 1, law, "who holds the topic", "at most one", driver.JSON(s.Served(r.x)))
		}
		o.Single(law, "at the end of the handoff", r.x)
		did := o.All.For(r.x).Steps("tunsub "+r.x, "tsub "+r.x)
		t.Equal(law, "what the transports are told", []string{"tsub " + r.x, "tunsub " + r.x, "tsub " + r.x}, driver.StepsOf(did))
	}
}

func overlapsNotLate(t *driver.T) {
	const law = "DATABUS-INV-005"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	a.Nudge()
	for len(o.Wire()) > 0 {
		o.Deliver(o.Wire()[0])
		s := o.Snapshot()
		t.Check(len(s.Served("x")) <= 1, law, "who holds the topic", "at most one", driver.JSON(s.Served("x")))
	}
	o.Single(law, "at the end of the handoff", "x")
}

func ownsNoMore(t *driver.T) {
	const law = "DATABUS-INV-004"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.Freeze()
	o.Advance(driver.Heartbeat + driver.TTL)
	o.Owner("", "the owner sleeps, and is replaced", "x", b)
	a.Thaw()
	o.Settle()
	s := o.Snapshot()
	t.Equal(law, "who owns the topic when all is quiet", driver.TabNames(b), append([]string{}, s.Assigned("x")...))
	t.Equal(law, "whom the server sends it", driver.TabNames(b), append([]string{}, s.Served("x")...))
}
