package cluster

import (
	"container/heap"
)

// MaxKnown is the capacity of the cache that maps topic keys back to topics. Owned topics are never evicted (DATABUS-CACHE-001).
const MaxKnown = 500

// remember caches a topic under its key and returns the key. If the cache is full, it evicts the oldest entry that is neither owned nor
// the new one (DATABUS-CACHE-002).
func (c *Cluster) remember(topic string) string {
	key := c.keyOf(topic)
	if !c.known.has(key) {
		c.known.set(key, topic)
		c.markEvictable(key)
	}
	if c.known.len() > MaxKnown {
		c.evict(key)
	}
	return key
}

// evict removes the oldest cached topic that is not owned. It never removes the topic whose key is passed as latest.
func (c *Cluster) evict(latest string) {
	if oldest := c.known.first(); c.cfg.Rules.CapSlips && (oldest == latest || c.assigned.has(oldest)) {
		// With CapSlips only the oldest entry may be evicted, so the cache grows past its limit (DATABUS-CACHE-003).
		return
	}
	var spared *place
	for len(c.idle) > 0 {
		p := heap.Pop(&c.idle).(place)
		switch {
		case !c.known.there(p) || c.assigned.has(p.key):
			// Skip stale and owned entries. releaseTopic pushes an owned topic again when it is released.
		case p.key == latest:
			spared = &p
		default:
			c.known.remove(p.key)
			if spared != nil {
				heap.Push(&c.idle, *spared)
			}
			return
		}
	}
	if spared != nil {
		heap.Push(&c.idle, *spared)
	}
}

// markEvictable makes a cached topic a candidate for eviction, unless it is owned.
func (c *Cluster) markEvictable(key string) {
	i, ok := c.known.held[key]
	if !ok || c.assigned.has(key) {
		return
	}
	heap.Push(&c.idle, place{key, i.seq})
	if len(c.idle) <= 2*c.known.len()+8 {
		return
	}
	// Most heap entries are stale by now, so rebuild the heap.
	c.idle = c.idle[:0]
	for _, p := range c.known.order {
		if c.known.there(p) && !c.assigned.has(p.key) {
			c.idle = append(c.idle, p)
		}
	}
}

// places is a min-heap ordered by insertion sequence.
type places []place

// Len implements [heap.Interface].
func (p places) Len() int { return len(p) }

// Less implements [heap.Interface].
func (p places) Less(i, j int) bool { return p[i].seq < p[j].seq }

// Swap implements [heap.Interface].
func (p places) Swap(i, j int) { p[i], p[j] = p[j], p[i] }

// Push implements [heap.Interface].
func (p *places) Push(x any) { *p = append(*p, x.(place)) }

// Pop implements [heap.Interface].
func (p *places) Pop() any {
	last := len(*p) - 1
	x := (*p)[last]
	*p = (*p)[:last]
	return x
}
