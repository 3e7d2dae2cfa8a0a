package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// manyFrames exceeds the number of frames that any of these cases needs to converge.
const manyFrames = 300

// lagCases cover frames that arrive before the sender's earlier writes are visible, as happens between browser processes.
func lagCases() []conformance.Case {
	behind := suitedef.Needs(driver.Replicated)
	return []conformance.Case{
		driver.OnlyVersion(driver.Fenced, driver.Case("lag/an-election-is-not-seen-yet", "a SUBSCRIBE comes to a tab that does not see the route yet",
			suitedef.Laws("DATABUS-FENCE-002", "DATABUS-CONFIRM-002"), behind, electedUnseen)),
		driver.OnlyVersion(driver.V010, driver.Case("lag/an-election-is-obeyed-unseen", "a SUBSCRIBE comes to a tab that does not see the route yet",
			suitedef.Laws("DATABUS-CONTROL-004", "DATABUS-UNSUBSCRIBE-005", "DATABUS-RACE-009"), behind, obeyedUnseen)),
		driver.OnlyVersion(driver.Fenced, driver.Case("lag/two-elections-come-to-rest", "two tabs elect each other, and neither sees the route of the other",
			suitedef.Laws("DATABUS-LIVE-005"), behind, electionsRest)),
		driver.OnlyVersion(driver.V010, driver.Case("lag/two-elections-go-round", "two tabs elect each other, and neither sees the route of the other",
			suitedef.Laws("DATABUS-RACE-009"), behind, electionsGoRound)),
		driver.Case("lag/a-release-comes-before-its-route", "a ROUTE_RELEASED comes to a tab that does not see its route yet",
			suitedef.Laws("DATABUS-HANDOFF-005", "DATABUS-HANDOFF-008"), behind, releasedUnseen),
		driver.Case("lag/a-release-to-a-bystander", "a ROUTE_RELEASED comes before its route to a tab that does not subscribe the topic",
			suitedef.Laws("DATABUS-HANDOFF-005", "DATABUS-HANDOFF-008"), behind, releasedToBystander),
		driver.Case("lag/a-registry-comes-before-the-leave", "a tab subscribes a topic whose owner it still sees, although that has left",
			suitedef.Laws("DATABUS-STICKY-001", "DATABUS-LIVE-002"), behind, subscribesAtALeaver),
		driver.OnlyVersion(driver.Fenced, driver.Case("lag/an-unsubscribe-is-not-seen-yet", "an UNSUBSCRIBE comes before the removal of its route",
			suitedef.Laws("DATABUS-FENCE-001", "DATABUS-UNSUBSCRIBE-005"), behind, unsubscribedUnseen)),
		driver.OnlyVersion(driver.V010, driver.Case("lag/an-unsubscribe-is-obeyed-unseen", "an UNSUBSCRIBE comes before the removal of its route",
			suitedef.Laws("DATABUS-UNSUBSCRIBE-003", "DATABUS-LIVE-004"), behind, unsubscribeObeyed)),
		driver.Case("lag/a-subscriber-is-not-seen-by-the-last", "the owner unsubscribes and does not see yet who else subscribes",
			suitedef.Laws("DATABUS-HEARTBEAT-002", "DATABUS-INV-004"), behind, subscriberUnseen),
		driver.Case("lag/a-subscriber-is-not-seen-by-a-leaver", "the owner leaves and does not see yet who else subscribes",
			suitedef.Laws("DATABUS-LIVE-002", "DATABUS-INV-004"), behind, subscriberLeft),
		driver.Case("lag/a-confirmation-is-not-seen-yet", "a subscriber asks an owner again whose confirmation it does not see",
			suitedef.Laws("DATABUS-SUBSCRIBE-005", "DATABUS-CONFIRM-002"), behind, asksAgain),
	}
}

// replicatedOrigin returns an origin with replicated storage and running, up-to-date tabs. Later writes reach other tabs only through Sync.
func replicatedOrigin(t *driver.T, names ...string) (o *driver.Origin, tabs []*driver.Tab) {
	o = t.OriginWith(driver.OriginRequest{Storage: driver.StorageReplicated})
	for _, name := range names {
		tabs = append(tabs, o.Tab(name))
		showAll(o)
	}
	return o, tabs
}

// showWrites brings every tab's replica up to date.
func showWrites(o *driver.Origin) {
	for _, t := range o.Tabs {
		t.Sync(0)
	}
}

// showAll delivers all frames, syncing every replica before each one.
func showAll(o *driver.Origin) driver.Effects {
	var did driver.Effects
	for range manyFrames {
		showWrites(o)
		flying := o.Wire()
		if len(flying) == 0 {
			return did
		}
		did = append(did, o.Deliver(flying[0])...)
	}
	o.T.Blocked("prerequisite", "frames are still being posted after %d deliveries", manyFrames)
	return nil
}

// passHeartbeat advances the clock by one heartbeat, keeping all replicas up to date.
func passHeartbeat(o *driver.Origin) driver.Effects {
	did := showAll(o)
	for range driver.Heartbeat / beatPiece {
		did = append(did, o.Pass(beatPiece)...)
		did = append(did, showAll(o)...)
	}
	return did
}

// In ms: viewLag is how long replicas lag before they catch up, and beatPiece is the interval between syncs afterwards.
const (
	viewLag   = 10
	beatPiece = 50
)

// recovers checks that, within one heartbeat after the lag ends, the given tab alone serves the topic.
func recovers(o *driver.Origin, law, why, topic string, by *driver.Tab) {
	from := o.Snapshot().Now
	o.Pass(viewLag)
	did := append(showAll(o), o.Pass(beatPiece-viewLag)...)
	if served := append(did, passHeartbeat(o)...).By(by).Steps("tsub " + topic); len(served) > 0 {
		o.T.Note("silence", "%d ms, of which the views were %d ms behind", served[0].At-from, viewLag)
	}
	o.Served(law, why, topic, by)
	r := o.Owner(law, why, topic, by)
	o.T.Check(r.ConfirmedAt != 0, law, why+": the route of "+topic+" is confirmed", "confirmed", "not confirmed")
}

// electUnseen makes B elect A, and delivers B's frames before A can see the route. It returns A's effects.
func electUnseen(t *driver.T) (o *driver.Origin, a *driver.Tab, did driver.Effects) {
	o, tabs := replicatedOrigin(t, "A", "B")
	a, b := tabs[0], tabs[1]
	b.Subscribe("x")
	if owner := o.Snapshot().Owner("x"); owner != a.Worker {
		t.Blocked("prerequisite", "B elects %q, not A", owner)
	}
	return o, a, o.Arrive(a).By(a)
}

func electedUnseen(t *driver.T) {
	o, a, did := electUnseen(t)
	t.Equal("DATABUS-FENCE-002", "what A asks its transport for, and posts", "nothing", did.Of(driver.DidTSub, driver.DidTUnsub, driver.DidPost).String())
	recovers(o, "DATABUS-CONFIRM-002", "asked again", "x", a)
}

func obeyedUnseen(t *driver.T) {
	o, a, did := electUnseen(t)
	t.Equal("DATABUS-CONTROL-004", "the subscriptions at A for a SUBSCRIBE without a route", 1, driver.CountOf(did, "tsub x"))
	t.Equal("DATABUS-UNSUBSCRIBE-005", "transport unsubscribes at A when the following REGISTRY arrives", 1, driver.CountOf(did, "tunsub x"))
	recovers(o, "DATABUS-RACE-009", "asked again", "x", a)
}

// electEachOther makes A and B elect each other for x: in its own lagging view, each has the higher load.
func electEachOther(t *driver.T) *driver.Origin {
	o, tabs := replicatedOrigin(t, "B")
	b := tabs[0]
	b.Subscribe("q")
	a := o.Tab("A")
	showAll(o)
	a.Subscribe("p1")
	a.Subscribe("p2")
	o.Lose()
	a.Subscribe("x")
	first := o.Snapshot().Owner("x")
	b.Subscribe("x")
	if second := o.Snapshot().Owner("x"); first != b.Worker || second != a.Worker {
		t.Blocked("prerequisite", "A elects %q and B %q, not each other", first, second)
	}
	return o
}

func electionsRest(t *driver.T) {
	o := electEachOther(t)
	o.Do("drain", driver.DrainRequest{Max: manyFrames})
	t.Equal("DATABUS-LIVE-005", fmt.Sprintf("the frames under way after %d", manyFrames), 0, len(o.Wire()))
	passHeartbeat(o)
	o.Single("DATABUS-LIVE-005", "seen by both", "x")
}

func electionsGoRound(t *driver.T) {
	o := electEachOther(t)
	did := o.Do("drain", driver.DrainRequest{Max: manyFrames})
	t.Check(len(o.Wire()) > 0, "DATABUS-RACE-009", fmt.Sprintf("frames beget frames, and are under way after %d", manyFrames), "some",
		"none")
	t.Note("transports", "%d subscriptions and %d releases of one topic in %d frames",
		driver.CountOf(did, "tsub x"), driver.CountOf(did, "tunsub x"), manyFrames)
	passHeartbeat(o)
	o.Single("DATABUS-RACE-009", "once both tabs see all writes", "x")
}

// behindAnOwner is like replicatedOrigin, with A owning x, and A and the tab named other subscribed to it.
func behindAnOwner(t *driver.T, other string, names ...string) (o *driver.Origin, tabs []*driver.Tab) {
	o, tabs = replicatedOrigin(t, names...)
	a := tabs[0]
	a.Subscribe("x")
	showAll(o)
	for _, x := range tabs {
		if x.Name == other {
			x.Subscribe("x")
		}
	}
	showAll(o)
	o.Served("", "A, which wanted it first, serves x", "x", a)
	return o, tabs
}

func releasedUnseen(t *driver.T) {
	o, tabs := behindAnOwner(t, "B", "A", "B")
	a, b := tabs[0], tabs[1]
	o.Pass(1)
	t.Equal("", "the releases that A posts", 1, driver.CountOf(a.PageHide(), "post ROUTE_RELEASED"))
	did := o.Arrive(b)
	t.Equal("DATABUS-HANDOFF-005", "transport subscribes by B for a ROUTE_RELEASED whose route it cannot see yet", 0, driver.CountOf(did, "tsub x"))
	recovers(o, "DATABUS-HANDOFF-008", "within a heartbeat", "x", b)
	t.Original("DATABUS-HANDOFF-008", "handoffFromWorkerId after the handoff completes without the old owner", a.Worker,
		o.Owner("DATABUS-HANDOFF-008", "still", "x", b).HandoffFrom)
}

func releasedToBystander(t *driver.T) {
	o, tabs := behindAnOwner(t, "C", "A", "B", "C")
	a, b, c := tabs[0], tabs[1], tabs[2]
	o.Pass(1)
	t.Equal("", "the releases that A posts", 1, driver.CountOf(a.PageHide(), "post ROUTE_RELEASED"))
	did := append(o.Arrive(b), o.Arrive(c)...)
	t.Equal("DATABUS-HANDOFF-005", "transport subscribes for a ROUTE_RELEASED whose route is not visible yet", 0, driver.CountOf(did, "tsub x"))
	recovers(o, "DATABUS-HANDOFF-008", "within a heartbeat", "x", b)
}

func subscribesAtALeaver(t *driver.T) {
	o, tabs := replicatedOrigin(t, "A", "B")
	a, b := tabs[0], tabs[1]
	a.Subscribe("x")
	showAll(o)
	a.PageHide()
	o.Arrive(b)
	did := b.Subscribe("x")
	t.Equal("DATABUS-STICKY-001", "the routes that B writes, which sees a live owner", 0, len(did.Of(driver.DidWrite).Family("route")))
	recovers(o, "DATABUS-LIVE-002", "within a heartbeat", "x", b)
}

// unsubscribeUnseen makes B, the only subscriber of x, unsubscribe, and delivers its frames before the owner A can see its writes. It
// returns A's effects.
func unsubscribeUnseen(t *driver.T) (o *driver.Origin, did driver.Effects) {
	o, tabs := replicatedOrigin(t, "A", "B")
	a, b := tabs[0], tabs[1]
	b.Subscribe("x")
	showAll(o)
	o.Served("", "A serves x for B", "x", a)
	b.Unsubscribe("x")
	return o, o.Arrive(a).By(a)
}

func unsubscribedUnseen(t *driver.T) {
	o, did := unsubscribeUnseen(t)
	t.Equal("DATABUS-FENCE-001", "the releases by A, whose view of the route names it", 0, driver.CountOf(did, "tunsub x"))
	passHeartbeat(o)
	o.Served("DATABUS-UNSUBSCRIBE-005", "seen, within a heartbeat", "x")
}

func unsubscribeObeyed(t *driver.T) {
	o, did := unsubscribeUnseen(t)
	t.Equal("DATABUS-UNSUBSCRIBE-003", "the releases by A", 1, driver.CountOf(did, "tunsub x"))
	passHeartbeat(o)
	o.Served("DATABUS-LIVE-004", "a heartbeat later", "x")
}

// unseenBy makes B subscribe to A's topic. Before A sees B's record, goes is called to make A give the topic up. The topic must then get an
// owner again.
func unseenBy(t *driver.T, law string, goes func(a *driver.Tab) driver.Effects) {
	o, tabs := replicatedOrigin(t, "A", "B")
	a, b := tabs[0], tabs[1]
	a.Subscribe("x")
	showAll(o)
	b.Subscribe("x")
	goes(a)
	o.Owner("", "A removes the route that it takes for its own", "x", nil)
	o.Drain()
	passHeartbeat(o)
	o.Single(law, "within a heartbeat", "x")
	s := o.Snapshot()
	t.Check(len(s.Served("x")) < 2 && len(s.Assigned("x")) < 2, "DATABUS-INV-004", "who has x, at rest", "at most one",
		fmt.Sprintf("assigned %v, subscribed at the server %v", s.Assigned("x"), s.Served("x")))
}

func subscriberUnseen(t *driver.T) {
	unseenBy(t, "DATABUS-HEARTBEAT-002", func(a *driver.Tab) driver.Effects { return a.Unsubscribe("x") })
}

func subscriberLeft(t *driver.T) {
	unseenBy(t, "DATABUS-LIVE-002", (*driver.Tab).PageHide)
}

func asksAgain(t *driver.T) {
	o, tabs := replicatedOrigin(t, "A", "B")
	a, b := tabs[0], tabs[1]
	b.Subscribe("x")
	a.Sync(0)
	o.Drain()
	o.Served("", "A serves x for B", "x", a)
	from := len(o.All)
	for range 2 {
		o.Advance(driver.Heartbeat)
		a.Sync(0)
	}
	did := o.All[from:]
	t.Equal("DATABUS-CONFIRM-002", "SUBSCRIBE frames that B sends in two heartbeats while it cannot see the confirmation", 2,
		driver.CountOf(did.By(b), "post CONTROL SUBSCRIBE"))
	t.Equal("DATABUS-SUBSCRIBE-005", "what A asks its transport for", "nothing", did.By(a).Of(driver.DidTSub, driver.DidTUnsub).String())
	o.Served("DATABUS-SUBSCRIBE-005", "all the while", "x", a)
}
