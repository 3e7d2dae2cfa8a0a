package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// visibilityCases cover pages that are hidden but still running.
func visibilityCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("visibility/record", "a change writes the own record, tells the others and reconciles",
			suitedef.Laws("DATABUS-VISIBILITY-001"), suitedef.Needs(driver.Forges), showsItself),
		driver.Case("visibility/moves-nothing", "ten changes of an owner and of a subscriber move no route and remove nothing",
			suitedef.Laws("DATABUS-VISIBILITY-001"), nil, togglesTenTimes),
		driver.Case("visibility/hidden-tabs-work", "a hidden owner fans out, and hidden subscribers are called",
			suitedef.Laws("DATABUS-VISIBILITY-002"), nil, worksHidden),
		driver.Case("visibility/hidden-for-long", "a hidden tab beats, owns and is recorded as one that is seen is",
			suitedef.Laws("DATABUS-VISIBILITY-002"), nil, staysHidden),
		driver.Case("visibility/visible-first", "a new topic goes to a visible worker, though hidden ones are older and have nothing to do",
			suitedef.Laws("DATABUS-VISIBILITY-003"), nil, prefersVisible),
		driver.Case("visibility/visible-again", "a worker that is seen again counts again",
			suitedef.Laws("DATABUS-VISIBILITY-003"), nil, prefersVisibleAgain),
		driver.Case("visibility/orphan-goes-to-a-visible-one", "so does a topic whose owner died",
			suitedef.Laws("DATABUS-VISIBILITY-003"), nil, orphanToVisible),
		driver.Case("visibility/handed-to-a-visible-one", "so does one that is handed over",
			suitedef.Laws("DATABUS-VISIBILITY-003"), nil, handsToVisible),
		driver.Case("visibility/all-hidden", "with no visible worker a hidden one serves",
			suitedef.Laws("DATABUS-VISIBILITY-003"), nil, allHidden),
		driver.Case("visibility/health-before-visibility", "a visible worker without a connection does not come before a hidden one that has one",
			suitedef.Laws("DATABUS-VISIBILITY-003", "DATABUS-OWNER-001"), suitedef.Needs(driver.Statuses), healthFirst),
	}
}

func showsItself(t *driver.T) {
	const law = "DATABUS-VISIBILITY-001"
	o := t.Origin()
	a, _ := o.Tab("A"), o.Tab("B")
	a.Subscribe("x")
	o.Drain()
	for _, state := range []string{"hidden", "visible"} {
		o.Remove(a.Key("subscriber", driver.Hash("x"), a.ID))
		did := a.Visibility(state)
		w, _ := o.Snapshot().Worker(a)
		t.Equal(law, "what its record says", state, w.Visibility)
		t.Check(driver.CountOf(did, "post REGISTRY") >= 1, law, "it tells the others", "a REGISTRY", did.String())
		t.Detail(law, "subscriber records of x after the reconcile that a visibility change triggers", []string{a.ID}, o.Snapshot().Subscribers("x"), waitsToReconcile)
		o.Drain()
	}
}

func togglesTenTimes(t *driver.T) {
	const law = "DATABUS-VISIBILITY-001"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x", "y")
	var did driver.Effects
	for range 10 {
		for _, one := range []*driver.Tab{a, c} {
			for _, state := range []string{"hidden", "visible"} {
				did = append(did, one.Visibility(state)...)
				did = append(did, o.Advance(100)...)
			}
		}
	}
	t.Equal(law, "the routes that are written or removed", "nothing", did.Family("route").String())
	t.Equal(law, "the records that are removed", "nothing", did.Of(driver.DidRemove).String())
	t.Equal(law, "what the transports are told", "nothing", did.Of(driver.DidTSub, driver.DidTUnsub, driver.DidTStart, driver.DidTStop).String())
}

func worksHidden(t *driver.T) {
	const law = "DATABUS-VISIBILITY-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	for _, one := range []*driver.Tab{a, b, c} {
		one.Visibility("hidden")
		o.Drain()
	}
	o.Advance(driver.Heartbeat)
	o.Served(law, "the owner stays", "x", a)
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the handler of the owner is called", 1, driver.CountOf(did.By(a), "dispatch x"))
	t.Equal(law, "handler calls in the hidden subscriber", 1, driver.CountOf(did.By(c), "dispatch x"))
	c.Publish("x", "2")
	did = o.Drain()
	t.Equal(law, "what the hidden owner publishes for others", []string{"2"}, published(did.By(a)))
}

func staysHidden(t *driver.T) {
	const law = "DATABUS-VISIBILITY-002"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Visibility("hidden")
	c.Visibility("hidden")
	did := append(o.Drain(), o.Advance(60_000)...)
	t.Equal(law, "the routes that are written or removed in a minute", 0, len(did.Family("route")))
	s := o.Served(law, "a minute later", "x", a)
	w, _ := s.Worker(a)
	t.Equal(law, "its last heartbeat", driver.StartTime+60_000, w.HeartbeatAt)
	t.Check(slices.Contains(s.Subscribers("x"), c.ID), law, "the hidden subscriber is recorded", c.ID, driver.JSON(s.Subscribers("x")))
}

// hidden returns an origin with two hidden tabs, A and B, and a newer visible tab, C.
func hidden(t *driver.T) (o *driver.Origin, a, b, c *driver.Tab) {
	o = t.Origin()
	a, b = o.TabWith("A", driver.TabRequest{Visibility: "hidden"}), o.TabWith("B", driver.TabRequest{Visibility: "hidden"})
	a.Start()
	b.Start()
	o.Advance(500)
	c = o.Tab("C")
	return o, a, b, c
}

func prefersVisible(t *driver.T) {
	const law = "DATABUS-VISIBILITY-003"
	o, a, _, c := hidden(t)
	for n := range 4 {
		topic := fmt.Sprintf("x%d", n)
		a.Subscribe(topic)
		o.Drain()
		o.Owner(law, "of workers of which one is visible", topic, c)
	}
}

func prefersVisibleAgain(t *driver.T) {
	const law = "DATABUS-VISIBILITY-003"
	o, a, b, c := hidden(t)
	b.Visibility("visible")
	o.Drain()
	a.Subscribe("x")
	o.Drain()
	o.Owner(law, "of two visible workers the one with the smaller id", "x", b)
	b.Visibility("hidden")
	o.Drain()
	a.Subscribe("y")
	a.Subscribe("z")
	o.Drain()
	o.Owner(law, "when one is hidden again", "y", c)
	o.Owner(law, "for a second new topic", "z", c)
	o.Owner(law, "for the topic assigned before its owner was hidden", "x", b)
}

func orphanToVisible(t *driver.T) {
	const law = "DATABUS-VISIBILITY-003"
	o, a, _, c := hidden(t)
	a.Subscribe("x")
	o.Drain()
	o.Owner("", "the visible one is chosen", "x", c)
	d := o.Tab("D")
	c.Crash()
	o.Settle()
	o.Owner(law, "the worker that is visible when the owner is dead", "x", d)
	o.Single(law, "afterwards", "x")
}

func handsToVisible(t *driver.T) {
	const law = "DATABUS-VISIBILITY-003"
	o, a, _, c := hidden(t)
	a.Subscribe("x")
	o.Drain()
	d := o.Tab("D")
	c.PageHide()
	o.Drain()
	o.Owner(law, "the worker that is visible when the owner leaves", "x", d)
}

func allHidden(t *driver.T) {
	const law = "DATABUS-VISIBILITY-003"
	o, a, b, c := hidden(t)
	c.Visibility("hidden")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	o.Served(law, "with no visible worker the oldest", "x", a)
	a.PageHide()
	o.Settle()
	o.Single(law, "when it has left", "x")
	o.Owner(law, "when it has left", "x", b)
}

func healthFirst(t *driver.T) {
	o, a, b, c := hidden(t)
	c.Status("disconnected")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	o.Owner("DATABUS-OWNER-001", "the visible worker has no connection", "x", a)
	o.Served("DATABUS-VISIBILITY-003", "a hidden one serves", "x", a)
}
