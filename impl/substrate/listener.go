package substrate

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"

	"github.com/assay/assay/impl/substrate/link"
	"github.com/assay/assay/impl/substrate/observe"
)

// A Listener is an [http.Handler] that accepts connections from any number of peers. Peers are isolated: none can see another's state
// (SUBSTRATE-RECONNECT-006, SUBSTRATE-STORE-005). It is safe for concurrent use.
type Listener struct {
	cfg     Config
	storage *storage
	link    *link.Listener

	mu     sync.Mutex
	peers  map[string]*peerEntry
	closed bool
}

// A peerEntry is the listener's entry for one peer id. It exists from the start of the peer's creation until the end of its release.
type peerEntry struct {
	made chan struct{} // closed once peer or err is set
	peer *Peer
	err  error
}

// storeUnavailable is the close reason for a connection whose peer's store cannot be obtained (SUBSTRATE-STORE-004).
const storeUnavailable = "store_unavailable"

// errTooMany is the error for a new peer when the listener already has MaxPeers.
var errTooMany = errors.New("peer limit reached (Config.MaxPeers)")

// NewListener returns a listener. It opens no socket: serve it as an HTTP handler, at any path. The error is a [*ConfigError] or a
// storage error.
func NewListener(c Config) (*Listener, error) {
	if err := c.validateListener(); err != nil {
		return nil, err
	}
	if c.MaxPeers == 0 {
		c.MaxPeers = defaultMaxPeers
	}
	l := &Listener{cfg: c, peers: map[string]*peerEntry{}}
	var err error
	if l.storage, err = openStorage(&l.cfg); err != nil {
		return nil, err
	}
	epoch, err := l.storage.epoch()
	if err == nil {
		l.link, err = link.NewListener(link.ListenerConfig{
			Handshake: l.cfg.handshake(epoch), Ready: l.ready, Origins: c.Origins,
			Failed: func(remote string, err error) {
				l.cfg.Observe.Log(observe.Info, "a connection from "+remote+" failed the handshake", observe.Fields{Err: err})
			},
		})
	}
	if err != nil {
		return nil, errors.Join(err, l.storage.close())
	}
	return l, nil
}

func (c *Config) validateListener() error {
	if err := c.Validate(); err != nil {
		return err
	}
	c.warnOfSink()
	switch {
	case c.Remote != "":
		return &ConfigError{Field: "Remote", Problem: "is not supported by NewListener", Remedy: "use Auth to restrict which peers may connect"}
	case c.Journal != nil:
		return &ConfigError{Field: "Journal", Problem: "is not supported by NewListener", Remedy: "use DBPath"}
	case c.Feeds:
		return &ConfigError{Field: "Feeds", Problem: "is not supported by NewListener", Remedy: "to follow feeds, use Dial"}
	}
	return nil
}

// ServeHTTP serves one connection and returns when it has ended.
func (l *Listener) ServeHTTP(w http.ResponseWriter, r *http.Request) { l.link.ServeHTTP(w, r) }

// ready attaches an authenticated connection to its peer.
func (l *Listener) ready(ctx context.Context, conn *link.Conn) {
	for {
		p, err := l.Load(conn.Peer())
		if errors.Is(err, ErrClosed) {
			conn.Close(closeGoingAway, "")
			return
		}
		if err != nil {
			l.cfg.Observe.Log(observe.Error, "a peer is refused", observe.Fields{Peer: conn.Peer(), Code: storeUnavailable, Err: err})
			conn.Close(closeAbnormal, storeUnavailable)
			return
		}
		if !p.isClosing() || l.isClosed() {
			p.attach(ctx, conn)
			return
		}
		// The peer is being released. Wait for that to finish, and load it again.
		select {
		case <-p.done:
			l.leave(p)
		case <-ctx.Done():
			return
		}
	}
}

func (l *Listener) isClosed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.closed
}

// Load returns the peer with the given id, connected or not, and resumes from its stored state. [Listener.Peer] returns only peers that
// have connected or were loaded.
func (l *Listener) Load(id string) (*Peer, error) {
	l.mu.Lock()
	s := l.peers[id]
	if s != nil || l.closed || len(l.peers) >= l.cfg.MaxPeers {
		closed := l.closed
		l.mu.Unlock()
		switch {
		case closed:
			return nil, ErrClosed
		case s == nil:
			return nil, errTooMany
		}
		<-s.made
		return s.peer, s.err
	}
	s = &peerEntry{made: make(chan struct{})}
	l.peers[id] = s
	l.mu.Unlock()

	s.peer, s.err = l.make(id)
	if s.err != nil {
		// SUBSTRATE-STORE-004: do not cache the failure; the peer's next attempt may succeed.
		l.mu.Lock()
		delete(l.peers, id)
		l.mu.Unlock()
	}
	close(s.made)
	return s.peer, s.err
}

func (l *Listener) make(id string) (*Peer, error) {
	if probe := (&Config{ID: id, Auth: l.cfg.Auth}); probe.validateHandshake() != nil || id == l.cfg.ID {
		return nil, &ConfigError{Field: "peer", Problem: "is invalid or is the listener's own id: " + id}
	}
	st, leave, err := l.storage.of(id)
	if err != nil {
		return nil, err
	}
	return newPeer(&l.cfg, id, st, leave, false)
}

// Peer returns the peer with the given id if it has connected or was loaded, and otherwise nil.
func (l *Listener) Peer(id string) *Peer {
	l.mu.Lock()
	s := l.peers[id]
	l.mu.Unlock()
	if s == nil {
		return nil
	}
	<-s.made
	return s.peer
}

// Peers returns the peers that have connected or were loaded, sorted by id.
func (l *Listener) Peers() []*Peer {
	l.mu.Lock()
	seats := make([]*peerEntry, 0, len(l.peers))
	for _, s := range l.peers {
		seats = append(seats, s)
	}
	l.mu.Unlock()
	peers := make([]*Peer, 0, len(seats))
	for _, s := range seats {
		<-s.made
		if s.peer != nil {
			peers = append(peers, s.peer)
		}
	}
	slices.SortFunc(peers, func(a, b *Peer) int { return cmp.Compare(a.remote, b.remote) })
	return peers
}

// Release closes a peer and removes it from memory. Its rows stay in the store, and it resumes from them when it reconnects
// (SUBSTRATE-STORE-006). Releasing an unknown peer is not an error. ctx is used as in [Peer.Close].
func (l *Listener) Release(ctx context.Context, id string) error {
	p := l.Peer(id)
	if p == nil {
		return nil
	}
	err := p.Close(ctx)
	select {
	case <-p.done:
		l.leave(p)
	default:
		// The peer is still shutting down. Keep its entry, so that no new Peer uses its store until it has finished.
	}
	return err
}

// leave removes the entry of a peer that has shut down.
func (l *Listener) leave(p *Peer) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.peers[p.remote]
	if s == nil {
		return
	}
	select {
	case <-s.made:
		if s.peer == p {
			delete(l.peers, p.remote)
		}
	default:
		// Another goroutine has already removed p; this entry belongs to a new Peer that is being created.
	}
}

// Close ends all connections, closes all peers, and then closes any storage that this package opened. ctx is used as in [Peer.Close];
// if it ends first, a storage that is still in use stays open.
func (l *Listener) Close(ctx context.Context) error {
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	peers := l.Peers()
	errs := make([]error, len(peers)+1)
	var all sync.WaitGroup
	for i, p := range peers {
		all.Go(func() { errs[i] = p.Close(ctx) })
	}
	all.Wait()
	errs[len(peers)] = l.link.Close(ctx)
	for _, p := range peers {
		select {
		case <-p.done:
		default:
			return errors.Join(errs...)
		}
	}
	return errors.Join(append(errs, l.storage.close())...)
}
