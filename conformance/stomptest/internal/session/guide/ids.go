package guide

import (
	"fmt"
	"maps"

	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A handle is an id of a subscription or a transaction, on one connection.
type handle struct {
	conn       int
	header, id string
}

func handleOf(st Step) handle { return handle{session.Conn(st), session.IDHeader(st), session.ID(st)} }

// An opened is a subscription or a transaction that a step has made.
type opened struct {
	id          string // on the wire
	destination string
	ended       bool
}

// ids give the subscriptions and transactions their ids on the wire. Those are the session's own, unless the broker may still know one
// that the session takes for free.
type ids struct {
	opened map[handle]*opened // by the session's id
	taken  map[handle]bool    // for good, by the id on the wire
	serial int
}

func newIDs() ids { return ids{opened: map[handle]*opened{}, taken: map[handle]bool{}} }

// unused returns the wanted id if that is free on the connection of h, and otherwise stem with a number.
func (x *ids) unused(h handle, wanted, stem string) string {
	isFree := func(id string) bool {
		for other, o := range x.opened {
			if other.conn == h.conn && other.header == h.header && o.id == id && !o.ended {
				return false
			}
		}
		return id != "" && !x.taken[handle{h.conn, h.header, id}]
	}
	for !isFree(wanted) {
		x.serial++
		wanted = fmt.Sprint(stem, x.serial)
	}
	return wanted
}

// take keeps an id from being used again.
func (x *ids) take(h handle, id string) string {
	x.taken[handle{h.conn, h.header, id}] = true
	return id
}

// stemOf begins the ids that the guide makes up.
func stemOf(h handle, word string) string {
	if h.header == "id" {
		return "s" + word
	}
	return "t" + word
}

func (x *ids) open(h handle, wanted, destination string) {
	// On a broker without a receipt for UNSUBSCRIBE, the session's earlier subscription with that id was never ended.
	if earlier := x.opened[h]; earlier != nil && !earlier.ended {
		x.take(h, earlier.id)
	}
	x.opened[h] = &opened{id: x.unused(h, wanted, stemOf(h, "other")), destination: destination}
}

// isOpen is false too for what a connection had open before it was refused.
func (x *ids) isOpen(h handle) bool { return x.opened[h] != nil && !x.opened[h].ended }

// onWire returns the id of the latest that a handle has named. For one that has never named anything, it returns one that nothing has.
func (x *ids) onWire(h handle) string {
	if o := x.opened[h]; o != nil {
		return o.id
	}
	return x.unused(h, h.id, stemOf(h, "never"))
}

func (x *ids) end(h handle, id string) {
	for other, o := range x.opened {
		if other.conn == h.conn && other.header == h.header && o.id == id {
			o.ended = true
		}
	}
}

func (x *ids) forget(conn int) {
	maps.DeleteFunc(x.opened, func(h handle, _ *opened) bool { return h.conn == conn })
}
