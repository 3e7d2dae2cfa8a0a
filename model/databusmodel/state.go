package databusmodel

import "math/bits"

// A phase is a worker's lifecycle state.
type phase uint8

const (
	closed phase = iota // not started yet, or crashed
	running
	suspended // after pagehide (DATABUS-LIFECYCLE-005)
)

// A record is a stored worker record. Its life field counts how often the worker has rejoined, and stands in for registeredAt. DATABUS-RECORD-001
type record struct {
	there, hidden   bool
	life, load, age uint8 // age is the seconds since the last heartbeat
}

// A route is the stored record that names a topic's owner. DATABUS-RECORD-003
type route struct {
	there, confirmed bool
	released         bool  // the last subscriber has left, and the owner is to delete the route (Rules.MarkReleased)
	owner            uint8 // index of the owning worker
	from             uint8 // 1 + the index of the previous owner in a handoff; 0 if there was no handoff
	fromLife         uint8 // the previous owner's record.life at the time of the handoff
	gen, age         uint8 // the generation, and the seconds since the route was assigned (updatedAt)
}

// same reports whether two routes are equal apart from their age.
func (r route) same(o route) bool {
	r.age, o.age = 0, 0
	return r == o
}

// storage holds the records that all tabs share. DATABUS-KEY-001
type storage struct {
	workers [maxTabs]record
	routes  [maxTopics]route
	subs    [maxTopics]uint8 // for each topic, the bit set of tabs that have a subscriber record
}

// A change is the pending operation on a storage key.
type change uint8

const (
	keep change = iota
	set
	remove
)

// pending holds a tab's unflushed writes. DATABUS-BATCH-001
type pending struct {
	worker  [maxTabs]change
	rec     record // new value of the tab's own worker record
	route   [maxTopics]change
	routes  [maxTopics]route
	base    [maxTopics]route // the stored route when the change was queued; only with Rules.DropStaleRetries
	confirm uint8            // bit set of topics whose pending route write is a confirmation
	setSub  [maxTopics]uint8 // for each topic, the bit set of tabs whose subscriber record is to be written
	delSub  [maxTopics]uint8
}

func (p *pending) empty() bool { return *p == pending{} }

// A tab is the in-memory state of one worker and its page.
type tab struct {
	phase       phase
	frozen      bool // the tab's timers and deliveries are suspended
	leaving     bool // the tab is between the two steps of a pagehide (Config.Split)
	hidden      bool // the page is not visible
	refusing    bool // the storage rejects the tab's writes
	retrying    bool // a flush failed; the pending writes wait for OpRetry
	incarnation uint8
	sub         uint8 // bit set of topics that the application subscribes to (DATABUS-SUBSCRIBE-006)
	asg         uint8 // bit set of topics that the tab owns
	srv         uint8 // bit set of topics that the tab's transport is subscribed to at the server
	again       uint8 // bit set of topics whose route the tab will reread (Rules.LookAgain)
	known       uint8 // bit set of topics whose name the tab has cached (DATABUS-CACHE-004)
	load        uint8
	age         uint8 // seconds since the tab's last heartbeat
	next        uint8 // seconds until the tab's next heartbeat
	pend        pending
}

// A publication tracks the single message that the server may publish in a run of the model.
type publication struct {
	out      bool
	sent     uint8 // bit set of workers to whose transport the server sent the message
	inbox    uint8 // bit set of workers whose transport has not passed the message to the bus yet
	accepted uint8 // bit set of workers that accepted the message
	wanted   uint8 // bit set of workers that were subscribers when the message was published
	calls    [maxTabs][maxTabs]uint8
}

// A State is the complete state of a [Cluster].
type State struct {
	store   storage
	views   [maxTabs]view // each tab's lagging view of the storage; used only with Config.Lag
	tabs    [maxTabs]tab
	wire    [maxTabs][maxTabs]queue // frames in flight, indexed by sender and then receiver
	pub     publication
	idle    [maxTopics]uint8 // seconds that each topic has been in an incorrect state
	revived uint8            // topics whose deleted route was recreated by a late confirmation
	left    Budgets
}

func bit(i uint8) uint8 { return 1 << i }

func count(mask uint8) uint8 { return uint8(bits.OnesCount8(mask)) }

func (t *tab) awake() bool { return t.phase == running && !t.frozen && !t.leaving }

// ready reports whether the tab can handle a frame or timer, which requires the previous task's flush to have been attempted. Application
// calls need not wait, since several may share a task.
func (t *tab) ready() bool { return t.awake() && (t.retrying || t.pend.empty()) }

// record returns the worker's in-memory record. DATABUS-OWNER-006
func (t *tab) record() record {
	return record{there: true, hidden: t.hidden, life: t.incarnation, load: t.load, age: t.age}
}

// AppendKey appends the canonical key of s: everything that Step, Actions or an invariant can tell apart.
func (m *Cluster) AppendKey(dst []byte, s State) []byte {
	for _, w := range s.store.workers[:m.cfg.Tabs] {
		dst = appendRecord(dst, w)
	}
	for x, r := range s.store.routes[:m.cfg.Topics] {
		dst = append(appendRoute(dst, r), s.store.subs[x], s.idle[x])
	}
	for i := range m.cfg.Tabs {
		dst = m.appendTab(dst, &s.tabs[i])
		for j := range m.cfg.Tabs {
			dst = s.wire[i][j].append(dst)
		}
		for j := range m.cfg.Tabs {
			dst = append(dst, s.pub.calls[i][j])
		}
	}
	if m.cfg.Lag > 0 {
		for t := range m.cfg.Tabs {
			dst = m.appendView(dst, &s.views[t])
		}
	}
	l := &s.left
	return append(
		dst, flags(s.pub.out)|s.pub.sent<<4, s.pub.inbox|s.pub.accepted<<4, s.pub.wanted|s.revived<<4,
		l.User|l.Hide<<4, l.Show|l.Crash<<4, l.Open|l.Freeze<<4, l.Loss|l.Fail<<4, l.Visibility|l.Publish<<4,
	)
}

func (m *Cluster) appendTab(dst []byte, t *tab) []byte {
	dst = append(
		dst, byte(t.phase)|flags(t.frozen, t.hidden, t.refusing, t.retrying, t.leaving)<<2,
		t.sub|t.asg<<4, t.srv|t.known<<4, t.again, t.incarnation|t.load<<4, t.age|t.next<<4,
	)
	p := &t.pend
	if p.empty() {
		return append(dst, 0)
	}
	dst = append(dst, 1, byte(p.worker[0]|p.worker[1]<<2|p.worker[2]<<4), byte(p.route[0]|p.route[1]<<2)|p.confirm<<4)
	dst = appendRecord(dst, p.rec)
	for x := range m.cfg.Topics {
		dst = append(appendRoute(appendRoute(dst, p.routes[x]), p.base[x]), p.setSub[x]|p.delSub[x]<<4)
	}
	return dst
}

func appendRecord(dst []byte, r record) []byte {
	return append(dst, flags(r.there, r.hidden)|r.life<<4, r.load|r.age<<4)
}

func appendRoute(dst []byte, r route) []byte {
	return append(dst, flags(r.there, r.confirmed, r.released), r.owner|r.from<<4, r.fromLife|r.age<<4, r.gen)
}

func flags(values ...bool) byte {
	var b byte
	for i, v := range values {
		if v {
			b |= 1 << i
		}
	}
	return b
}
