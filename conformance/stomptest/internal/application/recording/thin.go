package recording

import (
	"maps"
	"slices"
)

// Bounds of a recording.
const (
	// window is how many of the latest messages are never dropped, since more may become of them.
	window = 1024
	// repeats is how many messages of one kind are kept. One would not do: a broker may stop after a few.
	repeats = 12
	// repeatsOnNewConnections is that number for messages that each bring connections or subscriptions of their own.
	repeatsOnNewConnections = 3
	mostInGroup             = 100
	mostKept                = 2000 // in the unit of window
	mostIdle                = 500  // connections, and subscriptions, without a message
)

// weight counts a large message as several, so that a bound on messages is one on memory.
func (m *message) weight() int { return 1 + (len(m.send.head)+len(m.first.head)+len(m.body.text))>>11 }

// kind is the same for messages that were sent alike, and of which the same has become.
func (m *message) kind() uint64 {
	kind := combine(m.shape, m.destination.shape, sizeClass(m.body.size), flag(m.body.size == 0), uint64(len(m.body.mark)), m.transaction.kind())
	if c := m.send.conn; c != nil {
		kind = combine(kind, c.kind(), flag(c.refused == &m.send))
	}
	var deliveries uint64
	for _, d := range m.deliveries {
		s := d.subscription
		one := combine(s.shape, flag(m.send.number < s.number), flag(d.again))
		if d.settlement != nil {
			one = combine(one, d.settlement.shape, d.settlement.transaction.kind())
		}
		deliveries += one
	}
	return combine(kind, deliveries)
}

func (tx *transaction) kind() uint64 {
	if tx == nil {
		return 0
	}
	return 1 + flag(tx.end != nil) + flag(tx.commits)
}

// A partition joins items that are numbered from 0 into sets.
type partition struct {
	parent []int
	byKey  map[any]int
}

func newPartition(n int) *partition {
	p := &partition{parent: make([]int, n), byKey: map[any]int{}}
	for i := range n {
		p.parent[i] = i
	}
	return p
}

func (p *partition) root(i int) int {
	for p.parent[i] != i {
		p.parent[i] = p.parent[p.parent[i]]
		i = p.parent[i]
	}
	return i
}

// join puts an item into the set of the others with that key. The root of a set is its first item.
func (p *partition) join(i int, key any) {
	other, known := p.byKey[key]
	if !known {
		p.byKey[key] = i
		return
	}
	a, b := p.root(i), p.root(other)
	p.parent[max(a, b)] = min(a, b)
}

// sets returns the items by set, in the order of their first items.
func sets[T any](p *partition, items []T) (all [][]T) {
	places := make([]int, len(items))
	for i := range items {
		if root := p.root(i); root == i {
			places[i], all = len(all), append(all, items[i:i+1:i+1])
		} else {
			all[places[root]] = append(all[places[root]], items[i])
		}
	}
	return all
}

// groups joins the messages whose fates depend on each other, so that they are kept or dropped together.
func groups(messages []*message) [][]*message {
	// A backlog matters only if the broker has dropped a part of it.
	delivered, undelivered := map[*backlog]bool{}, map[*backlog]bool{}
	for _, m := range messages {
		if m.backlog != nil && len(m.deliveries) > 0 {
			delivered[m.backlog] = true
		} else if m.backlog != nil {
			undelivered[m.backlog] = true
		}
	}
	p := newPartition(len(messages))
	for i, m := range messages {
		if m.transaction != nil {
			p.join(i, m.transaction)
		}
		if m.backlog != nil && delivered[m.backlog] && undelivered[m.backlog] && !m.backlog.incomplete {
			p.join(i, m.backlog)
		}
		if m.request != nil {
			p.join(i, m.request)
		}
		for _, d := range m.deliveries {
			d.join(p, i)
		}
	}
	return sets(p, messages)
}

func (d *delivery) join(p *partition, i int) {
	if d.answered {
		p.join(i, d)
	}
	switch s := d.settlement; {
	case s == nil && d.subscription.mode != "" && !d.subscription.settles:
		p.join(i, d.subscription)
	case s == nil:
	case s.transaction != nil:
		p.join(i, s.transaction)
	case d.subscription.mode == "client":
		p.join(i, s)
	}
}

// cut shortens a large group. It prefers the messages that were delivered, since a queue with a length limit keeps the newest.
func cut(group []*message) []*message {
	if len(group) <= mostInGroup {
		return group
	}
	room := mostInGroup
	for _, m := range group {
		room -= min(1, len(m.deliveries))
	}
	var kept []*message
	for _, m := range group {
		if len(m.deliveries) == 0 {
			room--
		}
		if len(kept) < mostInGroup && (len(m.deliveries) > 0 || room >= 0) {
			kept = append(kept, m)
		}
	}
	return kept
}

// A sample takes the first groups of each kind.
type sample struct {
	counts map[uint64]int
	// clients are the connections and subscriptions that the groups so far need.
	clients map[any]bool
	weight  int
}

// takes reports whether a group adds something, or else why it is left out.
func (s *sample) takes(group []*message) (bool, omission) {
	kind := group[0].kind()
	if len(group) > 1 {
		kinds := map[uint64]bool{}
		for _, m := range group {
			kinds[m.kind()] = true
		}
		kind = combine(slices.Sorted(maps.Keys(kinds))...) + sizeClass(len(group)<<5)
	}
	count := s.counts[kind]
	if count >= repeats {
		return false, repeatedMessage
	}
	clients := clientsOf(group)
	switch {
	case count >= repeatsOnNewConnections*len(group) && slices.ContainsFunc(clients, func(c any) bool { return !s.clients[c] }):
		return false, repeatedMessage
	case s.weight >= mostKept:
		return false, tooManyKinds
	}
	for _, c := range clients {
		s.clients[c] = true
	}
	for _, m := range group {
		s.weight += m.weight()
	}
	s.counts[kind] += len(group)
	return true, 0
}

func clientsOf(group []*message) (clients []any) {
	for _, m := range group {
		if m.send.conn != nil {
			clients = append(clients, m.send.conn)
		}
		for _, d := range m.deliveries {
			clients = append(clients, d.conn, d.subscription)
		}
	}
	return clients
}

// thin drops what repeats earlier traffic, apart from the latest messages.
func (r *Recorder) thin() {
	old := len(r.messages)
	for weight := 0; old > 0 && weight < window; weight += r.messages[old].weight() {
		old--
	}
	r.dropRepeats(old, false)
	r.reindex()
}

// dropRepeats looks at so many of the first messages. last says that no more traffic comes.
func (r *Recorder) dropRepeats(old int, last bool) {
	s := &sample{counts: map[uint64]int{}, clients: map[any]bool{}}
	waiting := map[*backlog]int{}
	for _, whole := range groups(r.messages[:old]) {
		group := cut(whole)
		taken, why := false, repeatedMessage
		switch m := group[0]; {
		case len(whole) == 1 && m.partial:
			why = m.whyPartial()
		case !last && m.backlog != nil && len(m.deliveries) == 0 && m.backlog == m.destination.backlog && len(waiting) < mostIdle/repeats:
			// Nothing tells yet what becomes of this backlog.
			waiting[m.backlog]++
			taken = waiting[m.backlog] <= mostInGroup/2
		default:
			taken, why = s.takes(group)
		}
		for _, m := range whole {
			if !taken || len(group) < len(whole) && !slices.Contains(group, m) {
				r.drop(m, why)
			}
		}
	}
	r.messages = slices.DeleteFunc(r.messages, func(m *message) bool { return m.dropped })
	r.dropIdle(last)
}

func (r *Recorder) drop(m *message, why omission) {
	if m.dropped {
		return
	}
	m.dropped = true
	r.leftOut[why]++
	switch {
	case len(m.deliveries) == 0:
		m.destination.forgot = true
	case m.backlog != nil:
		m.backlog.incomplete = true
	}
	// Whatever still refers to this message must not keep all later ones in memory.
	m.sameBody, m.request = nil, nil
}

// dropIdle drops the connections and subscriptions that have ended, have no message left, and are like earlier ones.
func (r *Recorder) dropIdle(last bool) {
	needed := map[any]bool{}
	var latest [2]any
	for _, m := range r.messages {
		if c := m.send.conn; c != nil && latest[0] != c {
			needed[c], latest[0] = true, c
		}
		for _, d := range m.deliveries {
			if latest[1] != d.subscription {
				needed[d.subscription], latest[1] = true, d.subscription
			}
		}
	}
	counts := map[uint64]int{}
	repeated := func(shape uint64) bool {
		counts[shape]++
		return counts[shape] > repeatsOnNewConnections || len(counts) > mostIdle
	}
	r.subscriptions = slices.DeleteFunc(r.subscriptions, func(s *subscription) bool {
		refused := s.conn.refused == &s.event
		if repeated(combine(s.shape, flag(refused))) && !needed[s] && (last || s.end().happened()) {
			r.leftOut[repeatedSubscription]++
			return true
		}
		needed[s.conn] = true
		return false
	})
	clear(counts)
	r.connections = slices.DeleteFunc(r.connections, func(c *connection) bool {
		return repeated(c.kind()) && !needed[c] && (last || c.ended.happened())
	})
}

// reindex forgets all references to what has been dropped.
func (r *Recorder) reindex() {
	clear(r.byBody)
	r.load = len(r.connections) + len(r.subscriptions)
	used := map[*destination]bool{}
	for _, m := range r.messages {
		r.index(m)
		if r.load += m.weight(); len(r.destinations) > window {
			used[m.destination] = true
		}
	}
	r.kept = max(0, r.load-window)
	for _, s := range r.subscriptions {
		used[s.destination] = true
		s.uncovered = bounded(s.uncovered)
	}
	if len(r.destinations) > window {
		maps.DeleteFunc(r.destinations, func(_ string, d *destination) bool { return !used[d] })
	}
	for _, c := range r.connections {
		// The ACK of a dropped message still covers kept ones, so the latest are remembered.
		full := len(c.unsettled) > 4*window
		c.forgets = c.forgets || full
		maps.DeleteFunc(c.unsettled, func(_ string, d *delivery) bool { return d.settlement != nil || full && d.message.dropped })
	}
	maps.DeleteFunc(r.requests, func(_ string, open []*delivery) bool {
		return len(r.requests) > window && open[len(open)-1].message.dropped
	})
}

// bounded forgets the dropped deliveries of a consumer that acknowledges none for long.
func bounded(uncovered []*delivery) []*delivery {
	if len(uncovered) <= 2*window {
		return uncovered
	}
	return slices.DeleteFunc(slices.Clone(uncovered), func(d *delivery) bool { return d.message.dropped })
}
