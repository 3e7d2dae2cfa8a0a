package tab

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// recordCases cover the contents of stored records, who writes them, and the handling of unreadable ones.
func recordCases() []conformance.Case {
	out := []conformance.Case{
		driver.Case("record/worker-shape", "each worker record that is ever written has its members, of their domains",
			suitedef.Laws("DATABUS-RECORD-001"), suitedef.Needs(driver.Statuses), workerShape),
		driver.Case("record/worker-domains", "a worker record says how the transport and the page are",
			suitedef.Laws("DATABUS-RECORD-001"), suitedef.Needs(driver.Statuses), workerDomains),
		driver.Case("record/load", "the load is how many topics a worker owns, whatever goes over them",
			suitedef.Laws("DATABUS-RECORD-001"), nil, loadCounts),
		driver.Case("record/load-of-a-walk", "after each request the stored load is the number of assignments",
			suitedef.Laws("DATABUS-RECORD-001"), suitedef.Needs(driver.Statuses), loadWalks),
		driver.Case("record/own-worker", "a worker writes no worker record but its own, and removes expired ones only",
			suitedef.Laws("DATABUS-RECORD-002"), suitedef.Needs(driver.Statuses), ownWorker),
		driver.Case("record/expired-worker", "a foreign record is removed one millisecond after the TTL",
			suitedef.Laws("DATABUS-RECORD-002"), nil, expiredWorker),
		driver.Case("record/route-shape", "each route that is ever written has its members, and the tab of its worker",
			suitedef.Laws("DATABUS-RECORD-003"), suitedef.Needs(driver.Statuses), routeShape),
		driver.Case("record/route-members", "the members of a new, a confirmed and a handed route",
			suitedef.Laws("DATABUS-RECORD-003"), nil, routeMembers),
		driver.Case("record/initial", "the first record of a worker", suitedef.Laws("DATABUS-RECORD-004"), suitedef.Needs(driver.Manual), initialRecord),
		driver.Case("record/registered-at", "a page that comes back registers anew, and goes to the end of the candidates",
			suitedef.Laws("DATABUS-RECORD-004"), nil, registersAnew),
		driver.Case("record/heartbeat-at", "each write of the own record is a heartbeat",
			suitedef.Laws("DATABUS-RECORD-004"), suitedef.Needs(driver.Statuses), writesBeat),
		driver.Case("record/corrupt-own", "an own record that was overwritten is written again",
			suitedef.Laws("DATABUS-RECORD-005"), suitedef.Needs(driver.Forges), corruptOwn),
		driver.Case("record/corrupt-subscriber", "subscribers that cannot be read, or speak of others, are removed by the next reconcile",
			suitedef.Laws("DATABUS-RECORD-005"), suitedef.Needs(driver.Forges), corruptSubscriber),
		driver.Case("record/corrupt-owner", "the owner of a topic whose record cannot be read has left",
			suitedef.Laws("DATABUS-RECORD-005"), suitedef.Needs(driver.Forges), corruptOwner),
	}
	for name, value := range corruptions {
		out = append(out,
			driver.Case("record/corrupt-"+name, "a worker and a route that are "+name+" are missing", suitedef.Laws("DATABUS-RECORD-005"), suitedef.Needs(driver.Forges),
				func(t *driver.T) { corrupt(t, value) }))
	}
	slices.SortFunc(out, func(a, b conformance.Case) int { return strings.Compare(a.ID, b.ID) })
	return out
}

// corruptions are values that are not valid JSON.
var corruptions = map[string]string{
	"empty":       "",
	"truncated":   `{"workerId":"workerz","tabId":"tabz","topicKey":"`,
	"words":       "not a record",
	"doubled":     `{}{}`,
	"unquoted":    `{workerId:workerz}`,
	"binary":      "\x00\x01\x7f",
	"deeply-open": strings.Repeat(`{"a":[`, 1000),
}

// members parses a stored record into a generic map.
func members(value string) map[string]any {
	var m map[string]any
	_ = json.Unmarshal([]byte(value), &m)
	return m
}

// lacking returns the names of the members that are missing or invalid. A member must be a non-empty string or, if its name is given with
// a "#" prefix, a non-negative integer.
func lacking(m map[string]any, names ...string) (out []string) {
	for _, name := range names {
		number, isNumber := strings.CutPrefix(name, "#")
		switch v := m[number].(type) {
		case string:
			if isNumber || v == "" {
				out = append(out, number)
			}
		case float64:
			if !isNumber || v < 0 || v != float64(int64(v)) {
				out = append(out, number)
			}
		default:
			out = append(out, number)
		}
	}
	return out
}

func workerShape(t *driver.T) {
	const law = "DATABUS-RECORD-001"
	newWalk(t, 150, watch{onEffect: func(w *walk, d *driver.Effect) {
		k := keyOf(d.Key)
		if d.Kind != driver.DidWrite || k.family != "worker" {
			return
		}
		m := members(d.Value)
		t.Equal(law, "members that a worker record lacks", "[]",
			lacking(m, "workerId", "tabId", "role", "status", "visibilityState", "#load", "#heartbeatAt", "#registeredAt"))
		r := driver.WorkerRecord{}
		t.Check(json.Unmarshal([]byte(d.Value), &r) == nil, law, "a worker record is JSON", "a record", d.Value)
		t.Check(r.Role == "active" || r.Role == "standby", law, "the role in a worker record", "active or standby", r.Role)
		t.Check(slices.Contains([]string{"connecting", "connected", "disconnected", "error"}, r.Status), law, "the status in a worker record",
			"connecting, connected, disconnected or error",
			r.Status)
		t.Check(r.Visibility == "visible" || r.Visibility == "hidden", law, "the visibility in a worker record", "visible or hidden", r.Visibility)
		t.Equal(law, "it is the record of the worker and the tab that write it", w.names[d.Tab].Worker+" of "+w.names[d.Tab].ID,
			r.WorkerID+" of "+r.TabID)
		t.Equal(law, "under the key of the worker", k.id, r.WorkerID)
	}})
}

func workerDomains(t *driver.T) {
	const law = "DATABUS-RECORD-001"
	o := t.Origin()
	a := o.Tab("a")
	for _, status := range []string{"disconnected", "connecting", "error", "connected"} {
		a.Status(status)
		w, _ := o.Snapshot().Worker(a)
		t.Equal(law, "the status of the transport", status, w.Status)
	}
	for _, state := range []string{"hidden", "visible"} {
		a.Visibility(state)
		w, _ := o.Snapshot().Worker(a)
		t.Equal(law, "the visibility of the page", state, w.Visibility)
	}
	b := o.TabWith("b", driver.TabRequest{Visibility: "hidden"})
	b.Start()
	w, _ := o.Snapshot().Worker(b)
	t.Equal(law, "visibilityState in the worker record of a page that starts hidden", "hidden", w.Visibility)
}

// loadCounts checks that the load counts owned topics only, regardless of handlers, subscribers and traffic.
func loadCounts(t *driver.T) {
	o := t.Origin()
	a := o.Tab("a")
	loads := func(when string, want int, of *driver.Tab) {
		o.Drain()
		w, _ := o.Snapshot().Worker(of)
		t.Equal("DATABUS-RECORD-001", "the load "+when, want, w.Load)
	}
	loads("at first", 0, a)
	for i := range 5 {
		a.Subscribe(fmt.Sprint("x", i))
		loads("after a subscription", i+1, a)
	}
	a.Handle("x0", "another")
	loads("after another handler", 5, a)
	for range 50 {
		a.Emit("x0", `1`)
		a.Publish("x1", `1`)
		a.Publish("of nobody", `1`)
	}
	loads("after 150 publications", 5, a)
	b := o.Tab("b")
	b.Subscribe("x0")
	loads("after another subscriber", 5, a)
	loads("of a tab that subscribes to a topic owned by another tab", 0, b)
	a.Unsubscribe("x0")
	loads("after one of two handlers has left", 5, a)
	a.Unhandle("x0", "another")
	loads("of an owner whose topic has subscribers only in another tab", 5, a)
	b.Unsubscribe("x0")
	a.Unsubscribe("x1")
	loads("after the last subscribers have left", 3, a)
}

func loadWalks(t *driver.T) {
	newWalk(t, 150, watch{rest: func(w *walk, s *driver.Snapshot) {
		for _, x := range w.alive {
			if r, ok := s.Worker(x.Tab); ok && s.Tab(x.Tab).Active {
				t.Equal("DATABUS-RECORD-001", "the load of "+x.Name, len(s.Tab(x.Tab).Assigned), r.Load)
			}
		}
	}})
}

func ownWorker(t *driver.T) {
	const law = "DATABUS-RECORD-002"
	newWalk(t, 200, watch{onEffect: func(w *walk, d *driver.Effect) {
		k, own := keyOf(d.Key), w.names[d.Tab]
		switch {
		case k.family != "worker" || k.id == own.Worker:
		case d.Kind == driver.DidWrite:
			t.Equal(law, "the record that is written is that of the writer", own.Worker, k.id)
		case d.Kind == driver.DidRemove:
			r := driver.WorkerRecord{}
			_ = json.Unmarshal([]byte(w.store[d.Key]), &r)
			t.Check(d.At-r.HeartbeatAt > driver.TTL, law, "a foreign record that is removed has expired", fmt.Sprint("more than ", driver.TTL, " ms"),
				fmt.Sprint(d.At-r.HeartbeatAt, " ms, ", d))
		}
	}})
}

// expiredWorker checks that a crashed worker's record survives at exactly the TTL and is removed 1 ms later.
func expiredWorker(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Crash()
	o.Advance(driver.TTL)
	did := a.Reconcile("hidden")
	_, ok := o.Snapshot().Worker(b)
	t.Check(ok, "DATABUS-RECORD-002", "a record as old as the TTL is left alone", "a record", did.String())
	o.Advance(1)
	did = a.Reconcile("visible")
	_, ok = o.Snapshot().Worker(b)
	t.Check(!ok, "DATABUS-RECORD-002", "a worker record older than the TTL is removed by the tab that reads it", "none", did.String())
	t.Equal("DATABUS-RECORD-002", "and it is the only foreign record that was touched", "a: remove "+root(o, a)+":worker:workerb",
		o.All.By(a).Where(func(d *driver.Effect) bool { k := keyOf(d.Key); return k.family == "worker" && k.id != a.Worker }))
}

func routeShape(t *driver.T) {
	const law = "DATABUS-RECORD-003"
	newWalk(t, 200, watch{onEffect: func(w *walk, d *driver.Effect) {
		k := keyOf(d.Key)
		if d.Kind != driver.DidWrite || k.family != "route" {
			return
		}
		m := members(d.Value)
		t.Equal(law, "members that a route lacks", "[]", lacking(m, "topicKey", "workerId", "tabId", "#updatedAt", "#generation"))
		if m["handoffFromWorkerId"] != nil {
			t.Equal(law, "what a handed route lacks", "[]", lacking(m, "handoffFromWorkerId"))
		}
		if m["confirmedAt"] != nil {
			t.Equal(law, "what a confirmed route lacks", "[]", lacking(m, "#confirmedAt"))
		}
		t.Equal(law, "the topicKey is that of the key", k.topic, fmt.Sprint(m["topicKey"]))
		worker := fmt.Sprint(m["workerId"])
		t.Equal(law, "the tab is that of the worker that is named", worker+" of "+w.tabOf(worker), fmt.Sprint(worker, " of ", m["tabId"]))
	}})
}

func routeMembers(t *driver.T) {
	const law = "DATABUS-RECORD-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	written := func(when, want string, did driver.Effects) {
		key := root(o, b) + ":route:" + driver.Hash("x")
		got := "nothing"
		for _, d := range did.Of(driver.DidWrite) {
			if d.Key == key {
				m := members(d.Value)
				got = fmt.Sprint(m["topicKey"] == driver.Hash("x"), " ", m["workerId"], " ", m["tabId"], " ", m["generation"], " ", m["handoffFromWorkerId"],
					" ", m["confirmedAt"] != nil)
			}
		}
		t.Equal(law, "topicKey fits, workerId, tabId, generation, handoffFromWorkerId, confirmed "+when, want, got)
	}
	written("of a new route", "true workera taba 1 <nil> false", b.Subscribe("x"))
	written("of a confirmed one", "true workera taba 1 <nil> true", o.Drain())
	written("of one that is handed over", "true workerb tabb 2 workera false", a.PageHide())
}

// initialRecord checks a worker's record before and after its transport opens.
func initialRecord(t *driver.T) {
	const law = "DATABUS-RECORD-004"
	o := t.OriginWith(driver.OriginRequest{Now: driver.StartTime + 7})
	a := o.TabWith("a", driver.TabRequest{Opens: driver.OpensManual})
	a.Start()
	w, ok := o.Snapshot().Worker(a)
	if !t.Check(ok, law, "a worker registers before its transport is open", "a record", "none") {
		return
	}
	t.Equal(law, "registeredAt and heartbeatAt are the moment of the start", []int64{driver.StartTime + 7, driver.StartTime + 7},
		[]int64{w.RegisteredAt, w.HeartbeatAt})
	t.Equal(law, "load and status", "0 connecting", fmt.Sprint(w.Load, " ", w.Status))
	o.Advance(5)
	a.Opened()
	w, _ = o.Snapshot().Worker(a)
	t.Equal(law, "what is written when it opens", fmt.Sprint("connected ", driver.StartTime+7, " ", driver.StartTime+12),
		fmt.Sprint(w.Status, " ", w.RegisteredAt, " ", w.HeartbeatAt))
}

func registersAnew(t *driver.T) {
	const law = "DATABUS-RECORD-004"
	o := t.Origin()
	var tabs []*driver.Tab
	for _, name := range []string{"a", "b"} {
		x := o.TabWith(name, driver.TabRequest{MaxActive: 1})
		x.Start()
		o.Drain()
		o.Advance(10)
		tabs = append(tabs, x)
	}
	a, b := tabs[0], tabs[1]
	b.Subscribe("before")
	o.Drain()
	t.Equal(law, "the tab that registered first is the only candidate", "workera", o.Snapshot().Owner("before"))
	a.PageHide()
	o.Drain()
	o.Advance(10)
	a.PageShow()
	o.Drain()
	w, _ := o.Snapshot().Worker(a)
	t.Equal(law, "registeredAt and heartbeatAt are the moment of the return", []int64{driver.StartTime + 30, driver.StartTime + 30},
		[]int64{w.RegisteredAt, w.HeartbeatAt})
	t.Equal(law, "the load begins at 0", 0, w.Load)
	a.Subscribe("after")
	o.Drain()
	t.Equal(law, "a resumed tab moves to the end of the candidate order", "workerb", o.Snapshot().Owner("after"))
	o.Advance(3 * driver.Heartbeat)
	w, _ = o.Snapshot().Worker(a)
	t.Equal(law, "heartbeats do not move registeredAt", int64(driver.StartTime+30), w.RegisteredAt)
}

// writesBeat checks that every kind of change to a worker's record also refreshes heartbeatAt.
func writesBeat(t *driver.T) {
	const law = "DATABUS-RECORD-004"
	o := t.Origin()
	a := o.TabWith("a", driver.TabRequest{MaxActive: 1})
	a.Start()
	b := o.TabWith("b", driver.TabRequest{MaxActive: 1})
	b.Start()
	o.Drain()
	now := int64(driver.StartTime)
	for _, x := range []struct {
		change string
		do     func()
	}{
		{"status", func() { a.Status("disconnected") }},
		{"status back", func() { a.Status("connected") }},
		{"load", func() { a.Subscribe("x") }},
		{"visibility", func() { a.Visibility("hidden") }},
		{"role", func() { o.Drain() }},
		{"visibility back", func() { a.Visibility("visible") }},
		{"load back", func() { a.Unsubscribe("x") }},
	} {
		o.Pass(100)
		now += 100
		x.do()
		s := o.Snapshot()
		w, _ := s.Worker(a)
		if x.change == "role" {
			w, _ = s.Worker(b)
			t.Equal(law, "the other tab is told, and becomes the candidate", "active", w.Role)
		}
		t.Equal(law, "heartbeatAt after a change of "+x.change, now, w.HeartbeatAt)
		t.Equal(law, "registeredAt stays", int64(driver.StartTime), w.RegisteredAt)
	}
	o.Advance(driver.StartTime + driver.Heartbeat - now)
	w, _ := o.Snapshot().Worker(a)
	t.Equal(law, "heartbeatAt after a heartbeat, which no other write puts off", int64(driver.StartTime+driver.Heartbeat), w.HeartbeatAt)
}

// corrupt checks that two tabs behave the same with and without unreadable worker and route records.
func corrupt(t *driver.T, value string) {
	const law = "DATABUS-RECORD-005"
	run := func(plant bool) []string {
		o := t.Origin()
		o.Throws = law
		a, b := o.Tab("a"), o.Tab("b")
		root := root(o, a)
		if plant {
			o.Put(root+":worker:workerz", value)
			o.Put(root+":route:"+driver.Hash("x"), value)
			o.Put(root+":route:"+driver.Hash("y"), value)
		}
		from := len(o.All)
		b.Publish("x", `1`)
		b.Subscribe("x")
		o.Drain()
		a.Subscribe("x")
		a.Publish("y", `2`)
		o.Drain()
		o.Advance(driver.Heartbeat)
		a.Unsubscribe("x")
		b.Unsubscribe("x")
		o.Drain()
		a.PageHide()
		o.Drain()
		return linesOf(o.All[from:].Where(func(d *driver.Effect) bool {
			k := keyOf(d.Key)
			return d.Kind != driver.DidRemove || k.id != "workerz" && (k.family != "route" || k.topic != driver.Hash("y"))
		}))
	}
	want, got := run(false), run(true)
	for _, line := range got {
		t.Check(!strings.Contains(line, ": "+driver.DidError), law, "a value that cannot be read is no error", "no error", line)
	}
	sameLines(t, law, "all is as if the records were missing", want, got)
}

func corruptOwn(t *driver.T) {
	const law = "DATABUS-RECORD-005"
	o := t.Origin()
	o.Throws = law
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	root := root(o, a)
	o.Put(root+":worker:workera", `{"workerId":`)
	o.Put(root+":subscriber:"+driver.Hash("x")+":tabb", `{"tabId`)
	o.Put(root+":route:"+driver.Hash("x"), `{"topicKey"`)
	did := o.Advance(driver.Heartbeat)
	did = append(did, o.Drain()...)
	t.Equal(law, "no error is reported for a corrupt record", "nothing", did.Of(driver.DidError))
	s := o.Snapshot()
	w, ok := s.Worker(a)
	t.Check(ok && w.WorkerID == "workera", law, "the worker record is written again", "workera", fmt.Sprint(w))
	t.Equal(law, "the corrupt subscriber record is written again", "[tabb]", s.Subscribers("x"))
	var m map[string]any
	t.Check(json.Unmarshal([]byte(s.Storage[root+":subscriber:"+driver.Hash("x")+":tabb"]), &m) == nil, law, "the rewritten subscriber record is valid JSON",
		"JSON", s.Storage[root+":subscriber:"+driver.Hash("x")+":tabb"])
	r, ok := s.Route("x")
	t.Check(ok && r.Generation == 1, law, "and a route is made as for a topic that has none", "generation 1", fmt.Sprint(r))
	t.Equal(law, "one worker serves the topic", fmt.Sprint([]string{strings.TrimPrefix(r.WorkerID, "worker")}), s.Served("x"))
}

func corruptSubscriber(t *driver.T) {
	const law = "DATABUS-RECORD-005"
	values := map[string]string{
		"number": "3", "list": "[]", "text": `"taba"`,
		"of a live tab":    fmt.Sprintf(`{"topicKey":%q,"tabId":"tabb","updatedAt":%d}`, driver.Hash("x"), driver.StartTime),
		"of another tab":   fmt.Sprintf(`{"topicKey":%q,"tabId":"tabz","updatedAt":%d}`, driver.Hash("x"), driver.StartTime),
		"of another topic": fmt.Sprintf(`{"topicKey":%q,"tabId":"taba","updatedAt":%d}`, driver.Hash("z"), driver.StartTime),
	}
	for name, value := range corruptions {
		values[name] = value
	}
	for _, name := range namesOf(values) {
		o := t.Origin()
		o.Throws = law
		a := o.Tab("a")
		b := o.Tab("b")
		key := root(o, a) + ":subscriber:" + driver.Hash("x") + ":taba"
		o.Put(key, values[name])
		o.Advance(driver.Heartbeat)
		_, ok := o.Snapshot().Storage[key]
		t.Check(!ok, law, "a subscriber that is "+name+" is removed", "none", values[name])
		b.Subscribe("x")
		o.Drain()
		o.Put(key, values[name])
		b.Unsubscribe("x")
		_, ok = o.Snapshot().Route("x")
		t.Check(!ok, law, "an invalid subscriber record does not stop the last subscriber from removing the route",
			"no route", "a route beside a subscriber that is "+name)
	}
}

// namesOf returns the keys of a map in order.
func namesOf(m map[string]string) []string {
	var out []string
	for k := range m {
		out = append(out, k)
	}
	slices.Sort(out)
	return out
}

func corruptOwner(t *driver.T) {
	const law = "DATABUS-RECORD-005"
	o := t.Origin()
	o.Throws = law
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	t.Equal("", "the topic has an owner", "workera", o.Snapshot().Owner("x"))
	a.Crash()
	o.Put(root(o, b)+":worker:workera", `{"workerId":"workera","heartbeatAt":`)
	did := o.Advance(driver.Heartbeat)
	t.Equal(law, "no error is reported for a corrupt record", "nothing", did.Of(driver.DidError))
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Equal(law, "the next heartbeat elects, as after a leave", "workerb generation 2", fmt.Sprint(r.WorkerID, " generation ", r.Generation))
	t.Equal(law, "and the topic is served", "[b]", s.Served("x"))
}
