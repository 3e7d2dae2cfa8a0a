package engine

import (
	"io"
	"time"

	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// An Engine is one side of one pair of peers. Use [New] to make one.
type Engine struct {
	cfg    Config
	limits Limits
	ids    *wire.IDs
	epoch  [8]byte
	now    time.Time // time of the latest input

	scalars
	objects map[string]*object
	calls   map[string]*call // pending calls, by op id
	tombs   tombstones
	fresh   map[store.Key]store.Entry // ledger entries staged in the current batch

	timers timers
	busy   map[*object]struct{} // objects with a non-empty outbox
	stored map[uint64]*object   // objects with a sink call in progress, by the call's token
	stale  []*object            // objects whose entries in timers, busy and stored need a refresh

	batch   store.Batch
	undo    undo
	inputs  []input
	pending []Effect
	marks   []mark
	out     []Effect
}

// scalars are the engine fields that are copied at the start of a batch and restored if it fails.
type scalars struct {
	conn        string // id of the live connection; empty if there is none
	remoteEpoch [8]byte
	met         bool   // there has been a connection, so remoteEpoch is valid
	lastN       uint64 // last inbox row number assigned
	feedN       uint64 // last feed delivery number assigned
	order       uint64 // counter that orders rows and calls within this process
	token       uint64
	live        int // number of objects that are opening or live
	refusals    int // number of rejects sent for the peer's opens and not yet acked
	gapBytes    int
	hold        time.Time // after a store failure, ticks are suspended until this time
	swept       time.Time // when old entries were last removed
	noWrites    bool      // stage no writes: the store has just failed on the input being replayed
}

// Epoch returns the epoch of the outbox of this side, for the hello (SUBSTRATE-SEQ-011).
func (e *Engine) Epoch() [8]byte { return e.epoch }

// up reports whether there is a connection.
func (e *Engine) up() bool { return e.conn != "" }

// next increments *n and returns the new value.
func next(n *uint64) uint64 {
	*n++
	return *n
}

// wall truncates now to milliseconds and drops its monotonic reading, because stored times are compared by wall clock only.
func wall(now time.Time) time.Time { return time.UnixMilli(now.UnixMilli()).UTC() }

// random fills b from the source of randomness.
func (e *Engine) random(b []byte) {
	if _, err := io.ReadFull(e.cfg.Rand, b); err != nil {
		panic(err)
	}
}
