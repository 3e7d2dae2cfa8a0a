package databus

// A queue is a FIFO of functions that reuses its backing array.
type queue struct {
	all  []func()
	next int
}

func (q *queue) len() int { return len(q.all) - q.next }

func (q *queue) push(f func()) {
	if q.next > 64 && q.next > len(q.all)/2 {
		// Reclaim the popped prefix, or a queue that never drains would grow without bound.
		kept := copy(q.all, q.all[q.next:])
		clear(q.all[kept:])
		q.all, q.next = q.all[:kept], 0
	}
	q.all = append(q.all, f)
}

// pop removes and returns the oldest function. The queue must not be empty.
func (q *queue) pop() func() {
	f := q.all[q.next]
	q.all[q.next] = nil
	q.next++
	if q.next == len(q.all) {
		q.all, q.next = q.all[:0], 0
	}
	return f
}
