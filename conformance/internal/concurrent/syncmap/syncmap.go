// Package syncmap replaces sync.Map in types that many packages import. The compiler instantiates the generic code of sync.Map again in
// every package that can reach one, even through unexported fields.
package syncmap

import "sync"

// Map is safe for concurrent use, and its zero value is empty.
type Map struct {
	mu     sync.Mutex
	values map[any]any
}

// Load returns the value of a key, if there is one.
func (m *Map) Load(key any) (value any, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, ok = m.values[key]
	return value, ok
}

// LoadOrStore returns the value of a key, which is the given one if there was none.
func (m *Map) LoadOrStore(key, value any) (actual any, loaded bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if actual, loaded = m.values[key]; loaded {
		return actual, true
	}
	if m.values == nil {
		m.values = map[any]any{}
	}
	m.values[key] = value
	return value, false
}

// Delete removes a key.
func (m *Map) Delete(key any) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.values, key)
}

// Len returns the number of keys.
func (m *Map) Len() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return len(m.values)
}
