package bridge

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/journal"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/store/sqlite"
)

var errDiskFull = errors.New("the disk is full")

// A refDisk is a node's store, with a simulation of crashes. Several nodes may share one.
type refDisk struct {
	store.Store
	Path string // empty if the store is not a file
	lost bool   // a restart loses all data
	open func(path string) (store.Store, error)
	Log  *refLog // tracks the file's synced length if the store is a journal
}

// close closes the store, if it is open.
func (d *refDisk) close() error {
	if d.Store == nil {
		return nil
	}
	s := d.Store
	d.Store = nil
	return s.Close()
}

// simulateKill simulates a process kill. A volatile store is emptied and a host store is kept. A file is copied as it is now, plus torn bytes of an
// incomplete record, and the node continues on the copy, because closing the original would flush pending writes.
func (d *refDisk) simulateKill(to string, torn int) error {
	switch {
	case d.lost:
		d.Store = store.NewMemory()
		return nil
	case d.Path == "":
		return nil
	}
	for _, part := range []string{"", "-wal"} {
		octets, err := os.ReadFile(d.Path + part)
		if errors.Is(err, os.ErrNotExist) && part != "" {
			continue
		}
		if d.Log != nil {
			octets = d.Log.left(octets, torn)
		}
		if err == nil {
			err = os.WriteFile(to+part, octets, 0o600)
		}
		if err != nil {
			return err
		}
	}
	if err := d.close(); err != nil {
		return err
	}
	s, err := d.open(to)
	if err != nil {
		return err
	}
	d.Store, d.Path = s, to
	return nil
}

// file returns the path of a new file.
func (b *nodeBridge) file() (string, error) {
	if b.dir == "" {
		dir, err := os.MkdirTemp("", "assay-nodes-")
		if err != nil {
			return "", err
		}
		b.dir = dir
	}
	b.files++
	return filepath.Join(b.dir, "store"+strconv.Itoa(b.files)), nil
}

// diskOf opens the store that the request asks for.
func (b *nodeBridge) diskOf(q driver.NewNodeRequest) (*refDisk, error) {
	d := &refDisk{}
	if q.With != "" {
		other, err := b.node(q.With)
		if err != nil {
			return nil, err
		}
		if q.Form != driver.FormJournal {
			return other.Disk, nil
		}
		d.Path = other.Disk.Path
	}
	if q.File != "" {
		return b.fileOf(q.File)
	}
	switch {
	case q.Form == driver.FormRelay:
		return d, nil
	case q.Form == driver.FormJournal:
		d.Log = &refLog{}
		d.open = func(path string) (store.Store, error) { return d.Log.open(path, q.Quota) }
	case q.Store == "", q.Store == driver.StoreMemory, q.Store == driver.StoreHost:
		d.Store, d.lost = store.NewMemory(), q.Store != driver.StoreHost
		return d, nil
	case q.Store == driver.StoreFile:
		d.open = func(path string) (store.Store, error) { return sqlite.Open(path, sqlite.Options{}) }
	default:
		return nil, &adapter.UnsupportedError{Reason: "store " + q.Store}
	}
	var err error
	if d.Path == "" {
		d.Path, err = b.file()
	}
	if err == nil {
		d.Store, err = d.open(d.Path)
	}
	return d, err
}

// create makes a node.
func (b *nodeBridge) create(q driver.NewNodeRequest) (any, error) {
	if _, taken := b.nodes[q.Node]; taken || q.Node == "" {
		return nil, fmt.Errorf("node name %q is empty or taken", q.Node)
	}
	gate, err := interceptor(q)
	if err != nil {
		return nil, err
	}
	if err := observers(q.Observe); err != nil {
		return nil, err
	}
	d, err := b.diskOf(q)
	if err != nil {
		return nil, err
	}
	n := &Node{
		b: b, name: q.Node, Request: q, Now: time.UnixMilli(driver.StartOfTime).UTC(), Disk: d, Seen: &refSeen{},
	}
	n.gate = gate(n)
	if err := n.begin(); err != nil {
		return nil, errors.Join(n.creationError(err), d.close())
	}
	b.nodes[q.Node] = n
	return n.startReply(), nil
}

// startReply returns the reply to new and restart.
func (n *Node) startReply() driver.EffectsReply {
	epoch := n.Engine.Epoch()
	return driver.EffectsReply{Epoch: epoch[:], Did: n.drainEffects()}
}

// creationError converts an error from creating a node to an adapter error.
func (n *Node) creationError(err error) error {
	if e, ok := errors.AsType[*engine.ConfigError](err); ok {
		return refusedConfig(e.Field, err)
	}
	return err
}

// begin starts a new engine on the node's store.
func (n *Node) begin() error {
	limits, err := limitsOf(n.Request.Limits)
	if err != nil {
		return err
	}
	cfg := engine.Config{
		Local: n.Request.Local, Remote: n.Request.Remote, Authorize: engine.AllowAll, Observe: n.Seen.bag(n.Request.Observe), Limits: limits,
		Feeds: n.Request.Feeds, Journal: n.Request.Form == driver.FormJournal,
	}
	if n.Request.Gate != nil {
		cfg.Authorize = func(c *engine.OpContext) engine.Denial { return n.gate(c) }
	}
	if n.Request.Form == driver.FormRelay {
		cfg.Relay = &engine.Relay{Remembers: store.Horizon}
		if n.Request.Remembers != nil {
			cfg.Relay.Remembers = time.Duration(*n.Request.Remembers) * time.Millisecond
		}
	} else {
		cfg.Store = &RefStore{Store: n.Disk.Store, n: n}
		if h := n.b.hooks.Store; h != nil {
			cfg.Store = h(n, cfg.Store)
		}
	}
	if h := n.b.hooks.Config; h != nil {
		h(&cfg)
	}
	eng, err := engine.New(n.Now, cfg)
	if err != nil {
		return err
	}
	n.Lives++
	n.Engine, n.Calls, n.Given = eng, map[string]string{}, map[string]engine.Delivery{}
	n.take()
	return nil
}

// restart kills a node's process and, q.MS later, starts a new one on the data that survived.
func (b *nodeBridge) restart(q driver.RestartRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	n.asked("restart")
	for _, other := range b.nodes {
		if other != n && other.Disk == n.Disk {
			return nil, &adapter.UnsupportedError{Reason: "the store of " + n.name + " is in use by " + other.name}
		}
	}
	to := ""
	if n.Disk.Path != "" {
		if to, err = b.file(); err != nil {
			return nil, err
		}
	}
	if q.Torn != 0 && n.Disk.Log == nil {
		return nil, &adapter.UnsupportedError{Reason: "only a journal supports torn writes"}
	}
	if err := n.Disk.simulateKill(to, q.Torn); err != nil {
		if _, corrupt := errors.AsType[*journal.CorruptError](err); corrupt {
			return nil, &adapter.TargetError{Name: "CorruptError", Message: err.Error()}
		}
		return nil, err
	}
	n.did, n.Now = nil, n.Now.Add(time.Duration(q.MS)*time.Millisecond)
	if err := n.begin(); err != nil {
		return nil, err
	}
	return n.startReply(), nil
}

// A RefStore wraps a node's store to record commits and inject failures.
type RefStore struct {
	store.Store
	n *Node
}

// refusal selects which of a node's commits fail, and counts them.
type refusal struct {
	after, Times int
	reads, late  bool
	commits      int
	Refused      int
}

// refuses counts a commit and reports whether it is refused.
func (r *refusal) refuses() bool {
	r.commits++
	switch {
	case r.Times == 0:
		return false
	case r.after > 0:
		r.after--
		return false
	case r.Times > 0:
		r.Times--
	}
	r.Refused++
	return true
}

// Apply implements [store.Store].
func (s *RefStore) Apply(peer string, b *store.Batch) error {
	if r := &s.n.Seen.Refusal; r.refuses() {
		s.n.Note(&driver.Effect{Kind: driver.DidRefused})
		if !r.late || !b.Durable {
			return errDiskFull
		}
		s.n.Disk.Log.failing = true
	}
	if err := s.Store.Apply(peer, b); err != nil {
		return err
	}
	s.n.Note(&driver.Effect{Kind: driver.DidCommit, Durable: b.Durable})
	return nil
}

// Committed implements [store.Store].
func (s *RefStore) Committed(peer string, k store.Key) (store.Entry, bool, error) {
	if r := &s.n.Seen.Refusal; r.reads && r.refuses() {
		s.n.Note(&driver.Effect{Kind: driver.DidRefused})
		return store.Entry{}, false, errDiskFull
	}
	return s.Store.Committed(peer, k)
}

// refuse makes the node's store fail the selected commits.
func (b *nodeBridge) refuse(q driver.RefuseRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	r := &n.Seen.Refusal
	if q.After < 0 || q.Times < -1 {
		return nil, fmt.Errorf("after %d and times %d", q.After, q.Times)
	}
	if q.Late && n.Disk.Log == nil {
		return nil, &adapter.UnsupportedError{Reason: "only a journal supports late refusals"}
	}
	reply := driver.RefuseReply{Commits: r.commits, Refused: r.Refused}
	r.after, r.Times, r.reads, r.late = q.After, q.Times, q.Reads, q.Late
	return reply, nil
}
