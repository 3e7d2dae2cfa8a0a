// Package proxy is a TCP proxy that breaks its connections at a chosen byte. It knows no protocol.
package proxy

import (
	"context"
	"net"
	"slices"
	"sync"
	"time"
)

// A Direction is one of the two byte streams of a link.
type Direction int

// The directions.
const (
	Up   Direction = iota // from the side that dials
	Down                  // to it
)

// A Kind is a way to break a link.
type Kind string

// The kinds. A half-open link leaves one side with a socket on which nothing comes and all that is written vanishes.
const (
	Cut         Kind = ""             // both sides see an orderly close
	Swallow     Kind = "swallow"      // bytes vanish in one direction until Break cuts the link
	Reset       Kind = "reset"        // both sides see a reset
	StaleServer Kind = "stale-server" // half-open: only the side that dialled sees a reset
	StaleClient Kind = "stale-client" // half-open: only the other side does
	Silent      Kind = "silent"       // neither does
	// LostAnswer is a cut in place of an answer: the server has carried out a request, and the client never learns of it. Its At counts
	// the answers that pass before. An answer is what the server writes first after the client has written.
	LostAnswer Kind = "lost-answer"
)

// A Fault breaks a link when more than At bytes would pass in one direction, over all its connections.
type Fault struct {
	Kind      Kind
	Direction Direction
	At        int
	// Text, if not empty, takes the place of Direction and At in a Swallow: all bytes vanish both ways, from the read that has the
	// text, or with Behind from the next.
	Text   string
	Behind bool
}

// A Record is bytes that one side wrote, or an event of a connection.
type Record struct {
	Conn      int // from 1
	Direction Direction
	Data      []byte // of one read, with WebSocket masking undone
	Dropped   int    // how many of its last bytes the other side did not get
	Early     bool   // it came before the first Arm
	Event     string
}

// Config configures a Link.
type Config struct {
	Upstreams []string      // new connections go to each in turn
	StaleFor  time.Duration // until the client of a link that is half-open at its side is reset too, as a keepalive would
	// Log is called, under the link's lock, with all that happens. It must not keep Data.
	Log func(Record)
	// Unreachable, if not nil, is called when upstream cannot be dialled.
	Unreachable func()
}

// Status is the state of a link.
type Status struct {
	Passed    [2]int   // bytes since Arm, by direction
	Reads     [2][]int // the offsets since Arm at which the first reads began, by direction
	Answers   int      // that have passed since Arm
	Commits   []int    // those of the answers, counted from 0, whose requests were seen to commit a transaction
	Triggered bool     // the fault's byte has been reached
	LastByte  time.Time
	Open      int  // connections, without those that were broken
	Broken    int  // connections that breaks have hit
	Stale     int  // sockets of a half-open link that are still open
	Abandoned bool // since the last break, the client has closed a connection that was left open at its side
	Kept      int  // silent connections that the client has not closed
	// Since the last break: connections accepted, those that carried bytes both ways, and whether one of those is still open.
	Accepted, Answered int
	Established        bool
	Written            bool // by the client, on a connection that is still open
	LastAnswered       time.Time
	Unreachable        error // of the last attempt to dial upstream
}

// A Link forwards the connections of one client. After a break it holds new connections until Restore.
type Link struct {
	ctx      context.Context // has the network
	cfg      Config
	listener net.Listener
	wg       sync.WaitGroup

	mu      sync.Mutex
	changed *sync.Cond // held, closed, or a connection's broken
	status  Status
	fault   *Fault
	broken  bool // by that fault
	held    [2]bool
	refuse  bool
	closed  bool
	conns   []*conn
	serial  int
	dialled int
}

// Listen starts a link on loopback. It lasts until Close, even if ctx ends.
func Listen(ctx context.Context, cfg Config) (*Link, error) {
	listener, unclaim, err := listen(ctx, net.ListenConfig{})
	if err != nil {
		return nil, err
	}
	unclaim() // it is bound for as long as it is needed
	l := &Link{ctx: context.WithoutCancel(ctx), cfg: cfg, listener: listener}
	l.changed = sync.NewCond(&l.mu)
	l.wg.Go(l.accept)
	return l, nil
}

// Port returns the port to dial.
func (l *Link) Port() int { return l.listener.Addr().(*net.TCPAddr).Port }

// Status returns the state of the link.
func (l *Link) Status() Status {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.status
	for _, c := range l.conns {
		if !c.broken {
			s.Open++
			s.Written = s.Written || c.spoke[Up]
			s.Established = s.Established || c.spoke[Up] && c.spoke[Down]
		} else if c.stale {
			s.Stale++
		}
		if slices.Contains(c.kept, c.ends[Up]) {
			s.Kept++
		}
	}
	return s
}

// Arm sets the next fault and counts bytes from zero.
func (l *Link) Arm(f Fault) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fault, l.broken = &f, false
	l.status.Triggered, l.status.Passed, l.status.Reads = false, [2]int{}, [2][]int{}
	l.status.Answers, l.status.Commits = 0, nil
}

// Break carries out the armed fault now, unless that has happened.
func (l *Link) Break() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.breakLocked()
}

func (l *Link) breakLocked() {
	if l.broken {
		return
	}
	l.broken, l.held = true, [2]bool{true, true}
	l.status.Triggered, l.status.Accepted, l.status.Answered, l.status.Abandoned = true, 0, 0, false
	for _, c := range l.conns {
		if !c.broken {
			l.log(Record{Conn: c.id, Event: l.fault.Kind.event()})
			c.breakBy(l.fault.Kind, l.cfg.StaleFor)
			l.status.Broken++
		}
	}
	l.changed.Broadcast()
}

func (k Kind) event() string {
	switch k {
	case Reset:
		return "reset by Assay"
	case StaleServer:
		return "half-open: Assay resets the client's side and leaves the server's open"
	case StaleClient:
		return "half-open: Assay resets the server's side and leaves the client's open"
	case Silent:
		return "silent: Assay drops everything and leaves both sides open"
	}
	return "cut by Assay"
}

// EndStale resets, after a while, what a silent link or one that is half-open at the server has left open.
func (l *Link) EndStale(after time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.conns {
		for _, end := range c.kept {
			_ = end.SetReadDeadline(time.Now().Add(after))
		}
		c.kept = nil
	}
}

// Refuse resets new connections until Restore.
func (l *Link) Refuse() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refuse = true
	l.changed.Broadcast()
}

// Hold delays all bytes and new connections until Restore, and breaks nothing.
func (l *Link) Hold() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.held = [2]bool{true, true}
}

// HoldReplies lets new connections reach the server, and holds what it answers until Restore.
func (l *Link) HoldReplies() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.held[Up] = false
	l.changed.Broadcast()
}

// ResetOlder resets all connections but the newest, as a server does in the end with those that a client has given up and not closed.
func (l *Link) ResetOlder() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.conns[:max(0, len(l.conns)-1)] {
		if !c.broken {
			l.log(Record{Conn: c.id, Event: Reset.event()})
			c.breakBy(Reset, 0)
		}
	}
}

// Restore lets everything pass again.
func (l *Link) Restore() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.held, l.refuse = [2]bool{}, false
	l.changed.Broadcast()
}

// Close resets all connections and waits for the link's goroutines.
func (l *Link) Close() {
	_ = l.listener.Close()
	l.mu.Lock()
	l.closed = true
	for _, c := range l.conns {
		c.broken = true
		reset(c.ends[Up])
		reset(c.ends[Down])
	}
	l.changed.Broadcast()
	l.mu.Unlock()
	l.wg.Wait()
}

func (l *Link) log(r Record) {
	if !l.closed {
		r.Early = l.fault == nil
		l.cfg.Log(r)
	}
}
