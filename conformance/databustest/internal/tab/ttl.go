package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// ttlCases cover how long a worker may go without a heartbeat before it counts as dead.
func ttlCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("ttl/edge-of-a-record", "a record of 10000 ms is of a live worker, one of 10001 ms of a dead one, and whoever reads it removes it",
			suitedef.Laws("DATABUS-TTL-001"), suitedef.Needs(driver.Forges), func(t *driver.T) { agesRecord(t, 0, driver.TTL) }),
		driver.Case("ttl/edge-of-another-ttl", "so it is with a TTL of the application's",
			suitedef.Laws("DATABUS-TTL-001"), suitedef.Needs(driver.Forges), func(t *driver.T) { agesRecord(t, 7000, 7000) }),
		driver.Case("ttl/edge-of-an-owner", "an owner whose record is 10000 ms old keeps its topic, and loses it 1 ms later",
			suitedef.Laws("DATABUS-TTL-001"), suitedef.Needs(driver.Forges), agesOwner),
		driver.Case("ttl/own-record", "nobody takes itself for dead",
			suitedef.Laws("DATABUS-TTL-001"), suitedef.Needs(driver.Forges), agesItself),
		driver.Case("ttl/own-record-after-a-long-sleep", "not even after it slept for a minute",
			suitedef.Laws("DATABUS-TTL-001"), suitedef.Needs(driver.Freezes), sleepsLong),
		driver.Case("ttl/worst-case", "whatever the phase of the one that notices, it takes more than 10000 and at most 13000 ms",
			suitedef.Laws("DATABUS-TTL-002", "DATABUS-LIVE-001"), nil, noticesInTime),
		driver.Case("ttl/worst-case-is-reached", "at the worst phase it takes 13000 ms",
			suitedef.Laws("DATABUS-TTL-001", "DATABUS-TTL-002"), nil, noticesLast),
		driver.Case("ttl/every-tab-notices", "every tab that runs takes the same worker for dead, whether it wants the topics or not",
			suitedef.Laws("DATABUS-TTL-002"), nil, noticedByAll),
		driver.Case("ttl/throttled", "an owner that sleeps for minutes loses its topics once, and does not take them back",
			suitedef.Laws("DATABUS-TTL-003"), suitedef.Needs(driver.Freezes), throttled),
		driver.Case("ttl/publish-prunes", "whoever publishes reads the workers too, and removes a dead one",
			suitedef.Laws("DATABUS-TTL-004"), suitedef.Needs(driver.Forges), publishPrunes),
	}
}

func agesRecord(t *driver.T, own, limit int64) {
	const law = "DATABUS-TTL-001"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{TTL: own})
	a.Start()
	o.Advance(20_000)
	for _, age := range []int64{limit - 1, limit} {
		a.PutWorker("Old", age)
		t.Equal(law, fmt.Sprintf("what becomes of a record of %d ms", age), 0, driver.CountOf(a.Nudge(), "remove worker"))
	}
	a.PutWorker("Old", limit+1)
	did := a.Nudge()
	t.Equal(law, fmt.Sprintf("how often a record of %d ms is removed", limit+1), 1, driver.CountOf(did, "remove worker"))
	t.Equal(law, "how many workers are left", 1, len(o.Snapshot().Workers))
}

func agesOwner(t *driver.T) {
	const law = "DATABUS-TTL-001"
	o := t.Origin()
	a := o.Tab("A")
	o.Advance(20_000)
	now := o.Snapshot().Now
	for n, age := range []int64{driver.TTL - 1, driver.TTL, driver.TTL + 1} {
		topic := fmt.Sprintf("x%d", n)
		a.PutWorker("Old", age)
		a.PutRoute(topic, driver.RouteRecord{WorkerID: "workerOld", TabID: "tabOld", UpdatedAt: now, Generation: 4, ConfirmedAt: now})
		did := a.Subscribe(topic)
		if age <= driver.TTL {
			t.Equal(law, fmt.Sprintf("the routes written while the owner is %d ms old", age), 0, driver.CountOf(did, "write route"))
			t.Equal(law, "what is subscribed then", 0, driver.CountOf(did, "tsub "+topic))
			continue
		}
		r := o.Owner(law, fmt.Sprintf("when the owner is %d ms old", age), topic, a)
		t.Equal(law, "the generation of the takeover", 5, r.Generation)
		t.Equal(law, "what is subscribed then", 1, driver.CountOf(did, "tsub "+topic))
	}
}

func agesItself(t *driver.T) {
	const law = "DATABUS-TTL-001"
	o := t.Origin()
	a := o.Tab("A")
	o.Advance(30_000)
	a.PutWorker("A", 3*driver.TTL)
	did := a.Nudge()
	did = append(did, a.Subscribe("x")...)
	t.Equal(law, "how often it removes its own record", 0, driver.CountOf(did, "remove worker"))
	o.Served(law, "a worker that nobody else counts", "x", a)
	o.Advance(driver.Heartbeat)
	w, found := o.Snapshot().Worker(a)
	t.Check(found && w.HeartbeatAt == driver.StartTime+33_000, law, "the worker still writes its heartbeat", "a heartbeat at 33000", driver.JSON(w))
}

func sleepsLong(t *driver.T) {
	const law = "DATABUS-TTL-001"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	a.Freeze()
	o.Pass(60_000)
	did := append(a.Thaw(), o.Pass(driver.Heartbeat)...)
	t.Equal(law, "how often it removes its own record", 0, driver.CountOf(did, "remove worker"))
	t.Equal(law, "transport unsubscribes by an owner that was frozen for a minute", 0, driver.CountOf(did, "tunsub x"))
	r := o.Owner(law, "when it woke", "x", a)
	t.Equal(law, "the generation of a topic whose owner slept alone", 1, r.Generation)
}

// phases returns the offsets, in ms, between the heartbeats of a crashed owner and the tab that detects the crash.
func phases() []int64 { return []int64{0, 1, 500, 999, 1000, 1001, 1500, 2000, 2999} }

// A pair is the cluster that tests one heartbeat offset from phases: an owner, and a tab that subscribes to the owner's topic.
type pair struct {
	owner, other *driver.Tab
	phase        int64
}

// pairs creates one cluster per offset in phases. All owners start at the current time, so their heartbeats coincide.
func pairs(t *driver.T, o *driver.Origin) []*pair {
	var all []*pair
	at := int64(0)
	for n, phase := range phases() {
		o.Pass(phase - at)
		at = phase
		p := &pair{phase: phase}
		p.other = o.TabWith(fmt.Sprintf("B%d", n), driver.TabRequest{ClusterKey: fmt.Sprintf("k%d", n)})
		p.other.Start()
		all = append(all, p)
	}
	o.Advance(driver.Heartbeat - at)
	for n, p := range all {
		p.owner = o.TabWith(fmt.Sprintf("A%d", n), driver.TabRequest{ClusterKey: fmt.Sprintf("k%d", n)})
		p.owner.Start()
		o.Drain()
		// The two workers have the same load, so each is elected for one of the two topics.
		p.other.Subscribe("own")
		o.Drain()
		p.other.Subscribe(fmt.Sprintf("x%d", n))
	}
	o.Drain()
	s := o.Snapshot()
	for _, p := range all {
		t.Check(len(s.Tab(p.owner).Server) == 1, "", "the second tab serves one of two topics", "one", driver.JSON(s.Tab(p.owner).Server))
	}
	return all
}

func noticesInTime(t *driver.T) {
	o := t.Origin()
	all := pairs(t, o)
	for _, p := range all {
		p.owner.Crash()
	}
	o.Advance(driver.TTL)
	s := o.Snapshot()
	for _, p := range all {
		_, found := s.Worker(p.owner)
		t.Check(found, "DATABUS-TTL-002", fmt.Sprintf("phase %d: 10000 ms are not too long", p.phase), "a record", "none")
	}
	o.Advance(driver.Heartbeat)
	s = o.Snapshot()
	for _, p := range all {
		_, found := s.Worker(p.owner)
		t.Check(!found, "DATABUS-TTL-002", fmt.Sprintf("phase %d: dead at 13000 ms", p.phase), "no record", "a record")
		t.Check(len(s.Tab(p.other).Server) == 2, "DATABUS-LIVE-001", fmt.Sprintf("phase %d: who is left serves both topics", p.phase), "two",
			driver.JSON(s.Tab(p.other).Server))
	}
}

func noticesLast(t *driver.T) {
	o := t.Origin()
	b := o.Tab("B")
	o.Pass(2000)
	a := o.Tab("A")
	a.Crash()
	// B reconciles 1000, 4000, 7000, 10000 and 13000 ms after A's last heartbeat. At 10000 the record has not expired yet.
	did := o.Advance(12_999)
	t.Equal("DATABUS-TTL-001", "how often the record is removed within 12999 ms", 0, driver.CountOf(did, "remove worker"))
	did = o.Advance(1).By(b)
	t.Equal("DATABUS-TTL-002", "removals of the dead worker's record at 13000 ms", 1, driver.CountOf(did, "remove worker"))
}

func noticedByAll(t *driver.T) {
	const law = "DATABUS-TTL-002"
	o := t.OriginWith(driver.OriginRequest{Storage: driver.StorageShared})
	a := o.Tab("A")
	b, c := o.Tab("B"), o.Tab("C")
	c.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	a.Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	for _, one := range []*driver.Tab{b, c} {
		did := one.Publish("x", "1")
		t.Equal(law, "what tab "+one.Name+" posts to the dead worker", 0, len(did.Of(driver.DidPost).Where(func(d *driver.Effect) bool {
			return driver.ParseFrame(d.Message).TargetWorkerID == a.Worker
		})))
	}
	did := b.Subscribe("x")
	t.Equal(law, "route writes by a new subscriber after the takeover", 0, driver.CountOf(did, "write route"))
	o.Drain()
	o.Single(law, "afterwards", "x")
}

func throttled(t *driver.T) {
	const law = "DATABUS-TTL-003"
	o, a, _, _ := ownedByA(t, driver.OriginRequest{}, "x")
	a.Freeze()
	o.Advance(60_000)
	r, _ := o.Snapshot().Route("x")
	t.Check(r.WorkerID != a.Worker && r.Generation == 2, law, "one takeover", "another owner, generation 2", driver.JSON(r))
	a.Thaw()
	o.Drain()
	o.Advance(120_000)
	again, _ := o.Snapshot().Route("x")
	t.Equal(law, "the owner two minutes after it woke", r.WorkerID, again.WorkerID)
	t.Equal(law, "the generation two minutes after the owner woke", r.Generation, again.Generation)
	o.Single(law, "in the end", "x")
}

func publishPrunes(t *driver.T) {
	const law = "DATABUS-TTL-004"
	o := t.Origin()
	a := o.Tab("A")
	o.Advance(20_000)
	now := o.Snapshot().Now
	a.PutWorker("Old", driver.TTL+1)
	a.PutRoute("x", driver.RouteRecord{WorkerID: "workerOld", TabID: "tabOld", UpdatedAt: now, Generation: 4, ConfirmedAt: now})
	did := a.Publish("x", "1")
	t.Equal(law, "how often a publication removes a dead worker", 1, driver.CountOf(did, "remove worker"))
	t.Equal(law, "publications on the tab's own transport when the owner is dead", 1, driver.CountOf(did, "tpub x"))
}
