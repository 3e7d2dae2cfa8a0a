package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// The states of a record (SUBSTRATE-OBJ-001). An object without a record is idle.
const (
	opening  = "opening"
	live     = "live"
	rejected = "rejected"
	closed   = "closed"
)

// An object is the engine's data for one named object. The fields that a rollback restores are in state.
type object struct {
	name string
	state

	round                     uint64 // the last batch that saved a copy of state
	dirtyRecord, dirtyCounter bool   // the record or the counter has changed and must be written with the batch
	stale                     bool
	due                       time.Time // earliest deadline; zero if there is none
	at                        int       // index in timers plus 1; 0 if absent
	token                     uint64    // the object's key in Engine.stored
}

// A state is the part of an object that a rollback restores. See [Engine.touch].
type state struct {
	rec            *store.Object // the object's stored record; nil if there is none
	cnt            store.Counter
	rows           []*row   // the outbox, sorted by seq
	answers        int      // how many of rows are answers
	head           head     // transmission state of rows[0]
	purgedInFlight []string // ids of rows purged in flight on this connection, whose replies are outstanding; copied on write
	seq            sequencer
	in             inbox
	chain          chain
	feed           feed
	answered       time.Time // when a resync was last answered; zero: never
}

// find returns the named object, or nil.
func (e *Engine) find(name string) *object { return e.objects[name] }

// object returns the named object, creating it if necessary.
func (e *Engine) object(name string) *object {
	if o := e.objects[name]; o != nil {
		return o
	}
	o := &object{name: name, state: state{cnt: store.Counter{Obj: name}}}
	e.objects[name] = o
	e.undo.step(func() {
		if e.objects[name] == o {
			delete(e.objects, name)
		}
	})
	e.touch(o)
	return o
}

// record returns an object's record, or nil if it has none or ended more than store.Horizon ago (SUBSTRATE-BOUNCE-005).
func (e *Engine) record(o *object) *store.Object {
	if o == nil || o.rec == nil || expired(e.now, o.rec.Ended) {
		return nil
	}
	return o.rec
}

// expired reports whether at is more than store.Horizon before now. A clock that steps back expires nothing (SUBSTRATE-DEDUPE-003).
func expired(now, at time.Time) bool {
	return !at.IsZero() && now.UnixMilli()-at.UnixMilli() > store.Horizon.Milliseconds()
}

// alive reports whether a record is opening or live.
func alive(r *store.Object) bool { return r != nil && (r.State == opening || r.State == live) }

// setRecord replaces the record of an object.
func (e *Engine) setRecord(o *object, r store.Object) {
	s := e.touch(o)
	if alive(s.rec) {
		e.live--
	}
	if alive(&r) {
		e.live++
	}
	s.rec = &r
	o.dirtyRecord = true
}

// begins returns the record of a new incarnation (one lifetime of a name, from open to close). Both peers are participants from the
// start, because the authenticated connection already determines who will accept it (SUBSTRATE-OBJ-002).
func (e *Engine) begins(o *object, kind, opener, openID string) store.Object {
	// SUBSTRATE-OBJ-007: the outbox and inbox may still hold rows of an incarnation whose record has expired, so skip their numbers too.
	n := uint64(0)
	if o.rec != nil {
		n = o.rec.Incarnation
	}
	for _, r := range o.rows {
		if r.Incarnation != refusal {
			n = max(n, r.Incarnation)
		}
	}
	for _, x := range o.in.queue {
		n = max(n, x.Incarnation)
	}
	parties := []string{opener, e.cfg.Local}
	if opener == e.cfg.Local {
		parties[1] = e.cfg.Remote
	}
	return store.Object{Obj: o.name, Kind: kind, State: opening, Opener: opener, OpenID: openID, Incarnation: n + 1, Participants: parties}
}

// ended returns a copy of r in the final state to, which is rejected or closed.
func ended(r *store.Object, to string, now time.Time) store.Object {
	x := *r
	x.State, x.Ended = to, wall(now)
	return x
}

// incarnation returns the number of the object's current lifetime (open to close), which tags its queued rows; 0 if it has no record.
func (e *Engine) incarnation(o *object) uint64 {
	if r := e.record(o); r != nil {
		return r.Incarnation
	}
	return 0
}

// blank reports whether an object has no state other than its name.
func (o *object) blank() bool {
	s := &o.state
	return s.rec == nil && s.cnt.LastAssigned == 0 && s.seq.next == 0 && len(s.rows) == 0 && len(s.in.queue) == 0 &&
		len(s.chain.ops) == 0 && len(s.seq.gap) == 0 && !s.feed.on && len(s.in.asked) == 0
}

// objKind returns the kind of an object for a frame or an event about it.
func (o *object) objKind() string {
	if o.rec != nil {
		return o.rec.Kind
	}
	return wire.Session
}
