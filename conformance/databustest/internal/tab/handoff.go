package tab

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// handoffCases are about an owner that hands its topics over.
func handoffCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("handoff/order-of-a-hide", "an owner hides in the order that its peers rely on",
			suitedef.Laws("DATABUS-HANDOFF-001", "DATABUS-HANDOFF-003"), nil, func(t *driver.T) { leaves(t, (*driver.Tab).PageHide) }),
		driver.Case("handoff/order-of-a-stop", "an owner stops in the same order",
			suitedef.Laws("DATABUS-HANDOFF-001", "DATABUS-HANDOFF-003"), nil, func(t *driver.T) { leaves(t, (*driver.Tab).Stop) }),
		driver.Case("handoff/order-of-many-topics", "each topic is flushed, released and told of before the next",
			suitedef.Laws("DATABUS-HANDOFF-001", "DATABUS-HANDOFF-003"), nil, leavesMany),
		driver.Case("handoff/silent-afterwards", "a page that has left listens to nothing and beats no more",
			suitedef.Laws("DATABUS-HANDOFF-001", "DATABUS-HEARTBEAT-003"), nil, leavesSilently),
		driver.Case("handoff/record", "the route that is handed over names the next owner, the last one and the next generation",
			suitedef.Laws("DATABUS-HANDOFF-002", "DATABUS-ROUTE-004"), nil, handedRecord),
		driver.Case("handoff/record-of-the-third-owner", "each handoff names its own leaver",
			suitedef.Laws("DATABUS-HANDOFF-002", "DATABUS-HANDOFF-009"), nil, handedTwice),
		driver.Case("handoff/release-then-subscribe", "the next owner subscribes when the release has arrived, and not before",
			suitedef.Laws("DATABUS-HANDOFF-003", "DATABUS-HANDOFF-005"), nil, releasesFirst),
		driver.Case("handoff/late-release", "an owner whose route was handed over behind its back lets go and says so",
			suitedef.Laws("DATABUS-HANDOFF-009", "DATABUS-HANDOFF-003", "DATABUS-HANDOFF-004"), suitedef.Needs(driver.Forges), releasesLate),
		driver.Case("handoff/late-release-on-unsubscribe", "an UNSUBSCRIBE brings such an owner to the same",
			suitedef.Laws("DATABUS-HANDOFF-009"), suitedef.Needs(driver.Forges), releasesOnUnsubscribe),
		driver.Case("handoff/no-retry-while-pending", "while a release is awaited nobody asks for the topic",
			suitedef.Laws("DATABUS-HANDOFF-004", "DATABUS-HANDOFF-003", "DATABUS-HANDOFF-008"), suitedef.Needs(driver.Forges, driver.Freezes), waitsForRelease),
		driver.Case("handoff/releases-that-do-not-fit", "a release that differs from the route in one member changes nothing",
			suitedef.Laws("DATABUS-HANDOFF-005"), suitedef.Needs(driver.Forges), refusesReleases),
		driver.Case("handoff/release-of-a-newer-generation", "a release newer than the route does not match it",
			suitedef.Laws("DATABUS-HANDOFF-005"), suitedef.Needs(driver.Forges), refusesNewer),
		driver.Case("handoff/release-without-a-handoff", "a release of a route that waits for none changes nothing",
			suitedef.Laws("DATABUS-HANDOFF-005"), suitedef.Needs(driver.Forges), refusesUnasked),
		driver.Case("handoff/nobody-is-left", "a topic that only the leaver wanted is dropped",
			suitedef.Laws("DATABUS-HANDOFF-006"), nil, dropsLonely),
		driver.Case("handoff/one-of-two-is-wanted", "of two topics the one that is wanted is handed over, the other dropped",
			suitedef.Laws("DATABUS-HANDOFF-006", "DATABUS-HANDOFF-001"), nil, dropsOneOfTwo),
		driver.Case("handoff/only-dead-subscribers-are-left", "a subscriber without a worker does not keep a topic",
			suitedef.Laws("DATABUS-HANDOFF-006", "DATABUS-UNSUBSCRIBE-004"), suitedef.Needs(driver.Forges), dropsForTheDead),
		driver.Case("handoff/owner-of-what-only-the-dead-want", "nor does one that died unnoticed, for an owner that wants nothing itself",
			suitedef.Laws("DATABUS-HANDOFF-006"), nil, dropsForTheDying),
		driver.Case("handoff/spreads-load", "four topics of one leaver go to two idle workers by halves",
			suitedef.Laws("DATABUS-HANDOFF-007"), nil, func(t *driver.T) { spreads(t, 0, 2, 2) }),
		driver.Case("handoff/spreads-uneven-load", "what a worker has already counts as well",
			suitedef.Laws("DATABUS-HANDOFF-007"), nil, func(t *driver.T) { spreads(t, 2, 1, 3) }),
		driver.Case("handoff/release-is-lost", "a lost release does not keep a topic silent",
			suitedef.Laws("DATABUS-HANDOFF-008"), nil, func(t *driver.T) { losesOf(t, (*driver.Tab).PageHide, "ROUTE_RELEASED") }),
		driver.Case("handoff/release-of-a-stop-is-lost", "nor does that of a bus that stopped",
			suitedef.Laws("DATABUS-HANDOFF-008"), nil, func(t *driver.T) { losesOf(t, (*driver.Tab).Stop, "ROUTE_RELEASED") }),
		driver.Case("handoff/all-frames-are-lost", "nor does the loss of all that the leaver sent",
			suitedef.Laws("DATABUS-HANDOFF-008"), nil, func(t *driver.T) { losesOf(t, (*driver.Tab).PageHide, "") }),
		driver.Case("handoff/lossy-close", "nor does a channel that loses what it sent last",
			suitedef.Laws("DATABUS-HANDOFF-008"), suitedef.Needs(driver.LossyClose), closesLossy),
		driver.Case("handoff/old-owner-returns", "nor does a leaver that is back before anybody noticed",
			suitedef.Laws("DATABUS-LIVE-005"), nil, returnsEarly),
	}
}

// ownedByA returns an origin in which A owns the topics, A and C subscribe to them, and B is idle.
func ownedByA(t *driver.T, q driver.OriginRequest, topics ...string) (o *driver.Origin, a, b, c *driver.Tab) {
	o = t.OriginWith(q)
	a = o.Tab("A")
	for _, topic := range topics {
		a.Subscribe(topic)
	}
	b, c = o.Tab("B"), o.Tab("C")
	for _, topic := range topics {
		c.Subscribe(topic)
		o.Drain()
		o.Served("", "the first tab serves what it was the first to want", topic, a)
	}
	return o, a, b, c
}

// leaveSteps summarizes the effects of a pagehide or stop, keeping only those whose order the handoff laws prescribe.
func leaveSteps(ds driver.Effects) []string {
	return driver.StepsOf(ds.Where(func(d *driver.Effect) bool {
		return !slices.Contains([]string{"write worker", driver.DidStatus + " " + d.Status, driver.DidSettled, driver.DidTrace, driver.DidLost}, driver.StepOf(d))
	}))
}

func leaves(t *driver.T, leave func(*driver.Tab) driver.Effects) {
	_, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x")
	did := leave(a).By(a)
	t.Equal("DATABUS-HANDOFF-001", "the order of a leave", []string{
		"remove subscriber", "write route", "tunsub x", "post ROUTE_RELEASED", "remove worker", "post REGISTRY", "close", "tstop",
	}, leaveSteps(did))
	t.Check(driver.IndexOf(did, "tunsub x") < driver.IndexOf(did, "post ROUTE_RELEASED"), "DATABUS-HANDOFF-003",
		"the old owner unsubscribes its transport before it sends ROUTE_RELEASED", "tunsub, then ROUTE_RELEASED", did.String())
}

func leavesMany(t *driver.T) {
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x", "y", "z")
	did := a.PageHide().By(a)
	last := -1
	for n := range 3 {
		route := did.Family("route")
		if !t.Check(len(route) == 3, "DATABUS-HANDOFF-001", "each topic gets a route of its own", "3 writes of routes", did.String()) {
			return
		}
		at := slices.Index(did, route[n])
		t.Check(last < at, "DATABUS-HANDOFF-001", "a topic is finished before the next begins", "route, release, route", did.String())
		gone := did.Where(func(d *driver.Effect) bool {
			return driver.StepOf(d) == "post ROUTE_RELEASED" && driver.Hash(driver.ParseFrame(d.Message).Topic) == keyTopic(route[n])
		})
		if !t.Check(len(gone) == 1, "DATABUS-HANDOFF-001", "one release for each topic", "one", gone.String()) {
			return
		}
		let := did.Of(driver.DidTUnsub).For(driver.ParseFrame(gone[0].Message).Topic)
		last = slices.Index(did, gone[0])
		t.Check(len(let) == 1 && at < slices.Index(did, let[0]), "DATABUS-HANDOFF-001", "the new route is stored before the transport unsubscribes",
			"route, tunsub", did.String())
		t.Check(len(let) == 1 && slices.Index(did, let[0]) < last, "DATABUS-HANDOFF-003", "the transport unsubscribes before ROUTE_RELEASED is sent",
			"tunsub, ROUTE_RELEASED", did.String())
	}
	t.Check(last < driver.IndexOf(did, "remove worker"), "DATABUS-HANDOFF-001", "the worker goes last", "remove worker after every ROUTE_RELEASED",
		did.String())
	o.Drain()
}

// keyTopic returns the topic key in the storage key of a route or subscriber record.
func keyTopic(d *driver.Effect) string {
	if parts := strings.Split(d.Key, ":"); len(parts) > 3 {
		return parts[3]
	}
	return ""
}

func leavesSilently(t *driver.T) {
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	t.Equal("DATABUS-HANDOFF-001", "the channel is closed", "", o.Snapshot().Tab(a).Channel)
	c.Publish("x", "1")
	c.Subscribe("y")
	did := append(o.Drain(), o.Advance(60_000)...)
	t.Equal("DATABUS-HEARTBEAT-003", "what it writes in a minute", 0, len(did.By(a).Of(driver.DidWrite, driver.DidRemove)))
	t.Equal("DATABUS-HANDOFF-001", "posts, transport calls and handler calls by the tab after pagehide",
		0, len(did.By(a).Of(driver.DidPost, driver.DidTSub, driver.DidTPub, driver.DidDispatch)))
}

func handedRecord(t *driver.T) {
	const law = "DATABUS-HANDOFF-002"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	o.Advance(500)
	a.PageHide()
	r := o.Owner(law, "of equal workers the first is chosen", "x", b)
	t.Equal(law, "the tab of the route that is handed over", b.ID, r.TabID)
	t.Equal(law, "the leaver in the route that is handed over", a.Worker, r.HandoffFrom)
	t.Equal(law, "the generation of the route that is handed over", 2, r.Generation)
	t.Equal(law, "when the route that is handed over was confirmed", 0, r.ConfirmedAt)
	t.Equal("DATABUS-ROUTE-004", "the updatedAt of the route that is handed over", driver.StartTime+500, r.UpdatedAt)
}

func handedTwice(t *driver.T) {
	const law = "DATABUS-HANDOFF-009"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	r := o.Owner("DATABUS-HANDOFF-002", "the first handoff", "x", b)
	t.Check(r.ConfirmedAt != 0 && r.HandoffFrom == a.Worker, law, "the leaver stays in the record after the confirmation",
		"confirmed, from "+a.Worker, driver.JSON(r))
	b.PageHide()
	o.Drain()
	r = o.Owner("DATABUS-HANDOFF-002", "the second handoff", "x", c)
	t.Equal("DATABUS-HANDOFF-002", "the generation of the second handoff", 3, r.Generation)
	// A confirmation may have removed the field, which confirm/copies reports.
	if r.HandoffFrom != "" || t.Target().Reference() {
		t.Equal("DATABUS-HANDOFF-002", "the leaver of the second handoff", b.Worker, r.HandoffFrom)
	}
}

func releasesFirst(t *driver.T) {
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	did := a.PageHide()
	t.Equal("DATABUS-HANDOFF-003", "transport subscribes by the new owner before ROUTE_RELEASED arrives", 0, driver.CountOf(did, "tsub x"))
	did = o.Arrive(b, "ROUTE_RELEASED")
	t.Equal("DATABUS-HANDOFF-005", "transport subscribes by the new owner once ROUTE_RELEASED arrives", 1, driver.CountOf(did.By(b), "tsub x"))
	t.Equal("DATABUS-HANDOFF-005", "the control frames that a handoff takes", 0, driver.CountOf(did, "post CONTROL SUBSCRIBE"))
	r := o.Owner("DATABUS-HANDOFF-005", "afterwards", "x", b)
	t.Check(r.ConfirmedAt != 0 && r.Generation == 2, "DATABUS-HANDOFF-005", "it confirms the route as it is", "confirmed, generation 2", driver.JSON(r))
	o.Settle()
	o.Served("DATABUS-HANDOFF-005", "in the end", "x", b)
	t.Equal("DATABUS-HANDOFF-005", "how often it was subscribed in all", 1, driver.CountOf(o.All.By(b), "tsub x"))
}
