package bridge

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

// configOf builds the configuration that a request describes.
func configOf(q driver.ConfigRequest) (c substrate.Config, err error) {
	c.ID, c.Remote, c.Feeds = q.Local, q.Remote, q.Feeds
	switch q.Auth {
	case "", "null":
	case "none":
		c.Auth = handshake.None()
	case "keys":
		c.Auth = handshake.HMAC(ReferenceKeys)
	case "nothing":
		c.Auth = handshake.HMAC(nil)
	default:
		return c, &adapter.UnsupportedError{Reason: "auth " + q.Auth}
	}
	switch q.Authorize {
	case "", "null":
	case "all":
		c.Authorize = engine.AllowAll
	default:
		return c, &adapter.UnsupportedError{Reason: "authorize " + q.Authorize}
	}
	c.Limits, err = limitsOf(q.Limits)
	return c, err
}

// config checks a configuration without opening a socket: it constructs a listener, or validates a dialer's configuration.
func (b *nodeBridge) config(q driver.ConfigRequest) (any, error) {
	c, err := configOf(q)
	if err != nil {
		return nil, err
	}
	switch q.Entry {
	case "listener":
		l, err := substrate.NewListener(c)
		if err == nil {
			err = l.Close(context.Background())
		}
		return nil, refusedSubstrate(err)
	case "dialer":
		return nil, refusedSubstrate(c.Validate())
	}
	return nil, &adapter.UnsupportedError{Reason: "entry " + q.Entry}
}

func refusedSubstrate(err error) error {
	if e, ok := errors.AsType[*substrate.ConfigError](err); ok {
		return refusedConfig(e.Field, err)
	}
	return err
}

// A hostStore is a store that the host passes to a listener. It records whether it was closed.
type hostStore struct {
	store.Store
	closed bool
}

// Close implements [store.Store].
func (s *hostStore) Close() error {
	s.closed = true
	return nil
}

// A storageProbe tracks which of several storage options a listener uses.
type storageProbe struct {
	q      driver.StorageRequest
	b      *nodeBridge
	reply  driver.StorageReply
	shared *hostStore            // the store passed as the storage option
	hosts  map[string]*hostStore // the stores that the storageFor option returned
	files  map[string]string     // the paths that the dbPathFor option returned, by peer
	file   string                // the path passed as the dbPath option
}

// storage creates a listener with the given storage options, loads the peers, and reports where their data was stored.
func (b *nodeBridge) storage(q driver.StorageRequest) (any, error) {
	c := &storageProbe{q: q, b: b, hosts: map[string]*hostStore{}, files: map[string]string{}}
	c.reply = driver.StorageReply{Called: []string{}, Kept: []string{}, Closed: []string{}, Refused: []string{}, Resumed: []string{}}
	cfg := substrate.Config{ID: "node", Auth: handshake.None(), Authorize: engine.AllowAll}
	for _, option := range q.Options {
		if err := c.give(&cfg, option); err != nil {
			return nil, err
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if err := c.listens(ctx, cfg); err != nil {
		return nil, refusedSubstrate(err)
	}
	return c.reply, c.look()
}

// listens creates a listener and loads the peers. If q.Again is set it loads them again, on a new listener if q.Again is "restarted".
func (c *storageProbe) listens(ctx context.Context, cfg substrate.Config) error {
	l, err := substrate.NewListener(cfg)
	if err != nil {
		return err
	}
	err = c.loadPeers(ctx, l, false)
	switch {
	case err != nil || c.q.Again == "":
	case c.q.Again == "released":
		err = c.loadPeers(ctx, l, true)
	case c.q.Again == "restarted":
		if err := l.Close(ctx); err != nil {
			return err
		}
		if l, err = substrate.NewListener(cfg); err != nil {
			return err
		}
		err = c.loadPeers(ctx, l, true)
	default:
		err = &adapter.UnsupportedError{Reason: "again " + c.q.Again}
	}
	return errors.Join(err, l.Close(ctx))
}

// loadPeers loads each peer. The first time it enqueues an open; if again is set it checks that the open is still queued.
func (c *storageProbe) loadPeers(ctx context.Context, l *substrate.Listener, again bool) error {
	for _, peer := range c.q.Peers {
		p, err := l.Load(peer)
		if err != nil {
			if !again {
				c.reply.Refused = append(c.reply.Refused, peer)
			}
			continue
		}
		if again {
			s, err := p.Status(ctx)
			if err != nil {
				return err
			}
			if len(s.Objects) == 1 && s.Objects[0].Outbox == 1 {
				c.reply.Resumed = append(c.reply.Resumed, peer)
			}
		} else if _, err := p.EnqueueOpen(ctx, substrate.Session, "kept", substrate.OpenOptions{}); err != nil {
			return err
		}
		if c.q.Release {
			if err := l.Release(ctx, peer); err != nil {
				return err
			}
		}
	}
	return nil
}

// give sets the named storage option in cfg.
func (c *storageProbe) give(cfg *substrate.Config, option string) (err error) {
	called := func(peer string) (nothing bool, err error) {
		c.reply.Called = append(c.reply.Called, option+" "+peer)
		if slices.Contains(c.q.Fails, peer) {
			return true, errDiskFull
		}
		return slices.Contains(c.q.Nothing, peer), nil
	}
	switch option {
	case "storageFor":
		cfg.StorageFor = func(peer string) (store.Store, error) {
			if nothing, err := called(peer); nothing {
				return nil, err
			}
			if c.hosts[peer] == nil {
				c.hosts[peer] = &hostStore{Store: store.NewMemory()}
			}
			return c.hosts[peer], nil
		}
	case "storage":
		c.shared = &hostStore{Store: store.NewMemory()}
		cfg.Storage = c.shared
	case "dbPathFor":
		cfg.DBPathFor = func(peer string) (path string, err error) {
			if nothing, err := called(peer); nothing {
				return "", err
			}
			if c.files[peer] == "" && c.q.Same && c.file != "" {
				c.files[peer] = c.file
			}
			if c.files[peer] == "" {
				c.files[peer], err = c.b.file()
				if c.q.Same {
					c.file = c.files[peer]
				}
			}
			return c.files[peer], err
		}
	case "dbPath":
		c.file, err = c.b.file()
		cfg.DBPath = c.file
	default:
		return &adapter.UnsupportedError{Reason: "option " + option}
	}
	return err
}

// look fills in the reply: which stores hold data, and which were closed.
func (c *storageProbe) look() error {
	var faults []error
	note := func(option, peer string, s store.Store) {
		state, err := s.Load(peer)
		if err != nil {
			faults = append(faults, fmt.Errorf("%s %s: %w", option, peer, err))
		} else if len(state.Rows) > 0 {
			c.reply.Kept = append(c.reply.Kept, option+" "+peer)
		}
	}
	opened := func(option, path string, peers ...string) {
		if _, err := os.Stat(path); path == "" || err != nil {
			return
		}
		s, err := sqlite.Open(path, sqlite.Options{BusyTimeout: time.Millisecond})
		if err != nil {
			return // the listener still has the file open
		}
		c.reply.Closed = append(c.reply.Closed, option)
		for _, peer := range peers {
			note(option, peer, s)
		}
		faults = append(faults, s.Close())
	}
	for _, peer := range c.q.Peers {
		if s := c.hosts[peer]; s != nil {
			note("storageFor", peer, s)
			if s.closed {
				c.reply.Closed = append(c.reply.Closed, "storageFor")
			}
		}
		if c.shared != nil {
			note("storage", peer, c.shared)
		}
		opened("dbPathFor", c.files[peer], peer)
	}
	if c.shared != nil && c.shared.closed {
		c.reply.Closed = append(c.reply.Closed, "storage")
	}
	if slices.Contains(c.q.Options, "dbPath") {
		opened("dbPath", c.file, c.q.Peers...)
	}
	return errors.Join(faults...)
}
