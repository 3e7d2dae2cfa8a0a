package driver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// KeyFamily is the kind of record that a key is of: worker, route or subscriber; other, if it is none.
func KeyFamily(key string) string {
	if parts := strings.Split(key, ":"); len(parts) >= 4 && slices.Contains([]string{"worker", "route", "subscriber"}, parts[2]) {
		return parts[2]
	}
	return "other"
}

// StepOf is a deed in two or three words, without what differs from run to run.
func StepOf(d *Effect) string {
	switch d.Kind {
	case DidWrite, DidRemove, DidRefused:
		return d.Kind + " " + KeyFamily(d.Key)
	case DidPost:
		f := ParseFrame(d.Message)
		return strings.TrimSpace("post " + f.Type + " " + f.Action)
	case DidTSub, DidTUnsub, DidTPub:
		return d.Kind + " " + d.Topic
	case DidDispatch:
		return d.Kind + " " + d.Handler
	case DidStatus:
		return d.Kind + " " + d.Status
	}
	return d.Kind
}

// StepsOf are those of all deeds.
func StepsOf(ds Effects) []string {
	out := make([]string, len(ds))
	for i, d := range ds {
		out[i] = StepOf(d)
	}
	return out
}

// CountOf is how many of the deeds are this step.
func CountOf(ds Effects, what string) int { return len(ds.Steps(what)) }

// Steps returns the deeds that are one of these steps.
func (ds Effects) Steps(what ...string) Effects {
	return ds.Where(func(d *Effect) bool { return slices.Contains(what, StepOf(d)) })
}

// Family returns the writes and removals of one kind of record.
func (ds Effects) Family(kind string) Effects {
	return ds.Of(DidWrite, DidRemove).Where(func(d *Effect) bool { return KeyFamily(d.Key) == kind })
}

// IndexOf is the place of the first deed that is this step; -1 if none is.
func IndexOf(ds Effects, what string) int {
	return slices.IndexFunc(ds, func(d *Effect) bool { return StepOf(d) == what })
}

// TabNames of tabs, sorted.
func TabNames(ts ...*Tab) []string {
	out := []string{}
	for _, t := range ts {
		out = append(out, t.Name)
	}
	slices.Sort(out)
	return out
}

// Served wants the server to send a topic to these tabs and to no other, and these to be the ones that own it in memory.
func (o *Origin) Served(law, why, topic string, want ...*Tab) *Snapshot {
	s := o.Snapshot()
	o.T.Equal(law, why+": whom the server sends "+topic, TabNames(want...), append([]string{}, s.Served(topic)...))
	o.T.Equal(law, why+": who is assigned "+topic, TabNames(want...), append([]string{}, s.Assigned(topic)...))
	return s
}

// Owner wants the stored route of a topic to name this tab, nil: there to be none, and returns it.
func (o *Origin) Owner(law, why, topic string, want *Tab) RouteRecord {
	s := o.Snapshot()
	worker := ""
	if want != nil {
		worker = want.Worker
	}
	o.T.Equal(law, why+": whom the route of "+topic+" names", worker, s.Owner(topic))
	r, _ := s.Route(topic)
	return r
}

// Key is that of a record in the cluster of a tab that runs: its kind and the ids after it.
func (t *Tab) Key(kind string, ids ...string) string {
	for key := range t.Origin.Snapshot().Storage {
		if before, found := strings.CutSuffix(key, ":worker:"+t.Worker); found {
			return before + ":" + kind + ":" + strings.Join(ids, ":")
		}
	}
	t.Origin.T.Blocked("prerequisite", "tab %s has no record of its worker, which it runs", t.Name)
	return ""
}

// PutRoute writes a route as somebody else on the origin could. Its topicKey is filled in. UpdatedAt 0: start.
func (t *Tab) PutRoute(topic string, r RouteRecord) Effects {
	r.TopicKey = Hash(topic)
	value := map[string]any{
		"topicKey": r.TopicKey, "workerId": r.WorkerID, "tabId": r.TabID, "updatedAt": cmp.Or(r.UpdatedAt, StartTime), "generation": r.Generation,
	}
	if r.HandoffFrom != "" {
		value["handoffFromWorkerId"] = r.HandoffFrom
	}
	if r.ConfirmedAt != 0 {
		value["confirmedAt"] = r.ConfirmedAt
	}
	return t.Origin.Put(t.Key("route", r.TopicKey), JSON(value))
}

// PutWorker writes the record of a worker, whose last heartbeat was so many ms ago.
func (t *Tab) PutWorker(name string, age int64) Effects { return t.PutWorkerOf(name, "tab"+name, age) }

// PutWorkerOf is PutWorker for a worker of some tab.
func (t *Tab) PutWorkerOf(name, tabID string, age int64) Effects {
	at := t.Origin.Snapshot().Now - age
	return t.Origin.Put(t.Key("worker", "worker"+name), JSON(WorkerRecord{
		WorkerID: "worker" + name, TabID: tabID, Role: "standby", Status: "connected", Visibility: "visible", HeartbeatAt: at, RegisteredAt: at,
	}))
}

// PutSubscriber writes the record of a subscriber, by its tabId.
func (t *Tab) PutSubscriber(topic, tabID string) Effects {
	now := t.Origin.Snapshot().Now
	return t.Origin.Put(t.Key("subscriber", Hash(topic), tabID), JSON(map[string]any{"topicKey": Hash(topic), "tabId": tabID, "updatedAt": now}))
}

// Nudge has a tab receive a REGISTRY of somebody whom nobody knows.
func (t *Tab) Nudge() Effects { return t.Inject(RegistryFrame("workerNobody")) }

func JSON(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("marshal %v: %v", v, err))
	}
	return string(text)
}

// Lose loses the frames under way whose message holds each of the texts, to any tab.
func (o *Origin) Lose(texts ...string) int {
	lost := o.OnWire(nil, texts...)
	for _, f := range lost {
		o.Drop(f)
	}
	return len(lost)
}

// Arrive delivers the frames under way to a tab whose message holds each of the texts, the oldest first, but not what they set off.
func (o *Origin) Arrive(to *Tab, texts ...string) Effects {
	var did Effects
	for _, f := range o.OnWire(to, texts...) {
		did = append(did, o.Deliver(f)...)
	}
	return did
}

// Single wants one tab, whichever, to be sent a topic, to own it in memory and to be named by a confirmed route.
func (o *Origin) Single(law, why, topic string) {
	s := o.Snapshot()
	r, _ := s.Route(topic)
	served, assigned, named := s.Served(topic), s.Assigned(topic), s.TabsWhere(func(v *TabView) bool { return v.WorkerID == r.WorkerID })
	o.T.Check(len(served) == 1 && slices.Equal(served, assigned) && slices.Equal(served, named) && r.ConfirmedAt != 0, law,
		why+": "+topic+" has one owner", "one tab that is assigned, sent and named by a confirmed route",
		fmt.Sprintf("sent %v, assigned %v, named %v, confirmed at %d", served, assigned, named, r.ConfirmedAt))
}

func Sorted(in []string) []string { return slices.Sorted(slices.Values(in)) }

// TabName is that of a tab of a history.
func TabName(tab int) string { return string(rune('A' + tab)) }
