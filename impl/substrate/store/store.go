// Package store defines the durable state of one side of the substrate, and implements it in memory. Start with [Store]; package sqlite
// implements it in a file or in the host's own database.
//
// This package is for programs that use package substrate, and for authors of another store.
//
// All state is scoped by remote peer: two peers that share a store never see each other's rows (SUBSTRATE-STORE-005).
package store

import "time"

// Horizon is the dedupe window: a committed op is remembered for at least this long, and may be forgotten afterwards (SUBSTRATE-DEDUPE-002,
// SUBSTRATE-DEDUPE-003).
const Horizon = 7 * 24 * time.Hour

// A Store holds, for each remote peer, the outbox, the inbox, the dedupe ledger and the object records (SUBSTRATE-STORE-001).
//
// A store is safe for concurrent use. In a persistent store, a durable batch survives a crash once Apply has returned nil. A batch for
// which Apply returned an error leaves no trace (SUBSTRATE-DEDUPE-007, SUBSTRATE-STORE-008).
type Store interface {
	// Load returns all of a peer's state except its ledger. An unknown peer gets a new epoch, which is stored before Load returns
	// (SUBSTRATE-SEQ-011).
	Load(peer string) (*State, error)

	// Committed looks up a ledger entry. It may return an entry older than Horizon until Expire removes it, so the caller must check the
	// age.
	Committed(peer string, key Key) (Entry, bool, error)

	// Apply writes a batch atomically.
	Apply(peer string, b *Batch) error

	// Inbox returns the committed rows of an object that have not been taken yet, in commit order, at most limit of them;
	// a limit below one means all (SUBSTRATE-OBJ-008).
	Inbox(peer, obj string, limit int) ([]Inbound, error)

	// Depth returns how many rows Inbox has for an object.
	Depth(peer, obj string) (int, error)

	// Expire removes ledger entries written before the given time and records of objects that ended before it, at most limit of each. It
	// returns how many it removed.
	Expire(peer string, before time.Time, limit int) (int, error)

	// Close closes the store. Later calls fail.
	Close() error
}

// A Class distinguishes ops from answers. An answer carries the id of its op, so one peer may send an op and an answer with the same id
// (SUBSTRATE-ANSWER-003).
type Class uint8

// The classes of ledger entries. Each has its own id space.
const (
	Op     Class = 1 // open, close, send, req
	Answer Class = 2 // accept, reject, res, end, and err that is an answer
)

// A Key identifies an entry in one peer's ledger, the record of committed ids that is used to detect duplicates.
type Key struct {
	Class Class
	ID    string
}

// An Entry says that an op or an answer was committed.
type Entry struct {
	Key
	Obj    string
	Kind   string
	Digest [16]byte // hash of kind, object and body, to tell a redelivery from a reused id (SUBSTRATE-DEDUPE-006)
	At     time.Time
}

// A Row is an outbox entry: an op or answer of this side that the peer has not acknowledged yet.
type Row struct {
	Obj         string
	ObjKind     string
	Class       Class
	Kind        string
	ID          string
	Seq         uint64    // sequence number within the object and epoch, starting at 1
	Incarnation uint64    // the object's Incarnation when the row was written
	Code, Msg   string    // error code and message of a reject or err
	Cap         []byte    // capability token of an open
	Body        []byte    // nil if absent; empty but not nil for a zero-length body
	FirstSent   time.Time // time of the first transmission; zero if never sent (SUBSTRATE-OUTBOX-008)
}

// A Counter holds an object's outgoing sequence numbers. It outlives the outbox rows (SUBSTRATE-OUTBOX-007).
type Counter struct {
	Obj          string
	LastAssigned uint64 // the seq of the last row that was written
	LastPred     uint64 // the seq of the last row that an ack or an answer removed from the outbox (SUBSTRATE-SEQ-009)
}

// An Inbound row is an inbox entry: an op or answer from the peer that is committed but not yet handled.
type Inbound struct {
	N           uint64 // position in the commit order of all ops from this peer, starting at 1
	Obj         string
	ObjKind     string
	Class       Class
	Kind        string
	ID          string
	Seq         uint64
	Incarnation uint64
	Code, Msg   string
	Cap         []byte
	Body        []byte // nil if absent; empty but not nil for a zero-length body
}

// An Object is the record of a named object in the scope of one peer.
type Object struct {
	Obj          string
	Kind         string // session or queue
	State        string // opening, live, rejected, closed
	Opener       string // id of the side that opened the object
	OpenID       string // id of the open that began this incarnation
	Incarnation  uint64 // numbers the lifetimes (open to close) of this name, from 1
	Participants []string
	Queued       bool      // accepted as a queue whose inbox the host reads itself (SUBSTRATE-OBJ-008)
	Ended        time.Time // when the object was rejected or closed; zero until then
}

// A State is what Load returns. The caller owns it.
type State struct {
	Epoch    [8]byte
	Objects  []Object
	Counters []Counter
	Rows     []Row     // outbox rows, sorted by object and then by seq
	Inbound  []Inbound // in commit order, excluding the rows of Queued objects
	LastN    uint64    // the highest N ever assigned
}

// A Batch is the writes of one transaction. They are applied in field order, so a row can be inserted and dropped in the same batch. The
// store copies whatever it retains.
type Batch struct {
	Objects     []Object  // upserted by name
	Counters    []Counter // upserted by name
	Rows        []Row     // upserted by object and seq
	Sent        []Sent    // sets FirstSent on existing rows
	DropRows    []Place
	Entries     []Entry // inserted; an existing entry is left unchanged, including its time (SUBSTRATE-DEDUPE-003)
	Inbound     []Inbound
	DropInbound []uint64 // N values of the inbox rows to delete; a missing row is not an error, because the host may have taken it
	Durable     bool     // the batch must be on disk before Apply returns
}

// A Sent says when a row was first transmitted.
type Sent struct {
	Place
	At time.Time
}

// A Place identifies a row in one peer's outbox.
type Place struct {
	Obj string
	Seq uint64
}

// Empty reports whether b writes nothing.
func (b *Batch) Empty() bool {
	return len(b.Objects)+len(b.Counters)+len(b.Rows)+len(b.Sent)+len(b.DropRows)+len(b.Entries)+len(b.Inbound)+len(b.DropInbound) == 0
}

// Reset empties b and keeps its memory.
func (b *Batch) Reset() {
	*b = Batch{
		Objects: b.Objects[:0], Counters: b.Counters[:0], Rows: b.Rows[:0], Sent: b.Sent[:0], DropRows: b.DropRows[:0],
		Entries: b.Entries[:0], Inbound: b.Inbound[:0], DropInbound: b.DropInbound[:0],
	}
}
