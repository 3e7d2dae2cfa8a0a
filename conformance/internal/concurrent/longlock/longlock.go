// Package longlock has a mutex that may be held across a wait.
package longlock

import "sync"

// A Mutex is a [sync.Mutex] for which a goroutine waits in a way that testing/synctest can see. With the other, the virtual clock
// would stand still while the holder waits for it. The zero value is unlocked.
type Mutex struct {
	mu       sync.Mutex
	unlocked sync.Cond
	held     bool
}

// Lock waits until the mutex is free, and takes it.
func (m *Mutex) Lock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.unlocked.L == nil {
		m.unlocked.L = &m.mu
	}
	for m.held {
		m.unlocked.Wait()
	}
	m.held = true
}

// Unlock frees the mutex.
func (m *Mutex) Unlock() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.held = false
	m.unlocked.Signal()
}
