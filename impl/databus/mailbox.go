package databus

import "sync"

// A mailbox runs functions one at a time, in FIFO order, on its own goroutine. The goroutine exits when the queue is empty.
type mailbox struct {
	mu      sync.Mutex
	queue   queue
	running bool
	closed  bool
}

// put queues f, or drops it if the mailbox is closed.
func (m *mailbox) put(f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return
	}
	m.queue.push(f)
	if !m.running {
		m.running = true
		go m.run()
	}
}

func (m *mailbox) run() {
	for {
		m.mu.Lock()
		if m.queue.len() == 0 {
			m.running = false
			m.mu.Unlock()
			return
		}
		f := m.queue.pop()
		m.mu.Unlock()
		f()
	}
}

// close closes the mailbox and drops the queued functions.
func (m *mailbox) close() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.closed, m.queue = true, queue{}
}
