// Package journal stores one side's outbox in an append-only file. An op costs one write and one sync before it is sent, and is resent
// after a restart. Start with [Open].
//
// This package is for programs that use package substrate and keep the outbox in a file instead of a database.
//
// The outbox and the object records are on disk; the dedupe ledger and the inbox are only in memory. That suits a client of an edge,
// which can replay its feed from a stream. A queue that needs a durable inbox is refused (SUBSTRATE-JOURNAL-007).
package journal

import (
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/assay/assay/impl/internal/realpath"
	"github.com/assay/assay/impl/substrate/store"
)

// DefaultQuota is the default limit on the file's size, in bytes.
const DefaultQuota = 1 << 30

// compactAbove is the file size in bytes below which the journal is compacted only to stay within its quota.
const compactAbove = 1 << 20

// Options configures a journal. The zero value selects the defaults.
type Options struct {
	// Quota limits the file's size in bytes; 0 means DefaultQuota. A write that would exceed it even after compaction fails with a
	// [*QuotaError].
	Quota int64
	// Sync flushes a file to disk. Nil means (*os.File).Sync; set it to simulate a disk. Data counts as durable once Sync returns nil
	// (SUBSTRATE-JOURNAL-002).
	Sync func(*os.File) error
}

// A Journal is a [store.Store]. Its methods may be called from several goroutines at once.
type Journal struct {
	*store.Memory // the file's contents, plus the ledger and inbox

	path  string
	quota int64
	lock  *os.File

	mu     sync.Mutex
	file   *os.File
	size   int64 // length of the file's valid part
	synced bool  // there are no unsynced writes
	live   map[string]*live
	broken error // if set, the error that makes further writes impossible
	closed bool

	sync func(*os.File) error
}

// Open opens the journal at path, creating it if necessary. It returns a [*LockedError] if this or another process has the journal open
// (SUBSTRATE-JOURNAL-008), a [*CorruptError] if the file is not a journal or is damaged in the middle, and a [*NewerError] for a later
// format; the file then stays untouched. A tail torn by a crash is truncated, because it was never reported as durable. Damage to only
// the last record looks the same, and is truncated too.
func Open(path string, o Options) (*Journal, error) {
	if o.Quota < 0 {
		return nil, fmt.Errorf("journal %s: quota is %d, must be positive, or 0 for the default of %d", path, o.Quota, DefaultQuota)
	}
	resolved, err := realpath.Resolve(path)
	if err != nil {
		return nil, fmt.Errorf("journal %s: %w", path, err)
	}
	path = resolved
	lock, err := acquire(path + ".lock")
	if err != nil {
		return nil, err
	}
	j := &Journal{Memory: store.NewMemory(), path: path, quota: o.Quota, lock: lock, live: map[string]*live{}, synced: true, sync: o.Sync}
	if j.quota == 0 {
		j.quota = DefaultQuota
	}
	if j.sync == nil {
		j.sync = (*os.File).Sync
	}
	if err := j.restore(); err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	return j, nil
}

// restore loads the file and leaves it open for appending.
func (j *Journal) restore() error {
	// Discard the temporary file of a compaction that a crash interrupted.
	if err := os.Remove(j.path + ".new"); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	f, err := os.OpenFile(j.path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	err = j.replay(f)
	if err == nil {
		err = j.loadIntoMemory()
	}
	if err != nil {
		return errors.Join(err, f.Close())
	}
	j.file = f
	return nil
}

// Load implements [store.Store].
func (j *Journal) Load(peer string) (*store.State, error) {
	s, err := j.Memory.Load(peer)
	if err != nil {
		return nil, err
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if l := j.live[peer]; l != nil {
		s.Epoch = l.epoch
		return s, nil
	}
	// SUBSTRATE-SEQ-011: the epoch must be on disk before it is returned.
	if _, err := rand.Read(s.Epoch[:]); err != nil {
		return nil, err
	}
	if err := j.append(&record{Peer: peer, Epoch: s.Epoch[:]}, true); err != nil {
		return nil, err
	}
	j.live[peer] = newLive(s.Epoch)
	return s, nil
}

// Apply implements [store.Store]. For a durable batch, it returns nil only after the outbox and object changes have been synced
// (SUBSTRATE-JOURNAL-001, SUBSTRATE-JOURNAL-002). A failed batch leaves no trace (SUBSTRATE-JOURNAL-004).
func (j *Journal) Apply(peer string, b *store.Batch) error {
	for _, o := range b.Objects {
		if o.Queued {
			return &QueueError{Obj: o.Obj}
		}
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.live[peer] == nil {
		return fmt.Errorf("journal %s: write for peer %q before its state was loaded", j.path, peer)
	}
	if r := recordOf(peer, b); !r.empty() || b.Durable && !j.synced {
		if err := j.append(r, b.Durable); err != nil {
			return err
		}
		j.live[peer].apply(r)
	}
	return j.Memory.Apply(peer, b)
}

// append writes a record after the file's valid part. The caller holds the lock.
func (j *Journal) append(r *record, durable bool) error {
	switch {
	case j.closed:
		return fmt.Errorf("journal %s: %w", j.path, os.ErrClosed)
	case j.broken != nil:
		return fmt.Errorf("journal %s: writes are disabled because a failed write could not be rolled back: %w", j.path, j.broken)
	}
	buf, err := r.encode()
	if err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	if err := j.makeRoom(int64(len(buf))); err != nil {
		return err
	}
	_, err = j.file.WriteAt(buf, j.size)
	if err == nil && durable {
		err = j.sync(j.file)
	}
	if err != nil {
		j.takeBack()
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	j.size += int64(len(buf))
	j.synced = durable
	return nil
}

// takeBack truncates whatever a failed write left after the valid part. After a failed sync the disk's contents are unknown, so it also
// rewrites the file. If either step fails, the journal accepts no more writes.
func (j *Journal) takeBack() {
	if err := j.file.Truncate(j.size); err != nil {
		j.broken = err
		return
	}
	j.broken = j.rewrite()
}

// makeRoom compacts the file if at least half of it is obsolete, or if need more bytes would exceed the quota.
func (j *Journal) makeRoom(need int64) error {
	if j.size+need <= j.quota && (j.size < compactAbove || j.size/2 < j.liveSize()) {
		return nil
	}
	if alive := j.liveSize() + int64(headerSize) + need; alive > j.quota {
		return &QuotaError{Path: j.path, Limit: j.quota, Needed: alive}
	}
	return j.rewrite()
}

// rewrite compacts the journal: it replaces the file with one that holds only the current state.
func (j *Journal) rewrite() error {
	f, size, err := j.write(j.path + ".new")
	if err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	// Windows cannot rename an open file, or onto one. The new file has the whole state, so an error closing the old one loses nothing.
	if err := f.Close(); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	_ = j.file.Close()
	if err = os.Rename(j.path+".new", j.path); err == nil {
		j.size, j.synced = size, true
		err = syncParent(j.path)
	}
	j.file, j.broken = os.OpenFile(j.path, os.O_RDWR, 0)
	if err := errors.Join(err, j.broken); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	return nil
}

// write writes the current state to a new file and syncs it.
func (j *Journal) write(path string) (f *os.File, size int64, err error) {
	f, err = os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, 0, err
	}
	put := func(buf []byte) {
		if err == nil {
			_, err = f.WriteAt(buf, size)
			size += int64(len(buf))
		}
	}
	put(header())
	for peer, l := range j.live {
		for r := range l.records(peer) {
			var buf []byte
			if err == nil {
				buf, err = r.encode()
			}
			put(buf)
		}
	}
	if err == nil {
		err = j.sync(f)
	}
	if err != nil {
		return nil, 0, errors.Join(err, f.Close())
	}
	return f, size, nil
}

// Size returns the file's size in bytes.
func (j *Journal) Size() int64 {
	j.mu.Lock()
	defer j.mu.Unlock()
	return j.size
}

// Close syncs any pending writes and releases the journal's lock.
func (j *Journal) Close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.closed {
		return nil
	}
	j.closed = true
	var err error
	if !j.synced {
		err = j.sync(j.file)
	}
	if err := errors.Join(err, j.Memory.Close(), j.file.Close(), j.lock.Close()); err != nil {
		return fmt.Errorf("journal %s: %w", j.path, err)
	}
	return nil
}
