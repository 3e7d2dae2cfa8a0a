package tab

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// reconnectCases are about a transport that loses its connection.
func reconnectCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("reconnect/flags-only", "a lost connection clears what the transport was told, and nothing else",
			suitedef.Laws("DATABUS-RECONNECT-001"), suitedef.Needs(driver.Statuses), func(t *driver.T) { losesFlags(t, "disconnected") }),
		driver.Case("reconnect/flags-only-on-an-error", "so does an error",
			suitedef.Laws("DATABUS-RECONNECT-001"), suitedef.Needs(driver.Statuses), func(t *driver.T) { losesFlags(t, "error") }),
		driver.Case("reconnect/replay", "what is owned is subscribed once when the connection is back",
			suitedef.Laws("DATABUS-RECONNECT-002"), suitedef.Needs(driver.Statuses), replays),
		driver.Case("reconnect/replay-of-what-changed", "what came meanwhile is subscribed too, and what went is not",
			suitedef.Laws("DATABUS-RECONNECT-002", "DATABUS-RECONNECT-001"), suitedef.Needs(driver.Statuses), replaysChanges),
		driver.Case("reconnect/replay-only-the-own", "topics of others are not subscribed by who is back",
			suitedef.Laws("DATABUS-RECONNECT-002"), suitedef.Needs(driver.Statuses), replaysOwn),
		driver.Case("reconnect/said-twice", "connected said twice replays once, and each further loss once more",
			suitedef.Laws("DATABUS-RECONNECT-002"), suitedef.Needs(driver.Statuses), replaysOnTransition),
		driver.Case("reconnect/reopen", "an error has the transport opened again after 1000 ms",
			suitedef.Laws("DATABUS-RECONNECT-003", "DATABUS-RECONNECT-002"), suitedef.Needs(driver.Statuses), reopens),
		driver.Case("reconnect/errors-in-a-row", "errors at 0, 500 and 999 ms are one reopening",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), reopensOnce),
		driver.Case("reconnect/suppressed-error", "an error within 1000 ms schedules nothing, also for the next one",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), suppresses),
		driver.Case("reconnect/cooldown-edge", "an error 999 ms after the last one schedules nothing, one 1000 ms after it does",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), coolsDown),
		driver.Case("reconnect/reopening-fails", "a reopening that fails is an error too",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses, driver.Manual), reopensAgain),
		driver.Case("reconnect/healed-by-itself", "a connection that is back before is not opened again",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), func(t *driver.T) {
				doesNotReopen(t, func(a *driver.Tab) { a.Status("connected") })
			}),
		driver.Case("reconnect/disconnected-by-then", "nor is one that is no longer in error",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), func(t *driver.T) {
				doesNotReopen(t, func(a *driver.Tab) { a.Status("disconnected") })
			}),
		driver.Case("reconnect/hidden-by-then", "nor is that of a page that is away",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), func(t *driver.T) { doesNotReopen(t, func(a *driver.Tab) { a.PageHide() }) }),
		driver.Case("reconnect/stopped-by-then", "nor is that of a bus that stopped",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), func(t *driver.T) { doesNotReopen(t, func(a *driver.Tab) { a.Stop() }) }),
		driver.Case("reconnect/returned-by-then", "a page that returned has opened already",
			suitedef.Laws("DATABUS-RECONNECT-003"), suitedef.Needs(driver.Statuses), reopensByReturn),
		driver.Case("reconnect/disconnected-waits", "a lost connection alone opens nothing in a minute",
			suitedef.Laws("DATABUS-RECONNECT-004"), suitedef.Needs(driver.Statuses), waitsForTransport),
		driver.Case("reconnect/operation-opens", "something to do for the transport, a start or a return opens it",
			suitedef.Laws("DATABUS-RECONNECT-004"), suitedef.Needs(driver.Statuses), operationOpens),
	}
}

func losesFlags(t *driver.T, status string) {
	const law = "DATABUS-RECONNECT-001"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x", "y")
	did := a.Status(status)
	s := o.Snapshot()
	v := s.Tab(a)
	t.Equal(law, "topics still marked as subscribed on the transport after the connection is lost", 0, len(v.Transport))
	t.Equal(law, "what is wanted", []string{"x", "y"}, driver.Sorted(v.Subscribed))
	t.Equal(law, "what is owned", []string{"x", "y"}, driver.Sorted(v.Assigned))
	t.Equal(law, "transport unsubscribes after the connection is lost", 0, len(did.Of(driver.DidTUnsub)))
	t.Equal(law, "who wants x", []string{a.ID, c.ID}, s.Subscribers("x"))
	t.Equal(law, "the routes that move", 0, len(append(did, o.Drain()...).Family("route")))
	w, _ := o.Snapshot().Worker(a)
	t.Equal(law, "what the record says", status, w.Status)
}

func replays(t *driver.T) {
	const law = "DATABUS-RECONNECT-002"
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x", "y")
	a.Status("disconnected")
	o.Drain()
	did := a.Status("connecting")
	t.Equal(law, "what is subscribed while it connects", 0, len(did.Of(driver.DidTSub)))
	did = a.Status("connected")
	t.Equal(law, "what is subscribed then", []string{"tsub x", "tsub y"}, driver.Sorted(driver.StepsOf(did.Of(driver.DidTSub))))
	o.Drain()
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the handlers are called", 2, driver.CountOf(did, "dispatch x"))
}

func replaysChanges(t *driver.T) {
	const law = "DATABUS-RECONNECT-002"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("stays")
	a.Subscribe("goes")
	o.Drain()
	a.Status("error")
	did := append(a.Subscribe("comes"), a.Unsubscribe("goes")...)
	t.Equal("DATABUS-RECONNECT-001", "transport unsubscribes while the transport is in error", 0, len(did.Of(driver.DidTUnsub)))
	did = o.Advance(driver.Cooldown)
	t.Equal(law, "what is subscribed when it is open again", []string{"tsub comes", "tsub stays"}, driver.Sorted(driver.StepsOf(did.Of(driver.DidTSub))))
	v := o.Snapshot().Tab(a)
	t.Equal("DATABUS-RECONNECT-001", "what is wanted", []string{"comes", "stays"}, driver.Sorted(v.Subscribed))
	t.Equal(law, "what the server sends is what is owned", driver.Sorted(v.Assigned), driver.Sorted(v.Server))
}

func replaysOwn(t *driver.T) {
	const law = "DATABUS-RECONNECT-002"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x")
	c.Subscribe("y")
	o.Drain()
	o.Owner("", "the less loaded worker is chosen", "y", b)
	c.Status("disconnected")
	did := append(o.Drain(), c.Status("connected")...)
	t.Equal(law, "what a subscriber that owns nothing subscribes", 0, len(did.Of(driver.DidTSub)))
	a.Status("disconnected")
	o.Drain()
	did = append(a.Status("connected"), o.Drain()...)
	t.Equal(law, "what an owner subscribes", []string{"tsub x"}, driver.StepsOf(did.Of(driver.DidTSub)))
}

func replaysOnTransition(t *driver.T) {
	const law = "DATABUS-RECONNECT-002"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	t.Equal(law, "transport subscribes on status connected without an earlier disconnect", 0, len(a.Status("connected").Of(driver.DidTSub)))
	for range 3 {
		a.Status("disconnected")
		t.Equal(law, "what the return of the connection sets off", 1, driver.CountOf(a.Status("connected"), "tsub x"))
		t.Equal(law, "transport subscribes on a repeated status connected", 0, driver.CountOf(a.Status("connected"), "tsub x"))
	}
}

// broken returns a tab that owns x and whose transport has just failed.
func broken(t *driver.T) (*driver.Origin, *driver.Tab) {
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	a.Status("error")
	return o, a
}

// openedAt returns the times at which the transport was reopened, in ms from the start of the case. It omits the first open.
func openedAt(ds driver.Effects) []int64 {
	at := []int64{}
	for n, d := range ds.Of(driver.DidTStart) {
		if n > 0 {
			at = append(at, d.At-driver.StartTime)
		}
	}
	return at
}

func reopens(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(driver.Cooldown - 1)
	t.Equal(law, "when it opens within 999 ms", []int64{}, openedAt(o.All))
	did := o.Pass(1)
	t.Equal(law, "times in ms at which the transport is reopened", []int64{1000}, openedAt(o.All))
	t.Equal("DATABUS-RECONNECT-002", "what is subscribed then", 1, driver.CountOf(did, "tsub x"))
	t.Equal(law, "the status after a reopening", "connected", o.Snapshot().Tab(a).Status)
	o.Pass(60_000)
	t.Equal(law, "when it opens in a minute", []int64{1000}, openedAt(o.All))
}

func reopensOnce(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(500)
	a.Status("error")
	o.Pass(499)
	a.Status("error")
	o.Pass(60_000)
	t.Equal(law, "times in ms at which the transport is reopened", []int64{1000}, openedAt(o.All))
}

func suppresses(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(100)
	a.Status("connected")
	o.Pass(400)
	a.Status("error")
	a.Status("connected")
	o.Pass(900)
	// If the error at 500 ms had scheduled a reconnect, that would fire at 1500 ms, while this error persists.
	a.Status("error")
	o.Pass(60_000)
	t.Equal(law, "when it opens for an error at 1400 ms", []int64{2400}, openedAt(o.All))
}

func coolsDown(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(100)
	a.Status("connected")
	o.Pass(899)
	a.Status("error")
	a.Status("connected")
	o.Pass(2000)
	t.Equal(law, "when it opens for an error at 999 ms", []int64{}, openedAt(o.All))
	a.Status("error")
	o.Pass(500)
	a.Status("connected")
	o.Pass(500)
	// The error at 2999 ms was the last to schedule a reconnect; this error comes exactly 1000 ms later.
	a.Status("error")
	o.Pass(60_000)
	t.Equal(law, "when it opens for an error 1000 ms after the last", []int64{4999}, openedAt(o.All))
}

func reopensAgain(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	a.Opens(driver.OpensFail)
	o.Pass(3500)
	t.Equal(law, "when it opens while openings fail", []int64{1000, 2000, 3000}, openedAt(o.All))
	a.Opens(driver.OpensOK)
	o.Pass(60_000)
	t.Equal(law, "when it opens in all", []int64{1000, 2000, 3000, 4000}, openedAt(o.All))
	o.Served(law, "in the end", "x", a)
}

func doesNotReopen(t *driver.T, first func(*driver.Tab)) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(500)
	first(a)
	o.Pass(60_000)
	t.Equal(law, "times in ms at which the transport is reopened", []int64{}, openedAt(o.All))
}

func reopensByReturn(t *driver.T) {
	const law = "DATABUS-RECONNECT-003"
	o, a := broken(t)
	o.Pass(300)
	a.PageHide()
	o.Pass(300)
	a.PageShow()
	o.Pass(60_000)
	t.Equal(law, "times in ms at which the transport is reopened", []int64{600}, openedAt(o.All))
	o.Served(law, "in the end", "x", a)
}

func waitsForTransport(t *driver.T) {
	const law = "DATABUS-RECONNECT-004"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	a.Status("disconnected")
	o.Pass(60_000)
	t.Equal(law, "when it opens in a minute", []int64{}, openedAt(o.All))
	t.Equal(law, "what it owns", []string{"x"}, o.Snapshot().Tab(a).Assigned)
}

func operationOpens(t *driver.T) {
	const law = "DATABUS-RECONNECT-004"
	o := t.Origin()
	a := o.Tab("A")
	for n, do := range []func(){
		func() { a.Subscribe("x") }, func() { a.Publish("x", "1") }, func() { a.Start() }, func() { a.PageHide(); a.PageShow() },
	} {
		a.Status("disconnected")
		o.Pass(100)
		do()
		o.Drain()
		t.Equal(law, "how often it has opened", n+1, len(openedAt(o.All)))
		t.Equal(law, "the status after a reopening", "connected", o.Snapshot().Tab(a).Status)
	}
}
