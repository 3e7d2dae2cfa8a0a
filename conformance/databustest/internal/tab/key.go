package tab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// keyCases cover the format of storage keys, and the plain text that must never be stored.
func keyCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("key/families", "whatever tabs do, each key is that of a worker, a route or a subscriber",
			suitedef.Laws("DATABUS-KEY-001"), suitedef.Needs(driver.Statuses), keyFamilies),
		driver.Case("key/default-prefix", "without a prefix keys begin with the default one",
			suitedef.Laws("DATABUS-KEY-001", "DATABUS-KEY-002"), nil, usesDefaultPrefix),
		driver.Case("key/own-prefix", "a configured prefix begins every key, and parts what is stored",
			suitedef.Laws("DATABUS-KEY-001", "DATABUS-KEY-004"), nil, ownPrefix),
		driver.Case("key/golden", "topics and cluster keys are stored as their golden hashes", suitedef.Laws("DATABUS-KEY-002"), nil, goldenKeys),
		driver.Case("key/hash-of-odd-topics", "topics of any text are stored as the hash of their UTF-16 code units",
			suitedef.Laws("DATABUS-KEY-002"), nil, oddTopics),
		driver.Case("key/same-in-every-tab", "a topic has the same key in every tab, in records and in frames",
			suitedef.Laws("DATABUS-KEY-002", "DATABUS-KEY-005"), nil, sameKeys),
		driver.Case("key/no-plaintext", "no record holds a topic, a cluster key or a payload", suitedef.Laws("DATABUS-KEY-003"), nil, noPlaintext),
		driver.Case("key/no-plaintext-in-a-handoff", "nor does one of a handoff, a takeover or a leave",
			suitedef.Laws("DATABUS-KEY-003"), nil, noPlaintextMoving),
		driver.Case("key/clusters-apart", "two clusters on one origin share no key, no channel, no owner and no dispatch",
			suitedef.Laws("DATABUS-KEY-004"), nil, clustersApart),
		driver.Case("key/cluster-alone", "a cluster beside another does what it does alone", suitedef.Laws("DATABUS-KEY-004"), nil, clusterAlone),
		driver.Case("key/own-subscriber", "a tab writes no subscriber key but its own",
			suitedef.Laws("DATABUS-KEY-005"), suitedef.Needs(driver.Statuses), ownSubscriber),
		driver.Case("key/subscribers-at-once", "subscriptions and leaves that cross lose nothing",
			suitedef.Laws("DATABUS-KEY-005"), suitedef.Needs(driver.ManualFlush), subscribersAtOnce),
		driver.Case("key/one-write", "to join and to leave subscribers is one write and one removal", suitedef.Laws("DATABUS-KEY-005"), nil, oneKey),
		driver.Case("key/at-rest", "at rest there are as many keys as workers, routes and subscriptions",
			suitedef.Laws("DATABUS-KEY-006"), nil, keysAtRest),
		driver.Case("key/at-rest-after-faults", "also after a crash, a leave and a return", suitedef.Laws("DATABUS-KEY-006"), nil, keysAfterFaults),
	}
}

const defaultPrefix = "cross-tab-worker-databus"

// root returns the part that all storage keys of a tab's cluster start with: the prefix and the hash of the cluster key.
func root(o *driver.Origin, t *driver.Tab) string {
	for key := range o.Snapshot().Storage {
		if k := keyOf(key); k.family == "worker" && k.id == t.Worker {
			return k.root
		}
	}
	o.T.Check(false, "", "a tab that runs has a worker record", t.Worker, "none")
	return ""
}

// keyFamilies checks the format of every stored key while tabs perform random actions.
func keyFamilies(t *driver.T) {
	const law = "DATABUS-KEY-001"
	root := ""
	newWalk(t, 150, watch{
		rest: func(_ *walk, s *driver.Snapshot) {
			for key := range s.Storage {
				k := keyOf(key)
				t.Check(k.family != "", law, "after a request there are keys of the three families only", "worker, route or subscriber", key)
				if root == "" {
					root = k.root
				}
				t.Equal(law, "in one namespace", root, k.root)
			}
		},
	})
}

func usesDefaultPrefix(t *driver.T) {
	o := t.Origin()
	o.TabWith("a", driver.TabRequest{ClusterKey: "price.feed"}).Start()
	keys := slices.Sorted(maps.Keys(o.Snapshot().Storage))
	if !t.Check(len(keys) == 1, "DATABUS-KEY-001", "a tab that has started stores the record of its worker, and nothing else", "one key",
		fmt.Sprint(keys)) {
		return
	}
	t.Check(strings.HasPrefix(keys[0], defaultPrefix+":"), "DATABUS-KEY-001", "the prefix of a key", defaultPrefix, keys[0])
	t.Check(strings.HasSuffix(keys[0], ":95d6d57b49595457c105bb5cb8414e50:worker:workera"), "DATABUS-KEY-002",
		"a cluster key is hashed as a topic is", "95d6d57b49595457c105bb5cb8414e50", keys[0])
}

// ownPrefix subscribes two tabs with the same cluster key but different prefixes to one topic.
func ownPrefix(t *driver.T) {
	o := t.Origin()
	a := o.TabWith("a", driver.TabRequest{ClusterKey: "k", Prefix: "bus.1"})
	b := o.TabWith("b", driver.TabRequest{ClusterKey: "k"})
	for _, x := range []*driver.Tab{a, b} {
		x.Start()
		o.Drain()
		x.Subscribe("x")
		o.Drain()
	}
	s := o.Snapshot()
	count := map[string]int{}
	for key := range s.Storage {
		count[keyOf(key).root]++
	}
	want := map[string]int{"bus.1:" + driver.Hash("k"): 3, defaultPrefix + ":" + driver.Hash("k"): 3}
	t.Equal("DATABUS-KEY-001", "a worker, a route and a subscriber under each prefix", want, count)
	t.Equal("DATABUS-KEY-004", "each tab finds no route, and owns the topic", "[a b]", s.Assigned("x"))
}

// goldenTopics returns the test vectors of DATABUS-KEY-002 that are valid topic names, with their hashes.
func goldenTopics() map[string]string {
	return map[string]string{
		"x":           "350cf08ecd12bd0d7f41ee7a93db2dd5",
		"price.feed":  "95d6d57b49595457c105bb5cb8414e50",
		"__default__": "8961b6db17848e13c497141eaf0f1dda",
		"\U0001f600":  "99515952e64775ffaba14862a7836f34",
	}
}

func goldenKeys(t *driver.T) {
	golden := goldenTopics()
	for _, text := range namesOf(golden) {
		want := golden[text]
		o := t.Origin()
		a := o.TabWith("a", driver.TabRequest{ClusterKey: text})
		a.Start()
		a.Subscribe(text)
		root := defaultPrefix + ":" + want
		keys := []string{root + ":route:" + want, root + ":subscriber:" + want + ":taba", root + ":worker:workera"}
		var got []string
		for key := range o.Snapshot().Storage {
			got = append(got, key)
		}
		slices.Sort(got)
		t.Equal("DATABUS-KEY-002", fmt.Sprintf("the keys of %q", text), keys, got)
	}
	judgeDialect(t, "DATABUS-KEY-002")
}

func oddTopics(t *driver.T) {
	o := t.Origin()
	a := o.Tab("a")
	topics := []string{
		"X", "x ", " x", "a:b", "a/b", `"quoted"`, `back\slash`, "line\nfeed", "nul\x00", "\u00e9", "e\u0301", "\u65e5\u672c", "\uffff",
		"\U0010ffff",
		"\U0001f600\U0001f600", "worker", "route:x", "__proto__", "350cf08ecd12bd0d7f41ee7a93db2dd5", strings.Repeat("long", 500),
	}
	for _, topic := range topics {
		a.Subscribe(topic)
	}
	s := o.Snapshot()
	for _, topic := range topics {
		r, ok := s.Route(topic)
		t.Check(ok && r.TopicKey == driver.Hash(topic), "DATABUS-KEY-002", fmt.Sprintf("the route of %.20q", topic), driver.Hash(topic), r.TopicKey)
		t.Equal("DATABUS-KEY-002", fmt.Sprintf("the subscribers of %.20q", topic), "[taba]", s.Subscribers(topic))
	}
	t.Equal("DATABUS-KEY-002", "different texts have different keys", len(topics), len(s.Routes))
}

// sameKeys checks that three tabs derive the same key for each topic, in frames and in records.
func sameKeys(t *driver.T) {
	o := t.Origin()
	tabs := []*driver.Tab{o.Tab("a"), o.Tab("b"), o.Tab("c")}
	for i := range 6 {
		topic := fmt.Sprintf("topic %d \U0001f600", i)
		for _, x := range tabs {
			for _, d := range x.Subscribe(topic).Of(driver.DidPost).For(topic) {
				t.Check(strings.Contains(string(d.Message), driver.Hash(topic)), "DATABUS-KEY-002", "a frame about a topic carries its key", driver.Hash(topic),
					d.String())
			}
			o.Drain()
		}
		t.Equal("DATABUS-KEY-005", "each tab has a key of its own under that of the topic", "[taba tabb tabc]", o.Snapshot().Subscribers(topic))
	}
	t.Equal("DATABUS-KEY-002", "the tabs agree on one route for each topic", 6, len(o.Snapshot().Routes))
}

// marks are marker strings used in topics, cluster keys and payloads. They must never appear in the storage.
var marks = []string{"markedtopic", "markedcluster", "markeddata", "markedpayload"}

func checkNoPlaintext(o *driver.Origin, when string) {
	for _, d := range o.All.Of(driver.DidWrite, driver.DidRemove) {
		for _, mark := range marks {
			o.T.Check(!strings.Contains(strings.ToLower(d.Key+d.Value), mark), "DATABUS-KEY-003",
				when+" no storage write contains a plaintext topic, cluster key or payload",
				"nothing with "+mark, d.String())
		}
	}
}

func noPlaintext(t *driver.T) {
	o := t.Origin()
	var tabs []*driver.Tab
	for _, name := range []string{"a", "b"} {
		x := o.TabWith(name, driver.TabRequest{ClusterKey: "wss://markedcluster/?token=markedcluster"})
		x.Start()
		o.Drain()
		tabs = append(tabs, x)
	}
	for _, x := range tabs {
		x.Subscribe("MarkedTopic")
		o.Drain()
		x.Publish("MarkedTopic", `{"x":"markeddata"}`)
		x.Publish("markedtopic/unowned", `"markeddata"`)
		o.Drain()
	}
	did := o.Server("MarkedTopic", `["markedpayload"]`)
	did = append(did, o.Drain()...)
	t.Equal("", "both tabs are served", 2, len(did.Of(driver.DidDispatch)))
	checkNoPlaintext(o, "while tabs subscribe, publish and are served")
	tabs[0].Unsubscribe("MarkedTopic")
	tabs[1].Unsubscribe("MarkedTopic")
	o.Settle()
	checkNoPlaintext(o, "when they have unsubscribed")
}

func noPlaintextMoving(t *driver.T) {
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	for i := range 3 {
		for _, x := range []*driver.Tab{a, b, c} {
			x.Subscribe(fmt.Sprint("markedtopic", i))
			o.Drain()
		}
	}
	a.PageHide()
	o.Drain()
	a.PageShow()
	o.Drain()
	b.Crash()
	o.Settle()
	o.Server("markedtopic0", `"markedpayload"`)
	c.Stop()
	o.Settle()
	for i := range 3 {
		t.Equal("", "the tab that is left is served", "[a]", o.Snapshot().Served(fmt.Sprint("markedtopic", i)))
	}
	checkNoPlaintext(o, "while topics move")
}

// clustersApart checks that two clusters of two tabs each can use the same topic independently.
func clustersApart(t *driver.T) {
	const law = "DATABUS-KEY-004"
	o := t.Origin()
	var tabs []*driver.Tab
	for i, name := range []string{"a", "b", "c", "d"} {
		x := o.TabWith(name, driver.TabRequest{ClusterKey: fmt.Sprint("cluster", i/2)})
		x.Start()
		tabs = append(tabs, x)
		o.Drain()
	}
	for _, x := range []int{1, 3, 0, 2} {
		tabs[x].Subscribe("x")
		o.Drain()
	}
	s := o.Snapshot()
	t.Equal(law, "each cluster has its own owner", "[a c]", s.Assigned("x"))
	channels := []string{s.Tab(tabs[0]).Channel, s.Tab(tabs[1]).Channel, s.Tab(tabs[2]).Channel, s.Tab(tabs[3]).Channel}
	t.Check(channels[0] == channels[1] && channels[2] == channels[3], law, "tabs of one cluster use one channel", "one channel for a and b, one for c and d",
		fmt.Sprint(channels))
	t.Check(channels[0] != channels[2], law, "different clusters use different channels", "different names", fmt.Sprint(channels))
	did := tabs[0].Emit("x", `"of a"`)
	did = append(did, o.Drain()...)
	t.Equal(law, "a publication to one cluster is dispatched there only", "a: dispatch x \"of a\" x; b: dispatch x \"of a\" x",
		sorted(did.Of(driver.DidDispatch)))
	did = tabs[1].Publish("x", `"of b"`)
	did = append(did, o.Drain()...)
	t.Equal(law, "a tab's publication is sent by the owner in its own cluster", `a: tpub x "of b"`, did.Of(driver.DidTPub))
	for _, d := range o.All.Of(driver.DidPost) {
		for _, f := range d.Frames {
			t.Check(clusterOf(o, tabs, d.Tab) == clusterOf(o, tabs, f.To), law, "no frame leaves its cluster", "sender and receiver in the same cluster",
				d.Tab+" to "+f.To)
		}
	}
	for _, d := range o.All.Of(driver.DidWrite, driver.DidRemove) {
		if keyOf(d.Key).family == "" && !t.Target().Reference() {
			continue // a probe of the storage may use any key
		}
		t.Equal(law, "no tab writes a key of the other cluster", driver.Hash(fmt.Sprint("cluster", clusterOf(o, tabs, d.Tab))), hashOf(d.Key))
	}
}

// hashOf returns the part of a storage key that is the hash of the cluster key.
func hashOf(key string) string {
	if parts := strings.Split(key, ":"); len(parts) > 2 {
		return parts[1]
	}
	return key
}

// clusterOf returns the index of a tab's cluster. Each consecutive pair of tabs forms one cluster.
func clusterOf(o *driver.Origin, tabs []*driver.Tab, name string) int {
	return slices.IndexFunc(tabs, func(t *driver.Tab) bool { return t.Name == name }) / 2
}

// sorted formats effects on one line, sorted by their text.
func sorted(ds driver.Effects) string {
	lines := make([]string, len(ds))
	for i, d := range ds {
		lines[i] = d.Tab + ": " + d.String()
	}
	slices.Sort(lines)
	return strings.Join(lines, "; ")
}

// clusterAlone checks that a cluster's effects are the same with and without a second cluster on the origin.
func clusterAlone(t *driver.T) {
	run := func(beside bool) []string {
		o := t.Origin()
		each := func(do func(x *driver.Tab)) {
			for _, name := range []string{"a", "b"} {
				do(&driver.Tab{Origin: o, Name: name, ID: "tab" + name, Worker: "worker" + name})
				if beside {
					do(&driver.Tab{Origin: o, Name: "other" + name, ID: "tab" + name, Worker: "worker" + name})
				}
				o.Drain()
			}
		}
		each(func(x *driver.Tab) {
			o.TabWith(x.Name, driver.TabRequest{TabID: x.ID, WorkerID: x.Worker, ClusterKey: strings.TrimSuffix(x.Name, x.ID[3:]) + "key"}).Start()
		})
		each(func(x *driver.Tab) { x.Subscribe("x") })
		each(func(x *driver.Tab) { x.Subscribe("y"); x.Publish("x", `1`) })
		each(func(x *driver.Tab) { x.Emit("x", `2`) })
		each(func(x *driver.Tab) { x.Visibility("hidden") })
		each(func(x *driver.Tab) { x.PageHide() })
		each(func(x *driver.Tab) { x.PageShow() })
		o.Advance(2 * driver.TTL)
		each(func(x *driver.Tab) { x.Unsubscribe("x") })
		return linesOf(o.All.Where(func(d *driver.Effect) bool { return d.Tab == "a" || d.Tab == "b" }))
	}
	sameLines(t, "DATABUS-KEY-004", "beside another cluster all is as it is alone", run(false), run(true))
}

// ownSubscriber checks that each tab writes only its own subscriber keys, while tabs perform random actions.
func ownSubscriber(t *driver.T) {
	newWalk(t, 150, watch{onEffect: func(w *walk, d *driver.Effect) {
		if k := keyOf(d.Key); d.Kind == driver.DidWrite && k.family == "subscriber" {
			t.Equal("DATABUS-KEY-005", "the key is that of the tab that writes", w.names[d.Tab].ID, k.id)
		}
	}})
}

// subscribersAtOnce makes several tabs subscribe and unsubscribe before any of them flushes, and checks that no update is lost.
func subscribersAtOnce(t *driver.T) {
	const law = "DATABUS-KEY-005"
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	var tabs []*driver.Tab
	flush := func() {
		for _, x := range tabs {
			x.Flush()
		}
	}
	for _, name := range []string{"a", "b", "c"} {
		tabs = append(tabs, o.Tab(name))
		flush()
	}
	a, b, c := tabs[0], tabs[1], tabs[2]
	for _, x := range tabs {
		x.Subscribe("x")
	}
	flush()
	t.Equal(law, "all that subscribe at once are stored", "[taba tabb tabc]", o.Snapshot().Subscribers("x"))
	a.Unsubscribe("x")
	c.Unsubscribe("x")
	b.Subscribe("y")
	a.Subscribe("y")
	flush()
	s := o.Snapshot()
	t.Equal(law, "concurrent unsubscribes remove no other tab's record", "[tabb]", s.Subscribers("x"))
	t.Equal(law, "concurrent subscribes to another topic are all stored", "[taba tabb]", s.Subscribers("y"))
}

func oneKey(t *driver.T) {
	const law = "DATABUS-KEY-005"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	a.Subscribe("x")
	o.Drain()
	key := root(o, a) + ":subscriber:" + driver.Hash("x") + ":tab"
	for _, x := range []*driver.Tab{b, c} {
		did := x.Subscribe("x")
		got := did.Of(driver.DidWrite, driver.DidRemove)
		t.Check(len(got) == 1 && got[0].Kind == driver.DidWrite && got[0].Key == key+x.Name, law, "to join is to write one key", "write "+key+x.Name,
			got.String())
	}
	for _, x := range []*driver.Tab{c, b} {
		t.Equal(law, "to leave is to remove it", fmt.Sprintf("%s: remove %s%s", x.Name, key, x.Name),
			x.Unsubscribe("x").Of(driver.DidWrite, driver.DidRemove))
	}
}

// atRest checks that the storage holds exactly the given numbers of worker, route and subscriber records.
func atRest(o *driver.Origin, workers, routes, subscriptions int) {
	s := o.Snapshot()
	n := 0
	for _, ids := range s.SubscriberRecords {
		n += len(ids)
	}
	const law = "DATABUS-KEY-006"
	o.T.Equal(law, "one key for each worker, each subscribed topic and each subscription", []int{workers, routes, subscriptions},
		[]int{len(s.Workers), len(s.Routes), n})
	o.T.Equal(law, "storage holds only worker, route and subscriber keys", workers+routes+subscriptions, len(s.Storage))
}

func keysAtRest(t *driver.T) {
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	atRest(o, 3, 0, 0)
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
		o.Drain()
	}
	b.Subscribe("y")
	o.Drain()
	b.Publish("z", `1`)
	o.Settle()
	atRest(o, 3, 2, 4)
	b.Unsubscribe("y")
	c.Unsubscribe("x")
	o.Settle()
	atRest(o, 3, 1, 2)
	a.Unsubscribe("x")
	b.Unsubscribe("x")
	o.Settle()
	atRest(o, 3, 0, 0)
}

func keysAfterFaults(t *driver.T) {
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
		x.Subscribe("of " + x.Name)
		o.Drain()
	}
	b.Crash()
	o.Settle()
	atRest(o, 2, 3, 4)
	c.PageHide()
	o.Settle()
	atRest(o, 1, 2, 2)
	c.PageShow()
	o.Settle()
	atRest(o, 2, 3, 4)
	a.Stop()
	o.Settle()
	atRest(o, 1, 2, 2)
	c.Stop()
	atRest(o, 0, 0, 0)
}
