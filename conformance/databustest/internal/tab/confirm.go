package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// confirmCases cover route confirmation, and resending SUBSCRIBE until a route is confirmed.
func confirmCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("confirm/of-a-walk", "only the worker that a route names confirms it, once, and changes nothing else",
			suitedef.Laws("DATABUS-CONFIRM-001"), suitedef.Needs(driver.Statuses), confirmationsOfAWalk),
		driver.Case("confirm/copies", "a confirmation is the route as it was, with the moment",
			suitedef.Laws("DATABUS-CONFIRM-001"), nil, confirmationCopies),
		driver.Case("confirm/once", "a SUBSCRIBE that comes again confirms nothing again",
			suitedef.Laws("DATABUS-CONFIRM-001"), suitedef.Needs(driver.Forges), confirmedOnce),
		driver.Case("confirm/another-worker", "a SUBSCRIBE for a route of another worker confirms nothing",
			suitedef.Laws("DATABUS-CONFIRM-001"), suitedef.Needs(driver.Forges), confirmedByAnother),
		driver.Case("confirm/gone", "a SUBSCRIBE for a topic without a route makes none",
			suitedef.Laws("DATABUS-CONFIRM-001"), suitedef.Needs(driver.Forges), confirmedGone),
		driver.Case("confirm/taken-back", "each reassignment is unconfirmed until its owner has heard of it",
			suitedef.Laws("DATABUS-CONFIRM-001"), nil, confirmationTaken),
		driver.Case("confirm/retry", "a lost SUBSCRIBE is made good by the next heartbeat",
			suitedef.Laws("DATABUS-CONFIRM-002", "DATABUS-CONFIRM-003"), nil, func(t *driver.T) { retried(t, 1) }),
		driver.Case("confirm/retry-often", "so are four in a row, by the fourth",
			suitedef.Laws("DATABUS-CONFIRM-002", "DATABUS-CONFIRM-003"), nil, func(t *driver.T) { retried(t, 4) }),
		driver.Case("confirm/retry-by-each", "each subscriber asks, and nobody else does", suitedef.Laws("DATABUS-CONFIRM-002"), nil, retriedByEach),
		driver.Case("confirm/retry-by-the-last", "a subscriber asks for one that has crashed", suitedef.Laws("DATABUS-CONFIRM-002"), nil, retriedByLast),
		driver.Case("confirm/retry-at-a-nudge", "a reconcile that a frame sets off asks as well",
			suitedef.Laws("DATABUS-CONFIRM-002"), nil, retriedAtNudge),
		driver.Case("confirm/retry-by-the-owner", "an owner that subscribes and whose route is unconfirmed confirms it itself",
			suitedef.Laws("DATABUS-CONFIRM-002"), suitedef.Needs(driver.Forges), retriedByOwner),
		driver.Case("confirm/handoff-is-not-retried", "a handoff that is under way is not asked for",
			suitedef.Laws("DATABUS-CONFIRM-002"), suitedef.Needs(driver.Forges), handoffNotRetried),
		driver.Case("confirm/never-again", "a route that is confirmed is not asked for again, though its owner knows nothing of it",
			suitedef.Laws("DATABUS-CONFIRM-003"), suitedef.Needs(driver.Forges), neverAgain),
		driver.OnlyVersion(driver.V010, driver.Case("confirm/silent", "three calls and no fault leave a topic silent until all have left",
			suitedef.Laws("DATABUS-CONFIRM-003"), nil, silentForEver)),
	}
}

func confirmationsOfAWalk(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	confirmed := 0
	routes(t, 300, func(w *walk, d *driver.Effect) {
		before, was := w.route(d.Key)
		var now driver.RouteRecord
		_ = readRecord(d.Value, &now)
		if now.ConfirmedAt == 0 {
			return
		}
		confirmed++
		by := w.names[d.Tab].Worker
		t.Equal(law, "who writes a confirmation is the worker that is named", now.WorkerID, by)
		if !was || now.Generation != before.Generation {
			// The tab elected itself and confirmed in the same task, so there is no earlier route to compare with.
			return
		}
		t.Equal(law, "a route is confirmed once", int64(0), before.ConfirmedAt)
		before.ConfirmedAt = now.ConfirmedAt
		t.Equal(law, "a confirmation changes nothing else", fmt.Sprintf("%+v", t.Lasting(before)), fmt.Sprintf("%+v", t.Lasting(now)))
	})
	t.Check(confirmed > 0, "", "routes are confirmed", "some", "none")
}

func confirmationCopies(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	key := root(o, a) + ":route:" + driver.Hash("x")
	copied := func(when string, by *driver.Tab) {
		before := members(o.Snapshot().Storage[key])
		o.Advance(5)
		did := o.Drain()
		after := members(o.Snapshot().Storage[key])
		t.Check(before["confirmedAt"] == nil && after["confirmedAt"] != nil, law, "the route "+when+" is confirmed", "confirmedAt",
			fmt.Sprint(after))
		delete(after, "confirmedAt")
		t.Detail(law, "confirmation leaves all other fields unchanged in the route "+when, before, after, otherConfirm)
		t.Equal(law, "writes by tabs other than the owner to the route "+when,
			"nothing", routesIn(did).Where(func(d *driver.Effect) bool { return d.Tab != by.Name }))
	}
	o.Pass(1)
	b.Subscribe("x")
	copied("of a first assignment", a)
	a.PageHide()
	copied("of a handoff", b)
}

func confirmedOnce(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	before, _ := o.Snapshot().Route("x")
	for range 3 {
		o.Advance(500)
		did := a.Inject(controlFrame("SUBSCRIBE", "x", b.Worker, a.Worker, ""))
		did = append(did, o.Drain()...)
		t.Equal(law, "what another SUBSCRIBE does to the route", "nothing", routesIn(did))
	}
	after, _ := o.Snapshot().Route("x")
	t.Equal(law, "confirmedAt stays", before.ConfirmedAt, after.ConfirmedAt)
}

func confirmedByAnother(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	b.Subscribe("x")
	before, _ := o.Snapshot().Route("x")
	t.Equal("", "the route names a", a.Worker, before.WorkerID)
	did := c.Inject(controlFrame("SUBSCRIBE", "x", b.Worker, c.Worker, ""))
	t.Equal(law, "what a SUBSCRIBE does to a route of another", "nothing", routesIn(did))
	after, _ := o.Snapshot().Route("x")
	t.Equal(law, "it is not confirmed", int64(0), after.ConfirmedAt)
	o.Drain()
	o.Settle()
	s := o.Snapshot()
	t.Equal(law, "the route still names the elected worker", a.Worker, s.Owner("x"))
	t.Equal(law, "the worker that the route names is subscribed at the server", "[a]", s.Served("x"))
}

func confirmedGone(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	ask := controls(o, "SUBSCRIBE", "x")
	b.Unsubscribe("x")
	var did driver.Effects
	for _, f := range ask {
		did = append(did, o.Deliver(f)...)
	}
	t.Equal(law, "route writes caused by a SUBSCRIBE whose route was deleted", "nothing", routesIn(did))
	did = a.Inject(controlFrame("SUBSCRIBE", "x", b.Worker, a.Worker, ""))
	did = append(did, o.Settle()...)
	t.Equal(law, "route writes caused by a second SUBSCRIBE for the deleted route", "nothing", routesIn(did))
	_, ok := o.Snapshot().Route("x")
	t.Check(!ok, law, "there is no route", "none", "a route")
}

func confirmationTaken(t *driver.T) {
	const law = "DATABUS-CONFIRM-001"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	confirmed := func(when string, by *driver.Tab, want bool) {
		r, _ := o.Snapshot().Route("x")
		t.Equal(law, "who owns the topic and whether it is confirmed "+when, fmt.Sprint(by.Worker, " ", want),
			fmt.Sprint(r.WorkerID, " ", r.ConfirmedAt != 0))
	}
	c.Subscribe("x")
	confirmed("at first", a, false)
	o.Drain()
	confirmed("when the owner knows", a, true)
	a.PageHide()
	confirmed("when it is handed over", b, false)
	o.Drain()
	confirmed("after the new owner received ROUTE_RELEASED", b, true)
	o.Advance(1)
	a.PageShow()
	o.Drain()
	b.Crash()
	o.Pass(driver.Heartbeat + driver.TTL)
	if t.Tie(o.Snapshot().Owner("x"), a.Worker, c.Worker) == c.Worker {
		return // the subscriber has elected itself, and so confirmed at once
	}
	confirmed("after a subscriber elected a replacement for the crashed owner", a, false)
	o.Drain()
	confirmed("after the replacement received SUBSCRIBE", a, true)
}

// loseControls drops every SUBSCRIBE for x and delivers all other frames. It returns the number dropped.
func loseControls(o *driver.Origin) int {
	n := 0
	for {
		frames := o.Wire()
		if len(frames) == 0 {
			return n
		}
		lost := controls(o, "SUBSCRIBE", "x")
		if slices.ContainsFunc(lost, func(f driver.InFlight) bool { return f.Frame == frames[0].Frame }) {
			o.Drop(frames[0])
			n++
		} else {
			o.Deliver(frames[0])
		}
	}
}

// retried drops the SUBSCRIBE frames of the given number of consecutive attempts, one heartbeat apart, and checks that the next succeeds.
// A target may resend more often than required.
func retried(t *driver.T, times int) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	a := o.Tab("a")
	o.Pass(1000)
	b := o.Tab("b")
	b.Subscribe("x")
	lost := func(when string) {
		t.Check(loseControls(o) >= 1, law, "a subscriber asks "+when, "a SUBSCRIBE", "none")
	}
	lost("at first")
	for i := 1; i < times; i++ {
		o.Pass(driver.Heartbeat)
		lost(fmt.Sprint("in heartbeat ", i))
	}
	o.Advance(driver.Heartbeat)
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.WorkerID == a.Worker && r.ConfirmedAt != 0, law, "one heartbeat after the last loss the route is confirmed",
		"a confirmed route of workera", fmt.Sprintf("%+v", r))
	t.Equal(law, "the owner is subscribed at the server after the retry", "[a]", s.Served("x"))
	t.Equal(law, "resending SUBSCRIBE does not change the generation", int64(1), r.Generation)
	from := len(o.All)
	o.Advance(5 * driver.Heartbeat)
	t.Equal("DATABUS-CONFIRM-003", "how often anybody asks for the confirmed route in five heartbeats", 0, len(asks(o.All[from:], "x")))
}

// asks returns the posts of SUBSCRIBE frames for a topic.
func asks(ds driver.Effects, topic string) driver.Effects {
	return ds.Of(driver.DidPost).Where(func(d *driver.Effect) bool {
		return driver.ContainsAll(string(d.Message), []string{`"CONTROL"`, `"SUBSCRIBE"`, fmt.Sprintf("%q", topic)})
	})
}

func retriedByEach(t *driver.T) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	o.Tab("a")
	b, c := o.Tab("b"), o.Tab("c")
	o.Tab("d")
	b.Subscribe("x")
	loseControls(o)
	c.Subscribe("x")
	loseControls(o)
	did := o.Pass(driver.Heartbeat)
	var who []string
	for _, d := range asks(did, "x") {
		who = append(who, d.Tab)
	}
	slices.Sort(who)
	t.Equal(law, "who asks in a heartbeat", "[b c]", slices.Compact(who))
	o.Drain()
	t.Equal(law, "it is served once", "[a]", o.Snapshot().Served("x"))
	t.Equal(law, "and the transport was asked once", 1, len(o.All.Of(driver.DidTSub).For("x")))
}

func retriedByLast(t *driver.T) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	b.Subscribe("x")
	loseControls(o)
	c.Subscribe("x")
	b.Crash()
	o.Advance(driver.Heartbeat)
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.WorkerID == a.Worker && r.ConfirmedAt != 0, law, "the other subscriber has asked", "a confirmed route of workera",
		fmt.Sprintf("%+v", r))
	t.Equal(law, "the topic is subscribed at the server and reaches the subscriber", "[a]", s.Served("x"))
	did := o.Server("x", `1`)
	did = append(did, o.Drain()...)
	t.Equal(law, "what comes of a publication", "c: dispatch x 1 x", did.By(c).Of(driver.DidDispatch))
}

func retriedAtNudge(t *driver.T) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	loseControls(o)
	a.Visibility("hidden")
	o.Drain()
	r, _ := o.Snapshot().Route("x")
	t.Check(r.WorkerID == a.Worker && r.ConfirmedAt != 0, law, "the owner's REGISTRY makes the subscriber reconcile and resend SUBSCRIBE",
		"a confirmed route", fmt.Sprintf("%+v", r))
}

// retriedByOwner forges an unconfirmed route that names a subscriber, with no SUBSCRIBE sent, and checks that the tab confirms it.
func retriedByOwner(t *driver.T) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	a := o.Tab("a")
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, Generation: 5})
	a.Subscribe("x")
	o.Advance(driver.Heartbeat)
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.ConfirmedAt != 0 && r.Generation == 5, law, "it is confirmed within a heartbeat", "a confirmed route of generation 5",
		fmt.Sprintf("%+v", r))
	t.Equal(law, "the owner is subscribed at the server after the retry", "[a]", s.Served("x"))
	t.Equal(law, "a worker sends itself no control", "nothing", asks(o.All, "x"))
}

func handoffNotRetried(t *driver.T) {
	const law = "DATABUS-CONFIRM-002"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	for _, x := range []*driver.Tab{a, c} {
		x.Subscribe("x")
		o.Drain()
	}
	// Make the route newer than tab a's registration. Otherwise that tab counts as having rejoined after the handoff.
	o.Pass(1)
	b.PutRoute("x", driver.RouteRecord{WorkerID: b.Worker, TabID: b.ID, UpdatedAt: driver.StartTime + 1, Generation: 2, HandoffFrom: a.Worker})
	from := len(o.All)
	c.Visibility("hidden")
	o.Pass(1)
	t.Equal(law, "SUBSCRIBE frames sent while the handoff is pending", "nothing", asks(o.All[from:], "x"))
	o.Settle()
	t.Equal(law, "the new owner subscribes once the old owner has released the topic", "[b]", o.Snapshot().Served("x"))
}

func neverAgain(t *driver.T) {
	const law = "DATABUS-CONFIRM-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, Generation: 1, ConfirmedAt: driver.StartTime})
	b.Subscribe("x")
	o.Drain()
	from := len(o.All)
	o.Advance(60_000)
	t.Equal(law, "SUBSCRIBE frames sent for a confirmed route within a minute", "nothing", asks(o.All[from:], "x"))
	s := o.Snapshot()
	t.Equal(law, "nobody has taken it on", "[]", s.Assigned("x"))
	t.Equal(law, "the confirmed route keeps its owner", a.Worker, s.Owner("x"))
	b.Unsubscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	t.Equal(law, "when all have left and one comes back it is served", "[a]", o.Snapshot().Served("x"))
}

// silentForEver reproduces DATABUS-RACE-001: a tab subscribes and elects itself while a stale UNSUBSCRIBE is in flight to it.
func silentForEver(t *driver.T) {
	const law = "DATABUS-CONFIRM-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	b.Unsubscribe("x")
	a.Subscribe("x")
	t.Equal(law, "the tab elects itself", "[a]", o.Snapshot().Served("x"))
	o.Drain()
	o.Advance(60_000)
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.WorkerID == a.Worker && r.ConfirmedAt != 0, law, "the route is confirmed", "a confirmed route of workera",
		fmt.Sprintf("%+v", r))
	t.Equal(law, "and nobody serves it", "[]", s.Served("x"))
	c := o.Tab("c")
	c.Subscribe("x")
	o.Advance(60_000)
	t.Equal(law, "a further subscriber does not help", "[]", o.Snapshot().Served("x"))
	a.Unsubscribe("x")
	c.Unsubscribe("x")
	o.Drain()
	c.Subscribe("x")
	o.Drain()
	t.Equal(law, "the topic is served again after all subscribers leave and one resubscribes", "[a]", o.Snapshot().Served("x"))
}
