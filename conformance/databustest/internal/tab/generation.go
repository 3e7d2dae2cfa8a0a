package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// generationCases cover a route's generation counter.
func generationCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("generation/of-a-walk", "each owner that is written over another has the next generation, and no confirmation changes it",
			suitedef.Laws("DATABUS-GENERATION-001"), suitedef.Needs(driver.Statuses), generationsOfAWalk),
		driver.Case("generation/counts", "handoffs and takeovers count up from 1", suitedef.Laws("DATABUS-GENERATION-001"), nil, generationCounts),
		driver.Case("generation/follows-what-is-read", "the next generation is that of the route that was read, whatever that is",
			suitedef.Laws("DATABUS-GENERATION-001"), suitedef.Needs(driver.Forges), generationFollows),
		driver.Case("generation/same-owner", "a topic that comes back to the same worker has moved all the same",
			suitedef.Laws("DATABUS-GENERATION-001"), suitedef.Needs(driver.Forges), sameOwner),
		driver.Case("generation/forgotten", "a route that was deleted begins at 1 again",
			suitedef.Laws("DATABUS-GENERATION-002"), nil, generationForgotten),
		driver.Case("generation/collected", "also one that was collected", suitedef.Laws("DATABUS-GENERATION-002"), nil, generationCollected),
		driver.Case("generation/not-unique", "two tabs that elect at once write one generation with two owners",
			suitedef.Laws("DATABUS-GENERATION-002"), suitedef.Needs(driver.ManualFlush), generationTwice),
		driver.Case("generation/stale-release", "a ROUTE_RELEASED of an older generation is ignored, and the right one is not",
			suitedef.Laws("DATABUS-GENERATION-003"), suitedef.Needs(driver.Forges), func(t *driver.T) { staleRelease(t, 1) }),
		driver.Case("generation/stale-release-of-many", "also of a topic that has moved often",
			suitedef.Laws("DATABUS-GENERATION-003"), suitedef.Needs(driver.Forges), func(t *driver.T) { staleRelease(t, 6) }),
		driver.Case("generation/delayed-release", "a ROUTE_RELEASED that was under way while the topic moved on is ignored",
			suitedef.Laws("DATABUS-GENERATION-003"), suitedef.Needs(driver.Freezes), delayedRelease),
	}
}

func generationsOfAWalk(t *driver.T) {
	const law = "DATABUS-GENERATION-001"
	routes(t, 300, func(w *walk, d *driver.Effect) {
		before, was := w.route(d.Key)
		var now driver.RouteRecord
		_ = readRecord(d.Value, &now)
		want, why := before.Generation+1, "a route that names another worker"
		switch {
		case !was:
			want, why = 1, "a first route"
		case before.ConfirmedAt == 0 && now.ConfirmedAt != 0 && before.WorkerID == now.WorkerID &&
			t.Lasting(before).UpdatedAt == t.Lasting(now).UpdatedAt && t.Lasting(before).HandoffFrom == t.Lasting(now).HandoffFrom:
			want, why = before.Generation, "a confirmation"
		}
		t.Equal(law, "the generation of "+why, fmt.Sprint(want, " over ", w.store[d.Key]), fmt.Sprint(now.Generation, " over ", w.store[d.Key]))
	})
}

// generation checks the owner and generation of x's route.
func generation(o *driver.Origin, law, when string, owner *driver.Tab, want int64) {
	r, _ := o.Snapshot().Route("x")
	o.T.Equal(law, "owner and generation "+when, fmt.Sprint(owner.Worker, " ", want), fmt.Sprint(r.WorkerID, " ", r.Generation))
}

func generationCounts(t *driver.T) {
	const law = "DATABUS-GENERATION-001"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	c.Subscribe("x")
	generation(o, law, "at first", a, 1)
	o.Drain()
	generation(o, law, "after the confirmation", a, 1)
	b.Subscribe("x")
	o.Drain()
	a.PageHide()
	generation(o, law, "when the owner has left", b, 2)
	o.Drain()
	generation(o, law, "when that is confirmed", b, 2)
	o.Advance(1)
	a.PageShow()
	b.Crash()
	o.Settle()
	if t.Tie(o.Snapshot().Owner("x"), a.Worker, c.Worker) == c.Worker {
		a.Subscribe("x")
		a, c = c, a
	}
	generation(o, law, "after a crash", a, 3)
	a.Stop()
	o.Drain()
	generation(o, law, "after a stop", c, 4)
	o.Advance(5 * driver.Heartbeat)
	generation(o, law, "after five heartbeats", c, 4)
	judgeDialect(t, law)
}

// generationFollows checks that a takeover from an unknown worker increments the stored generation, whatever its value.
func generationFollows(t *driver.T) {
	const law = "DATABUS-GENERATION-001"
	for _, g := range []int64{1, 2, 9, 10, 999, 1 << 31, 1 << 40} {
		o := t.Origin()
		a := o.Tab("a")
		a.PutRoute("x", driver.RouteRecord{WorkerID: "gone", TabID: "gone", Generation: g, ConfirmedAt: driver.StartTime})
		a.Subscribe("x")
		generation(o, law, fmt.Sprint("over ", g), a, g+1)
	}
}

// sameOwner overwrites the route with an unknown owner, and checks that re-electing the previous owner still increments the generation.
func sameOwner(t *driver.T) {
	const law = "DATABUS-GENERATION-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Visibility("hidden")
	b.Subscribe("x")
	o.Drain()
	for g := int64(1); g < 4; g++ {
		generation(o, law, "of the same worker", a, g)
		b.PutRoute("x", driver.RouteRecord{WorkerID: "gone", TabID: "gone", Generation: g, ConfirmedAt: driver.StartTime})
		o.Advance(driver.Heartbeat)
	}
}

func generationForgotten(t *driver.T) {
	const law = "DATABUS-GENERATION-002"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	a.PageHide()
	o.Drain()
	generation(o, law, "after a handoff", b, 2)
	b.Unsubscribe("x")
	o.Drain()
	_, ok := o.Snapshot().Route("x")
	t.Check(!ok, law, "with the last subscriber the route is gone", "no route", "a route")
	b.Subscribe("x")
	o.Drain()
	generation(o, law, "of the next route", b, 1)
}

func generationCollected(t *driver.T) {
	const law = "DATABUS-GENERATION-002"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	c := o.Tab("c")
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	a.Stop()
	o.Drain()
	generation(o, law, "after a handoff", b, 2)
	b.Crash()
	o.Settle()
	_, ok := o.Snapshot().Route("x")
	t.Check(!ok, law, "the route of a topic that nobody subscribes is collected", "no route", "a route")
	c.Subscribe("x")
	generation(o, law, "of the next route", c, 1)
}

func generationTwice(t *driver.T) {
	const law = "DATABUS-GENERATION-002"
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	a, b := disagree(t, o)
	var got []string
	for _, x := range []*driver.Tab{a, b} {
		for _, d := range routesBy(x.Flush(), x) {
			var r driver.RouteRecord
			_ = readRecord(d.Value, &r)
			if r.TopicKey == driver.Hash("x") {
				got = append(got, fmt.Sprint(r.WorkerID, " ", r.Generation))
			}
		}
	}
	t.Equal(law, "owner and generation written by two tabs that elect concurrently", "[workerb 1 workera 1]", got)
}

// staleRelease hands a topic over several times, then sends the new owner ROUTE_RELEASED frames of the earlier generations.
func staleRelease(t *driver.T, moves int) {
	const law = "DATABUS-GENERATION-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	old, next := a, b
	for range moves - 1 {
		old.PageHide()
		o.Drain()
		o.Advance(1)
		old.PageShow()
		o.Drain()
		old, next = next, old
	}
	old.PageHide()
	generation(o, "", "of the handoff", next, int64(moves+1))
	for g := int64(1); g <= int64(moves); g++ {
		did := next.Inject(driver.ReleaseFrame("x", old.Worker, next.Worker, g))
		t.Equal(law, fmt.Sprintf("what generation %d does to a route of %d", g, moves+1), "nothing", did.Of(driver.DidTSub, driver.DidWrite, driver.DidRemove))
		t.Equal(law, fmt.Sprintf("who is assigned x after a ROUTE_RELEASED of generation %d", g), "[]", o.Snapshot().Assigned("x"))
	}
	for _, f := range o.OnWire(next, `"ROUTE_RELEASED"`) {
		o.Deliver(f)
	}
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.ConfirmedAt != 0, law, "ROUTE_RELEASED with the matching generation confirms the route", "confirmedAt", fmt.Sprintf("%+v", r))
	t.Equal(law, "the worker that the route names is subscribed at the server", fmt.Sprintf("[%s]", next.Name), s.Served("x"))
}

// delayedRelease makes one owner hand a topic over twice, and delivers the first ROUTE_RELEASED after the second handoff is stored.
func delayedRelease(t *driver.T) {
	const law = "DATABUS-GENERATION-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	c := o.TabWith("c", driver.TabRequest{Visibility: "hidden"}) // hidden, so that a or b is elected regardless of load
	c.Start()
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
		o.Drain()
	}
	a.PageHide()
	late := o.OnWire(b, `"ROUTE_RELEASED"`)
	t.Check(len(late) == 1, "", "the owner tells that it has let go", "one frame", fmt.Sprint(late))
	others := func(do func(driver.InFlight) driver.Effects) {
		for _, f := range o.Wire() {
			if f.Frame != late[0].Frame {
				do(f)
			}
		}
	}
	others(o.Drop)
	b.Freeze()
	o.Pass(driver.TTL + 1)
	a.PageShow()
	generation(o, "", "when the sleeping one is dead", a, 3)
	others(o.Drop)
	b.Thaw()
	o.Pass(driver.Heartbeat)
	others(o.Drop)
	a.PageHide()
	generation(o, "", "when the owner leaves again", b, 4)
	o.Deliver(late[0])
	s := o.Snapshot()
	t.Equal(law, "who is assigned by the frame of generation 2", "[]", s.Assigned("x"))
	r, _ := s.Route("x")
	t.Check(r.ConfirmedAt == 0, law, "the route of generation 4", "not confirmed", fmt.Sprintf("%+v", r))
	o.Drain()
	t.Equal(law, "the frame of generation 4 hands the topic over", "[b]", o.Snapshot().Served("x"))
}
