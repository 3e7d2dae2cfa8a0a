package substratemodel

import (
	"fmt"
	"iter"
	"slices"

	"github.com/assay/assay/model"
)

const (
	maxJournalOps    = 4
	maxJournalHalves = 3
	// The most frames in transit: one per operation, plus one resend per JournalHalf.
	maxJournalRows = maxJournalOps + maxJournalHalves
)

// A JournalConfig sets the operations and faults of a Journal model. Its zero value has no operations.
type JournalConfig struct {
	// Ops is how many operations the application sends, one call after another.
	Ops uint8
	// The maximum numbers of failed writes, page reloads, and JournalHalf steps (each lasts half the resend window).
	WriteFail, Reload, Halves uint8
}

// Validate reports the first field that is out of range.
func (c JournalConfig) Validate() error {
	for _, f := range []struct {
		name     string
		n, limit uint8
	}{{"Ops", c.Ops, maxJournalOps}, {"WriteFail", c.WriteFail, 3}, {"Reload", c.Reload, 3}, {"Halves", c.Halves, maxJournalHalves}} {
		if f.n > f.limit {
			return fmt.Errorf("substratemodel: journal config: %s is %d, want at most %d", f.name, f.n, f.limit)
		}
	}
	return nil
}

// A Journal models a browser outbox with asynchronous writes and page reloads, together with its receiver: a model.Lively over
// [JournalState], [JournalAction] and [JournalOutcome].
type Journal struct {
	cfg     JournalConfig
	actions []JournalAction
}

// NewJournal returns the machine for cfg, or the error of cfg.Validate.
func NewJournal(cfg JournalConfig) (*Journal, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	m := &Journal{cfg: cfg}
	for op := range journalOps {
		m.actions = append(m.actions, JournalAction{op})
	}
	return m, nil
}

// JournalScopes returns Journal configurations that are small enough to explore exhaustively.
func JournalScopes() []model.Scope[JournalConfig] {
	return []model.Scope[JournalConfig]{
		{Name: "J1", Config: JournalConfig{Ops: 3, WriteFail: 1, Reload: 2}},
		{Name: "J2", Config: JournalConfig{Ops: 2, Reload: 1, Halves: 3}},
	}
}

// A JournalOp is the kind of a JournalAction.
type JournalOp uint8

// The actions. Those up to JournalDelete are fair: see JournalAction.Fair.
const (
	// JournalSend is a send by the application. It starts a write, once the previous write is done and stored rows are restored. JournalPut
	// is the success of the write's put request, and JournalComplete the commit of its transaction.
	JournalSend JournalOp = iota
	JournalPut
	JournalComplete
	// JournalRestore reads the rows after a reload.
	JournalRestore
	// JournalTransmit sends the first row. JournalArrive delivers the first frame to the receiver, JournalAck the first ack to the page.
	JournalTransmit
	JournalArrive
	JournalAck
	// JournalDelete completes the oldest pending delete.
	JournalDelete
	// JournalAbort aborts the write's transaction, even if its put succeeded.
	JournalAbort
	// JournalReload reloads the page, which ends its connection. JournalReloadWritten reloads it after the write has committed but before
	// the page is notified.
	JournalReload
	JournalReloadWritten
	// JournalHalf advances time by half the resend window, after which a sent row expires. A row in flight is resent first.
	JournalHalf
	journalOps
)

func (op JournalOp) String() string {
	return name(op, "send", "put", "complete", "restore", "transmit", "arrive", "ack", "delete", "abort", "reload", "reload, written", "half")
}

// A JournalAction is one action.
type JournalAction struct{ Op JournalOp }

func (a JournalAction) String() string { return a.Op.String() }

// Fair reports whether the action is assumed to happen eventually if it stays enabled.
func (a JournalAction) Fair() bool { return a.Op <= JournalDelete }

// A JournalOutcome is the result of an action.
type JournalOutcome struct {
	// Op and Seq identify the operation concerned.
	Op, Seq uint8
	// Rejected: the call failed. Sent: a frame was transmitted. Handed: the receiver's application got the operation. Known: the receiver
	// recognised a duplicate.
	Rejected, Sent, Handed, Known bool
	// Expired is a bit set of the operations that expired in this step.
	Expired uint8
}

// A journalRow is an operation with its seq.
type journalRow struct{ op, seq uint8 }

type journalRows struct {
	rows [maxJournalRows]journalRow
	n    uint8
}

func (b *journalRows) put(r journalRow) {
	if b.n == maxJournalRows {
		panic(CapacityError("substratemodel: journal: row list capacity exceeded"))
	}
	b.rows[b.n] = r
	b.n++
}

func (b *journalRows) take(i uint8) journalRow {
	r := b.rows[i]
	copy(b.rows[i:], b.rows[i+1:])
	b.n--
	b.rows[b.n] = journalRow{}
	return r
}

func (b *journalRows) all() []journalRow { return b.rows[:b.n] }

// The stages of a write.
const (
	writeNone uint8 = iota
	writeBegun
	writePut
)

// A JournalState is one state of a Journal. It is a plain value.
type JournalState struct {
	// Durable: the rows, the last seq assigned, and the time of each operation's first transmission, as halves+1; 0: never sent.
	disk journalRows
	last uint8
	sent [maxJournalOps + 1]uint8
	// The browser page's state: the number of sends so far, the operation being written and its stage, the rows in memory, whether stored rows
	// are restored, whether the first row is in flight, and the pending deletes.
	asked, writing, stage uint8
	rows                  journalRows
	restored, flight      bool
	deletes               journalRows
	// The wire: frames and acks in transit.
	frames, acks journalRows
	// The receiver: the operations that it has committed, in order.
	taken journalRows
	// The time that has passed, in halves of the resend window.
	halves uint8
	// The remaining fault budgets.
	fails, reloads uint8
	// Bit sets for the invariants: operations that were committed, rejected, lost in a reload before they were durable, or expired.
	complete, rejected, lost, expired uint8
}

func (s JournalState) String() string {
	return fmt.Sprintf("disk %d, last %d, sent %d; %d halves; asked %d, writing %d at stage %d; restored %t, rows %d, in flight %t, deletes %d; frames %d, acks %d; taken %d",
		s.disk.all(), s.last, s.sent, s.halves, s.asked, s.writing, s.stage, s.restored, s.rows.all(), s.flight, s.deletes.all(), s.frames.all(), s.acks.all(), s.taken.all())
}

// Init returns the initial state.
func (m *Journal) Init() JournalState {
	return JournalState{restored: true, fails: m.cfg.WriteFail, reloads: m.cfg.Reload}
}

// Actions yields every action.
func (m *Journal) Actions(JournalState) iter.Seq[JournalAction] { return slices.Values(m.actions) }

// Step yields the next state and the outcome of a, or nothing if a is not enabled.
func (m *Journal) Step(s JournalState, a JournalAction) iter.Seq2[JournalState, JournalOutcome] {
	return func(yield func(JournalState, JournalOutcome) bool) {
		if next, o, ok := m.take(s, a.Op); ok {
			yield(next, o)
		}
	}
}

// AppendKey appends the canonical key of s.
func (m *Journal) AppendKey(dst []byte, s JournalState) []byte {
	dst = append(dst, s.last, s.asked, s.writing, s.stage, flags(s.restored, s.flight), s.fails, s.reloads, s.halves, s.complete, s.rejected, s.lost, s.expired)
	dst = append(dst, s.sent[:]...)
	for _, b := range []*journalRows{&s.disk, &s.rows, &s.deletes, &s.frames, &s.acks, &s.taken} {
		dst = append(dst, b.n)
		for _, r := range b.all() {
			dst = append(dst, r.op, r.seq)
		}
	}
	return dst
}

func (m *Journal) take(s JournalState, op JournalOp) (JournalState, JournalOutcome, bool) {
	var o JournalOutcome
	switch {
	case op == JournalSend && s.stage == writeNone && s.asked < m.cfg.Ops && s.restored:
		// SUBSTRATE-JOURNAL-004: writes are serial.
		s.asked++
		s.writing, s.stage = s.asked, writeBegun
		o.Op = s.writing
	case op == JournalPut && s.stage == writeBegun:
		s.stage = writePut
		o.Op = s.writing
	case op == JournalComplete && s.stage == writePut:
		m.complete(&s, &o)
	case op == JournalRestore && !s.restored:
		m.restore(&s)
		m.expire(&s, &o)
	case op == JournalTransmit && s.rows.n > 0 && !s.flight && s.restored:
		m.transmit(&s, &o)
	case op == JournalArrive && s.frames.n > 0:
		r := s.frames.take(0)
		o = JournalOutcome{Op: r.op, Seq: r.seq, Known: slices.Contains(s.taken.all(), r)}
		o.Handed = !o.Known
		if o.Handed {
			s.taken.put(r)
		}
		s.acks.put(r)
	case op == JournalAck && s.acks.n > 0:
		// SUBSTRATE-JOURNAL-005
		if r := s.acks.take(0); s.flight && s.rows.rows[0] == r {
			s.rows.take(0)
			s.flight = false
			s.deletes.put(r)
			o.Op, o.Seq = r.op, r.seq
		}
	case op == JournalDelete && s.deletes.n > 0:
		s.disk.remove(s.deletes.take(0).seq)
	case op == JournalAbort && s.stage != writeNone && s.fails > 0:
		s.fails--
		m.abort(&s, &o)
	case op == JournalReload && s.reloads > 0:
		s.reloads--
		m.reload(&s)
	case op == JournalReloadWritten && s.reloads > 0 && s.stage == writePut:
		s.reloads--
		m.reloadWritten(&s, &o)
	case op == JournalHalf && s.halves < m.cfg.Halves && s.stage == writeNone:
		if s.flight {
			m.transmit(&s, &o)
		}
		s.halves++
		m.expire(&s, &o)
	default:
		return s, o, false
	}
	return s, o, true
}

// transmit sends the first row and records the time of its first transmission. SUBSTRATE-OUTBOX-008
func (m *Journal) transmit(s *JournalState, o *JournalOutcome) {
	r := s.rows.rows[0]
	s.flight = true
	s.frames.put(r)
	o.Op, o.Seq, o.Sent = r.op, r.seq, true
	if s.sent[r.op] == 0 {
		s.sent[r.op] = s.halves + 1
	}
}

// expire permanently drops rows from the front of the outbox whose resend window has passed. SUBSTRATE-OUTBOX-008
func (m *Journal) expire(s *JournalState, o *JournalOutcome) {
	for s.restored && s.rows.n > 0 && s.old(s.rows.rows[0].op) {
		r := s.rows.take(0)
		s.flight = false
		s.disk.remove(r.seq)
		s.expired |= 1 << r.op
		o.Expired |= 1 << r.op
	}
}

// old reports whether the resend window, two halves, has passed since the operation was first sent.
func (s *JournalState) old(op uint8) bool { return s.sent[op] != 0 && s.halves >= s.sent[op]+1 }

func (b *journalRows) remove(seq uint8) {
	for i, r := range b.all() {
		if r.seq == seq {
			b.take(uint8(i))
			return
		}
	}
}

// complete commits the write: the row is now durable and may be sent (SUBSTRATE-JOURNAL-001, SUBSTRATE-JOURNAL-002). If it is first in the
// outbox, its send time is stored with it, so it counts as sent even if the page is reloaded (SUBSTRATE-OUTBOX-008).
func (m *Journal) complete(s *JournalState, o *JournalOutcome) {
	s.last++
	r := journalRow{s.writing, s.last}
	s.disk.put(r)
	s.rows.put(r)
	if s.rows.rows[0] == r {
		s.sent[r.op] = s.halves + 1
	}
	s.complete |= 1 << s.writing
	s.writing, s.stage = 0, writeNone
	o.Op, o.Seq = r.op, r.seq
}

// abort ends a failed write: the call is rejected and the write leaves no trace. SUBSTRATE-JOURNAL-003, SUBSTRATE-JOURNAL-004
func (m *Journal) abort(s *JournalState, o *JournalOutcome) {
	o.Op, o.Rejected = s.writing, true
	s.rejected |= 1 << s.writing
	s.writing, s.stage = 0, writeNone
}

// reload discards the page's state. A pending write is lost, and rows with pending deletes stay on disk.
func (m *Journal) reload(s *JournalState) {
	s.lost |= 1 << s.writing
	s.writing, s.stage = 0, writeNone
	s.rows, s.deletes, s.frames, s.acks = journalRows{}, journalRows{}, journalRows{}, journalRows{}
	s.flight, s.restored = false, false
}

// reloadWritten completes the pending write and deletes, then reloads.
func (m *Journal) reloadWritten(s *JournalState, o *JournalOutcome) {
	m.complete(s, o)
	for s.deletes.n > 0 {
		s.disk.remove(s.deletes.take(0).seq)
	}
	m.reload(s)
}

// restore loads the stored rows in seq order, ahead of any new operation. SUBSTRATE-JOURNAL-006
func (m *Journal) restore(s *JournalState) {
	s.rows = s.disk
	s.restored = true
}

// Liveness requires that every committed operation eventually reaches the receiver or expires, and leaves the journal.
// SUBSTRATE-JOURNAL-006
func (m *Journal) Liveness() model.Liveness[JournalState, JournalAction] {
	return model.Liveness[JournalState, JournalAction]{
		Law: "SUBSTRATE-JOURNAL-006", Title: "a journaled operation is resent until the peer commits it, and then deleted",
		Fair: JournalAction.Fair,
		Goal: func(s JournalState) bool {
			taken := uint8(0)
			for _, r := range s.taken.all() {
				taken |= 1 << r.op
			}
			return s.asked == m.cfg.Ops && s.stage == writeNone && s.disk.n == 0 && s.rows.n == 0 && s.complete&^(taken|s.expired) == 0
		},
		Strict: true,
	}
}

// A JournalRow is an operation with its seq.
type JournalRow struct{ Op, Seq uint8 }

// A JournalView is the state of a journal, its page and the wire.
type JournalView struct {
	// Disk holds the stored rows and Last the last seq assigned. Rows are the page's rows in memory; the first may be in flight.
	Disk, Rows   []JournalRow
	Last         uint8
	Flight       bool
	Restored     bool // the page has loaded the stored rows
	Writing      bool // a write is pending
	Put          bool // the pending write's put has succeeded
	Frames, Acks int
	Deletes      int  // pending deletes
	Young        bool // the first row was never sent
}

// View returns the state in exported form.
func (s JournalState) View() JournalView {
	v := JournalView{
		Last: s.last, Flight: s.flight, Restored: s.restored, Writing: s.stage != writeNone, Put: s.stage == writePut,
		Frames: int(s.frames.n), Acks: int(s.acks.n), Deletes: int(s.deletes.n), Young: s.rows.n > 0 && s.sent[s.rows.rows[0].op] == 0,
	}
	for _, r := range s.disk.all() {
		v.Disk = append(v.Disk, JournalRow{r.op, r.seq})
	}
	for _, r := range s.rows.all() {
		v.Rows = append(v.Rows, JournalRow{r.op, r.seq})
	}
	return v
}
