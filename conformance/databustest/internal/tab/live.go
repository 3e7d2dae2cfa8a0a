package tab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// liveCases cover liveness: the states that the cluster must eventually reach.
func liveCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("live/takeover", "a dead owner is replaced within 13000 ms of its last heartbeat",
			suitedef.Laws("DATABUS-LIVE-001"), nil, takesOver),
		driver.Case("live/takeover-when-control-is-lost", "each SUBSCRIBE that is lost costs one heartbeat more",
			suitedef.Laws("DATABUS-LIVE-001", "DATABUS-LIVE-003"), nil, takesOverLate),
		driver.Case("live/takeover-of-a-dying-successor", "a successor that dies too is replaced too",
			suitedef.Laws("DATABUS-LIVE-001"), nil, takesOverTwice),
		driver.Case("live/leave", "what an owner that leaves hands over is served without any time passing",
			suitedef.Laws("DATABUS-LIVE-002"), nil, func(t *driver.T) { leavesAtOnce(t, (*driver.Tab).PageHide) }),
		driver.Case("live/stop", "so is what one that stops hands over",
			suitedef.Laws("DATABUS-LIVE-002"), nil, func(t *driver.T) { leavesAtOnce(t, (*driver.Tab).Stop) }),
		driver.Case("live/owner-vanishes", "a topic whose owner left in another way is taken over with the next REGISTRY, or heartbeat",
			suitedef.Laws("DATABUS-LIVE-002"), suitedef.Needs(driver.Forges), vanishes),
		driver.Case("live/target-crashes", "a successor that dies before the release reaches it is replaced when it is dead",
			suitedef.Laws("DATABUS-LIVE-001"), nil, targetCrashes),
		driver.Case("live/target-hides", "one that hides before is replaced with its REGISTRY",
			suitedef.Laws("DATABUS-LIVE-002"), nil, targetHides),
		driver.Case("live/all-leave-but-one", "however many leave one after the other, who is left serves itself",
			suitedef.Laws("DATABUS-LIVE-002"), nil, leavesInARow),
		driver.Case("live/any-frame-lost", "whichever frame of a run is lost, one heartbeat later all is as if none had been",
			suitedef.Laws("DATABUS-LIVE-003"), nil, losesAny),
		driver.Case("live/lost-unsubscribe", "a lost UNSUBSCRIBE leaves an owner one heartbeat too long",
			suitedef.Laws("DATABUS-LIVE-003"), nil, losesUnsubscribe),
		driver.Case("live/garbage", "what a crash leaves behind is gone after 13000 ms, and who served it is free one heartbeat later",
			suitedef.Laws("DATABUS-LIVE-004"), nil, garbage),
		driver.Case("live/old-route", "a route that nobody wants is gone 13000 ms later",
			suitedef.Laws("DATABUS-LIVE-004"), suitedef.Needs(driver.Forges), oldRoute),
		driver.Case("live/service", "after crashes, hides and losses each topic that is wanted has one owner",
			suitedef.Laws("DATABUS-LIVE-005", "DATABUS-INV-004"), nil, service),
		driver.OnlyVersion(driver.Fenced, driver.Case("live/service-after-a-quick-leave", "also when an old UNSUBSCRIBE meets a fresh route",
			suitedef.Laws("DATABUS-LIVE-005"), nil, serviceAfterRace)),
	}
}

func takesOver(t *driver.T) {
	const law = "DATABUS-LIVE-001"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	o.Advance(driver.Heartbeat)
	a.Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	r, _ := o.Snapshot().Route("x")
	t.Check(r.WorkerID != a.Worker && r.Generation == 2, law, "the route names a live worker", "another worker, generation 2", driver.JSON(r))
	o.Single(law, "13000 ms after the crash, with frames delivered", "x")
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the subscriber is called", 1, driver.CountOf(did.By(c), "dispatch x"))
}

func takesOverLate(t *driver.T) {
	o := t.Origin()
	a := o.Tab("A")
	b, c := o.Tab("B"), o.Tab("C")
	c.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	a.Crash()
	o.Pass(4 * driver.Heartbeat)
	o.Owner("DATABUS-LIVE-001", "12000 ms after its last heartbeat", "x", b)
	for range 2 {
		t.Check(o.Lose("CONTROL", "SUBSCRIBE") >= 1, "DATABUS-LIVE-003", "a subscriber asks the new owner, again after each heartbeat",
			"a SUBSCRIBE", "none")
		o.Drain()
		t.Equal("DATABUS-LIVE-001", "who serves without a SUBSCRIBE", 0, len(o.Snapshot().Served("x")))
		o.Pass(driver.Heartbeat)
	}
	o.Drain()
	o.Served("DATABUS-LIVE-003", "after the third SUBSCRIBE is delivered", "x", b)
	r := o.Owner("DATABUS-LIVE-001", "in the end", "x", b)
	t.Equal("DATABUS-LIVE-001", "the generation after one takeover", 2, r.Generation)
}

func takesOverTwice(t *driver.T) {
	const law = "DATABUS-LIVE-001"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	o.Owner(law, "of equal workers the first that is left", "x", b)
	b.Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	r := o.Owner(law, "who is left then", "x", c)
	t.Equal(law, "the generation after two takeovers", 3, r.Generation)
	o.Single(law, "in the end", "x")
}

func leavesAtOnce(t *driver.T, leave func(*driver.Tab) driver.Effects) {
	const law = "DATABUS-LIVE-002"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x", "y", "z")
	leave(a)
	o.Drain()
	s := o.Snapshot()
	t.Equal(law, "the time that passed", driver.StartTime, s.Now)
	for _, topic := range []string{"x", "y", "z"} {
		o.Single(law, "at the same moment", topic)
	}
	did := append(o.Server("y", "1"), o.Drain()...)
	t.Equal(law, "how often the subscriber is called", 1, driver.CountOf(did.By(c), "dispatch y"))
}

func vanishes(t *driver.T) {
	const law = "DATABUS-LIVE-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x", "y")
	b.Subscribe("y")
	worker := a.Key("worker", a.Worker)
	a.Crash()
	o.Remove(worker)
	c.Nudge()
	o.Drain()
	o.Single(law, "with a REGISTRY", "x")
	o.Advance(driver.Heartbeat)
	o.Single(law, "one heartbeat later", "y")
}

func targetCrashes(t *driver.T) {
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	b.Crash()
	o.Drain()
	o.Advance(driver.Heartbeat + driver.TTL)
	o.Single("DATABUS-LIVE-001", "13000 ms later", "x")
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal("DATABUS-LIVE-001", "how often the subscriber is called", 1, driver.CountOf(did.By(c), "dispatch x"))
}

func targetHides(t *driver.T) {
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	b.PageHide()
	o.Drain()
	o.Served("DATABUS-LIVE-002", "at the same moment", "x", c)
	o.Single("DATABUS-LIVE-002", "at the same moment", "x")
}

func leavesInARow(t *driver.T) {
	const law = "DATABUS-LIVE-002"
	o := t.Origin()
	var tabs []*driver.Tab
	for _, name := range []string{"A", "B", "C", "D", "E"} {
		one := o.Tab(name)
		one.Subscribe("x")
		o.Drain()
		tabs = append(tabs, one)
	}
	for n := range 4 {
		tabs[n].PageHide()
		o.Drain()
		o.Single(law, "when tab "+tabs[n].Name+" has left", "x")
	}
	o.Served(law, "who is left", "x", tabs[4])
	r, _ := o.Snapshot().Route("x")
	t.Equal(law, "the generation after four leaves", 5, r.Generation)
}

// A lossCluster is one of several clusters that run the same scenario, each losing a different frame.
type lossCluster struct {
	a, b, c *driver.Tab
	x, y    string // the two topics of the scenario
	passed  int    // number of frames delivered or dropped so far
	lose    int    // index of the frame to drop; -1 drops none
	lost    string
}

// roomOf starts the nth lossCluster, which has three tabs and will drop the frame at index lose.
func roomOf(o *driver.Origin, n, lose int) *lossCluster {
	r := &lossCluster{x: fmt.Sprintf("x%d", n), y: fmt.Sprintf("y%d", n), lose: lose}
	var tabs []*driver.Tab
	for _, letter := range []string{"a", "b", "c"} {
		one := o.TabWith(fmt.Sprintf("%s%d", letter, n), driver.TabRequest{ClusterKey: fmt.Sprintf("room%d", n)})
		one.Start()
		o.Drain()
		tabs = append(tabs, one)
	}
	r.a, r.b, r.c = tabs[0], tabs[1], tabs[2]
	return r
}

// arrive delivers all frames, except the one at index r.lose.
func (r *lossCluster) arrive(o *driver.Origin) {
	for {
		all := o.Wire()
		if len(all) == 0 {
			return
		}
		if r.passed == r.lose {
			r.lost = string(all[0].Message)
			o.Drop(all[0])
		} else {
			o.Deliver(all[0])
		}
		r.passed++
	}
}

// run plays the scenario of subscribes and unsubscribes. At the end only x is subscribed, by b and c.
func (r *lossCluster) run(o *driver.Origin) {
	for _, do := range []func(){
		func() { r.b.Subscribe(r.x) }, func() { r.c.Subscribe(r.y) }, func() { r.c.Subscribe(r.x) }, func() { r.c.Visibility("hidden") },
		func() { r.c.Unsubscribe(r.y) },
	} {
		do()
		r.arrive(o)
	}
}

// state summarizes the cluster, naming tabs by their first letter so that clusters can be compared.
func (r *lossCluster) state(s *driver.Snapshot) string {
	var out []string
	for _, topic := range []string{r.x, r.y} {
		route, _ := s.Route(topic)
		letters := func(all []string) string {
			var b strings.Builder
			for _, name := range all {
				b.WriteByte(name[0])
			}
			return b.String()
		}
		owner := s.TabsWhere(func(v *driver.TabView) bool { return v.WorkerID == route.WorkerID })
		out = append(out, fmt.Sprintf("served by %q, assigned to %q, route to %q, confirmed %t, %d subscribers", letters(s.Served(topic)),
			letters(s.Assigned(topic)), letters(owner), route.ConfirmedAt != 0, len(s.Subscribers(topic))))
	}
	return strings.Join(out, "; ")
}

func losesAny(t *driver.T) {
	const law = "DATABUS-LIVE-003"
	o := t.Origin()
	whole := roomOf(o, 0, -1)
	whole.run(o)
	rooms := []*lossCluster{}
	for n := range whole.passed {
		r := roomOf(o, n+1, n)
		r.run(o)
		rooms = append(rooms, r)
	}
	t.Check(len(rooms) >= 8, "", "a run takes some frames", "at least 8", fmt.Sprint(len(rooms)))
	o.Advance(driver.Heartbeat)
	s := o.Snapshot()
	for _, r := range rooms {
		t.Equal(law, "after the loss of "+r.lost, whole.state(s), r.state(s))
	}
}

func losesUnsubscribe(t *driver.T) {
	const law = "DATABUS-LIVE-003"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	b.Unsubscribe("x")
	t.Equal(law, "the UNSUBSCRIBEs under way", 1, o.Lose("UNSUBSCRIBE"))
	o.Lose()
	o.Pass(driver.Heartbeat)
	o.Served(law, "one heartbeat later", "x")
}

func garbage(t *driver.T) {
	const law = "DATABUS-LIVE-004"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	for _, topic := range []string{"x", "y", "z"} {
		b.Subscribe(topic)
		o.Drain()
	}
	s := o.Snapshot()
	t.Check(len(s.Tab(a).Server) > 0, "", "the tab that stays serves something", "topics", "none")
	b.Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	s = o.Snapshot()
	_, found := s.Worker(b)
	t.Check(!found && len(s.SubscriberRecords) == 0, law, "what the crash left is gone", "no worker and no subscriber", driver.JSON(s.Storage))
	o.Advance(driver.Heartbeat)
	s = o.Snapshot()
	t.Equal(law, "the routes that are left", 0, len(s.Routes))
	t.Equal(law, "what the tab that stays still serves", 0, len(s.Tab(a).Server))
	t.Equal(law, "how many keys are left", 1, len(s.Storage))
}

func oldRoute(t *driver.T) {
	const law = "DATABUS-LIVE-004"
	o := t.Origin()
	a := o.Tab("A")
	o.Pass(1000)
	now := o.Snapshot().Now
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: now, Generation: 1})
	o.Advance(driver.TTL)
	_, found := o.Snapshot().Route("x")
	t.Check(found, law, "10000 ms are not too old", "a route", "none")
	o.Advance(driver.Heartbeat)
	o.Owner(law, "13000 ms later", "x", nil)
}

func service(t *driver.T) {
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x", "y", "z")
	d := o.Tab("D")
	d.Subscribe("x")
	a.PageHide()
	o.Lose("REGISTRY")
	o.Drain()
	b.Crash()
	d.Subscribe("w")
	o.Lose("CONTROL")
	a.PageShow()
	o.Drain()
	c.Visibility("hidden")
	o.Settle()
	for _, topic := range []string{"x", "y", "z", "w"} {
		o.Single("DATABUS-LIVE-005", "in the end", topic)
		owners := o.Snapshot().Assigned(topic)
		t.Check(len(owners) <= 1, "DATABUS-INV-004", "who owns "+topic+" when all is quiet", "at most one", driver.JSON(owners))
	}
	did := append(o.Server("w", "1"), o.Drain()...)
	t.Equal("DATABUS-LIVE-005", "how often the subscriber of w is called", 1, driver.CountOf(did.By(d), "dispatch w"))
}

func serviceAfterRace(t *driver.T) {
	const law = "DATABUS-LIVE-005"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	b.Unsubscribe("x")
	a.Subscribe("x")
	o.Drain()
	o.Settle()
	o.Single(law, "in the end", "x")
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the subscriber is called", 1, driver.CountOf(did.By(a), "dispatch x"))
	t.Check(!slices.Contains(o.Snapshot().Subscribers("x"), b.ID), law, "who left is no subscriber", "not "+b.ID, b.ID)
}
