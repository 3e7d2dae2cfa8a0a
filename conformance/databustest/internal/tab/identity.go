package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// identityCases cover the tab and worker ids that a bus generates when none are configured.
func identityCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("identity/fresh", "documents without a session have different ids",
			suitedef.Laws("DATABUS-IDENTITY-001"), suitedef.Needs(driver.Sessions), freshIDs),
		driver.Case("identity/reload", "a reload keeps the tabId, and is another worker",
			suitedef.Laws("DATABUS-IDENTITY-001"), suitedef.Needs(driver.Sessions), reloads),
		driver.Case("identity/crash-and-reload", "after a crash two workers of one tab are stored until the first expires",
			suitedef.Laws("DATABUS-IDENTITY-001"), suitedef.Needs(driver.Sessions), crashReload),
		driver.Case("identity/subscriber", "a reloaded tab subscribes under the key that it had",
			suitedef.Laws("DATABUS-IDENTITY-001"), suitedef.Needs(driver.Sessions), sameKey),
		driver.Case("identity/opener", "a page with an opener discards the tabId that was copied",
			suitedef.Laws("DATABUS-IDENTITY-002"), suitedef.Needs(driver.Sessions), discardsCopy),
		driver.Case("identity/opener-subscribes", "so that what it subscribes does not stand for its opener",
			suitedef.Laws("DATABUS-IDENTITY-002"), suitedef.Needs(driver.Sessions), openerApart),
		driver.Case("identity/opener-without-a-copy", "a page with an opener and an empty session has an id of its own",
			suitedef.Laws("DATABUS-IDENTITY-002"), suitedef.Needs(driver.Sessions), openerEmpty),
		driver.Case("identity/copy-without-opener", "a copy that knows no opener keeps the tabId",
			suitedef.Laws("DATABUS-IDENTITY-003"), suitedef.Needs(driver.Sessions), keepsCopy),
	}
}

// document opens and starts a tab whose bus generates its own ids.
func document(o *driver.Origin, name string, q driver.TabRequest) *driver.Tab {
	q.Tab = name
	o.Do("tab", q)
	t := &driver.Tab{Origin: o, Name: name}
	t.Start()
	o.Drain()
	v := o.Snapshot().Tab(t)
	t.ID, t.Worker = v.TabID, v.WorkerID
	o.T.Check(t.ID != "" && t.Worker != "", "", "a bus that runs has ids", "tabId and workerId", fmt.Sprintf("%q and %q", t.ID, t.Worker))
	return t
}

// distinct checks that the ids are all different.
func distinct(t *driver.T, law, what string, ids ...string) {
	seen := map[string]bool{}
	for _, id := range ids {
		t.Check(!seen[id], law, what+" differ", "different ids", fmt.Sprint(ids))
		seen[id] = true
	}
}

func freshIDs(t *driver.T) {
	const law = "DATABUS-IDENTITY-001"
	o := t.Origin()
	var tabs, workers []string
	for i := range 8 {
		x := document(o, fmt.Sprint("t", i), driver.TabRequest{})
		tabs, workers = append(tabs, x.ID), append(workers, x.Worker)
		w, ok := o.Snapshot().Worker(x)
		t.Check(ok && w.TabID == x.ID, law, "the worker record has both ids", x.Worker+" of "+x.ID, fmt.Sprintf("%+v", w))
	}
	distinct(t, law, "tabIds", tabs...)
	distinct(t, law, "workerIds", workers...)
}

func reloads(t *driver.T) {
	const law = "DATABUS-IDENTITY-001"
	o := t.Origin()
	x := document(o, "a", driver.TabRequest{})
	tabID, workers := x.ID, []string{x.Worker}
	for range 4 {
		x.PageHide()
		x.Crash()
		x = document(o, "a", driver.TabRequest{Session: "a"})
		t.Equal(law, "the tabId after a reload", tabID, x.ID)
		workers = append(workers, x.Worker)
		t.Equal(law, "workers that are stored", 1, len(o.Snapshot().Workers))
	}
	distinct(t, law, "workerIds of one tab", workers...)
}

func crashReload(t *driver.T) {
	const law = "DATABUS-IDENTITY-001"
	o := t.Origin()
	x := document(o, "a", driver.TabRequest{})
	x.Crash()
	again := document(o, "a", driver.TabRequest{Session: "a"})
	t.Equal(law, "the tabId after a crash", x.ID, again.ID)
	distinct(t, law, "workerIds of one tab", x.Worker, again.Worker)
	s := o.Snapshot()
	var tabs []string
	for _, w := range s.Workers {
		tabs = append(tabs, w.TabID)
	}
	t.Equal(law, "tabs of the workers that are stored", fmt.Sprint([]string{x.ID, x.ID}), tabs)
	o.Settle()
	s = o.Snapshot()
	_, old := s.Worker(x)
	_, now := s.Worker(again)
	t.Check(!old && now, law, "when the first has expired the second is left", "one worker", fmt.Sprint(len(s.Workers)))
}

func sameKey(t *driver.T) {
	const law = "DATABUS-IDENTITY-001"
	o := t.Origin()
	x := document(o, "a", driver.TabRequest{})
	x.Subscribe("x")
	key := root(o, x) + ":subscriber:" + driver.Hash("x") + ":" + x.ID
	_, ok := o.Snapshot().Storage[key]
	t.Check(ok, law, "the tabId is part of the key of a subscriber", key, "none")
	x.PageHide()
	x.Crash()
	x = document(o, "a", driver.TabRequest{Session: "a"})
	x.Subscribe("x")
	_, ok = o.Snapshot().Storage[key]
	t.Check(ok, law, "it is the same after a reload", key, "none")
}

func discardsCopy(t *driver.T) {
	const law = "DATABUS-IDENTITY-002"
	o := t.Origin()
	a := document(o, "a", driver.TabRequest{})
	var tabs []string
	for i := range 3 {
		x := document(o, fmt.Sprint("b", i), driver.TabRequest{Session: "a", Opener: true})
		tabs = append(tabs, x.ID)
	}
	distinct(t, law, "the tabIds of a page and of those that it opened", append(tabs, a.ID)...)
	a.PageHide()
	a.Crash()
	t.Equal(law, "the opener keeps its own", a.ID, document(o, "a", driver.TabRequest{Session: "a"}).ID)
}

func openerApart(t *driver.T) {
	const law = "DATABUS-IDENTITY-002"
	o := t.Origin()
	a := document(o, "a", driver.TabRequest{})
	b := document(o, "b", driver.TabRequest{Session: "a", Opener: true})
	for _, x := range []*driver.Tab{a, b} {
		x.Subscribe("x")
		o.Drain()
	}
	t.Equal(law, "subscribers", 2, len(o.Snapshot().Subscribers("x")))
	b.Unsubscribe("x")
	o.Drain()
	s := o.Snapshot()
	t.Equal(law, "when the opened page leaves, its opener subscribes on", fmt.Sprint([]string{a.ID}), s.Subscribers("x"))
	t.Equal(law, "the topic is subscribed at the server and reaches the subscriber", 1, len(s.Served("x")))
	// Tab b's session storage holds the id that b generated, so the reloaded page gets the same id.
	b.Stop()
	b.Crash()
	t.Equal(law, "without an opener the opened page finds its own id again", b.ID, document(o, "b", driver.TabRequest{Session: "b"}).ID)
}

func openerEmpty(t *driver.T) {
	const law = "DATABUS-IDENTITY-002"
	o := t.Origin()
	a := document(o, "a", driver.TabRequest{})
	b := document(o, "b", driver.TabRequest{Opener: true})
	distinct(t, law, "tabIds", a.ID, b.ID)
	b.Stop()
	b.Start()
	o.Drain()
	t.Equal(law, "its tabId when it has stopped and started", b.ID, o.Snapshot().Tab(b).TabID)
}

// keepsCopy checks that a page with a copied session and no opener shares the original's tabId, and so its subscriber records.
func keepsCopy(t *driver.T) {
	const law = "DATABUS-IDENTITY-003"
	o := t.Origin()
	a := document(o, "a", driver.TabRequest{})
	b := document(o, "b", driver.TabRequest{Session: "a"})
	t.Equal(law, "the tabId of a copy that cannot know that it is one", a.ID, b.ID)
	distinct(t, law, "workerIds", a.Worker, b.Worker)
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	t.Equal(law, "subscriber records of two tabs that share a tabId", fmt.Sprint([]string{a.ID}), o.Snapshot().Subscribers("x"))
}
