package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// limitCases cover the protocol's known limits, and the guarantees that must hold despite them.
func limitCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("limit/two-alike", "two publications that are alike are two",
			suitedef.Laws("DATABUS-LIMIT-001", "DATABUS-INV-003"), nil, deliversTwins),
		driver.Case("limit/lost-event", "an EVENT that is lost is not made up for",
			suitedef.Laws("DATABUS-LIMIT-001", "DATABUS-LIMIT-003"), nil, losesEvent),
		driver.Case("limit/crash-window", "what is published while the owner is dead and nobody knows is lost, and comes from nowhere later",
			suitedef.Laws("DATABUS-LIMIT-002"), nil, losesInWindow),
		driver.Case("limit/stable-owner", "of what comes to a stable owner nothing is lost",
			suitedef.Laws("DATABUS-LIMIT-002"), nil, losesNothing),
		driver.Case("limit/no-replay-after-a-hide", "what was published while a page was away does not come when it is back",
			suitedef.Laws("DATABUS-LIMIT-003"), nil, replaysNoHide),
		driver.Case("limit/no-replay-after-a-loss", "nor does what was published while there was no connection",
			suitedef.Laws("DATABUS-LIMIT-003"), suitedef.Needs(driver.Statuses), replaysNoLoss),
		driver.Case("limit/no-replay-to-a-newcomer", "nor what was published before somebody came",
			suitedef.Laws("DATABUS-LIMIT-003"), nil, replaysNoPast),
		driver.Case("limit/two-owners", "two owners are one again when both have reconciled",
			suitedef.Laws("DATABUS-LIMIT-004"), suitedef.Needs(driver.Freezes, driver.Forges), endsDouble),
		driver.Case("limit/two-owners-by-a-forged-frame", "so they are when somebody made the second one",
			suitedef.Laws("DATABUS-LIMIT-004", "DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges), endsForged),
		driver.Case("limit/forged-frames", "frames that nobody would send do no lasting harm",
			suitedef.Laws("DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges), survivesFrames),
		driver.Case("limit/forged-records", "records that nobody would write do none either",
			suitedef.Laws("DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges), survivesRecords),
		driver.Case("limit/forged-topics", "a flood of topics is forgotten again",
			suitedef.Laws("DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges, driver.KnownTopics), survivesFlood),
	}
}

func deliversTwins(t *driver.T) {
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	var did driver.Effects
	for range 2 {
		did = append(did, o.Server("x", `{"n":1}`)...)
		did = append(did, o.Drain()...)
	}
	for _, one := range []*driver.Tab{a, c} {
		t.Equal("DATABUS-LIMIT-001", "how often tab "+one.Name+" is called for two publications", 2, driver.CountOf(did.By(one), "dispatch x"))
		t.Check(driver.CountOf(did.By(one), "dispatch x") <= 2, "DATABUS-INV-003", "each of them comes once", "at most 2", did.By(one).String())
	}
}

func losesEvent(t *driver.T) {
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Emit("x", "1")
	for _, f := range o.OnWire(c, "EVENT") {
		o.Drop(f)
	}
	did := o.Settle()
	t.Equal("DATABUS-LIMIT-003", "how often it is called for what was lost", 0, driver.CountOf(did.By(c), "dispatch x"))
	did = append(o.Server("x", "2"), o.Drain()...)
	t.Equal("DATABUS-LIMIT-001", "handler calls for the publication after the lost EVENT", 1, driver.CountOf(did.By(c), "dispatch x"))
}

func losesInWindow(t *driver.T) {
	const law = "DATABUS-LIMIT-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Crash()
	did := append(c.Publish("x", "1"), o.Server("x", "2")...)
	did = append(did, o.Settle()...)
	t.Equal(law, "what is published late", []string{}, published(did))
	t.Equal(law, "whom a late publication reaches", 0, len(did.Of(driver.DidDispatch)))
	o.Single(law, "afterwards", "x")
	did = append(c.Publish("x", "3"), o.Drain()...)
	t.Equal(law, "what is published afterwards", []string{"3"}, published(did))
	did = append(o.Server("x", "4"), o.Drain()...)
	t.Equal(law, "how often the subscriber is called afterwards", 1, driver.CountOf(did.By(c), "dispatch x"))
	t.Equal(law, "handler calls in a tab without subscriptions", 0, len(did.By(b).Of(driver.DidDispatch)))
}

func losesNothing(t *driver.T) {
	const law = "DATABUS-LIMIT-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	b.Subscribe("x")
	o.Drain()
	var want []string
	var did driver.Effects
	for n := range 40 {
		want = append(want, fmt.Sprint(n))
		did = append(did, o.Server("x", fmt.Sprint(n))...)
		did = append(did, o.Advance(700)...)
	}
	for _, one := range []*driver.Tab{a, b, c} {
		got := []string{}
		for _, d := range did.By(one).Of(driver.DidDispatch) {
			got = append(got, string(d.Data))
		}
		t.Equal(law, "what comes to tab "+one.Name, want, got)
	}
}

func replaysNoHide(t *driver.T) {
	const law = "DATABUS-LIMIT-003"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	o.Server("x", "1")
	o.Drain()
	a.Publish("x", "2")
	a.Publish("free", "3")
	did := append(a.PageShow(), o.Settle()...)
	t.Equal(law, "what its handlers are called for", 0, len(did.By(a).Of(driver.DidDispatch)))
	t.Equal(law, "what it publishes late", []string{}, published(append(did.By(a), did.By(b)...)))
}

func replaysNoLoss(t *driver.T) {
	const law = "DATABUS-LIMIT-003"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Emit("x", "0")
	o.Drain()
	a.Status("error")
	o.Drain()
	did := o.Server("x", "1")
	did = append(did, o.Advance(driver.Cooldown)...)
	did = append(did, o.Settle()...)
	t.Equal(law, "handler calls for a publication sent while the transport was down", 0, len(did.Of(driver.DidDispatch)))
	did = append(o.Server("x", "2"), o.Drain()...)
	t.Equal(law, "what comes afterwards", 1, driver.CountOf(did.By(c), "dispatch x"))
}

func replaysNoPast(t *driver.T) {
	const law = "DATABUS-LIMIT-003"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	o.Server("x", "1")
	o.Drain()
	did := append(b.Subscribe("x"), a.Unsubscribe("x")...)
	did = append(did, a.Subscribe("x")...)
	did = append(did, o.Settle()...)
	t.Equal(law, "what a newcomer is called for", 0, len(did.Of(driver.DidDispatch)))
}

func endsDouble(t *driver.T) {
	const law = "DATABUS-LIMIT-004"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.Freeze()
	o.Advance(driver.Heartbeat + driver.TTL)
	t.Check(len(o.Snapshot().Served("x")) == 2, "", "a sleeping owner and its successor both hold the topic", "two", driver.JSON(o.Snapshot().Served("x")))
	a.Thaw()
	o.Drain()
	a.Nudge()
	b.Nudge()
	o.Drain()
	o.Single(law, "when both have reconciled", "x")
}

func endsForged(t *driver.T) {
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	b.Inject(controlFrame("SUBSCRIBE", "x", c.Worker, b.Worker, ""))
	for _, one := range []*driver.Tab{a, b} {
		one.Nudge()
	}
	o.Drain()
	o.Single("DATABUS-LIMIT-004", "when both have reconciled", "x")
	o.Settle()
	o.Served("DATABUS-LIMIT-005", "in the end", "x", a)
}

// forged returns malformed or implausible messages that no tab would send.
func forged(from, to string) []string {
	long := fmt.Sprintf("%01000d", 0)
	return []string{
		`null`, `0`, `""`, `"REGISTRY"`, `[]`, `{}`, `[{"type":"CONTROL"}]`, `{"type":null}`, `{"type":7}`, `{"type":"CONTROL"}`,
		`{"type":"EVENT"}`, `{"type":"REGISTRY"}`, `{"type":"ROUTE_RELEASED"}`, `{"type":"constructor"}`, `{"type":"` + long + `"}`,
		`{"type":"EVENT","sourceWorkerId":"workerZ","eventType":"DATABUS_PUBLICATION"}`,
		`{"type":"EVENT","sourceWorkerId":"workerZ","eventType":"DATABUS_PUBLICATION","payload":null}`,
		`{"type":"EVENT","sourceWorkerId":"workerZ","eventType":"DATABUS_PUBLICATION","payload":{"topic":7}}`,
		`{"type":"EVENT","sourceWorkerId":"workerZ","eventType":"DATABUS_PUBLICATION","payload":{"topic":"__proto__","data":1}}`,
		controlFrame("EXPLODE", "x", from, to, ""), controlFrame("UNSUBSCRIBE", "never", from, to, ""),
		controlFrame("PUBLISH", "never", from, to, ""), controlFrame("SUBSCRIBE", long, from, to, ""), driver.ReleaseFrame("x", from, to, -1), driver.ReleaseFrame("never", from, to, 1<<53),
		`{"type":"CONTROL","action":"SUBSCRIBE","topic":{},"topicKey":[],"sourceWorkerId":1,"targetWorkerId":"` + to + `"}`,
		`{"type":"ROUTE_RELEASED","topic":"x","topicKey":"` + driver.Hash("x") + `","sourceWorkerId":"` + from + `","targetWorkerId":"` + to + `","generation":"1"}`,
	}
}

func survivesFrames(t *driver.T) {
	const law = "DATABUS-LIMIT-005"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	for _, one := range []*driver.Tab{a, c} {
		for _, message := range forged("workerZ", one.Worker) {
			one.Inject(message)
			o.Drain()
		}
	}
	o.Settle()
	o.Single(law, "after all that", "x")
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often each subscriber is called", 2, driver.CountOf(did, "dispatch x"))
	c.Subscribe("y")
	o.Settle()
	o.Single(law, "a new topic", "y")
}

func survivesRecords(t *driver.T) {
	const law = "DATABUS-LIMIT-005"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	for n, value := range []string{"", "{", "null", "[]", "7", `"x"`, `{"workerId":{}}`, `{"workerId":"workerZ","tabId":"tabZ","heartbeatAt":"now"}`, `{"a":1}`} {
		o.Put(a.Key("worker", fmt.Sprintf("workerZ%d", n)), value)
		o.Put(a.Key("route", driver.Hash(fmt.Sprintf("y%d", n))), value)
		o.Put(a.Key("subscriber", driver.Hash("x"), fmt.Sprintf("tabZ%d", n)), value)
		b.Subscribe(fmt.Sprintf("y%d", n))
		o.Drain()
	}
	o.Settle()
	for n := range 9 {
		o.Single(law, "a topic with a bad route", fmt.Sprintf("y%d", n))
	}
	o.Served(law, "a topic beside them", "x", a)
}

func survivesFlood(t *driver.T) {
	const law = "DATABUS-LIMIT-005"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	for n := range 600 {
		b.Inject(controlFrame("UNSUBSCRIBE", fmt.Sprintf("flood%d", n), c.Worker, b.Worker, ""))
	}
	t.Check(len(o.Snapshot().Tab(b).Known) <= 500, law, "what it keeps of 600 topics", "at most 500", fmt.Sprint(len(o.Snapshot().Tab(b).Known)))
	o.Settle()
	o.Served(law, "afterwards", "x", a)
}
