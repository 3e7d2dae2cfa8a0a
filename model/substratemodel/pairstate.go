package substratemodel

import "fmt"

// A phase is the state of the object at one side. SUBSTRATE-OBJ-001
type phase uint8

const (
	phaseIdle phase = iota
	phaseOpening
	phaseLive
	phaseRejected
	phaseClosed
)

func (p phase) String() string { return name(p, "idle", "opening", "live", "rejected", "closed") }

// A row is one operation or answer in an outbox.
type row struct {
	kind  Kind
	op    uint8 // the operation's number, as in Frame.Op
	id    uint8
	seq   uint8
	code  Code
	inc   uint8 // the incarnation of the object that the row belongs to
	saved bool  // the row survives a crash
	sent  bool  // the row was transmitted at least once; this flag survives a crash
	first uint8 // the time of the first transmission, as a position in PairConfig.Marks
	// prev and receipt are those of the latest transmission; a crash of the owner forgets the receipt.
	prev, receipt uint8
}

// An arrival is an inbox entry: a committed operation that waits for the application.
type arrival struct {
	kind        Kind
	op, id, inc uint8
}

// noIncarnation is the incarnation of a reject, because the refused open never started one.
const noIncarnation = 255

// An endpoint is the state of one side. Only the durable fields survive a crash.
//
// Times are marks: positions in PairConfig.Marks, from 1, with 0 for the start. An incarnation is one lifetime of the object, from an open
// to its end.
type endpoint struct {
	// State that survives a crash.
	rows       [maxRows]row
	queued     uint8 // number of entries of rows in use
	last, pred uint8 // the seq assigned last, and that of the row freed last by an ack or an answer
	epoch      uint8
	ledger     [2]uint32 // committed ids, of operations and of answers
	inbox      [maxInbox]arrival
	waiting    uint8 // number of entries of inbox in use
	obj        phase
	opener     bool  // this side opened the object
	opening    uint8 // the id of the open that began this incarnation
	inc        uint8
	over       uint8 // when the object was rejected or closed
	// State that a crash loses.
	flight  uint8    // how many rows, from the first, are in flight on this connection
	resends uint8    // resends of the first row on this connection
	copies  uint8    // transmissions of the first row on this connection, minus bounces; only with a capped outbox
	calls   uint16   // bit set of the operations whose callers are waiting
	called  [8]uint8 // the incarnation of each call
	next    uint8    // the next expected seq; 0 if not known yet
	built   uint8    // the peer's epoch to which next applies
	gap     [maxGap]Frame
	came    [maxGap]uint8 // when each buffered frame arrived
	gaps    uint8         // number of entries of gap in use
	since   uint8         // when the gap timer started
	asked   uint8         // resyncs sent for the gap
	askedAt uint8         // when the latest resync was sent
	heard   uint8         // when the peer's latest resync was honoured, plus 1; 0: never
	owed    uint16        // ids of rows purged in flight on this connection that still expect a reply; only if ids can recur
	tombs   uint16
	here    uint16 // bit set of the tombstones whose error was sent on this connection
	codes   [16]Code
	refused [16]uint8 // when each tombstone was made
	busy    bool      // the handler of the first inbox entry is running
	// State that the model keeps outside the simulated process.
	run uint8 // counts the runs of the process, from 1
}

// A channel holds the frames in transit to one side, oldest first.
type channel struct {
	frames [maxWire]Frame
	n      uint8
}

// A record is the history of one side, kept for the invariants. Transitions read it only to mark redeliveries.
type record struct {
	enqueued    uint8  // rows ever queued
	freed       uint16 // rows removed by an ack or an answer, as a bit set indexed by Frame.slot
	purged      uint16 // rows removed by an error, the end of the object or expiry
	lost        uint16 // rows that a volatile outbox lost
	futile      uint16 // operations that were reported as permanently failed (bridge/futile)
	unknown     uint16 // the subset of futile whose outcome is unknown
	settled     uint16 // calls that completed
	handed      uint16 // operations given to the application
	interrupted uint16 // operations whose handler a crash interrupted
	committed   uint16 // operations and answers ever committed
	bounced     uint16 // operations and answers refused with an error on this connection
	running     uint8  // the operation whose handler runs
	began       uint8  // when the first frame of the gap arrived
	left        uint8  // when an earlier gap was filled and this one remained, plus 1; 0 if there was no earlier gap
	committedAt [16]uint8
}

// A PairState is one state of a Pair. It points to immutable data, so it is cheap to copy. Two states are equal if their keys are.
type PairState struct{ *pairState }

type pairState struct {
	side   [2]endpoint
	wire   [2]channel    // frames in transit, indexed by the receiving side
	old    [2]oldChannel // frames still in transit on a superseded connection
	up     bool
	left   Budgets
	script uint8        // how many script operations A's application has called
	denied uint16       // operations that B's policy denies
	now    uint8        // the current time, as a position in PairConfig.Marks
	at     [2][16]uint8 // when each ledger entry was committed, indexed by side and Frame.slot
	// The third peer: whether it has been sent its error, and whether its own operation is committed.
	foreignTold, foreignKept bool
	foreignToldAt            uint8
	seen                     [2]record
}

// Init returns the initial state.
func (m *Pair) Init() PairState {
	s := &pairState{left: m.cfg.Budgets}
	for x := range s.side {
		s.side[x].run, s.side[x].epoch, s.side[x].built = 1, 1, 1
		if m.cfg.Live && !(m.cfg.Half && Side(x) == B) {
			s.side[x].obj, s.side[x].opener, s.side[x].inc = phaseLive, Side(x) == A, 1
		}
	}
	for _, op := range m.cfg.Denied {
		s.denied |= 1 << op
	}
	return PairState{s}
}

func (c *channel) put(f Frame) {
	if c.n == maxWire {
		panic(CapacityError(fmt.Sprintf("substratemodel: more than %d frames in transit", maxWire)))
	}
	c.frames[c.n] = f
	c.n++
}

func (c *channel) take(i uint8) Frame {
	f := c.frames[i]
	copy(c.frames[i:], c.frames[i+1:])
	c.n--
	c.frames[c.n] = Frame{}
	return f
}

func (c *channel) all() []Frame { return c.frames[:c.n] }

// An oldChannel holds the frames still in transit on a superseded connection.
type oldChannel struct {
	frames [maxOld]Frame
	n      uint8
}

func (c *oldChannel) take() Frame {
	f := c.frames[0]
	copy(c.frames[:], c.frames[1:])
	c.n--
	c.frames[c.n] = Frame{}
	return f
}

func (e *endpoint) outbox() []row { return e.rows[:e.queued] }

// find returns the index of the answer or operation row with that id, or -1.
func (e *endpoint) find(id uint8, answer bool) int {
	for i, r := range e.outbox() {
		if r.id == id && r.kind.Answer() == answer {
			return i
		}
	}
	return -1
}

// named returns the index of the first transmitted row with that id, or -1. A bounce does not say whether it refers to an operation or an
// answer, so either matches.
func (e *endpoint) named(id uint8) int {
	for i, r := range e.outbox() {
		if r.id == id && r.sent {
			return i
		}
	}
	return -1
}

func (e *endpoint) knows(f Frame) bool {
	return e.ledger[class(f.Kind)]&(1<<f.ID) != 0
}

func class(k Kind) int {
	if k.Answer() {
		return 1
	}
	return 0
}

func (e *endpoint) live() bool { return e.obj == phaseLive }

func (e *endpoint) alive() bool { return e.obj == phaseOpening || e.obj == phaseLive }

// awaitsOpenAnswer reports whether this side has sent an open that is still unanswered. SUBSTRATE-OBJ-006
func (e *endpoint) awaitsOpenAnswer() bool { return e.obj == phaseOpening && e.opener }

// begin starts a new incarnation of the object. The seqs continue. SUBSTRATE-OBJ-007
func (e *endpoint) begin(opener bool, id uint8) {
	e.obj, e.opener, e.opening, e.over = phaseOpening, opener, id, 0
	e.inc++
}

// incarnation returns the incarnation for a row queued now, or 0 if the object is unknown.
func (e *endpoint) incarnation() uint8 {
	if e.obj == phaseIdle {
		return 0
	}
	return e.inc
}

// Settled reports whether side x's call for that operation has completed.
func (s PairState) Settled(x Side, op uint8) bool { return s.seen[x].settled&(1<<op) != 0 }

// Handed reports whether the operation was given to side x's application.
func (s PairState) Handed(x Side, op uint8) bool { return s.seen[x].handed&(1<<op) != 0 }

// Connected reports whether a connection is ready on both sides.
func (s PairState) Connected() bool { return s.up }

// Drained reports whether nothing is pending: no outbox rows, inbox entries, calls or frames.
func (s PairState) Drained() bool {
	for x := range s.side {
		e := &s.side[x]
		if e.queued > 0 || e.waiting > 0 || e.calls != 0 || s.wire[x].n > 0 || s.old[x].n > 0 {
			return false
		}
	}
	return true
}

func (s PairState) String() string {
	text := fmt.Sprintf("up %t", s.up)
	for x := range s.side {
		e := &s.side[x]
		text += fmt.Sprintf("; %v: %v outbox", Side(x), e.obj)
		for i, r := range e.outbox() {
			mark := ""
			if i < int(e.flight) {
				mark = "*"
			}
			text += fmt.Sprintf(" %s%v %d seq %d", mark, r.kind, r.id, r.seq)
		}
		text += fmt.Sprintf(", next %d", e.next)
		for _, f := range e.gap[:e.gaps] {
			text += fmt.Sprintf(", buffered %v", f)
		}
		for _, in := range e.inbox[:e.waiting] {
			text += fmt.Sprintf(", arrived %v %d", in.kind, in.id)
		}
		for _, f := range s.wire[x].all() {
			text += fmt.Sprintf(", coming (%v)", f)
		}
	}
	return text
}
