package tab

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func registryCases() []conformance.Case {
	return slices.Concat(registrySentCases(), registryReceivedCases(), registryLostCases(), registryLastCases())
}

// nudges checks that a tab has posted at least one REGISTRY.
func nudges(t *driver.T, reason string, did driver.Effects, by *driver.Tab) {
	sent := posted(did.By(by), driver.IsRegistry)
	t.Check(len(sent) > 0, "DATABUS-REGISTRY-001", reason, "a REGISTRY of "+by.Name, did.String())
}

// registrySentCases cover when a tab must send REGISTRY.
func registrySentCases() []conformance.Case {
	const law = "DATABUS-REGISTRY-001"
	return []conformance.Case{
		driver.Case("registry/own-record", "start, status, visibility and load are followed by a nudge", suitedef.Laws(law), suitedef.Needs(driver.Statuses), func(t *driver.T) {
			o := t.Origin()
			a := o.TabWith("A", driver.TabRequest{})
			nudges(t, "start", a.Start(), a)
			b := o.Tab("B")
			for _, status := range []string{"disconnected", "connecting", "connected", "error"} {
				nudges(t, "status "+status, a.Status(status), a)
				o.Drain()
			}
			a.Status("connected")
			for _, state := range []string{"hidden", "visible"} {
				nudges(t, state, a.Visibility(state), a)
				o.Drain()
			}
			b.Subscribe("x")
			nudges(t, "the owner posts REGISTRY when its load rises", o.Deliver(firstTo(o, a, driver.IsSubscribe)), a)
			o.Drain()
			b.Unsubscribe("x")
			nudges(t, "the owner posts REGISTRY when its load falls", o.Deliver(firstTo(o, a, driver.IsUnsubscribe)), a)
		}),
		driver.Case("registry/route", "a route that is made or given to another is followed by a nudge", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			c := o.Tab("C")
			nudges(t, "a new route", c.Subscribe("x"), c)
			o.Drain()
			owns(o, a, "x")
			a.Crash()
			did := o.Advance(driver.TTL + driver.Heartbeat)
			t.Equal("", "B took over", b.Worker, o.Snapshot().Owner("x"))
			nudges(t, "a takeover", did, c)
		}),
		driver.Case("registry/leave", "a tab that leaves nudges last of all", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			for _, leaver := range []*driver.Tab{a, c} {
				did := leaver.PageHide()
				nudges(t, "pagehide", did, leaver)
				last := ""
				for _, d := range did.Of(driver.DidPost) {
					last = driver.ParseFrame(d.Message).Kind()
				}
				t.Equal(law, "nothing is sent after it", driver.IsRegistry, last)
				o.Drain()
			}
			did := b.Stop()
			nudges(t, "stop", did, b)
		}),
		driver.Case("registry/heartbeat", "a heartbeat that changes nothing is not followed by a nudge", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Subscribe("y")
			o.Settle()
			did := o.Advance(4 * driver.Heartbeat)
			t.Check(len(did.Family("worker")) >= 8, "", "both tabs beat", "8 writes", did.String())
			quiet(t, law, "nothing is sent", did, driver.DidPost)
		}),
		driver.Case("registry/frame", "a nudge carries nothing but who sent it", suitedef.Laws("DATABUS-REGISTRY-002"), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Visibility("hidden")
			for _, d := range posted(o.All, driver.IsRegistry) {
				members := map[string]json.RawMessage{}
				_ = json.Unmarshal(d.Message, &members)
				t.Detail("DATABUS-REGISTRY-002", "the members of a REGISTRY", []string{"sourceWorkerId", "type"}, slices.Sorted(maps.Keys(members)), otherRegistry)
				t.Original("DATABUS-REGISTRY-002", "sourceWorkerId of REGISTRY", "worker"+d.Tab, driver.ParseFrame(d.Message).SourceWorkerID)
			}
		}),
	}
}

// registryReceivedCases cover the reconcile that a REGISTRY triggers.
func registryReceivedCases() []conformance.Case {
	const law = "DATABUS-REGISTRY-002"
	return []conformance.Case{
		driver.Case("registry/takeover", "a nudge has a subscriber replace a dead owner at once", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			a.Crash()
			o.Advance(driver.TTL + 1)
			t.Equal("", "the dead owner stands", a.Worker, o.Snapshot().Owner("x"))
			c.Visibility("hidden")
			did := o.Drain()
			s := o.Snapshot()
			t.Equal(law, "a live worker owns the topic without a heartbeat", b.Worker, s.Owner("x"))
			t.Equal(law, "its transport is asked", "B: tsub x", did.Of(driver.DidTSub))
		}),
		driver.Case("registry/asks-again", "a nudge has a subscriber ask an owner that has not confirmed", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			c := o.Tab("C")
			b.Subscribe("x")
			for _, f := range o.Wire() {
				o.Drop(f)
			}
			c.Visibility("hidden")
			did := o.Drain()
			t.Equal(law, "SUBSCRIBE is sent again", []string{a.Worker}, targets(posted(did, driver.IsSubscribe)))
			owns(o, a, "x")
		}),
		driver.Case("registry/full", "a nudge has a tab do everything that a heartbeat would", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Subscribe("y")
			o.Drain()
			owner := o.Snapshot().Owner("y")
			t.Equal("", "the topics have an owner each", b.Worker, owner)
			nobody := &driver.Tab{ID: "tabZ", Worker: "workerZ"}
			orphan := routeTo(o, "z", nobody, 1)
			o.Advance(driver.TTL + 1)
			o.Put(subscriberKey(o, "z", nobody), fmt.Sprintf(`{"topicKey":%q,"tabId":"tabZ","updatedAt":1}`, driver.Hash("z")))
			o.Put(routeKey(o, "z"), orphan)
			o.Put(key(o, "worker", "workerZ"), deadWorker)
			o.Remove(subscriberKey(o, "x", b))
			o.Put(routeKey(o, "y"), routeTo(o, "y", a, 2))
			did := b.Inject(driver.RegistryFrame(a.Worker))
			s := o.Snapshot()
			_, dead := s.Workers["workerZ"]
			t.Equal(law, "the dead worker goes", false, dead)
			t.Equal(law, "the orphan subscriber goes", []string(nil), s.Subscribers("z"))
			_, routed := s.Route("z")
			t.Equal(law, "the orphan route goes", false, routed)
			t.Equal(law, "the own record is written again", []string{b.ID}, s.Subscribers("x"))
			t.Equal(law, "the topic that another owns is let go", "B: tunsub y", did.Of(driver.DidTUnsub))
		}),
		driver.Case("registry/each", "each nudge reconciles, however many come", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			for range 3 {
				o.Remove(subscriberKey(o, "x", b))
				b.Inject(driver.RegistryFrame(a.Worker))
				t.Equal(law, "the own record is written again", []string{b.ID}, o.Snapshot().Subscribers("x"))
			}
		}),
	}
}

// deadWorker is a worker record that has expired long before StartTime.
const deadWorker = `{"workerId":"workerZ","tabId":"tabZ","load":0,"role":"active","status":"connected","visibilityState":"visible",` +
	`"heartbeatAt":1,"registeredAt":1}`

// loseNudges drops every REGISTRY and delivers all other frames, including those posted in response.
func loseNudges(o *driver.Origin) {
	for frames := o.Wire(); len(frames) > 0; frames = o.Wire() {
		if driver.ParseFrame(frames[0].Message).Kind() == driver.IsRegistry {
			o.Drop(frames[0])
		} else {
			o.Deliver(frames[0])
		}
	}
}

// registryLostCases cover lost REGISTRY frames.
func registryLostCases() []conformance.Case {
	const law = "DATABUS-REGISTRY-003"
	return []conformance.Case{
		driver.Case("registry/lost-takeover", "without nudges a dead owner is replaced within one heartbeat", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			a.Crash()
			o.Advance(driver.TTL + 1)
			c.Visibility("hidden")
			loseNudges(o)
			o.Advance(driver.Heartbeat)
			t.Equal(law, "a live worker owns the topic", b.Worker, o.Snapshot().Owner("x"))
			t.Equal(law, "the owner's transport is subscribed to the topic", []string{"B"}, o.Snapshot().Served("x"))
		}),
		driver.Case("registry/lost-record", "without nudges a lost record is written within one heartbeat",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, _, b := remoteOwnerSetup(t)
				o.Remove(subscriberKey(o, "x", b))
				o.Advance(driver.Heartbeat)
				t.Equal(law, "the own record is written again", []string{b.ID}, o.Snapshot().Subscribers("x"))
			}),
		driver.Case("registry/lost-all", "all nudges of a life can be lost", suitedef.Laws(law), nil, func(t *driver.T) {
			o := t.Origin()
			a, b, c := o.TabWith("A", driver.TabRequest{}), o.TabWith("B", driver.TabRequest{}), o.TabWith("C", driver.TabRequest{})
			steps := []func() driver.Effects{
				a.Start, b.Start, c.Start,
				func() driver.Effects { return b.Subscribe("x") }, func() driver.Effects { return c.Subscribe("x") }, a.PageHide,
			}
			for _, step := range steps {
				step()
				loseNudges(o)
				o.Pass(driver.Heartbeat)
				loseNudges(o)
			}
			s := o.Snapshot()
			t.Equal(law, "one worker serves the topic", fmt.Sprint(1, 1), fmt.Sprint(len(s.Assigned("x")), len(s.Served("x"))))
			t.Equal(law, "both subscribe", []string{b.ID, c.ID}, s.Subscribers("x"))
		}),
	}
}

// registryLastCases cover the final REGISTRY of a tab that leaves.
func registryLastCases() []conformance.Case {
	const law = "DATABUS-REGISTRY-004"
	// written checks that all writes precede the last REGISTRY, and that the tab's worker record is gone.
	written := func(t *driver.T, o *driver.Origin, did driver.Effects, a *driver.Tab, next string) {
		did = did.By(a).Of(driver.DidWrite, driver.DidRemove, driver.DidPost)
		last := len(did) - 1
		nudged := last > 0 && driver.ParseFrame(did[last].Message).Kind() == driver.IsRegistry
		if !t.Check(nudged, law, "the final REGISTRY is posted after all storage writes", "REGISTRY as the last effect", did.String()) {
			return
		}
		t.Check(len(did.Family("worker").Of(driver.DidRemove)) == 1, law, "the tab's worker record is removed before the final REGISTRY",
			"one removal", did.String())
		s := o.Snapshot()
		_, there := s.Worker(a)
		t.Equal(law, "the own record is gone", false, there)
		t.Equal(law, "the route names the next owner", next, s.Owner("x"))
	}
	return []conformance.Case{
		driver.Case("registry/after-pagehide", "on pagehide everything is stored before the nudge", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Subscribe("x")
			o.Drain()
			written(t, o, a.PageHide(), a, b.Worker)
		}),
		driver.Case("registry/after-stop", "on stop everything is stored before the nudge", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Subscribe("x")
			o.Drain()
			written(t, o, a.Stop(), a, b.Worker)
		}),
		driver.Case("registry/after-flush", "what waits to be written is written before the nudge", suitedef.Laws(law), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
			a := startFlushed(o, "A")
			b := startFlushed(o, "B")
			b.Subscribe("x")
			b.Flush()
			drainFlushed(o)
			owns(o, a, "x")
			a.Subscribe("late")
			a.Visibility("hidden")
			written(t, o, a.PageHide(), a, b.Worker)
		}),
	}
}
