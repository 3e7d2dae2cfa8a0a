package tab

import (
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

func stops(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	did := a.Stop()
	t.Equal(law, "how the stop ends", "ok", settled(did, a.LastCall()))
	t.Equal(law, "how often the transport stops", 1, len(did.Of(driver.DidTStop)))
	o.Drain()
	s := o.Served(law, "what it owned is handed over", "x", b)
	v := s.Tab(a)
	t.Equal(law, "what it still wants or owns", 0, len(v.Subscribed)+len(v.Assigned)+len(v.Transport)+len(v.Server)+len(v.Known))
	t.Equal(law, "the status of a bus that stopped", "disconnected", v.Status)
	t.Equal(law, "the channel of a bus that stopped", "", v.Channel)
	_, found := s.Worker(a)
	t.Check(!found && slices.Equal(s.Subscribers("x"), []string{c.ID}), law, "no record of it is left", "only "+c.ID, driver.JSON(s.Subscribers("x")))
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often its handlers are called", 0, len(did.By(a).Of(driver.DidDispatch)))
	t.Equal(law, "handler calls in another tab after this bus has stopped", 1, driver.CountOf(did.By(c), "dispatch x"))
}

func stopsTwice(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	a.Stop()
	did := a.Stop()
	t.Equal(law, "how the second stop ends", "ok", settled(did, a.LastCall()))
	t.Equal(law, "what else it does", 0, len(did.Of(driver.DidWrite, driver.DidRemove, driver.DidPost, driver.DidTStop, driver.DidTStart, driver.DidError)))
	t.Equal(law, "how often the transport was stopped in all", 1, len(o.All.Of(driver.DidTStop)))
}

func stopsListening(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.Stop()
	o.Drain()
	var did driver.Effects
	did = append(did, a.Visibility("hidden")...)
	did = append(did, a.PageHide()...)
	did = append(did, a.PageShow()...)
	did = append(did, o.Advance(60_000)...)
	t.Equal(law, "what events of the page do", "nothing", did.By(a).String())
}

func stopsWhileOpening(t *driver.T) {
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	starting := a.LastCall()
	did := a.Stop()
	t.Equal("DATABUS-LIFECYCLE-006", "how the stop ends before the opening does", "", settled(did, a.LastCall()))
	t.Equal("DATABUS-LIFECYCLE-001", "what is asked of the transport meanwhile", 0, len(did.Of(driver.DidTStop, driver.DidTStart)))
	did = a.Opened()
	t.Equal("DATABUS-LIFECYCLE-006", "how often it is stopped then", 1, len(did.Of(driver.DidTStop)))
	t.Equal("DATABUS-LIFECYCLE-006", "how the stop ends", "ok", settled(did, a.LastCall()))
	t.Check(settled(o.All, starting) != "", "DATABUS-LIFECYCLE-006", "the start ends too", "it ends", "it never ends")
	t.Equal("DATABUS-LIFECYCLE-006", "the records that are left", 0, len(o.Snapshot().Storage))
	t.Equal("DATABUS-LIFECYCLE-006", "the status of a bus that stopped", "disconnected", o.Snapshot().Tab(a).Status)
	t.Equal("DATABUS-LIFECYCLE-006", "transport starts, transport stops and writes in the minute after stop",
		0, len(o.Advance(60_000).Of(driver.DidTStart, driver.DidTStop, driver.DidWrite)))
}

func stopsSuspended(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	did := a.Stop()
	t.Equal(law, "how the stop ends", "ok", settled(did, a.LastCall()))
	t.Check(len(o.All.By(a).Of(driver.DidTStop)) <= 2, law, "the transport is stopped by the stop at most once", "at most once", stepsString(o.All.By(a)))
	t.Equal(law, "what it writes", 0, len(did.By(a).Of(driver.DidWrite)))
	v := o.Snapshot().Tab(a)
	t.Equal(law, "what it still wants", 0, len(v.Subscribed))
	t.Equal(law, "the status of a bus that stopped", "disconnected", v.Status)
	t.Equal(law, "what a show does then", 0, len(a.PageShow().Of(driver.DidTStart, driver.DidWrite, driver.DidPost)))
	o.Served(law, "afterwards", "x", b)
}

func stopsFailed(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.Subscribe("x")
	a.OpenFailed()
	did := a.Stop()
	t.Equal(law, "how the stop ends", "ok", settled(did, a.LastCall()))
	t.Check(len(did.Of(driver.DidTStop)) <= 1, law, "the transport is stopped at most once", "at most once", did.String())
	v := o.Snapshot().Tab(a)
	t.Equal(law, "the status of a bus that stopped", "disconnected", v.Status)
	t.Equal(law, "what it still wants", 0, len(v.Subscribed))
	a.Opens(driver.OpensOK)
	a.Start()
	did = append(a.Emit("x", "1"), o.Drain()...)
	t.Equal(law, "how often a forgotten handler is called", 0, len(did.Of(driver.DidDispatch)))
}

func stopsUnstarted(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{})
	did := a.Stop()
	t.Equal(law, "how the stop ends", "ok", settled(did, a.LastCall()))
	t.Equal(law, "what the stop does", 0, len(did.Of(driver.DidWrite, driver.DidRemove, driver.DidPost, driver.DidTStart, driver.DidError)))
	t.Equal(law, "the status of a bus that stopped", "disconnected", o.Snapshot().Tab(a).Status)
}

func startsAgain(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	a.Stop()
	did := a.Start()
	t.Equal(law, "how the second start ends", "ok", settled(did, a.LastCall()))
	t.Equal(law, "what it subscribes", 0, len(did.Of(driver.DidTSub)))
	t.Equal(law, "who wants x", 0, len(o.Snapshot().Subscribers("x")))
	a.Subscribe("y")
	o.Drain()
	o.Served(law, "it works again", "y", a)
}

func startsWhileStopping(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-007"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.Stop()
	did := a.Start()
	t.Equal(law, "how a start ends while the bus stops", "ok", settled(did, a.LastCall()))
	a.Opened()
	o.Advance(60_000)
	t.Equal(law, "the openings in all", 1, len(o.All.Of(driver.DidTStart)))
	t.Equal(law, "the workers in the end", 0, len(o.Snapshot().Workers))
}

func showsWhileStopping(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-006"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.PageHide()
	a.Stop()
	a.PageShow()
	a.Opened()
	o.Advance(60_000)
	t.Equal(law, "what is asked of the transport in all", []string{"tstart", "tstop"}, driver.StepsOf(o.All.Of(driver.DidTStart, driver.DidTStop)))
	t.Equal(law, "the workers in the end", 0, len(o.Snapshot().Workers))
	t.Equal(law, "the status in the end", "disconnected", o.Snapshot().Tab(a).Status)
}

// agrees checks that a quiescent tab's handlers, subscriptions, assignments and transport subscriptions are consistent.
func agrees(t *driver.T, a *driver.Tab, why string, wants ...string) {
	const law = "DATABUS-LIFECYCLE-008"
	v := a.Origin.Snapshot().Tab(a)
	t.Equal(law, why+": the subscribed topics are exactly those with handlers", driver.Sorted(wants), driver.Sorted(v.Subscribed))
	for _, topic := range v.Transport {
		t.Check(slices.Contains(v.Assigned, topic), law, why+": each topic subscribed on the transport is assigned to the worker", "assigned", topic)
	}
	if v.Status == "connected" {
		t.Equal(law, why+": the topics subscribed on the transport equal the assigned topics", driver.Sorted(v.Assigned), driver.Sorted(v.Transport))
	}
}

func fourSets(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-008"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x", "y")
	agrees(t, a, "after two subscriptions", "x", "y")
	a.Handle("x", "second")
	a.Unsubscribe("x")
	o.Drain()
	agrees(t, a, "with another handler left", "x", "y")
	before := o.Snapshot().Tab(a).Assigned
	a.Visibility("hidden")
	a.Publish("x", "1")
	a.Status("disconnected")
	o.Drain()
	agrees(t, a, "disconnected", "x", "y")
	t.Equal(law, "what visibility, a publication and the connection change of what it owns", before, o.Snapshot().Tab(a).Assigned)
	a.Status("connected")
	o.Drain()
	agrees(t, a, "connected again", "x", "y")
	a.Unhandle("x", "second")
	o.Drain()
	agrees(t, a, "with no handler left", "y")
	a.PageHide()
	o.Drain()
	agrees(t, a, "away", "y")
	agrees(t, b, "with what was handed over")
	a.PageShow()
	b.Crash()
	o.Settle()
	agrees(t, a, "after a crash of the owner", "y")
	agrees(t, c, "after a crash of the owner", "x", "y")
	c.Unsubscribe("x")
	o.Settle()
	agrees(t, a, "in the end", "y")
	agrees(t, c, "in the end", "y")
}
