package tab

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// ownerCases cover when an owner is elected, and which worker wins.
func ownerCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("owner/filter-table", "every combination of statuses and visibilities of three workers",
			suitedef.Laws("DATABUS-OWNER-001", "DATABUS-OWNER-003"), suitedef.Needs(driver.Forges, driver.Statuses), filterTable),
		driver.Case("owner/healthy-before-visible", "a visible worker that is not healthy does not beat a hidden one that is",
			suitedef.Laws("DATABUS-OWNER-001"), suitedef.Needs(driver.Statuses), healthyFirst),
		driver.Case("owner/cut", "the newest of four workers is not elected, though it owns least", suitedef.Laws("DATABUS-OWNER-002"), nil, cutOfFour),
		driver.Case("owner/cut-edge", "the third worker is eligible, the fourth is not, and of equal ages the id decides",
			suitedef.Laws("DATABUS-OWNER-002"), suitedef.Needs(driver.Forges), cutEdge),
		driver.Case("owner/cut-configured", "maxActiveWorkers is where the cut is", suitedef.Laws("DATABUS-OWNER-002"), suitedef.Needs(driver.Forges), cutConfigured),
		driver.Case("owner/cut-after-filter", "who is filtered out takes no place in the cut",
			suitedef.Laws("DATABUS-OWNER-001", "DATABUS-OWNER-002"), suitedef.Needs(driver.Forges), cutAfterFilter),
		driver.Case("owner/random-views", "the owner in random views of up to seven workers",
			suitedef.Laws("DATABUS-OWNER-001", "DATABUS-OWNER-002", "DATABUS-OWNER-003"), suitedef.Needs(driver.Forges), randomViews),
		driver.Case("owner/least-load", "the least load wins, and of equal loads the id", suitedef.Laws("DATABUS-OWNER-003"), nil, leastLoad),
		driver.Case("owner/order-of-records", "the order in which workers are stored does not matter",
			suitedef.Laws("DATABUS-OWNER-003"), suitedef.Needs(driver.Forges), recordOrder),
		driver.Case("owner/equal-views", "tabs that see the same elect the same", suitedef.Laws("DATABUS-OWNER-003"), suitedef.Needs(driver.ManualFlush), equalViews),
		driver.Case("owner/collation-of-loads", "of equal loads the id that the locale puts first wins",
			suitedef.Laws("DATABUS-OWNER-004"), suitedef.Needs(driver.Forges), func(t *driver.T) { collation(t, 2) }),
		driver.Case("owner/collation-of-the-cut", "of equal ages the id that the locale puts first is eligible",
			suitedef.Laws("DATABUS-OWNER-004"), suitedef.Needs(driver.Forges), func(t *driver.T) { collation(t, 1) }),
		driver.Case("owner/elections", "a route is made anew only without an owner or for a dead one",
			suitedef.Laws("DATABUS-OWNER-005"), suitedef.Needs(driver.Statuses), electionsOfAWalk),
		driver.Case("owner/no-election", "status, visibility, load and better workers lead to no election",
			suitedef.Laws("DATABUS-OWNER-005"), suitedef.Needs(driver.Statuses, driver.Manual), noElection),
		driver.Case("owner/dead-at", "an owner is alive at the TTL and dead a millisecond later", suitedef.Laws("DATABUS-OWNER-005"), nil, deadAt),
		driver.Case("owner/left", "an owner whose record is gone is dead at once", suitedef.Laws("DATABUS-OWNER-005"), suitedef.Needs(driver.Forges), ownerLeft),
		driver.Case("owner/counts-itself", "a worker whose own record is gone elects itself",
			suitedef.Laws("DATABUS-OWNER-006"), suitedef.Needs(driver.Forges), countsItself),
		driver.Case("owner/counts-itself-unwritten", "a worker whose record never reaches the storage elects itself",
			suitedef.Laws("DATABUS-OWNER-006"), suitedef.Needs(driver.Failures, driver.Forges), countsUnwritten),
		driver.Case("owner/counts-itself-once", "a stored record of its own that has expired does not make it dead",
			suitedef.Laws("DATABUS-OWNER-006"), suitedef.Needs(driver.Forges), countsMemory),
		driver.Case("owner/no-subscriber", "an owner that does not subscribe serves the others and dispatches nothing",
			suitedef.Laws("DATABUS-OWNER-007"), nil, ownerWithout),
		driver.Case("owner/six", "six workers may own topics, and all of them are connected", suitedef.Laws("DATABUS-OWNER-008"), nil, sixOwners),
		driver.Case("owner/role-is-the-cut", "the role says who is eligible, at each reconcile, and moves no route",
			suitedef.Laws("DATABUS-OWNER-009"), nil, roleIsCut),
		driver.Case("owner/hidden-owner", "an owner that hides keeps its topics and is recorded as standby",
			suitedef.Laws("DATABUS-OWNER-009"), nil, hiddenOwner),
	}
}

// elected returns the worker that must win an election among live (DATABUS-OWNER-001, DATABUS-OWNER-002, DATABUS-OWNER-003). Ids must
// consist of lower-case letters and digits, since they are compared bytewise.
func elected(live []driver.WorkerRecord, most int) string { return leastLoaded(live, most)[0] }

// leastLoaded returns the eligible workers with the least load, sorted by id.
func leastLoaded(live []driver.WorkerRecord, most int) (ids []string) {
	cut := eligible(live, most)
	least := slices.MinFunc(cut, func(a, b driver.WorkerRecord) int { return a.Load - b.Load }).Load
	for _, w := range cut {
		if w.Load == least {
			ids = append(ids, w.WorkerID)
		}
	}
	return driver.Sorted(ids)
}

func eligible(live []driver.WorkerRecord, most int) []driver.WorkerRecord {
	keep := func(of []driver.WorkerRecord, good func(driver.WorkerRecord) bool) []driver.WorkerRecord {
		if kept := slices.DeleteFunc(slices.Clone(of), func(w driver.WorkerRecord) bool { return !good(w) }); len(kept) > 0 {
			return kept
		}
		return slices.Clone(of)
	}
	cut := keep(live, func(w driver.WorkerRecord) bool { return w.Status == "connecting" || w.Status == "connected" })
	cut = keep(cut, func(w driver.WorkerRecord) bool { return w.Visibility == "visible" })
	slices.SortFunc(cut, func(a, b driver.WorkerRecord) int {
		if a.RegisteredAt != b.RegisteredAt {
			return int(a.RegisteredAt - b.RegisteredAt)
		}
		return strings.Compare(a.WorkerID, b.WorkerID)
	})
	return cut[:min(most, len(cut))]
}

// An elector is a real tab that holds elections among forged worker records.
type elector struct {
	*driver.Tab
	root   string
	topics int
}

func newElector(t *driver.T, q driver.TabRequest) *elector {
	o := t.Origin()
	x := &elector{Tab: o.TabWith("m", q)}
	x.Start()
	x.root = root(o, x.Tab)
	return x
}

// worker returns a default worker record: connected, visible and without load.
func worker(id string) driver.WorkerRecord {
	return driver.WorkerRecord{
		WorkerID: id, TabID: "tab of " + id, Role: "standby", Status: "connected", Visibility: "visible", HeartbeatAt: driver.StartTime,
		RegisteredAt: driver.StartTime,
	}
}

// among stores the records in the given order, subscribes to a new topic, and returns the elected worker's id. It then undoes both.
func (x *elector) among(workers ...driver.WorkerRecord) string {
	for _, w := range workers {
		value, _ := json.Marshal(w)
		x.Origin.Put(x.root+":worker:"+w.WorkerID, string(value))
	}
	x.topics++
	topic := fmt.Sprint("new", x.topics)
	owner := "nobody"
	for _, d := range routesBy(x.Subscribe(topic), x.Tab) {
		if m := members(d.Value); m["workerId"] != nil {
			owner = fmt.Sprint(m["workerId"])
		}
	}
	x.Unsubscribe(topic)
	for _, w := range workers {
		x.Origin.Remove(x.root + ":worker:" + w.WorkerID)
	}
	return owner
}

// filterTable checks elections for every combination of status and visibility of three workers. The elector's id sorts between the
// others.
func filterTable(t *driver.T) {
	x := newElector(t, driver.TabRequest{})
	type state struct{ status, visibility string }
	var states []state
	for _, s := range []string{"connecting", "connected", "disconnected", "error"} {
		states = append(states, state{s, "visible"}, state{s, "hidden"})
	}
	in := func(id string, s state) driver.WorkerRecord {
		w := worker(id)
		w.Status, w.Visibility = s.status, s.visibility
		return w
	}
	for _, own := range states {
		x.Visibility(own.visibility)
		for _, first := range states {
			for _, last := range states {
				x.Status(own.status)
				from := len(x.Origin.All)
				got := x.among(in("workera", first), in("workerz", last))
				views := func(own state) string {
					return elected([]driver.WorkerRecord{in("workera", first), in("workerm", own), in("workerz", last)}, 3)
				}
				want := views(own)
				if connecting := views(state{"connecting", own.visibility}); got == connecting && len(x.Origin.All[from:].Of(driver.DidTStart)) > 0 {
					want = connecting // the laws allow the tab to start reconnecting before the election
				}
				law := "DATABUS-OWNER-001"
				if first == own && last == own {
					law = "DATABUS-OWNER-003"
				}
				t.Equal(law, fmt.Sprint("the owner with workera ", first, ", workerm ", own, ", workerz ", last), want, got)
			}
		}
	}
}

func healthyFirst(t *driver.T) {
	const law = "DATABUS-OWNER-001"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	elects := func(when, want string) {
		o.Drain()
		did, owner := c.Subscribe(when), o.Snapshot().Owner(when)
		if owner == c.Worker && len(did.Of(driver.DidTStart)) > 0 {
			want = owner // the tab started reconnecting before the election, which is allowed
		}
		t.Equal(law, "the owner "+when, want, owner)
		c.Unsubscribe(when)
		o.Drain()
	}
	elects("of equal workers", "workera")
	a.Status("disconnected")
	elects("when one is disconnected", "workerb")
	b.Visibility("hidden")
	elects("when another is hidden", "workerc")
	c.Visibility("hidden")
	elects("when the healthy ones are hidden", "workerb")
	b.Status("disconnected")
	elects("when one of them fails", "workerc")
	c.Status("disconnected")
	elects("when none is healthy, and one is visible", "workera")
	// Winning the last election made tab a reconnect, so disconnect it again.
	a.Status("disconnected")
	b.Visibility("visible")
	c.Status("connecting")
	elects("when one that connects is hidden", "workerc")
}

// cutOfFour checks that a fourth, newest worker is not eligible despite its zero load, until one of the older three dies.
func cutOfFour(t *driver.T) {
	const law = "DATABUS-OWNER-002"
	o := t.Origin()
	var tabs []*driver.Tab
	for _, name := range []string{"d", "c", "b"} {
		x := o.Tab(name)
		tabs = append(tabs, x)
		o.Advance(1)
	}
	for i := range 6 {
		tabs[0].Subscribe(fmt.Sprint("x", i))
		o.Drain()
	}
	newest := o.Tab("a")
	newest.Subscribe("y")
	o.Drain()
	s := o.Snapshot()
	w, _ := s.Worker(newest)
	t.Check(w.Load == 0, law, "the newest owns nothing", "load 0", fmt.Sprint(w))
	t.Equal(law, "a topic of its own goes to the first of the three older ones, whose loads are equal",
		t.Tie(s.Owner("y"), "workerb", "workerc", "workerd"), s.Owner("y"))
	tabs[1].Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	newest.Subscribe("z")
	o.Drain()
	s = o.Snapshot()
	want := newest.Worker
	if len(s.Tab(newest).Assigned) > 0 {
		// It has taken topics of the dead worker, so its load may equal another's by now.
		want = t.Tie(s.Owner("z"), newest.Worker, "workerb", "workerd")
	}
	t.Equal(law, "the newest worker becomes eligible after an older worker dies", want, s.Owner("z"))
}

func cutEdge(t *driver.T) {
	const law = "DATABUS-OWNER-002"
	x := newElector(t, driver.TabRequest{})
	// The elector registered at StartTime, so these workers are older.
	aged := func(id string, age int64, load int) driver.WorkerRecord {
		w := worker(id)
		w.RegisteredAt, w.Load = driver.StartTime-age, load
		return w
	}
	t.Equal(law, "with two older workers, the electing worker is the third candidate", "workerm", x.among(aged("workera", 2, 1), aged("workerb", 1, 1)))
	t.Equal(law, "with three older workers, the electing worker is not a candidate",
		"workera", x.among(aged("workera", 3, 1), aged("workerb", 2, 1), aged("workerc", 1, 1)))
	t.Equal(law, "a third that is older by a millisecond is eligible", "workerz",
		x.among(aged("workera", 3, 2), aged("workerb", 2, 2), aged("workerz", 1, 0)))
	t.Equal(law, "of the same age the smaller id is the third", "workerl",
		x.among(aged("workera", 3, 5), aged("workerb", 2, 5), aged("workerl", 0, 4)))
	t.Equal(law, "with equal registeredAt, the worker with the greater id is not a candidate",
		"workerm", x.among(aged("workera", 3, 5), aged("workerb", 2, 5), aged("workern", 0, 0)))
	t.Equal(law, "a fourth worker that registered later is not a candidate", "workerm",
		x.among(aged("workera", 3, 5), aged("workerb", 2, 5), aged("workerb1", -1, 0)))
	t.Equal(law, "a fourth worker with registeredAt in the future is not a candidate", "workerm",
		x.among(aged("workera", 3, 5), aged("workerb", 2, 5), aged("workerb1", -1_000_000, 0)))
}

func cutConfigured(t *driver.T) {
	for most := 1; most <= 5; most++ {
		x := newElector(t, driver.TabRequest{MaxActive: most})
		var workers []driver.WorkerRecord
		for i := range 6 {
			w := worker(fmt.Sprint("worker", i))
			w.RegisteredAt, w.Load = int64(driver.StartTime-10+i), 10-i
			workers = append(workers, w)
		}
		t.Equal("DATABUS-OWNER-002", fmt.Sprint("the youngest that is eligible of a cut of ", most), fmt.Sprint("worker", most-1),
			x.among(workers...))
	}
}

func cutAfterFilter(t *driver.T) {
	x := newElector(t, driver.TabRequest{Visibility: "hidden"})
	var workers []driver.WorkerRecord
	for i, state := range []string{"hidden", "hidden", "hidden", "visible", "visible"} {
		w := worker(fmt.Sprint("worker", i))
		w.RegisteredAt, w.Visibility, w.Load = int64(driver.StartTime-10+i), state, 10-i
		workers = append(workers, w)
	}
	t.Equal("DATABUS-OWNER-001", "three old hidden workers leave the visible ones their place", "worker4", x.among(workers...))
	for i := range workers {
		workers[i].Visibility = "visible"
		if i < 3 {
			workers[i].Status = "error"
		}
	}
	t.Equal("DATABUS-OWNER-002", "three older workers in status error do not displace healthy candidates", "worker4", x.among(workers...))
}

// randomViews checks elections among random workers, drawn from few ages, loads and states so that ties are common.
func randomViews(t *driver.T) {
	rand := t.Rand()
	for range 8 {
		most := 1 + rand.IntN(4)
		x := newElector(t, driver.TabRequest{MaxActive: most})
		for range 25 {
			own := worker("workerm")
			own.TabID = x.ID
			live := []driver.WorkerRecord{own}
			for _, i := range rand.Perm(9)[:rand.IntN(7)] {
				w := worker(fmt.Sprintf("worker%c", "adglnqsuz"[i]))
				w.RegisteredAt, w.Load = int64(driver.StartTime-1+rand.IntN(3)), rand.IntN(3)
				w.Status = []string{"connected", "connected", "connecting", "disconnected", "error"}[rand.IntN(5)]
				w.Visibility = []string{"visible", "hidden"}[rand.IntN(2)]
				live = append(live, w)
			}
			got := x.among(live[1:]...)
			t.Equal("DATABUS-OWNER-003", fmt.Sprintf("the owner of the first %d of %+v", most, live), t.Tie(got, leastLoaded(live, most)...), got)
		}
	}
	// Check the visibility filter and the MaxActive limit separately.
	x := newElector(t, driver.TabRequest{MaxActive: 1})
	hidden, old := worker("workera"), worker("workerz")
	hidden.Visibility, hidden.RegisteredAt = "hidden", driver.StartTime-2
	old.RegisteredAt, old.Load = driver.StartTime-1, 9
	t.Equal("DATABUS-OWNER-001", "a hidden worker is not a candidate while a visible one exists", "workerm", x.among(hidden))
	t.Equal("DATABUS-OWNER-002", "the oldest visible worker is the candidate despite its load", "workerz", x.among(hidden, old))
}

func leastLoad(t *driver.T) {
	const law = "DATABUS-OWNER-003"
	o := t.Origin()
	tabs := []*driver.Tab{o.Tab("a"), o.Tab("b"), o.Tab("c")}
	var got []string
	for i := range 7 {
		topic := fmt.Sprint("x", i)
		tabs[i%3].Subscribe(topic)
		o.Drain()
		got = append(got, strings.TrimPrefix(o.Snapshot().Owner(topic), "worker"))
	}
	t.Equal(law, "owners of seven topics subscribed one after another", "[a b c a b c a]", got)
	tabs[1].Unsubscribe("x1")
	tabs[2].Unsubscribe("x2")
	o.Drain()
	// The loads are 3, 1 and 1 now.
	tabs[2].Subscribe("y")
	o.Drain()
	t.Equal(law, "of two workers with the least load, the smaller id is elected", "workerb", o.Snapshot().Owner("y"))
	tabs[0].Subscribe("z")
	o.Drain()
	t.Equal(law, "then the one that owns least", "workerc", o.Snapshot().Owner("z"))
}

func recordOrder(t *driver.T) {
	x := newElector(t, driver.TabRequest{Visibility: "hidden"})
	workers := []driver.WorkerRecord{worker("workera"), worker("workerb"), worker("workerc"), worker("workerd")}
	for i := range workers {
		workers[i].RegisteredAt, workers[i].Load = []int64{driver.StartTime, driver.StartTime - 1, driver.StartTime - 1, driver.StartTime}[i], []int{2, 3, 2, 1}[i]
	}
	var first string
	var turn func(done, left []driver.WorkerRecord)
	turn = func(done, left []driver.WorkerRecord) {
		if len(left) == 0 {
			got := x.among(done...)
			first = cmp.Or(first, t.Tie(got, "workera", "workerc"))
			t.Equal("DATABUS-OWNER-003", "the owner, in whatever order the workers are stored", first, got)
		}
		for i := range left {
			rest := slices.Concat(left[:i], left[i+1:])
			turn(append(slices.Clone(done), left[i]), rest)
		}
	}
	turn(nil, workers)
	t.Detail("DATABUS-OWNER-003", "of two workers with the least load, the smaller id is elected", "workera", first, otherTie)
}

// equalViews checks that three tabs elect the same owner for a topic when none can see the others' routes.
func equalViews(t *driver.T) {
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	tabs := []*driver.Tab{o.Tab("a"), o.Tab("b"), o.Tab("c")}
	for range 2 {
		for _, x := range tabs {
			x.Flush()
			o.Drain()
		}
	}
	for _, x := range tabs {
		x.Subscribe("x")
	}
	for _, x := range tabs {
		for _, d := range routesBy(x.Flush(), x) {
			t.Equal("DATABUS-OWNER-003", "who is elected by "+x.Name, "workera", fmt.Sprint(members(d.Value)["workerId"]))
		}
	}
	t.Equal("DATABUS-OWNER-003", "the worker that all tabs elected is the stored owner", "workera", o.Snapshot().Owner("x"))
}

// collated lists ids in Unicode root collation order, which puts punctuation first and interleaves upper and lower case.
var collated = []string{
	"_", "-1", "0", "10", "9", "a", "A", "a 1", "a_1", "a-1", "a-bd", "a.1", "a1", "ab", "aB", "Ab", "AB", "ab-c", "abc", "b", "B",
	"e", "\u00e9", "f", "o", "\u00f6", "st", "tab/1", "tab1", "w_1", "w-1", "w.1", "w02", "w1", "w10", "w2", "wa", "WA", "wB", "z",
	"Z", "\u044f",
}

// collation checks elections between pairs of workers that differ only in id, with MaxActive set to most.
func collation(t *driver.T, most int) {
	x := newElector(t, driver.TabRequest{Visibility: "hidden", MaxActive: most})
	for i, first := range collated {
		for j, second := range collated[i+1:] {
			// Test close neighbours and a sample of the other pairs.
			if j < 4 || (i+j)%5 == 0 {
				t.Equal("DATABUS-OWNER-004", fmt.Sprintf("the owner of %q and %q", first, second), first, x.among(worker(second), worker(first)))
			}
		}
	}
}
