package monitor

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/usage"
)

// watching is a Monitor of other people's traffic, over TCP or WebSocket.
type watching struct {
	*Monitor
	unread func(conn, reason string)
}

// NewWatching returns the monitor of a watch.
func NewWatching(cfg conformance.MonitorConfig) conformance.Monitor {
	return watching{unread: cfg.Unread, Monitor: New(Config{
		Timing: cfg.Timing, Private: true, Bodies: cfg.Bodies, AllProducers: cfg.AllProducers, Secret: cfg.Secret,
		Found: func(f Finding) { cfg.Found(f.Sighting) }, Usage: usage.NewRecord(),
	})}
}

// Usage returns what the clients have relied on.
func (w watching) Usage() *result.Usage { return w.cfg.Usage.Usage() }

func (w watching) Open(name string) conformance.ConnMonitor {
	return &carried{Conn: w.Monitor.Open(name), unread: w.unread}
}

// Close reports a connection whose bytes never came to a frame, which no limit or fault has ended before.
func (c *carried) Close(whole bool) {
	silent := c.sides[client].last.Frame == nil && c.sides[server].last.Frame == nil
	pending := c.sides[client].reader.Partial() || c.sides[server].reader.Partial() || len(c.halves[client].buffer) > 0
	if whole && silent && pending && c.unread != nil {
		c.unread(c.Name, errNotSTOMP.Error())
	}
	c.Conn.Close(whole)
}
