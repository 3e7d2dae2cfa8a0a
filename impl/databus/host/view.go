package host

import (
	"database/sql"
	"slices"
	"sync"
)

// Limits of a view's cache. A larger storage is not cached, and every read goes to the file.
const (
	mostViewed       = 20_000 // number of keys
	mostViewedOctets = 8 << 20
)

// A view is one bus's cache of the storage. A task reads the state from when it began, plus the bus's own later writes. The cache is
// reloaded only after another bus has written. It avoids one transaction per key read.
type view struct {
	s *storage

	mu      sync.Mutex
	valid   bool
	version int64 // SQLite's data_version, which changes when another process writes
	writes  int64 // this process's write count, up to which the cache is current
	keys    []string
	held    map[string]string
	large   map[string]struct{} // keys whose values are too large to cache
}

// Renew reloads the cache if another bus has written. If that fails or the storage is too large, reads go to the file.
func (v *view) Renew() {
	v.mu.Lock()
	defer v.mu.Unlock()
	writes := v.s.writes.Load()
	var version int64
	err := v.s.patiently("look", func() error { return v.s.version.QueryRow().Scan(&version) })
	if err == nil && v.valid && version == v.version && writes == v.writes {
		return
	}
	v.valid = err == nil && v.load()
	v.version, v.writes = version, writes
}

// load reads the whole storage into the cache, and reports whether it succeeded within the limits.
func (v *view) load() bool {
	octets := 0
	err := v.s.patiently("load", func() error {
		v.keys, v.held, v.large, octets = nil, map[string]string{}, map[string]struct{}{}, 0
		rows, err := v.s.all.Query(MaxValue, MaxKey, mostViewed+1)
		if err != nil {
			return err
		}
		defer func() { _ = rows.Close() }()
		for rows.Next() && octets <= mostViewedOctets {
			var key string
			var value sql.NullString
			if err := rows.Scan(&key, &value); err != nil {
				return err
			}
			v.keys = append(v.keys, key)
			octets += len(key) + len(value.String)
			if value.Valid {
				v.held[key] = value.String
			} else {
				v.large[key] = struct{}{}
			}
		}
		return rows.Err()
	})
	return err == nil && len(v.keys) <= mostViewed && octets <= mostViewedOctets
}

// Get returns the value of a key, and whether there is one.
func (v *view) Get(key string) (string, bool, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if _, large := v.large[key]; !v.valid || large {
		return v.s.Get(key)
	}
	value, ok := v.held[key]
	return value, ok, nil
}

// Keys returns all keys, in insertion order.
func (v *view) Keys() ([]string, error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.valid {
		return v.s.Keys()
	}
	return slices.Clone(v.keys), nil
}

// Set writes a key.
func (v *view) Set(key, value string) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	writes, err := v.s.write("set", key, value)
	if err != nil {
		return err
	}
	v.wrote(writes)
	if !v.valid {
		return nil
	}
	_, held := v.held[key]
	if _, large := v.large[key]; !held && !large {
		v.keys = append(v.keys, key)
	}
	delete(v.large, key)
	v.held[key] = value
	return nil
}

// Remove removes a key.
func (v *view) Remove(key string) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	writes, err := v.s.write("remove", key, "")
	if err != nil {
		return err
	}
	v.wrote(writes)
	delete(v.held, key)
	delete(v.large, key)
	v.keys = slices.DeleteFunc(v.keys, func(k string) bool { return k == key })
	return nil
}

// wrote counts a write made through this view, so that this write alone does not force a reload.
func (v *view) wrote(writes int64) {
	if writes == v.writes+1 {
		v.writes = writes
	}
}
