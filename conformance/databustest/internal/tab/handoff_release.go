package tab

import "github.com/assay/assay/conformance/databustest/internal/driver"

// handOver forges a route that hands a topic from one tab to another, with the next generation. No tab is notified.
func handOver(o *driver.Origin, topic string, from, to *driver.Tab) driver.RouteRecord {
	// Make the route newer than the old owner's registration. Otherwise the old owner counts as having rejoined after the handoff.
	o.Pass(1)
	s := o.Snapshot()
	r, _ := s.Route(topic)
	r = driver.RouteRecord{WorkerID: to.Worker, TabID: to.ID, UpdatedAt: s.Now, Generation: r.Generation + 1, HandoffFrom: from.Worker}
	from.PutRoute(topic, r)
	return r
}

func releasesLate(t *driver.T) {
	const law = "DATABUS-HANDOFF-009"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	did := append(b.Nudge(), c.Nudge()...)
	t.Equal("DATABUS-HANDOFF-004", "frames posted about the topic before the old owner releases it", 0, len(did.Of(driver.DidPost).For("x")))
	t.Equal("DATABUS-HANDOFF-003", "what the new owner subscribes by then", 0, driver.CountOf(did, "tsub x"))
	did = a.Nudge().By(a)
	t.Equal(law, "what the old owner does when it notices", []string{"tunsub x", "post ROUTE_RELEASED"},
		driver.StepsOf(did.Steps("tunsub x", "post ROUTE_RELEASED")))
	for _, d := range did.Steps("post ROUTE_RELEASED") {
		f := driver.ParseFrame(d.Message)
		t.Equal(law, "the generation that it names", 2, f.Generation)
		t.Equal(law, "targetWorkerId of ROUTE_RELEASED", b.Worker, f.TargetWorkerID)
	}
	o.Drain()
	o.Served(law, "when that has arrived", "x", b)
	t.Equal(law, "handoffFromWorkerId after the route is confirmed", a.Worker, o.Owner(law, "still", "x", b).HandoffFrom)
}

func releasesOnUnsubscribe(t *driver.T) {
	const law = "DATABUS-HANDOFF-009"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	did := a.Inject(controlFrame("UNSUBSCRIBE", "x", c.Worker, a.Worker, "")).By(a)
	t.Equal(law, "what the old owner does", []string{"tunsub x", "post ROUTE_RELEASED"}, driver.StepsOf(did.Steps("tunsub x", "post ROUTE_RELEASED")))
	o.Drain()
	o.Served(law, "when that has arrived", "x", b)
}

func waitsForRelease(t *driver.T) {
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	a.Freeze()
	did := append(b.Nudge(), c.Nudge()...)
	did = append(did, o.Advance(3*driver.Heartbeat)...)
	t.Equal("DATABUS-HANDOFF-004", "the control frames of three heartbeats", 0, driver.CountOf(did, "post CONTROL SUBSCRIBE"))
	t.Equal("DATABUS-HANDOFF-003", "what is subscribed without a release", 0, driver.CountOf(did, "tsub x"))
	o.Owner("DATABUS-HANDOFF-004", "all the while", "x", b)
	// The old owner's last heartbeat was at 0 ms, so it counts as dead from 10001 ms. The next heartbeat is at 12000 ms.
	did = o.Advance(driver.Heartbeat)
	t.Equal("DATABUS-HANDOFF-008", "what is subscribed when the old owner is dead", 1, driver.CountOf(did, "tsub x"))
	t.Equal("DATABUS-HANDOFF-008", "who owns the topic then", driver.TabNames(b), without(o.Snapshot().Assigned("x"), a.Name))
}

// without returns a copy of the list with name removed.
func without(all []string, name string) []string {
	out := []string{}
	for _, n := range all {
		if n != name {
			out = append(out, n)
		}
	}
	return out
}

// ignores checks that a tab ignores an injected frame.
func ignores(b *driver.Tab, law, why, frame string) {
	o := b.Origin
	did := b.Inject(frame)
	o.T.Equal(law, why+": what it does", "nothing", did.Of(driver.DidWrite, driver.DidRemove, driver.DidPost, driver.DidTSub, driver.DidTUnsub, driver.DidTPub).String())
	v := o.Snapshot().Tab(b)
	o.T.Check(len(v.Assigned) == 0, law, why+": it is assigned nothing", "nothing", driver.JSON(v.Assigned))
}

func refusesReleases(t *driver.T) {
	const law = "DATABUS-HANDOFF-005"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	ignores(b, law, "an older generation", driver.ReleaseFrame("x", a.Worker, b.Worker, 1))
	ignores(b, law, "a sender that handed nothing over", driver.ReleaseFrame("x", c.Worker, b.Worker, 2))
	ignores(b, law, "a release for another worker", driver.ReleaseFrame("x", a.Worker, c.Worker, 2))
	ignores(b, law, "a topic without a route", driver.ReleaseFrame("y", a.Worker, b.Worker, 2))
	ignores(c, law, "a worker that the route does not name", driver.ReleaseFrame("x", a.Worker, c.Worker, 2))
	t.Equal(law, "when the route was confirmed", 0, o.Owner(law, "after all that", "x", b).ConfirmedAt)
	did := b.Inject(driver.ReleaseFrame("x", a.Worker, b.Worker, 2))
	t.Equal(law, "transport subscribes caused by the matching ROUTE_RELEASED", 1, driver.CountOf(did, "tsub x"))
	t.Check(o.Owner(law, "then", "x", b).ConfirmedAt != 0, law, "the new owner confirms", "confirmed", "not confirmed")
}

func refusesNewer(t *driver.T) {
	const law = "DATABUS-HANDOFF-005"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	handOver(o, "x", a, b)
	did := b.Inject(driver.ReleaseFrame("x", a.Worker, b.Worker, 3))
	if driver.CountOf(did, "tsub x") > 0 {
		t.Step()
		t.Loose(looseRelease(law, did))
		return
	}
	t.Equal(law, "when the route was confirmed", 0, o.Owner(law, "afterwards", "x", b).ConfirmedAt)
}

func refusesUnasked(t *driver.T) {
	const law = "DATABUS-HANDOFF-005"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	now := o.Snapshot().Now
	a.PutRoute("y", driver.RouteRecord{WorkerID: b.Worker, TabID: b.ID, UpdatedAt: now, Generation: 1})
	ignores(b, law, "a route without a handoff", driver.ReleaseFrame("y", a.Worker, b.Worker, 1))
	a.PutRoute("y", driver.RouteRecord{WorkerID: c.Worker, TabID: c.ID, UpdatedAt: now, Generation: 2, HandoffFrom: a.Worker})
	ignores(b, law, "a route that goes to another worker", driver.ReleaseFrame("y", a.Worker, b.Worker, 2))
	ignores(b, law, "a route that somebody else owns", driver.ReleaseFrame("x", a.Worker, b.Worker, 1))
	o.Served(law, "afterwards", "x", a)
}
