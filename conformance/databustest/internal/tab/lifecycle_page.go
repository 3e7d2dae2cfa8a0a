package tab

import (
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

func comesBack(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-004"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	o.Advance(700)
	did := a.PageShow()
	t.Equal(law, "how often the transport opens", 1, len(did.By(a).Of(driver.DidTStart)))
	o.Drain()
	s := o.Snapshot()
	w, found := s.Worker(a)
	t.Check(found, law, "its worker registers again", "a record", "none")
	t.Equal("DATABUS-RECORD-004", "registeredAt is reset to the time of pageshow", driver.StartTime+700, w.RegisteredAt)
	t.Check(slices.Contains(s.Subscribers("x"), a.ID), law, "the tab's subscriber record is written again after pageshow",
		a.ID, driver.JSON(s.Subscribers("x")))
	o.Served(law, "who took over keeps the topic", "x", b)
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often its handler is called", 1, driver.CountOf(did.By(a), "dispatch x"))
	t.Equal(law, "the status of the page that returned", "connected", s.Tab(a).Status)
}

func showsOnly(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-004"
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x")
	before := o.Snapshot()
	did := a.PageShow()
	t.Equal(law, "what a show alone does", "nothing", did.String())
	o.Drain()
	t.Equal(law, "the storage", driver.JSON(before.Storage), driver.JSON(o.Snapshot().Storage))
	u := o.TabWith("U", driver.TabRequest{})
	t.Equal(law, "what it does to a bus that never started", "nothing", u.PageShow().String())
}

func hidesTwice(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-005"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.PageHide()
	o.Drain()
	did := a.PageHide()
	t.Equal(law, "what a second hide does", "nothing", did.String())
	o.Served(law, "afterwards", "x", b)
}

func hiddenState(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-005"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	did := a.PageHide()
	t.Equal(law, "how often its transport stops", 1, len(did.Of(driver.DidTStop)))
	s := o.Snapshot()
	v := s.Tab(a)
	t.Equal(law, "what it wants", []string{"x"}, v.Subscribed)
	t.Equal(law, "what it owns", 0, len(v.Assigned))
	t.Equal(law, "what its transport was told to subscribe", 0, len(v.Transport))
	t.Equal(law, "what the server sends it", 0, len(v.Server))
	t.Equal(law, "the channel of the page that is away", "", v.Channel)
	t.Equal(law, "whether it is active", false, v.Active)
	_, found := s.Worker(a)
	t.Equal(law, "whether its worker is recorded", false, found)
	t.Equal(law, "who is recorded as a subscriber", []string{c.ID}, s.Subscribers("x"))
}

func hiddenDeaf(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-005"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	b.Publish("x", "1")
	on := o.OnWire(a)
	t.Check(len(on) == 1, "", "a publication is under way to the owner", "one frame", driver.JSON(on))
	did := a.PageHide()
	t.Equal(law, "how many frames to it are lost", 1, len(did.Of(driver.DidLost).Where(func(d *driver.Effect) bool {
		return slices.ContainsFunc(d.Frames, func(f driver.InFlight) bool { return f.Frame == on[0].Frame })
	})))
	did = append(o.Drain(), a.Publish("x", "2")...)
	did = append(did, c.Publish("x", "3")...)
	did = append(did, o.Drain()...)
	t.Equal(law, "what it sends or publishes", 0, len(did.By(a).Of(driver.DidPost, driver.DidTPub)))
	t.Equal(law, "what its handlers are called for", 0, len(did.By(a).Of(driver.DidDispatch)))
	t.Equal(law, "what others publish goes to the next owner", []string{"3"}, published(did.By(b)))
}

// published returns the data of each publication sent on a transport.
func published(ds driver.Effects) []string {
	out := []string{}
	for _, d := range ds.Of(driver.DidTPub) {
		out = append(out, string(d.Data))
	}
	return out
}

func wishesWhileHidden(t *driver.T) {
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x", "y")
	a.PageHide()
	o.Drain()
	a.Subscribe("z")
	a.Unsubscribe("y")
	t.Equal("DATABUS-LIFECYCLE-005", "what it wants", []string{"x", "z"}, driver.Sorted(o.Snapshot().Tab(a).Subscribed))
	a.PageShow()
	o.Settle()
	s := o.Snapshot()
	t.Check(slices.Contains(s.Subscribers("x"), a.ID), "DATABUS-LIFECYCLE-004", "x is wanted again", a.ID, driver.JSON(s.Subscribers("x")))
	t.Check(!slices.Contains(s.Subscribers("y"), a.ID), "DATABUS-LIFECYCLE-004", "a topic unsubscribed while suspended is not restored by pageshow",
		"not "+a.ID, driver.JSON(s.Subscribers("y")))
	t.Equal("DATABUS-LIFECYCLE-004", "who wants z", []string{a.ID}, s.Subscribers("z"))
	o.Single("DATABUS-LIFECYCLE-004", "what was asked for meanwhile", "z")
}
