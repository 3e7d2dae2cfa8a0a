package host

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/assay/assay/impl/databus/signal"
)

const (
	helloVersion = 1
	maxHello     = 4096 // maximum length of a hello line, in bytes
)

// A hello is the first line of a connection. It identifies the dialler.
type hello struct {
	Databus int    `json:"databus"` // protocol version; must be helloVersion
	Channel string `json:"channel"`
	From    string `json:"from"` // name of the dialler's socket
	Turn    int64  `json:"turn"` // sequence number of this connection from the dialler
}

// readHello reads the first line of a connection to this channel.
func readHello(line []byte, channel string) (hello, error) {
	var h hello
	if err := json.Unmarshal(line, &h); err != nil {
		return hello{}, fmt.Errorf("hello: %w", err)
	}
	switch {
	case h.Databus != helloVersion:
		return hello{}, fmt.Errorf("hello: version is %d, want %d", h.Databus, helloVersion)
	case h.Channel != channel:
		return hello{}, errors.New("hello: the peer names a different channel")
	case !isID(h.From):
		return hello{}, errors.New("hello: from is not a valid socket name")
	case h.Turn < 1:
		return hello{}, fmt.Errorf("hello: turn is %d, want at least 1", h.Turn)
	}
	return h, nil
}

// An inbound is the connection on which one peer's frames arrive.
type inbound struct {
	conn net.Conn
	turn int64
	done chan struct{} // closed when the connection delivers no more frames
}

// accept takes connections until the listener is closed.
func (c *channel) accept(l net.Listener) {
	for {
		conn, err := l.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			_ = c.host.reportFault(&ChannelError{"accept", c.dir, err})
			select {
			case <-time.After(c.host.cfg.Rescan):
			case <-c.ctx.Done():
				return
			}
		case c.admit(conn):
			c.host.running.Go(func() { c.serveConn(conn) })
		default:
			c.host.count.refused.Add(1)
			_ = conn.Close()
		}
	}
}

// admit registers a connection, unless the channel is closed or has MaxPeers connections.
func (c *channel) admit(conn net.Conn) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || len(c.conns) >= c.host.cfg.MaxPeers {
		return false
	}
	c.conns[conn] = struct{}{}
	return true
}

// serveConn reads a connection's hello, then delivers its frames until it ends.
func (c *channel) serveConn(conn net.Conn) {
	defer func() {
		_ = conn.Close()
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.conns, conn)
		c.ended()
	}()
	r := &reader{conn: conn, patience: c.host.cfg.Patience}
	line, err := r.next(maxHello, true)
	var h hello
	if err == nil {
		h, err = readHello(line, c.name)
	}
	in := &inbound{conn, h.Turn, make(chan struct{})}
	if err != nil || !c.greet(h.From, in) {
		c.host.count.refused.Add(1)
		return
	}
	defer c.leave(h.From, in)
	for {
		line, err := r.next(signal.MaxFrame, false)
		if err != nil {
			if !ordinary(err) {
				c.host.count.refused.Add(1)
			}
			return
		}
		f, err := signal.Decode(line)
		if err != nil {
			c.host.count.malformed.Add(1)
			continue
		}
		c.deliver(f)
	}
}

// greet makes in the sender's current connection, and reports false if the channel is closed or in is not the newest. Unread frames on
// the previous connection are dropped, so that frames stay in order (DATABUS-EVENT-002).
func (c *channel) greet(from string, in *inbound) bool {
	c.mu.Lock()
	before := c.inbound[from]
	if c.closed || before != nil && before.turn >= in.turn {
		c.mu.Unlock()
		return false
	}
	c.inbound[from] = in
	// Add the sender as a peer now, so that replies to its frames can reach it.
	c.addPeer(from)
	c.mu.Unlock()
	if before != nil {
		_ = before.conn.Close()
		<-before.done
	}
	return true
}

// leave unregisters a connection that greet accepted.
func (c *channel) leave(from string, in *inbound) {
	close(in.done)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.inbound[from] == in {
		delete(c.inbound, from)
	}
}

// deliver passes a frame to the bus, one frame at a time.
func (c *channel) deliver(f signal.Frame) {
	c.turn.Lock()
	defer c.turn.Unlock()
	c.mu.Lock()
	closed := c.closed
	c.mu.Unlock()
	if closed {
		return
	}
	c.host.count.received.Add(1)
	c.receive(f)
}
