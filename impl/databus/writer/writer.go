package writer

import "slices"

// The first and the longest delay before a failed write is retried, in milliseconds (DATABUS-BATCH-003).
const (
	FirstDelay = 50
	LastDelay  = 1600
)

// A Storage is a string key-value store whose operations may fail.
type Storage interface {
	// Get returns the value of a key, and whether there is one.
	Get(key string) (string, bool, error)
	Set(key, value string) error
	Remove(key string) error
	// Keys returns all keys, in an unspecified order. The caller may modify the slice.
	Keys() ([]string, error)
}

// A Guard selects which pending writes are dropped at flush time if another tab has changed their key since they were queued.
type Guard uint8

// The choices of which pending writes to guard.
const (
	Unguarded Guard = iota // no write is guarded: each is applied, however late (DATABUS-RACE-015)
	Retries                // guards writes that have failed before, or were queued behind one that did
	Every                  // guards all writes
)

// A Config holds a writer's dependencies and settings.
type Config struct {
	// Storage receives the flushed writes. It is required.
	Storage Storage
	// Defer runs a function once, after the current task. It is required.
	Defer func(func())
	// After runs f once after ms milliseconds, unless stop is called first. It is required.
	After func(ms int64, f func()) (stop func())
	// DropAfter is the number of attempts after which a failing write is dropped. 0 means retry forever (DATABUS-BATCH-004).
	DropAfter int
	// Guard selects the pending writes that are dropped if another tab has changed their key meanwhile.
	Guard Guard
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *Config) Validate() error {
	switch {
	case c.Storage == nil:
		return &ConfigError{"Storage", "is missing"}
	case c.Defer == nil:
		return &ConfigError{"Defer", "is missing"}
	case c.After == nil:
		return &ConfigError{"After", "is missing"}
	case c.DropAfter < 0:
		return &ConfigError{"DropAfter", "is negative"}
	case c.Guard > Every:
		return &ConfigError{"Guard", "is unknown"}
	}
	return nil
}

// A ConfigError reports a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "databus writer: " + e.Field + " " + e.Problem }

// An entry is one pending write. A removal has no value.
type entry struct {
	key   string
	value state
	base  state // the stored value when the write was queued; set only with a Guard
	tries int
	late  bool // the write was pending during a failed flush
	// stored is the value of Writer.looks when Keys last found this key in the storage.
	stored int
}

// A state is a key's value, or the key's absence if set is false.
type state struct {
	text string
	set  bool
}

// A Writer is one tab's write-behind buffer over the storage. Use [New] to create one.
type Writer struct {
	cfg      Config
	queue    []*entry // pending writes, in the order in which their keys were first queued
	room     []*entry // the queue at the start of the last Flush, kept to reuse its backing array
	free     []*entry // entries kept for reuse
	pending  map[string]*entry
	deferred bool
	flushNow func() // the callback passed to Defer, allocated once
	looks    int    // counts the scans made by Keys
	delay    int64
	stop     func() // stops the retry timer; nil if none is running
}

// New returns a writer with nothing pending, or a [*ConfigError].
func New(cfg Config) (*Writer, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	w := &Writer{cfg: cfg, pending: map[string]*entry{}, delay: FirstDelay}
	w.flushNow = func() {
		w.deferred = false
		w.Flush()
	}
	return w, nil
}

// Set queues a write for the end of this task. A later Set or Remove of the key in the same task replaces it (DATABUS-BATCH-001).
func (w *Writer) Set(key, value string) { w.put(key, state{value, true}) }

// Remove queues the removal of a key for the end of this task.
func (w *Writer) Remove(key string) { w.put(key, state{}) }

func (w *Writer) put(key string, value state) {
	e := w.pending[key]
	if e == nil {
		e = w.entry(key)
		w.pending[key] = e
		w.queue = append(w.queue, e)
	}
	e.value, e.tries, e.late = value, 0, false
	if w.cfg.Guard != Unguarded {
		e.base, _ = w.stored(key)
	}
	if !w.deferred {
		w.deferred = true
		w.cfg.Defer(w.flushNow)
	}
}

// maxFree is the capacity of the free list of entries.
const maxFree = 64

func (w *Writer) entry(key string) *entry {
	if len(w.free) == 0 {
		return &entry{key: key}
	}
	e := w.free[len(w.free)-1]
	w.free = w.free[:len(w.free)-1]
	*e = entry{key: key}
	return e
}

// stored returns a key's value in the storage, and whether the read succeeded.
func (w *Writer) stored(key string) (state, bool) {
	text, set, err := w.cfg.Storage.Get(key)
	if err != nil {
		return state{}, false
	}
	return state{text, set}, true
}

// Get returns a key's value, taking pending writes into account (DATABUS-BATCH-002). A read error counts as a missing key.
func (w *Writer) Get(key string) (string, bool) {
	if e := w.pending[key]; e != nil {
		return e.value.text, e.value.set
	}
	s, _ := w.stored(key)
	return s.text, s.set
}

// Keys returns the keys as this tab sees them: those of the storage in its order, then those that are pending (DATABUS-BATCH-002).
func (w *Writer) Keys() []string {
	keys, err := w.cfg.Storage.Keys()
	if err != nil {
		keys = nil
	}
	if len(w.queue) == 0 {
		return keys
	}
	w.looks++
	keys = slices.DeleteFunc(keys, func(key string) bool {
		e := w.pending[key]
		if e != nil {
			e.stored = w.looks
		}
		return e != nil && !e.value.set
	})
	for _, e := range w.queue {
		if e.stored != w.looks && e.value.set {
			keys = append(keys, e.key)
		}
	}
	return keys
}

// Len returns how many keys this tab sees.
func (w *Writer) Len() int { return len(w.Keys()) }

// Pending returns the keys with a pending write or removal, in the order in which they will be flushed.
func (w *Writer) Pending() []string {
	keys := make([]string, 0, len(w.queue))
	for _, e := range w.queue {
		keys = append(keys, e.key)
	}
	return keys
}

// Flush applies the pending writes now (DATABUS-BATCH-006). It stops at the first failure and schedules a retry of that write and all
// later ones (DATABUS-BATCH-004). It reports whether the queue is empty.
func (w *Writer) Flush() bool {
	w.room = w.queue
	for len(w.queue) > 0 {
		e := w.queue[0]
		if !w.overtaken(e) && w.apply(e) != nil {
			e.tries++
			if w.cfg.DropAfter == 0 || e.tries < w.cfg.DropAfter {
				w.postpone()
				return false
			}
		}
		w.queue = w.queue[1:]
		delete(w.pending, e.key)
		if len(w.free) < maxFree {
			w.free = append(w.free, e)
		}
	}
	w.resetRetries()
	return true
}

// overtaken reports whether a pending write must be dropped, because Config.Guard covers it and its key has changed since it was queued.
func (w *Writer) overtaken(e *entry) bool {
	if w.cfg.Guard == Unguarded || w.cfg.Guard == Retries && !e.late {
		return false
	}
	now, ok := w.stored(e.key)
	return ok && now != e.base
}

func (w *Writer) apply(e *entry) error {
	if e.value.set {
		return w.cfg.Storage.Set(e.key, e.value.text)
	}
	return w.cfg.Storage.Remove(e.key)
}

// postpone schedules a retry with exponential backoff (DATABUS-BATCH-003). If a retry is already scheduled, its timer is kept.
func (w *Writer) postpone() {
	for _, e := range w.queue {
		e.late = true
	}
	if w.stop != nil {
		return
	}
	w.stop = w.cfg.After(w.delay, func() {
		w.stop = nil
		w.Flush()
	})
	w.delay = min(2*w.delay, LastDelay)
}

// resetRetries cancels the retry timer, resets the backoff and empties the queue.
func (w *Writer) resetRetries() {
	if w.stop != nil {
		w.stop()
		w.stop = nil
	}
	w.delay = FirstDelay
	clear(w.room)
	w.queue = w.room[:0]
}

// Discard drops the pending writes.
func (w *Writer) Discard() {
	clear(w.pending)
	w.resetRetries()
}

// Clear drops the pending writes and removes every key from the storage (DATABUS-BATCH-003). A removal that fails is queued and retried
// like any other write.
func (w *Writer) Clear() {
	w.Discard()
	keys, err := w.cfg.Storage.Keys()
	if err != nil {
		return
	}
	for _, key := range keys {
		if w.cfg.Storage.Remove(key) != nil {
			w.Remove(key)
		}
	}
}
