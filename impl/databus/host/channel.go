package host

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/impl/databus/signal"
)

const (
	idLength = 16 // length of a socket's name, in hexadecimal digits
	// settled is the age below which a folder's mtime is not trusted: the folder could change again and keep the same mtime.
	settled = 100 * time.Millisecond
	// mostNames limits the number of entries read from a folder.
	mostNames = 4096
)

// A channel is one bus's end of the cluster's channel: a listening socket for incoming frames, and a connection to each peer.
type channel struct {
	host    *Host
	name    string // the channel's name, which all buses of the cluster share
	dir     string
	receive func(signal.Frame)
	ctx     context.Context // canceled when the channel's goroutines must stop
	cancel  context.CancelFunc
	turn    sync.Mutex // serializes calls of receive

	mu       sync.Mutex
	closed   bool
	id       string // name of this channel's socket
	listener net.Listener
	held     [][]byte              // encoded frames posted during the current task
	peers    map[string]*peer      // by socket name
	inbound  map[string]*inbound   // by the dialler's socket name
	conns    map[net.Conn]struct{} // accepted connections, including those that have not sent a hello yet
	over     bool                  // the channel is closed and has no peers or connections left
	changed  time.Time             // the folder's mtime at the last scan; zero forces a new scan
	timer    *time.Timer
}

// begin starts listening and scans for peers. Connections that arrive before it returns wait for the lock.
func (c *channel) begin() error {
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return &ChannelError{"open", c.dir, err}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	sweep(c.dir, "."+strings.Repeat("?", idLength))
	if err := c.listen(); err != nil {
		return err
	}
	c.scanPeers()
	c.timer = time.AfterFunc(c.host.cfg.Rescan, c.rescan)
	return nil
}

// listen creates this channel's socket under a hidden name and renames it once it is listening. A visible socket that refuses connections
// is therefore always dead.
func (c *channel) listen() error {
	id := newID()
	hidden := filepath.Join(c.dir, "."+id)
	l, err := net.Listen("unix", hidden)
	if err != nil {
		return &ChannelError{"listen", hidden, err}
	}
	l.(*net.UnixListener).SetUnlinkOnClose(false)
	if err = os.Chmod(hidden, 0o600); err == nil {
		err = os.Rename(hidden, c.path(id))
	}
	if err != nil {
		_ = l.Close()
		_ = os.Remove(hidden)
		return &ChannelError{"listen", c.path(id), err}
	}
	c.id, c.listener = id, l
	c.host.running.Go(func() { c.accept(l) })
	return nil
}

func newID() string {
	var octets [idLength / 2]byte
	_, _ = rand.Read(octets[:]) // never fails
	return hex.EncodeToString(octets[:])
}

// isID reports whether name is a valid socket name.
func isID(name string) bool {
	return len(name) == idLength && strings.Trim(name, "0123456789abcdef") == ""
}

func (c *channel) path(id string) string { return filepath.Join(c.dir, id) }

// scanPeers adds a peer for each new socket in the folder. It reads the folder only if its mtime has changed. The lock is held.
func (c *channel) scanPeers() {
	info, err := os.Stat(c.dir)
	if err != nil || info.ModTime().Equal(c.changed) {
		return
	}
	names, err := names(c.dir)
	if err != nil {
		return
	}
	c.changed = info.ModTime()
	if time.Since(c.changed) < settled {
		c.changed = time.Time{}
	}
	for _, name := range names {
		if isID(name) {
			c.addPeer(name)
		}
	}
}

// names returns the names of up to mostNames entries of a folder.
func names(dir string) ([]string, error) {
	d, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = d.Close() }()
	names, err := d.Readdirnames(mostNames)
	if len(names) > 0 {
		err = nil
	}
	return names, err
}

// addPeer adds a peer for a socket, unless the peer exists or MaxPeers is reached. The lock is held.
func (c *channel) addPeer(id string) {
	if c.closed || id == c.id || c.peers[id] != nil || len(c.peers) >= c.host.cfg.MaxPeers {
		return
	}
	p := &peer{c: c, id: id, wake: make(chan struct{}, 1)}
	c.peers[id] = p
	c.host.count.peers.Add(1)
	c.host.running.Go(p.run)
}

// removePeer forgets a peer.
func (c *channel) removePeer(p *peer) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.peers[p.id] == p {
		delete(c.peers, p.id)
		c.host.count.peers.Add(-1)
	}
	c.changed = time.Time{}
	c.ended()
}

// ended sets c.over if the channel is closed and has no peers or connections left. The lock is held.
func (c *channel) ended() {
	if c.closed && len(c.peers) == 0 && len(c.conns) == 0 {
		c.over = true
		c.cancel()
	}
}

func (c *channel) isOver() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.over
}

// own returns the name of this channel's socket.
func (c *channel) own() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.id
}

// Post queues a frame for all peers without blocking. It returns an error from package signal if the frame cannot be encoded, or
// [ErrClosed].
func (c *channel) Post(f signal.Frame) error {
	octets, err := signal.Encode(f)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return &ChannelError{"post", c.path(c.id), ErrClosed}
	}
	c.host.count.posted.Add(1)
	c.held = append(c.held, append(octets, '\n'))
	return nil
}

// Settle sends the frames posted during the task, now that the writes they refer to are in the storage.
func (c *channel) Settle() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed && len(c.held) > 0 {
		c.release()
	}
}

// release moves the held frames to the peers' queues. The lock is held.
func (c *channel) release() {
	// A bus creates its socket before it writes its record, so this scan finds every worker that the task saw in the storage.
	c.scanPeers()
	for _, line := range c.held {
		for _, p := range c.peers {
			p.put(line)
		}
	}
	clear(c.held)
	c.held = c.held[:0]
}

// Close closes this end and stops receiving. It returns at once; posted frames are still sent, for up to [Config.Flush]
// (DATABUS-RACE-007).
func (c *channel) Close() { c.shut() }

func (c *channel) shut() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	c.release()
	c.closed = true
	c.timer.Stop()
	_ = os.Remove(c.path(c.id))
	c.closeInbound()
	until := time.Now().Add(c.host.cfg.Flush)
	for _, p := range c.peers {
		p.finish(until)
	}
	c.ended()
}

// closeInbound closes the listener and all inbound connections. The lock is held.
func (c *channel) closeInbound() {
	_ = c.listener.Close()
	for conn := range c.conns {
		_ = conn.Close()
	}
}

// rescan runs periodically. It scans for peers, and recreates this channel's socket if the file has been removed.
func (c *channel) rescan() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	defer c.timer.Reset(c.host.cfg.Rescan)
	if _, err := os.Lstat(c.path(c.id)); errors.Is(err, fs.ErrNotExist) {
		// Close the old connections first, so that a peer that dials the new socket does not deliver frames through both.
		c.closeInbound()
		err := os.MkdirAll(c.dir, 0o700)
		if err == nil {
			err = c.listen()
		}
		if err != nil {
			_ = c.host.reportFault(&ChannelError{"listen", c.dir, err})
			return
		}
	}
	c.changed = time.Time{}
	c.scanPeers()
	for _, p := range c.peers {
		p.notify()
	}
}
