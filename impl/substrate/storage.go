package substrate

import (
	"crypto/rand"
	"errors"
	"path/filepath"
	"sync"

	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

// A storage provides each peer's store. It uses the first storage option that is set in the Config, and ignores the others
// (SUBSTRATE-STORE-003).
type storage struct {
	cfg    *Config
	shared store.Store // the store of all peers; nil if each has its own
	owned  bool        // this package opened shared, and must close it

	mu    sync.Mutex
	files map[string]*file // files opened for Config.DBPathFor, by path
}

// A file is a reference-counted SQLite store that this package opened.
type file struct {
	store *sqlite.Store
	users int
}

func openStorage(c *Config) (*storage, error) {
	s := &storage{cfg: c, files: map[string]*file{}}
	switch {
	case c.Relay != nil || c.StorageFor != nil:
	case c.Journal != nil:
		s.shared = c.Journal
	case c.Storage != nil:
		s.shared = c.Storage
	case c.DBPathFor != nil:
	case c.DBPath != "":
		opened, err := sqlite.Open(c.DBPath, sqlite.Options{})
		if err != nil {
			return nil, err
		}
		s.shared, s.owned = opened, true
	default:
		s.shared, s.owned = store.NewMemory(), true
	}
	return s, nil
}

// epoch returns the epoch for a hello that is sent before the remote peer is known. A shared store keeps one under the empty peer id.
// With a store per peer, the epoch is random for each process, because an unauthenticated id must not cause a store to be opened. That is
// safe: a new epoch only makes the other side reset its expected seqs (SUBSTRATE-SEQ-011, SUBSTRATE-AUTH-008).
func (s *storage) epoch() (epoch [8]byte, err error) {
	if s.shared == nil {
		_, err = rand.Read(epoch[:])
		return epoch, err
	}
	state, err := s.shared.Load("")
	if err != nil {
		return epoch, err
	}
	return state.Epoch, nil
}

// errNoStore is the error when StorageFor returns nil or DBPathFor returns an empty path.
var errNoStore = errors.New("store_unavailable: StorageFor or DBPathFor returned nothing for this peer")

// of returns a peer's store and a function that releases it. If the chosen option has no store for the peer, that is an error: there is
// no fallback to another option (SUBSTRATE-STORE-004).
func (s *storage) of(peer string) (store.Store, func() error, error) {
	keep := func() error { return nil }
	switch {
	case s.cfg.Relay != nil:
		return nil, keep, nil
	case s.shared != nil:
		return s.shared, keep, nil
	case s.cfg.StorageFor != nil:
		st, err := s.cfg.StorageFor(peer)
		if err == nil && st == nil {
			err = errNoStore
		}
		return st, keep, err
	}
	path, err := s.cfg.DBPathFor(peer)
	if err == nil && path == "" {
		err = errNoStore
	}
	if err != nil {
		return nil, keep, err
	}
	return s.open(path)
}

// open opens a SQLite file, or reuses it if it is already open for another peer, because a file can have only one owner (SUBSTRATE-STORE-005).
func (s *storage) open(path string) (store.Store, func() error, error) {
	key, err := filepath.Abs(path)
	if err != nil {
		return nil, nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	f := s.files[key]
	if f == nil {
		opened, err := sqlite.Open(path, sqlite.Options{})
		if err != nil {
			return nil, nil, err
		}
		f = &file{store: opened}
		s.files[key] = f
	}
	f.users++
	return f.store, func() error { return s.leave(key, f) }, nil
}

func (s *storage) leave(key string, f *file) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	f.users--
	if f.users > 0 {
		return nil
	}
	delete(s.files, key)
	return f.store.Close()
}

// close closes the shared store if this package opened it (SUBSTRATE-STORE-002).
func (s *storage) close() error {
	if s.owned {
		return s.shared.Close()
	}
	return nil
}
