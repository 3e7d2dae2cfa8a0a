package monitor

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
)

// Watching is a Monitor of other people's traffic, over TCP or WebSocket.
type Watching struct {
	*Monitor
	unread func(conn, reason string)
}

// NewWatching returns the monitor of a watch. tap may be nil.
func NewWatching(cfg conformance.MonitorConfig, tap func() Tap) Watching {
	return Watching{unread: cfg.Unread, Monitor: New(Config{
		Timing: cfg.Timing, Private: true, Bodies: cfg.Bodies, AllProducers: cfg.AllProducers, Secret: cfg.Secret,
		Found: func(f Finding) { cfg.Found(f.Sighting) }, Usage: usage.NewRecord(), Refused: cfg.Refused, Tap: tap,
	})}
}

// Usage returns what the clients have relied on.
func (w Watching) Usage() *result.Usage { return w.cfg.Usage.Usage() }

// Open adds a connection.
func (w Watching) Open(name string) conformance.ConnMonitor {
	return &carried{Conn: w.Monitor.Open(name), unread: w.unread}
}

// noteError passes an ERROR on, with the frame that it probably answers. An ERROR breaks no law, and still matters to the application.
func (c *Conn) noteError(f frame) {
	if c.m.cfg.Refused == nil || f.side != server || f.Command != "ERROR" {
		return
	}
	what := "ERROR"
	if text, has := f.Lookup("message"); has && c.m.shows(f, "message") {
		what += " " + codec.Quoted(mask.Found(text), 200)
	}
	cause := c.sides[client].last
	if asked := c.requests[f.Get("receipt-id")]; asked != nil {
		cause = asked.frame
	}
	if cause.Frame != nil && c.m.readable(cause) {
		what += " after " + c.m.command(cause)
		if destination, has := cause.Lookup("destination"); has && cause.parsed() {
			what += " " + c.m.header(cause, Header{Name: "destination", Value: destination})
		}
	}
	c.m.cfg.Refused(c.Name, what)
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
