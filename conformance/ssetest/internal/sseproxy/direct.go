package sseproxy

import (
	"net"

	"github.com/assay/assay/conformance/internal/connection/network"
)

const pointAtTheProxy = "pass the URL of the proxy, and point the proxy at the --listen address"

// A connID tells a connection from every other, and is the same at both of its ends.
type connID struct{ from, to string }

// accepted notes a connection while the probe asks for that.
func (u *upstream) accepted(c net.Conn) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.conns != nil {
		u.conns[connID{c.RemoteAddr().String(), c.LocalAddr().String()}] = true
	}
}

// swapConns has connections noted in another set, or in none, and returns the set so far.
func (u *upstream) swapConns(next map[connID]bool) map[connID]bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	last := u.conns
	u.conns = next
	return last
}

// reachThroughProxy is reach, and ends the probe if the target is the upstream itself, which would pass every case. A request cannot
// show that, since a TCP proxy changes no byte of it.
func (t *T) reachThroughProxy() *exchange {
	t.upstream.swapConns(map[connID]bool{})
	var own connID
	if c, err := network.DialWithin(t.Context(), t.Target().Address, t.Timing().Reply); err == nil { // reach reports a failure
		own = connID{c.LocalAddr().String(), c.RemoteAddr().String()}
		_ = c.Close()
	}
	// Connections are accepted in order, so ours is noted before a request arrives on a later one.
	x := t.reach()
	if t.upstream.swapConns(nil)[own] {
		t.Inconclusive("the URL leads straight to Assay's own upstream at %s, with no proxy in between; %s", own.to, pointAtTheProxy)
	}
	return x
}
