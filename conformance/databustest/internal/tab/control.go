package tab

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// posted returns the effects that post a frame of the given kind.
func posted(did driver.Effects, kind string) driver.Effects {
	return did.Of(driver.DidPost).Where(func(d *driver.Effect) bool { return driver.ParseFrame(d.Message).Kind() == kind })
}

// summarize describes the effects in a word or two each. It omits worker records and REGISTRY frames, which have many unrelated causes.
func summarize(did driver.Effects) []string {
	out := []string{}
	for _, d := range did {
		switch d.Kind {
		case driver.DidWrite, driver.DidRemove:
			if of := driver.KeyFamily(d.Key); of != "worker" {
				out = append(out, d.Kind+" "+of)
			}
		case driver.DidPost:
			if kind := driver.ParseFrame(d.Message).Kind(); kind != driver.IsRegistry {
				out = append(out, "post "+kind)
			}
		case driver.DidTSub, driver.DidTUnsub, driver.DidTPub:
			out = append(out, d.Kind+" "+d.Topic)
		}
	}
	return out
}

// called lists the handler calls in order, each as "tab handler data".
func called(did driver.Effects) []string {
	out := []string{}
	for _, d := range did.Of(driver.DidDispatch) {
		out = append(out, d.Tab+" "+d.Handler+" "+string(d.Data))
	}
	return out
}

// calledAnyOrder is like called, but sorts the result.
func calledAnyOrder(did driver.Effects) []string {
	out := called(did)
	slices.Sort(out)
	return out
}

// quiet checks that did contains no effect of the given kinds.
func quiet(t *driver.T, law, reason string, did driver.Effects, kinds ...string) bool {
	return t.Equal(law, reason, "nothing", did.Of(kinds...))
}

// twoTabs opens tabs A and B. A wins every tie in an election.
func twoTabs(t *driver.T) (o *driver.Origin, a, b *driver.Tab) {
	o = t.Origin()
	return o, o.Tab("A"), o.Tab("B")
}

// remoteOwnerSetup is like twoTabs, with a topic x that B subscribes to and A owns.
func remoteOwnerSetup(t *driver.T) (o *driver.Origin, a, b *driver.Tab) {
	o, a, b = twoTabs(t)
	b.Subscribe("x")
	o.Drain()
	owns(o, a, "x")
	return o, a, b
}

// owns checks a precondition: tab a alone owns the topic, by its confirmed route, in memory and at the server. Otherwise the case is
// blocked.
func owns(o *driver.Origin, a *driver.Tab, topic string) {
	s := o.Snapshot()
	r, _ := s.Route(topic)
	got := fmt.Sprint(r.WorkerID, r.ConfirmedAt > 0, s.Assigned(topic), s.Served(topic))
	o.T.Equal("", a.Name+" owns "+topic, fmt.Sprint(a.Worker, true, []string{a.Name}, []string{a.Name}), got)
}

// state serializes a snapshot without its time, for comparisons.
func state(s *driver.Snapshot) string {
	s.Now = 0
	text, err := json.Marshal(s.SnapshotReply)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// controlFrame returns the JSON of a CONTROL frame. data is a JSON value, or empty to omit it.
func controlFrame(action, topic, from, to, data string) string {
	if data != "" {
		data = `,"data":` + data
	}
	return fmt.Sprintf(`{"type":"CONTROL","action":%q,"topic":%q,"topicKey":%q,"sourceWorkerId":%q,"targetWorkerId":%q%s}`,
		action, topic, driver.Hash(topic), from, to, data)
}

// eventFrame returns an EVENT frame in the target's own format, captured by making the server publish.
func eventFrame(o *driver.Origin, topic, data string) string {
	sent := posted(o.Server(topic, data), driver.IsEvent)
	o.T.Equal("", "a publication of the server is fanned out", 1, len(sent))
	return string(sent[0].Message)
}

// routeKey returns the storage key of a topic's route. The prefix is taken from a stored worker record.
func routeKey(o *driver.Origin, topic string) string { return key(o, "route", driver.Hash(topic)) }

// subscriberKey is the key of the subscriber record of a tab.
func subscriberKey(o *driver.Origin, topic string, of *driver.Tab) string {
	return key(o, "subscriber", driver.Hash(topic)+":"+of.ID)
}

func key(o *driver.Origin, of, rest string) string {
	for key := range o.Snapshot().Storage {
		if parts := strings.SplitN(key, ":", 4); len(parts) == 4 && parts[2] == "worker" {
			return parts[0] + ":" + parts[1] + ":" + of + ":" + rest
		}
	}
	o.T.Blocked("prerequisite", "no worker record from which to take the namespace of the cluster")
	return ""
}

// routeTo returns the JSON of a confirmed route that names a tab.
func routeTo(o *driver.Origin, topic string, to *driver.Tab, generation int64) string {
	now := o.Snapshot().Now
	return fmt.Sprintf(`{"topicKey":%q,"workerId":%q,"tabId":%q,"updatedAt":%d,"generation":%d,"confirmedAt":%d}`,
		driver.Hash(topic), to.Worker, to.ID, now, generation, now)
}

func controlCases() []conformance.Case {
	return slices.Concat(controlShapeCases(), controlTargetCases(), controlUnknownCases())
}

// controlShapeCases cover the format of frames.
func controlShapeCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("control/shape", "every frame is one of four types, with the members of its type",
			suitedef.Laws("DATABUS-CONTROL-001"), nil, func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				c := o.Tab("C")
				c.Subscribe("x")
				c.Publish("x", `{"deep":[1,null]}`)
				o.Drain()
				o.Server("x", `"m"`)
				o.Drain()
				b.Visibility("hidden")
				b.Subscribe("alone")
				b.Unsubscribe("alone")
				o.Drain()
				a.PageHide()
				o.Drain()
				seen := map[string]int{}
				for _, d := range o.All.Of(driver.DidPost) {
					f := driver.ParseFrame(d.Message)
					seen[f.Kind()]++
					t.Equal("DATABUS-CONTROL-001", "a frame has the members of its type: "+string(d.Message), "none", f.Lacks(d.Message))
					if f.TargetWorkerID == "" && f.SourceWorkerID == "" && !t.Target().Reference() {
						continue // the document gives a broadcast no sender
					}
					t.Equal("DATABUS-CONTROL-001", "a frame names the worker that sent it", "worker"+d.Tab, f.SourceWorkerID)
				}
				want := []string{driver.IsEvent, driver.IsPublish, driver.IsRegistry, driver.IsReleased, driver.IsSubscribe, driver.IsUnsubscribe}
				t.Equal("DATABUS-CONTROL-001", "all types and actions were seen", want, slices.Sorted(maps.Keys(seen)))
				judgeDialect(t, "DATABUS-CONTROL-001")
			}),
		driver.Case("control/key", "the key of a frame is the hash of its topic, whatever the topic",
			suitedef.Laws("DATABUS-CONTROL-001"), nil, func(t *driver.T) {
				o, _, b := twoTabs(t)
				for _, topic := range []string{"price.feed", "😀", "a:b:c", "__proto__", strings.Repeat("long", 500)} {
					sent := posted(b.Subscribe(topic), driver.IsSubscribe)
					o.Drain()
					sent = append(sent, posted(b.Publish(topic, "1"), driver.IsPublish)...)
					sent = append(sent, posted(b.Unsubscribe(topic), driver.IsUnsubscribe)...)
					t.Equal("", "A owns the topic and is asked three times", 3, len(sent))
					for _, d := range sent {
						f := driver.ParseFrame(d.Message)
						t.Equal("DATABUS-CONTROL-001", "topic and topicKey belong together", fmt.Sprintf("%q %s", topic, driver.Hash(topic)),
							fmt.Sprintf("%q %s", f.Topic, f.TopicKey))
					}
					o.Drain()
				}
			}),
	}
}

// controlTargetCases cover which worker a frame applies to, and its effect there.
func controlTargetCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("control/for-another", "what is addressed to another worker changes nothing",
			suitedef.Laws("DATABUS-CONTROL-002"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				before := state(o.Snapshot())
				for _, to := range []string{b.Worker, "nobody", tabLike(a)} {
					for _, topic := range []string{"x", "y"} {
						for _, action := range []string{driver.IsSubscribe, driver.IsUnsubscribe, driver.IsPublish} {
							did := a.Inject(controlFrame(action, topic, "workerZ", to, "1"))
							t.Equal("DATABUS-CONTROL-002", action+" of "+topic+" for "+to, "nothing", did)
						}
						t.Equal("DATABUS-CONTROL-002", "ROUTE_RELEASED of "+topic+" for "+to, "nothing", a.Inject(driver.ReleaseFrame(topic, "workerZ", to, 1)))
					}
				}
				t.Equal("DATABUS-CONTROL-002", "nothing has changed", before, state(o.Snapshot()))
			}),
		driver.Case("control/from-oneself", "a frame that the receiver itself sent changes nothing",
			suitedef.Laws("DATABUS-CONTROL-002"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				o.Remove(subscriberKey(o, "x", b)) // a reconcile would restore this record, and so be detected
				before := state(o.Snapshot())
				for _, action := range []string{driver.IsSubscribe, driver.IsUnsubscribe, driver.IsPublish} {
					t.Equal("DATABUS-CONTROL-002", action+" from oneself", "nothing", a.Inject(controlFrame(action, "x", a.Worker, a.Worker, "1")))
					t.Equal("DATABUS-CONTROL-002", action+" from oneself, of a new topic", "nothing",
						b.Inject(controlFrame(action, "y", b.Worker, b.Worker, "1")))
				}
				t.Equal("DATABUS-CONTROL-002", "ROUTE_RELEASED from oneself", "nothing", a.Inject(driver.ReleaseFrame("x", a.Worker, a.Worker, 1)))
				t.Equal("DATABUS-CONTROL-002", "REGISTRY from oneself", "nothing", b.Inject(driver.RegistryFrame(b.Worker)))
				t.Equal("DATABUS-CONTROL-002", "nothing has changed", before, state(o.Snapshot()))
			}),
		driver.Case("control/subscribe", "the worker that a route names assigns, confirms, subscribes and counts",
			suitedef.Laws("DATABUS-CONTROL-003"), nil, func(t *driver.T) {
				o, a, b := twoTabs(t)
				b.Subscribe("x")
				before, _ := o.Snapshot().Route("x")
				frames := o.OnWire(a, `"SUBSCRIBE"`)
				t.Equal("", "SUBSCRIBE is under way to A", 1, len(frames))
				o.Pass(70)
				did := o.Deliver(frames[0]).By(a)
				s := o.Snapshot()
				r, _ := s.Route("x")
				const law = "DATABUS-CONTROL-003"
				t.Equal(law, "the topic is assigned", []string{"A"}, s.Assigned("x"))
				t.Equal(law, "the transport is asked once", "A: tsub x", did.Of(driver.DidTSub))
				before.ConfirmedAt = driver.StartTime + 70
				t.Equal(law, "the route is confirmed now, and else as it was", t.Lasting(before), t.Lasting(r))
				w, _ := s.Worker(a)
				t.Equal(law, "the record counts the topic", 1, w.Load)
			}),
		driver.Case("control/subscribe-knows", "SUBSCRIBE at its target has the topic cached",
			suitedef.Laws("DATABUS-CONTROL-003"), suitedef.Needs(driver.KnownTopics), func(t *driver.T) {
				o, a, b := twoTabs(t)
				b.Subscribe("x")
				o.Deliver(firstTo(o, a, driver.IsSubscribe))
				known := o.Snapshot().Tab(a).Known
				t.Check(slices.Contains(known, driver.Hash("x")), "DATABUS-CONTROL-003", "the topic is cached", driver.Hash("x"), fmt.Sprint(known))
			}),
		driver.Case("control/subscribe-confirmed", "a route that is confirmed is not confirmed again",
			suitedef.Laws("DATABUS-CONTROL-003"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				before, _ := o.Snapshot().Route("x")
				o.Pass(70)
				did := a.Inject(controlFrame(driver.IsSubscribe, "x", b.Worker, a.Worker, ""))
				t.Equal("DATABUS-CONTROL-003", "no route is written", "nothing", did.Family("route"))
				after, _ := o.Snapshot().Route("x")
				t.Equal("DATABUS-CONTROL-003", "the route is as it was", before, after)
			}),
		driver.Case("control/subscribe-no-route", "no route is made by SUBSCRIBE, and none of another confirmed",
			suitedef.Laws("DATABUS-CONTROL-003"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				did := a.Inject(controlFrame(driver.IsSubscribe, "y", b.Worker, a.Worker, ""))
				t.Equal("DATABUS-CONTROL-003", "without a route", "nothing", did.Family("route"))
				did = b.Inject(controlFrame(driver.IsSubscribe, "x", a.Worker, b.Worker, ""))
				t.Equal("DATABUS-CONTROL-003", "with a route to another", "nothing", did.Family("route"))
				o.Settle()
				owns(o, a, "x")
			}),
		driver.OnlyVersion(driver.V010, driver.Case("control/obedient", "0.1.0 obeys a SUBSCRIBE without a route, or with that of another",
			suitedef.Laws("DATABUS-CONTROL-004"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				did := a.Inject(controlFrame(driver.IsSubscribe, "y", b.Worker, a.Worker, ""))
				t.Equal("DATABUS-CONTROL-004", "without a route", "A: tsub y", did.Of(driver.DidTSub))
				did = b.Inject(controlFrame(driver.IsSubscribe, "x", a.Worker, b.Worker, ""))
				t.Equal("DATABUS-CONTROL-004", "though the route names another", "B: tsub x", did.Of(driver.DidTSub))
				t.Equal("DATABUS-CONTROL-004", "both have the topic", []string{"A", "B"}, o.Snapshot().Assigned("x"))
			})),
		driver.OnlyVersion(driver.V010, driver.Case("control/obedient-unsubscribe", "0.1.0 obeys an UNSUBSCRIBE though the route names it",
			suitedef.Laws("DATABUS-CONTROL-004"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				did := a.Inject(controlFrame(driver.IsUnsubscribe, "x", b.Worker, a.Worker, ""))
				t.Equal("DATABUS-CONTROL-004", "the transport is asked to leave", "A: tunsub x", did.Of(driver.DidTUnsub))
				s := o.Snapshot()
				t.Equal("DATABUS-CONTROL-004", "the assignment is gone, the route stays", fmt.Sprint([]string(nil), a.Worker),
					fmt.Sprint(s.Assigned("x"), s.Owner("x")))
			})),
	}
}

// tabLike returns an id that differs from the tab's worker id only in case.
func tabLike(t *driver.Tab) string { return strings.ToUpper(t.Worker) }

// firstTo returns the oldest frame of a kind in flight to a tab, and blocks the case if there is none.
func firstTo(o *driver.Origin, to *driver.Tab, kind string) driver.InFlight {
	for _, f := range o.Wire() {
		if f.To == to.Name && driver.ParseFrame(f.Message).Kind() == kind {
			return f
		}
	}
	o.T.Blocked("prerequisite", "no %s is under way to %s", kind, to.Name)
	return driver.InFlight{}
}

// controlUnknownCases cover unknown and malformed frames.
func controlUnknownCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("control/unknown-nudges", "a frame of another type has its receiver reconcile",
			suitedef.Laws("DATABUS-CONTROL-005"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				for _, kind := range []string{"NEWER", "control", "Registry", ""} {
					o.Remove(subscriberKey(o, "x", b))
					did := b.Inject(fmt.Sprintf(`{"type":%q,"sourceWorkerId":%q}`, kind, a.Worker))
					t.Equal("DATABUS-CONTROL-005", fmt.Sprintf("a frame of type %q", kind), "write subscriber", strings.Join(summarize(did), ", "))
				}
			}),
		driver.Case("control/unknown-harmless", "whatever the type of a frame, nobody loses or gains a topic",
			suitedef.Laws("DATABUS-CONTROL-005"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				long := strings.Repeat("T", 100_000)
				for _, kind := range []string{
					`"NEWER"`, `""`, `"control"`, `"CONTROL "`, `"PING"`, `"__proto__"`, `null`, `7`, `{}`, `["CONTROL"]`, `true`,
					fmt.Sprintf("%q", long),
				} {
					for _, to := range []*driver.Tab{a, b} {
						frame := strings.Replace(controlFrame(driver.IsUnsubscribe, "x", "workerZ", to.Worker, "1"), `"CONTROL"`, kind, 1)
						receiveForged(t, to, frame)
						receiveForged(t, to, strings.Replace(frame, driver.IsUnsubscribe, driver.IsSubscribe, 1))
					}
				}
				o.Drain()
				s := o.Snapshot()
				t.Equal("DATABUS-CONTROL-005", "the owner is who it was", fmt.Sprint([]string{"A"}, []string{"A"}, a.Worker),
					fmt.Sprint(s.Assigned("x"), s.Served("x"), s.Owner("x")))
				did := append(o.Server("x", "1"), o.Drain()...)
				t.Equal("DATABUS-CONTROL-005", "and publications arrive", []string{"B x 1"}, called(did))
			}),
		driver.Case("control/forged", "forged frames with missing, wrong and huge members leave a bus that works",
			suitedef.Laws("DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				for _, frame := range brokenFrames(a.Worker) {
					receiveForged(t, a, frame)
					receiveForged(t, b, strings.ReplaceAll(frame, a.Worker, b.Worker))
				}
				o.Settle()
				did := b.Subscribe("fresh")
				did = append(did, o.Settle()...)
				did = append(did, o.Server("fresh", "1")...)
				did = append(did, o.Drain()...)
				t.Equal("DATABUS-LIMIT-005", "a new topic is served and its publications arrive", []string{"B fresh 1"},
					called(did.Where(func(d *driver.Effect) bool { return d.Handler == "fresh" })))
				t.Equal("DATABUS-LIMIT-005", "one worker serves it", 1, len(o.Snapshot().Served("fresh")))
			}),
	}
}

// receiveForged injects a frame. An exception from the target is only logged.
func receiveForged(t *driver.T, to *driver.Tab, frame string) {
	var r driver.EffectsReply
	if thrown := t.Ask("inject", driver.InjectRequest{Tab: to.Name, Message: json.RawMessage(frame)}, &r); thrown != nil {
		t.Event(to.Name, "threw "+thrown.Name)
		return
	}
	to.Origin.Noted(r.Did)
}

// brokenFrames returns malformed frames for a worker: each member in turn is missing, of a wrong type or oversized.
func brokenFrames(worker string) []string {
	whole := []string{
		controlFrame(driver.IsSubscribe, "z", "workerZ", worker, "1"), controlFrame(driver.IsUnsubscribe, "z", "workerZ", worker, "1"),
		controlFrame(driver.IsPublish, "z", "workerZ", worker, `{"a":1}`), driver.ReleaseFrame("z", "workerZ", worker, 1), driver.RegistryFrame("workerZ"),
		`{"type":"EVENT","sourceWorkerId":"workerZ","eventType":"DATABUS_PUBLICATION","payload":{"topic":"x","data":1}}`,
	}
	wrong := []string{
		`null`, `0`, `-1`, `1e308`, `true`, `""`, `"` + strings.Repeat("long", 10_000) + `"`, `[]`, `{}`,
		strings.Repeat("[", 200) + strings.Repeat("]", 200),
	}
	out := []string{`null`, `0`, `"CONTROL"`, `[]`, `{}`, `{"type":"CONTROL"}`, `{"type":"EVENT"}`, `{"type":"ROUTE_RELEASED"}`}
	for _, frame := range whole {
		members := map[string]json.RawMessage{}
		_ = json.Unmarshal([]byte(frame), &members)
		for _, name := range slices.Sorted(maps.Keys(members)) {
			for _, value := range append(wrong, "") {
				changed := maps.Clone(members)
				changed[name] = json.RawMessage(value)
				if value == "" {
					delete(changed, name)
				}
				text, _ := json.Marshal(changed)
				out = append(out, string(text))
			}
		}
	}
	return out
}
