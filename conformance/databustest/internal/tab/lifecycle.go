package tab

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// lifecycleCases cover start, stop, pagehide and pageshow.
func lifecycleCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("lifecycle/concurrent-starts", "three starts at once are one opening, and all are told how it ended",
			suitedef.Laws("DATABUS-LIFECYCLE-001"), suitedef.Needs(driver.Manual), startsThrice),
		driver.Case("lifecycle/hide-and-show-while-opening", "an opening, a hide and a show follow each other",
			suitedef.Laws("DATABUS-LIFECYCLE-001", "DATABUS-LIFECYCLE-003"), suitedef.Needs(driver.Manual), blinksWhileOpening),
		driver.Case("lifecycle/many-blinks-while-opening", "however often a page blinks meanwhile, one opening follows",
			suitedef.Laws("DATABUS-LIFECYCLE-001", "DATABUS-LIFECYCLE-004"), suitedef.Needs(driver.Manual), blinksOften),
		driver.Case("lifecycle/openings-do-not-overlap", "starts, hides, shows, errors and a stop make a row of openings, each of which ends",
			suitedef.Laws("DATABUS-LIFECYCLE-001"), suitedef.Needs(driver.Statuses), opensInARow),
		driver.Case("lifecycle/first-start-fails", "a first opening that fails leaves nothing behind, and is not tried again",
			suitedef.Laws("DATABUS-LIFECYCLE-002"), suitedef.Needs(driver.Manual), failsFirst),
		driver.Case("lifecycle/first-start-fails-for-all", "all who wait for it are told",
			suitedef.Laws("DATABUS-LIFECYCLE-002", "DATABUS-LIFECYCLE-001"), suitedef.Needs(driver.Manual), failsForAll),
		driver.Case("lifecycle/start-after-a-failure", "the next start opens afresh, and the handlers are still there",
			suitedef.Laws("DATABUS-LIFECYCLE-002"), suitedef.Needs(driver.Manual), startsAfterFailure),
		driver.Case("lifecycle/auto-start-after-a-failure", "a bus that starts by itself tries again when something is asked of it",
			suitedef.Laws("DATABUS-LIFECYCLE-002"), suitedef.Needs(driver.AutoStarts, driver.Manual), startsByItself),
		driver.Case("lifecycle/hide-while-opening", "a page that hides while it opens stops its transport once, and nothing has failed",
			suitedef.Laws("DATABUS-LIFECYCLE-003"), suitedef.Needs(driver.Manual), func(t *driver.T) { hidesWhileOpening(t, (*driver.Tab).Opened) }),
		driver.Case("lifecycle/hide-while-an-opening-fails", "nor has it when the opening fails then",
			suitedef.Laws("DATABUS-LIFECYCLE-003"), suitedef.Needs(driver.Manual), func(t *driver.T) { hidesWhileOpening(t, (*driver.Tab).OpenFailed) }),
		driver.Case("lifecycle/return", "a page that returns restores all by itself",
			suitedef.Laws("DATABUS-LIFECYCLE-004", "DATABUS-RECORD-004"), nil, comesBack),
		driver.Case("lifecycle/show-without-a-hide", "a show that no hide came before changes nothing",
			suitedef.Laws("DATABUS-LIFECYCLE-004"), nil, showsOnly),
		driver.Case("lifecycle/hide-twice", "a second hide changes nothing",
			suitedef.Laws("DATABUS-LIFECYCLE-005"), nil, hidesTwice),
		driver.Case("lifecycle/hidden-state", "a page that is away keeps what it wants and nothing else",
			suitedef.Laws("DATABUS-LIFECYCLE-005"), nil, hiddenState),
		driver.Case("lifecycle/hidden-page-is-deaf", "what is under way to it is lost, and it sends nothing",
			suitedef.Laws("DATABUS-LIFECYCLE-005"), nil, hiddenDeaf),
		driver.Case("lifecycle/wishes-while-hidden", "what is asked for meanwhile counts when it returns",
			suitedef.Laws("DATABUS-LIFECYCLE-004", "DATABUS-LIFECYCLE-005"), nil, wishesWhileHidden),
	}
}

// stopCases cover stopping a bus.
func stopCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("lifecycle/stop", "a bus that stopped has forgotten everything and handed over what it owned",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, stops),
		driver.Case("lifecycle/stop-twice", "a second stop changes nothing",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, stopsTwice),
		driver.Case("lifecycle/stop-hears-nothing", "events of the page are nothing to it any more",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, stopsListening),
		driver.Case("lifecycle/stop-while-opening", "a stop waits for the opening, and stops the transport once",
			suitedef.Laws("DATABUS-LIFECYCLE-006", "DATABUS-LIFECYCLE-001"), suitedef.Needs(driver.Manual), stopsWhileOpening),
		driver.Case("lifecycle/stop-while-suspended", "a stop of a page that is away ends well, and stops the transport at most once more",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, stopsSuspended),
		driver.Case("lifecycle/stop-after-a-failure", "a bus that could not start can be stopped",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), suitedef.Needs(driver.Manual), stopsFailed),
		driver.Case("lifecycle/stop-before-a-start", "and so can one that was never started",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, stopsUnstarted),
		driver.Case("lifecycle/start-after-a-stop", "a bus can start again, without what it was told before",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), nil, startsAgain),
		driver.Case("lifecycle/start-during-a-stop", "a start while the bus stops is lost",
			suitedef.Laws("DATABUS-LIFECYCLE-007"), suitedef.Needs(driver.Manual), startsWhileStopping),
		driver.Case("lifecycle/show-during-a-stop", "a page that shows while the bus stops does not open again",
			suitedef.Laws("DATABUS-LIFECYCLE-006"), suitedef.Needs(driver.Manual), showsWhileStopping),
		driver.Case("lifecycle/four-sets", "handlers, wishes, assignments and flags agree whenever all is quiet",
			suitedef.Laws("DATABUS-LIFECYCLE-008"), suitedef.Needs(driver.Statuses), fourSets),
	}
}

// settled returns the result of a call: "ok", "error", or "" if it is still pending.
func settled(ds driver.Effects, call string) string {
	for _, d := range ds.Of(driver.DidSettled) {
		if d.Call == call {
			if d.Error == "" {
				return "ok"
			}
			return "error"
		}
	}
	return ""
}

// waiting opens a tab whose attempts to open the transport stay pending until the case completes them.
func waiting(o *driver.Origin, name string) *driver.Tab {
	return o.TabWith(name, driver.TabRequest{Opens: driver.OpensManual})
}

func startsThrice(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-001"
	o := t.Origin()
	a := waiting(o, "A")
	var calls []string
	for range 3 {
		a.Start()
		calls = append(calls, a.LastCall())
	}
	t.Equal(law, "the openings of three starts", 1, len(o.All.Of(driver.DidTStart)))
	for _, call := range calls {
		t.Equal(law, "how "+call+" ends before the opening does", "", settled(o.All, call))
	}
	did := a.Opened()
	for _, call := range calls {
		t.Equal(law, "how "+call+" ends", "ok", settled(did, call))
	}
	a.Start()
	t.Equal(law, "how a start of a bus that runs ends", "ok", settled(o.All, a.LastCall()))
	t.Equal(law, "the openings in all", 1, len(o.All.Of(driver.DidTStart)))
}

func blinksWhileOpening(t *driver.T) {
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.PageHide()
	a.PageShow()
	t.Equal("DATABUS-LIFECYCLE-001", "what is asked of the transport while it opens", []string{"tstart"}, driver.StepsOf(o.All.Of(driver.DidTStart, driver.DidTStop)))
	did := a.Opened()
	t.Equal("DATABUS-LIFECYCLE-001", "what follows the opening", []string{"tstop", "tstart"}, driver.StepsOf(did.Of(driver.DidTStart, driver.DidTStop)))
	did = a.Opened()
	t.Equal("DATABUS-LIFECYCLE-003", "errors reported to the application", 0, len(o.All.Of(driver.DidError)))
	t.Equal("DATABUS-LIFECYCLE-001", "transport starts and stops after the second open completes", 0, len(did.Of(driver.DidTStart, driver.DidTStop)))
	t.Equal("DATABUS-LIFECYCLE-001", "the status after the second opening", "connected", o.Snapshot().Tab(a).Status)
}

func blinksOften(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-001"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.Subscribe("x")
	for range 4 {
		a.PageHide()
		a.PageShow()
	}
	t.Equal(law, "what is asked of the transport while it opens", []string{"tstart"}, driver.StepsOf(o.All.Of(driver.DidTStart, driver.DidTStop)))
	for range 6 {
		a.Opens(driver.OpensOK)
		if opening(t, a) {
			a.Opened()
		}
	}
	o.Drain()
	inRow(t, law, o.All.By(a))
	o.Single("DATABUS-LIFECYCLE-004", "in the end", "x")
	t.Equal("DATABUS-LIFECYCLE-004", "how often x is subscribed in the last session", 1, len(sinceLast(o.All, driver.DidTStart).Of(driver.DidTSub)))
}

// opening reports whether a tab's transport is still opening: its last request was an open, and it is not connected.
func opening(t *driver.T, a *driver.Tab) bool {
	last := a.Origin.All.By(a).Of(driver.DidTStart, driver.DidTStop)
	return len(last) > 0 && last[len(last)-1].Kind == driver.DidTStart && a.Origin.Snapshot().Tab(a).Status != "connected"
}

// sinceLast returns the effects from the last one of the given kind onwards.
func sinceLast(ds driver.Effects, kind string) driver.Effects {
	last := 0
	for i, d := range ds {
		if d.Kind == kind {
			last = i
		}
	}
	return ds[last:]
}

// inRow checks that the transport is never opened again before its previous connection has stopped or failed.
func inRow(t *driver.T, law string, ds driver.Effects) {
	open := false
	for _, d := range ds {
		switch {
		case d.Kind == driver.DidTStart:
			t.Check(!open, law, "one opening at a time", "the one before stopped or failed", stepsString(ds))
			open = true
		case d.Kind == driver.DidTStop, d.Kind == driver.DidStatus && (d.Status == "error" || d.Status == "disconnected"):
			open = false
		}
	}
}

func stepsString(ds driver.Effects) string {
	return ds.Of(driver.DidTStart, driver.DidTStop, driver.DidStatus, driver.DidSettled).String()
}

func opensInARow(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-001"
	o := t.Origin()
	a := o.Tab("A")
	a.Start()
	a.PageHide()
	a.PageShow()
	a.Status("error")
	o.Advance(driver.Cooldown)
	a.Ready()
	a.PageHide()
	a.Start()
	a.PageShow()
	a.Status("disconnected")
	a.Subscribe("x")
	a.Stop()
	a.Start()
	o.Settle()
	inRow(t, law, o.All.By(a))
	did := o.All.By(a).Of(driver.DidTStart)
	t.Check(len(did) >= 4, law, "each return and recovery opens", "at least four openings", stepsString(o.All))
}

func failsFirst(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-002"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{Opens: driver.OpensFail})
	did := a.Start()
	t.Equal(law, "how the start ends", "error", settled(did, a.LastCall()))
	t.Equal(law, "the records that are left", 0, len(o.Snapshot().Storage))
	a.Opens(driver.OpensOK)
	did = o.Advance(60_000)
	t.Equal(law, "transport opens in the minute after a failed start", 0, len(did.Of(driver.DidTStart)))
	t.Equal(law, "what it writes in a minute", 0, len(did.Of(driver.DidWrite)))
}

func failsForAll(t *driver.T) {
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	first := a.LastCall()
	a.Start()
	did := a.OpenFailed()
	t.Equal("DATABUS-LIFECYCLE-002", "how the first start ends", "error", settled(did, first))
	t.Equal("DATABUS-LIFECYCLE-001", "how the second start ends", "error", settled(did, a.LastCall()))
	t.Equal("DATABUS-LIFECYCLE-002", "the records that are left", 0, len(o.Snapshot().Storage))
	t.Equal("DATABUS-LIFECYCLE-001", "the openings", 1, len(o.All.Of(driver.DidTStart)))
}

func startsAfterFailure(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-002"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.Subscribe("x")
	a.OpenFailed()
	t.Equal(law, "the records that a failed start leaves", 0, len(o.Snapshot().Storage))
	a.Opens(driver.OpensOK)
	did := a.Start()
	t.Equal(law, "the openings of the second start", 1, len(did.Of(driver.DidTStart)))
	t.Equal(law, "how it ends", "ok", settled(did, a.LastCall()))
	t.Equal(law, "how often it subscribes what was asked for before", 1, driver.CountOf(did, "tsub x"))
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the handler is called", 1, driver.CountOf(did, "dispatch x"))
}

func startsByItself(t *driver.T) {
	const law = "DATABUS-LIFECYCLE-002"
	o := t.Origin()
	for _, c := range []struct {
		name string
		ask  func(*driver.Tab) driver.Effects
	}{
		{"subscribe", func(a *driver.Tab) driver.Effects { return a.Subscribe("x") }},
		{"publish", func(a *driver.Tab) driver.Effects { return a.Publish("x", "1") }},
		{"ready", (*driver.Tab).Ready},
	} {
		a := o.TabWith("A"+c.name, driver.TabRequest{AutoStart: true, Opens: driver.OpensFail, ClusterKey: c.name})
		o.Drain()
		t.Equal(law, "the openings of a bus that starts by itself", 1, len(o.All.By(a).Of(driver.DidTStart)))
		a.Opens(driver.OpensOK)
		t.Equal(law, "transport opens in the minute after a failed start", 0, len(o.Advance(60_000).By(a).Of(driver.DidTStart)))
		did := c.ask(a)
		t.Equal(law, "the openings that "+c.name+" sets off", 1, len(did.By(a).Of(driver.DidTStart)))
		t.Equal(law, "the status then", "connected", o.Snapshot().Tab(a).Status)
	}
}

func hidesWhileOpening(t *driver.T, end func(*driver.Tab) driver.Effects) {
	const law = "DATABUS-LIFECYCLE-003"
	o := t.Origin()
	a := waiting(o, "A")
	a.Start()
	a.Subscribe("x")
	did := a.PageHide()
	t.Equal(law, "what is asked of the transport while it opens", 0, len(did.Of(driver.DidTStart, driver.DidTStop)))
	did = append(did, end(a)...)
	did = append(did, o.Advance(60_000)...)
	t.Equal(law, "transport starts and stops after the pending open ends", []string{"tstop"}, driver.StepsOf(did.Of(driver.DidTStart, driver.DidTStop)))
	t.Equal(law, "errors reported to the application", 0, len(did.Of(driver.DidError)))
	t.Check(!slices.Contains(driver.StepsOf(did), "status error"), law, "nothing has failed", "no status error", did.Of(driver.DidStatus).String())
	v := o.Snapshot().Tab(a)
	t.Check(!v.Active && len(v.Server) == 0, law, "it is not ready", "not active, and no subscription at the server", driver.JSON(v))
	t.Equal(law, "what it subscribes", 0, len(did.Of(driver.DidTSub)))
}
