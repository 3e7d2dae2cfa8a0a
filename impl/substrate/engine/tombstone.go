package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/store"
)

// A tombstone records that an op was bounced, with which code, and on which connection most recently. It applies only to that op: the
// object can still be opened (SUBSTRATE-TOMBSTONE-001, SUBSTRATE-TOMBSTONE-002).
type tombstone struct {
	key  store.Key
	code string
	obj  string // the address in the err that was sent; empty if the err had none
	kind string
	conn string
	at   time.Time
}

// tombstones holds the tombstones by key and by age, oldest first. They are not persisted (SUBSTRATE-TOMBSTONE-004).
type tombstones struct {
	by    map[store.Key]*tombstone // a tombstone is never modified, only replaced
	order []*tombstone
}

// find returns an op's tombstone, or nil if there is none or it is older than store.Horizon.
func (t *tombstones) find(now time.Time, key store.Key) *tombstone {
	x := t.by[key]
	if x == nil || now.Sub(x.at) > store.Horizon {
		return nil
	}
	return x
}

// bury adds a tombstone, evicting the oldest at the limit.
func (e *Engine) bury(x tombstone) {
	e.tickTombstones(x.at)
	t := &e.tombs
	if old := t.by[x.key]; old != nil {
		// The same op was refused again on a later connection. Keep the original tombstone's timestamp.
		fresh := x
		fresh.at = old.at
		t.by[x.key] = &fresh
		e.undo.step(func() { t.by[x.key] = old })
		return
	}
	before := t.order
	t.by[x.key] = &x
	t.order = append(t.order, &x)
	e.undo.step(func() {
		delete(t.by, x.key)
		t.order = before
	})
	for len(t.order) > e.limits.Tombstones {
		e.evictTombstone()
	}
}

// evictTombstone forgets the oldest tombstone.
func (e *Engine) evictTombstone() {
	t := &e.tombs
	x, before := t.by[t.order[0].key], t.order
	delete(t.by, x.key)
	t.order = t.order[1:]
	e.undo.step(func() {
		t.by[x.key] = x
		t.order = before
	})
}

// tickTombstones removes the tombstones older than store.Horizon.
func (e *Engine) tickTombstones(now time.Time) {
	for len(e.tombs.order) > 0 && now.Sub(e.tombs.order[0].at) > store.Horizon {
		e.evictTombstone()
	}
}
