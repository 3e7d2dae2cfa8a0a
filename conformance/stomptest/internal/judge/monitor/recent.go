package monitor

// recent is a map that keeps at least its latest entries, up to a total cost of limit, and at most twice as much.
type recent[V any] struct {
	limit, cost int
	young, old  map[uint64]V
	forgot      bool // an entry was dropped, so that the absence of a key proves nothing
}

func (r *recent[V]) get(key uint64) (V, bool) {
	v, ok := r.young[key]
	if !ok {
		v, ok = r.old[key]
	}
	return v, ok
}

func (r *recent[V]) has(key uint64) bool {
	_, ok := r.get(key)
	return ok
}

func (r *recent[V]) put(key uint64, v V, cost int) {
	if r.cost >= r.limit {
		r.forgot = r.forgot || len(r.old) > 0
		clear(r.old)
		r.young, r.old, r.cost = r.old, r.young, 0
	}
	if r.young == nil {
		r.young = map[uint64]V{}
	}
	r.young[key] = v
	r.cost += cost
}
