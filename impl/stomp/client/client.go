package client

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/session"
)

// Client is one connection to a STOMP server. Its methods may be called from many goroutines, but not from a function
// given to [Client.Wait].
type Client struct {
	rules     Rules
	limits    Limits
	timing    Timing
	transport transport
	start     time.Time
	version   frame.Version // agreed on
	vendor    vendor        // anyVendor under MoonSTOMP
	wake      chan struct{} // one slot: the writer has something to do
	done      chan struct{} // closed when the client is
	quit      chan struct{} // closed when its user is done with it
	turn      chan struct{} // one slot: it is the reader's turn again
	buf       []byte        // of whoever has the turn to read
	all       sync.WaitGroup

	mu          sync.Mutex // guards all below; released by unlock
	session     *session.Session
	err         error // why the client is closed; nil before
	broken      error // why nothing can be written any more, while the client is about to be closed for that
	ending      ending
	sever       bool // the transport is to be aborted once mu is released
	alarm       alarm
	unconfirmed bool // a message or an acknowledgement was sent without a receipt, so only Close can tell of its loss
	unwritten   int  // how many octets an orderly end has failed to write

	// What is to be written.
	out      []byte
	ends     []int  // where frames end in out, if the transport is framed
	rest     []byte // what is left of a batch that was written in part
	spare    []byte
	inflight int // octets of the batch being written that are not written yet
	role     role
	room     chan struct{}

	turns    turn
	reads    *waiter // what the call that reads waits for
	kicked   bool    // it was interrupted
	answered bool    // the last thing read was the receipt of a call that waited

	queue    queue
	backlog  backlog
	dropped  bool // Close has dropped the unconsumed events
	stranded int  // how many messages would be lost with them
	waiters  waiters
	subs     map[string]*Subscription // by id, those that may get messages
	owing    []*Subscription          // those that may owe acknowledgements
	leaving  map[string]string        // ids of subscriptions by the receipt of their UNSUBSCRIBE
	serial   uint64                   // of the last id made
	spares   []*Pending               // to be used again
	draft    draft                    // of a frame being sent
}

// ending says what the writer does when the client is closed.
type ending uint8

const (
	open     ending = iota
	severed         // nothing: the connection is gone
	departed        // it takes leave, and closes
	flushing        // it writes what there is, takes leave, and gives the server a while to close
)

// keep is the largest output buffer that is kept for reuse.
const keep = 2 * crowded

func newClient(cfg Config, t transport, s *session.Session) *Client {
	c := &Client{
		rules: cfg.Rules, limits: cfg.limits(), timing: cfg.timing(),
		transport: t, start: time.Now(), session: s,
		wake: make(chan struct{}, 1), done: make(chan struct{}), quit: make(chan struct{}), turn: make(chan struct{}, 1),
		buf:  make([]byte, smallRead),
		subs: make(map[string]*Subscription), leaving: make(map[string]string),
		spares: make([]*Pending, 0, 16),
	}
	c.waiters.receipts = make(map[string]*waiter)
	return c
}

// Version returns the negotiated version.
func (c *Client) Version() frame.Version { return c.version }

// State is the state of a session; see [session.State].
type State = session.State

// The states of a client that was connected; see [session.State].
const (
	Active        = session.Active
	Disconnecting = session.Disconnecting
	Closed        = session.Closed
)

// State returns the state of the session: Active, Disconnecting or Closed.
func (c *Client) State() State {
	c.mu.Lock()
	defer c.unlock()
	if c.over() {
		return Closed
	}
	return c.session.State()
}

// Stats describes a client's buffers and timer.
type Stats struct {
	session.Counts
	Events     int // unconsumed events
	EventBytes int // their size, as counted against Limits.EventBytes
	Waiters    int
	Buffered   int  // bytes not yet written
	Ticking    bool // whether the heart-beat check is scheduled
	Paused     bool // whether unconsumed events keep the client from reading
}

// Stats returns the current counters. All are 0 after [Client.Close].
func (c *Client) Stats() Stats {
	c.mu.Lock()
	defer c.unlock()
	return Stats{
		Counts: c.session.Counts(), Events: c.queue.n, EventBytes: c.queue.size, Waiters: c.waiters.n,
		Buffered: c.unsent(), Ticking: !c.alarm.look.IsZero(), Paused: c.turns == paused,
	}
}

// Done returns a channel that is closed when the client closes.
func (c *Client) Done() <-chan struct{} { return c.done }

// Err returns nil while the client is open. Afterwards it returns the reason: an error matching [ErrClosed] if the
// caller closed it, an [*Error] or a [*ConnectionError].
func (c *Client) Err() error {
	c.mu.Lock()
	defer c.unlock()
	return c.err
}

// Close closes the connection: blocked calls fail, and unconsumed events are dropped. The error matches [ErrLost] if those
// include messages of [AckAuto] that the server could have kept. If anything was sent without a receipt, such as the
// acknowledgements of [AckOnTake], Close first writes what is left and lets the server read it, for at most a second; the
// error reports bytes that it could not write. Only [Client.Disconnect] tells that the server has processed them. Close
// returns after all of the client's goroutines have ended.
func (c *Client) Close() error {
	if c.rules == MoonSTOMP {
		c.shutDown(severed)
		return nil
	}
	c.mu.Lock()
	c.stopAllAcknowledging()
	how := severed
	if c.unconfirmed && !c.over() {
		how = flushing
		defer time.AfterFunc(linger, c.transport.abort).Stop()
	}
	c.unlock()
	c.shutDown(how)
	c.mu.Lock()
	defer c.unlock()
	c.queue.clear(c.err)
	var err error
	if how == flushing && c.unwritten > 0 {
		err = &ConnectionError{Op: "close", Cause: fmt.Errorf("%w: the server did not take the last %d bytes", io.ErrShortWrite, c.unwritten)}
	}
	if c.stranded > 0 && !c.dropped {
		err = errors.Join(err, fmt.Errorf("stomp client: close: %w: %d of AckAuto had not been consumed", ErrLost, c.stranded))
	}
	c.dropped = true
	return err
}

// shutDown closes the client for its user, and waits for its goroutines.
func (c *Client) shutDown(how ending) {
	c.mu.Lock()
	c.stop(misuse("close", "closed", "by its user"), how)
	if !c.quitted() {
		close(c.quit)
	}
	c.unlock()
	c.all.Wait()
}

// quitted reports whether the user is done with the client.
func (c *Client) quitted() bool {
	select {
	case <-c.quit:
		return true
	default:
		return false
	}
}

// now is the session's time.
func (c *Client) now() int64 { return time.Since(c.start).Milliseconds() }

// stop closes the client because of err, unless it is closed. The caller holds the lock.
func (c *Client) stop(err error, how ending) {
	if c.err != nil {
		return
	}
	if e, ok := err.(*Error); ok && e.Code == Handle && e.Cause == nil {
		e.Cause = ErrClosed
	}
	// STOMP-WAIT-016, STOMP-CLIENT-004, STOMP-DISCONNECT-007
	c.err, c.ending = err, how
	c.session.Fail()
	c.silence()
	if c.rules == MoonSTOMP {
		c.queue.clear(err)
		close(c.quit)
	}
	for _, s := range c.subs {
		if s.ack.explicit() {
			// They cannot be acknowledged any more, and the server delivers them again.
			s.discard()
		}
		s.handOver()
		s.finish(err)
	}
	c.waiters.reject(err)
	clear(c.subs)
	clear(c.leaving)
	c.owing = nil
	if how != flushing {
		c.out, c.ends, c.rest, c.spare, c.inflight = nil, nil, nil, nil, 0
	}
	c.sever = how == severed
	close(c.done)
	c.recall()
	c.interrupt(c.reads)
	c.freed()
	c.signal()
}

// unlock releases the lock, and closes the transport if that is to be done: closing may take a while. Whatever may end a
// pause happens under the lock, so this is the one place to look for it.
func (c *Client) unlock() {
	c.resume()
	sever := c.sever
	c.sever = false
	c.mu.Unlock()
	if sever {
		c.transport.abort()
	}
}

// over reports whether the client is closed, or about to be. The caller holds the lock.
func (c *Client) over() bool { return c.err != nil || c.broken != nil }

// closed is the error of using a closed client. The caller holds the lock.
func (c *Client) closed(op string) error {
	// STOMP-CLIENT-010, STOMP-ERROR-010
	e := misuse(op, "closed", "")
	e.Cause = c.err
	if e.Cause == nil {
		e.Cause = c.broken
	}
	return e
}
