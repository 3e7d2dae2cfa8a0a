package bridge

import (
	"errors"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// cells is a key-value map that keeps insertion order.
type cells struct {
	keys   []string
	values map[string]string
}

func newCells() *cells { return &cells{values: map[string]string{}} }

func (c *cells) clone() *cells { return &cells{slices.Clone(c.keys), maps.Clone(c.values)} }

func (c *cells) held() map[string]string { return maps.Clone(c.values) }

// apply writes a key, or removes it.
func (c *cells) apply(key string, value *string) {
	_, here := c.values[key]
	switch {
	case value == nil && here:
		delete(c.values, key)
		c.keys = slices.DeleteFunc(c.keys, func(k string) bool { return k == key })
	case value != nil:
		if !here {
			c.keys = append(c.keys, key)
		}
		c.values[key] = *value
	}
}

// A change is one write to the storage.
type change struct {
	by    *Page // the page that wrote; nil for a write by the test case
	key   string
	value *string // nil if the key was removed
}

// A store is the storage of the origin.
type store struct {
	replicated bool
	all        *cells // the state with all writes applied; nil until an origin exists
	log        []change
}

func newStore(replicated bool) store { return store{replicated: replicated, all: newCells()} }

// write sets a key, or removes it if value is nil. The writing tab sees the change at once.
func (s *store) write(by *Page, key string, value *string) {
	s.all.apply(key, value)
	if s.replicated {
		s.log = append(s.log, change{by, key, value})
		if by != nil {
			by.replica.apply(key, value)
		}
	}
}

// sync applies the next count writes of other tabs to this tab's replica; 0 means all. It skips writes that this tab has overwritten since.
func (p *Page) sync(count int) {
	log := p.Bridge.store.log
	for left := count; p.seen < len(log) && (count == 0 || left > 0); p.seen++ {
		c := log[p.seen]
		if c.by == p {
			continue
		}
		left--
		if !slices.ContainsFunc(log[p.seen+1:], func(later change) bool { return later.by == p && later.key == c.key }) {
			p.replica.apply(c.key, c.value)
		}
	}
}

// cells returns the storage as the tab sees it.
func (p *Page) cells() *cells {
	if p.Bridge.store.replicated {
		return p.replica
	}
	return p.Bridge.store.all
}

var (
	errRefused = errors.New("the storage refuses the write")
	errGone    = errors.New("the document is gone")
)

// pageStorage implements Storage for one tab.
type pageStorage struct{ p *Page }

// Get returns the value of a key.
func (s pageStorage) Get(key string) (value string, ok bool, err error) {
	value, ok = s.p.cells().values[key]
	if h := s.p.Bridge.hooks.read; h != nil {
		value, ok = h(s.p, key, value, ok)
	}
	return value, ok, nil
}

// Keys returns all keys, in insertion order.
func (s pageStorage) Keys() ([]string, error) { return slices.Clone(s.p.cells().keys), nil }

// Set writes a key.
func (s pageStorage) Set(key, value string) error { return s.p.write(key, &value) }

// Remove removes a key.
func (s pageStorage) Remove(key string) error { return s.p.write(key, nil) }

func (p *Page) write(key string, value *string) error {
	if p.dead {
		return errGone
	}
	if spend(&p.failWrites) {
		p.note(&driver.Effect{Kind: driver.DidRefused, Key: key})
		return errRefused
	}
	if h := p.Bridge.hooks.Write; h != nil {
		var done bool
		value, done = h(p, key, value)
		if !done {
			return nil
		}
	}
	p.Bridge.store.write(p, key, value)
	if value == nil {
		p.note(&driver.Effect{Kind: driver.DidRemove, Key: key})
	} else {
		p.note(&driver.Effect{Kind: driver.DidWrite, Key: key, Value: *value})
	}
	return nil
}

// spend consumes one injected failure, and reports whether there was one. A count of -1 means unlimited failures.
func spend(failures *int) bool {
	if *failures > 0 {
		*failures--
		return true
	}
	return *failures < 0
}
