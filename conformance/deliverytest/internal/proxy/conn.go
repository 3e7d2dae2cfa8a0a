package proxy

import (
	"bytes"
	"errors"
	"io"
	"net"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

const (
	maxConns    = 64 // of one link at a time
	maxReads    = 64 // whose offsets are kept
	dialTimeout = 5 * time.Second
	// closeWithin is how long a side may take to close its end after a cut. Closing ours at once could turn the cut into a reset.
	closeWithin = 200 * time.Millisecond
)

// A conn is one connection through a link. The link's lock guards it.
type conn struct {
	id      int
	ends    [2]network.Conn // by the direction that is read from each; ends[Down] is nil until upstream has been dialled
	spoke   [2]bool
	asked   bool // the client has written since the server last did
	commits bool // what it has written has a COMMIT
	broken  bool // nothing passes any more
	stale   bool
	kept    []network.Conn // stale ends that stay open until EndStale
	view    view
}

func reset(c network.Conn) {
	if c != nil {
		_ = network.Reset(c)
	}
}

func (c *conn) breakBy(kind Kind, staleFor time.Duration) {
	c.broken, c.stale = true, kind == StaleServer || kind == StaleClient || kind == Silent
	for from, end := range c.ends {
		switch {
		case end == nil:
		case kind == Silent, kind == StaleServer && Direction(from) == Down:
			c.kept = append(c.kept, end)
		case kind == StaleClient && Direction(from) == Up:
			_ = end.SetReadDeadline(time.Now().Add(staleFor))
		case kind == Cut || kind == Swallow || kind == LostAnswer:
			_ = end.CloseWrite()
			_ = end.SetReadDeadline(time.Now().Add(closeWithin))
		default:
			reset(end)
		}
	}
}

func (l *Link) accept() {
	for {
		client, err := l.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		l.mu.Lock()
		if err != nil {
			l.status.Unreachable = err
			l.mu.Unlock()
			return
		}
		l.serial++
		c := &conn{id: l.serial, ends: [2]network.Conn{client.(network.Conn)}}
		l.status.Accepted++
		if l.closed || len(l.conns) >= maxConns {
			reset(c.ends[Up])
		} else {
			l.conns = append(l.conns, c)
			l.wg.Go(func() { l.serve(c) })
		}
		l.mu.Unlock()
	}
}

func (l *Link) serve(c *conn) {
	if l.connect(c) {
		var both sync.WaitGroup
		both.Go(func() { l.pump(c, Down) })
		l.pump(c, Up)
		both.Wait()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, end := range c.ends {
		if end != nil && !c.broken {
			_ = end.Close()
		} else {
			reset(end)
		}
	}
	l.conns = slices.DeleteFunc(l.conns, func(other *conn) bool { return other == c })
}

// connect dials upstream once the link lets new connections through.
func (l *Link) connect(c *conn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.held[Up] && !l.refuse && !c.broken {
		l.changed.Wait()
	}
	c.broken = c.broken || l.refuse
	if c.broken {
		return false
	}
	upstream := l.cfg.Upstreams[l.dialled%len(l.cfg.Upstreams)]
	l.dialled++
	l.mu.Unlock()
	server, err := network.DialWithin(l.ctx, upstream, dialTimeout)
	if err != nil && l.cfg.Unreachable != nil {
		l.cfg.Unreachable()
	}
	l.mu.Lock()
	l.status.Unreachable = err
	if err != nil {
		c.broken = true
		return false
	}
	c.ends[Down] = server
	return !c.broken
}

func (l *Link) pump(c *conn, d Direction) {
	from, to := c.ends[d], c.ends[1-d]
	buf := make([]byte, 8<<10)
	for {
		n, err := from.Read(buf)
		pass, breaks, open := l.admit(c, d, buf[:n])
		if pass > 0 {
			_, _ = to.Write(buf[:pass]) // the other pump sees the error
		}
		if breaks != nil {
			l.mu.Lock()
			if l.fault == breaks {
				l.breakLocked()
			}
			l.mu.Unlock()
		}
		switch {
		case err == nil:
			continue
		case !open:
			l.mu.Lock()
			l.status.Abandoned = l.status.Abandoned || d == Up && slices.Contains(c.kept, from)
			c.kept = slices.DeleteFunc(c.kept, func(end network.Conn) bool { return end == from })
			l.mu.Unlock()
			reset(from)
		case errors.Is(err, io.EOF):
			_ = to.CloseWrite()
		default:
			reset(to)
		}
		return
	}
}

// commitStatement matches that of SQL, MongoDB and Redis.
var commitStatement = regexp.MustCompile(`(?i)\b(commit(transaction)?|exec)\b`)

// hasCommit looks only at the ends of a long request, since all the bytes of every link pass here.
func hasCommit(request []byte) bool {
	const searched = 64
	start := min(len(request), searched)
	return commitStatement.Match(request[:start]) || len(request) > start && commitStatement.Match(request[len(request)-searched:])
}

// admit waits while d is held. It returns how many of the bytes pass, and the fault that is due after them.
func (l *Link) admit(c *conn, d Direction, data []byte) (pass int, breaks *Fault, open bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.held[d] && !c.broken {
		l.changed.Wait()
	}
	if len(data) == 0 {
		return 0, nil, !c.broken
	}
	readable := c.view.of(d, data)
	if !c.broken {
		pass, l.status.LastByte = len(data), time.Now()
		answers := d == Down && c.asked
		if d == Up {
			c.commits = c.asked && c.commits || hasCommit(data)
		}
		c.asked = d == Up
		switch f := l.fault; {
		case f == nil || l.broken:
		case f.Text != "":
			found := bytes.Contains(readable, []byte(f.Text))
			if l.status.Triggered || found && !f.Behind {
				pass = 0
			}
			l.status.Triggered = l.status.Triggered || found
		case f.Kind == LostAnswer:
			if answers && l.status.Answers >= f.At {
				pass, l.status.Triggered, breaks = 0, true, f
			}
		case f.Direction == d && pass > f.At-l.status.Passed[d]:
			pass, l.status.Triggered = f.At-l.status.Passed[d], true
			if f.Kind != Swallow {
				breaks = f
			}
		}
		if answers && pass > 0 {
			if c.commits {
				l.status.Commits = append(l.status.Commits, l.status.Answers)
			}
			l.status.Answers++
		}
		if len(l.status.Reads[d]) < maxReads {
			l.status.Reads[d] = append(l.status.Reads[d], l.status.Passed[d])
		}
		l.status.Passed[d] += pass
		if pass > 0 && !c.spoke[d] {
			c.spoke[d] = true
			if c.spoke[1-d] {
				l.status.Answered++
				l.status.LastAnswered = time.Now()
			}
		}
	}
	l.log(Record{Conn: c.id, Direction: d, Data: readable, Dropped: len(data) - pass})
	return pass, breaks, !c.broken
}
