package substrate

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/store"
)

// A Peer is the local view of a remote peer: the shared objects and the ops queued for it. It outlives connections: calls made while
// disconnected wait for the next one (SUBSTRATE-RECONNECT-002, SUBSTRATE-RECONNECT-005). It is safe for concurrent use.
type Peer struct {
	cfg    *Config
	remote string
	store  store.Store // nil if this side is an edge, which stores nothing
	owns   func() error
	dials  bool // this side dials

	in      chan func(time.Time) // functions for the loop to run
	closing chan struct{}        // closed when Close has begun
	stop    chan struct{}        // closed when the loop is to end
	stopped chan struct{}        // closed when the loop has ended
	done    chan struct{}        // closed when shutdown is complete
	err     error                // result of the shutdown; set before done is closed

	handlerCtx context.Context // passed to handlers; cancelled when Close begins
	endLife    context.CancelFunc
	abortCtx   context.Context // cancelled to drop the connections when Close's context ends
	endCut     context.CancelFunc

	workers  sync.WaitGroup // goroutines for handlers, sink calls and feeds
	carriers sync.WaitGroup

	lanes  lanes
	events chan Event
	inbox  sync.Mutex // held while taking a message from an inbox

	mu         sync.Mutex // guards the fields below
	objects    map[string]*Object
	arrivals   map[string]chan struct{} // by object; closed when a message arrives in its inbox
	ready      chan struct{}            // closed while there is a connection
	conn       *peerConn
	closed     bool
	dialPaused bool               // dialling is paused by Disconnect
	resume     chan struct{}      // closed unless dialPaused is set
	dialling   context.CancelFunc // cancels the current connection and connection attempts

	dialers sync.WaitGroup

	loop
}

// newPeer creates a Peer and starts its loop. owns releases the store; it is called at shutdown, or at once if newPeer fails.
func newPeer(cfg *Config, remote string, st store.Store, owns func() error, dials bool) (*Peer, error) {
	ec := engine.Config{
		Local: cfg.ID, Remote: remote, Store: st, Authorize: cfg.Authorize, Observe: cfg.Observe, Limits: cfg.Limits,
		Jitter:  func(d time.Duration) time.Duration { return d + rand.N(d/10+1) }, // SUBSTRATE-OUTBOX-005
		Feeds:   cfg.Feeds,
		Journal: cfg.Journal != nil,
	}
	if cfg.Relay != nil {
		ec.Relay = &engine.Relay{Remembers: cfg.Relay.Sink.Remembers()}
	}
	eng, err := engine.New(time.Now(), ec)
	if err != nil {
		_ = owns()
		return nil, err
	}
	p := &Peer{
		cfg: cfg, remote: remote, store: st, owns: owns, dials: dials,
		in: make(chan func(time.Time), mailbox), closing: make(chan struct{}), stop: make(chan struct{}), stopped: make(chan struct{}),
		done: make(chan struct{}), events: make(chan Event, eventBacklog),
		objects: map[string]*Object{}, arrivals: map[string]chan struct{}{}, ready: make(chan struct{}), resume: make(chan struct{}),
	}
	close(p.resume)
	p.loop.init(eng)
	p.restore()
	p.handlerCtx, p.endLife = context.WithCancel(context.Background())
	p.abortCtx, p.endCut = context.WithCancel(context.Background())
	if cfg.Handler.Event != nil {
		p.workers.Go(p.dispatchEvents)
	}
	go p.run()
	return p, nil
}

// restore creates handles for the stored objects that have not ended.
func (p *Peer) restore() {
	for _, o := range p.eng.Snapshot().Objects {
		switch {
		case o.Record == nil || !o.Record.Ended.IsZero():
			continue
		case o.Record.Queued:
			p.queues[o.Obj] = true
		}
		p.opened(o.Obj, o.Record.OpenID)
	}
}

// ID returns the id of the other side.
func (p *Peer) ID() string { return p.remote }

// Done returns a channel that is closed when the peer has been closed or released and has fully shut down.
func (p *Peer) Done() <-chan struct{} { return p.done }

// Ready waits until there is a connection.
func (p *Peer) Ready(ctx context.Context) error {
	p.mu.Lock()
	ready := p.ready
	p.mu.Unlock()
	select {
	case <-ready:
		return nil
	case <-p.closing:
		return ErrClosed
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Connected returns the id of the connection, which is the same on both sides, or false if there is none.
func (p *Peer) Connected() (string, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.conn == nil {
		return "", false
	}
	return p.conn.conn.ID(), true
}

// A Status is a snapshot of a peer's state.
type Status struct {
	Conn    string // id of the connection; empty if there is none
	Objects []ObjectStatus
}

// An ObjectStatus is a snapshot of an object's state.
type ObjectStatus struct {
	Obj    string
	Kind   string // session or queue; empty if this side has never opened or accepted the object
	State  string // idle, opening, live, rejected or closed
	Opener string // id of the side that opened the object
	Outbox int    // outgoing ops that are still in the outbox
	Inbox  int    // incoming ops not yet handled, excluding those in a queue's inbox
}

// Status returns the state of the peer, with its objects sorted by name. It copies the state of every object.
func (p *Peer) Status(ctx context.Context) (Status, error) {
	result := make(chan Status, 1)
	err := p.post(ctx, func(time.Time) {
		snap := p.eng.Snapshot()
		s := Status{Conn: snap.Conn}
		for _, o := range snap.Objects {
			x := ObjectStatus{Obj: o.Obj, State: "idle", Outbox: len(o.Rows), Inbox: len(o.Inbox)}
			if o.Record != nil {
				x.Kind, x.State, x.Opener = o.Record.Kind, o.Record.State, o.Record.Opener
			}
			s.Objects = append(s.Objects, x)
		}
		result <- s
	})
	if err != nil {
		return Status{}, err
	}
	select {
	case s := <-result:
		return s, nil
	case <-p.stopped:
		return Status{}, ErrClosed
	}
}

// Close ends the connection, cancels the handlers and waits for both. Queued ops stay in the store. If ctx ends first, the connection
// is dropped, and the shutdown finishes in the background once the remaining handlers return.
func (p *Peer) Close(ctx context.Context) error {
	p.mu.Lock()
	first := !p.closed
	p.closed = true
	p.mu.Unlock()
	if first {
		close(p.closing)
		p.endLife()
		go p.shutdown()
	}
	select {
	case <-p.done:
		return p.err
	case <-ctx.Done():
		p.endCut()
		return context.Cause(ctx)
	}
}

// shutdown stops connections, dialers, workers, the loop and the store, in that order, so that each outlives its users.
func (p *Peer) shutdown() {
	p.end(closeGoingAway)
	p.carriers.Wait()
	p.hangUp()
	p.dialers.Wait()
	quiet := make(chan struct{})
	p.in <- func(time.Time) {
		p.stopping = true
		close(quiet)
	}
	<-quiet
	p.workers.Wait()
	close(p.stop)
	<-p.stopped
	p.err = p.owns()
	p.endCut()
	close(p.done)
}

// closeGoingAway is the close code sent when the local peer shuts down.
const closeGoingAway = 1001

// relayOp converts a StoreOp to the sink's op type.
func relayOp(x *engine.StoreOp) relay.Op {
	r := &x.Row
	return relay.Op{
		Peer: x.Peer, Obj: r.Obj, ObjKind: r.ObjKind, Kind: r.Kind, Answer: x.Class == store.Answer, ID: r.ID, Seq: r.Seq,
		Code: r.Code, Msg: r.Msg, Body: r.Body,
	}
}

// log writes a log line tagged with the remote peer's id.
func (p *Peer) log(level observe.Level, msg string, f observe.Fields) {
	f.Peer = p.remote
	p.cfg.Observe.Log(level, msg, f)
}
