package substratemodel

import "slices"

// A SideView is the state of one side of a Pair, for comparison with a real engine.
type SideView struct {
	// Object is idle, opening, live, rejected or closed. Opener reports that this side opened it, and is false when idle.
	Object string
	Opener bool
	// Rows is the outbox. The first InFlight rows are in flight on the connection.
	Rows     []RowView
	InFlight uint8
	// Last is the seq assigned last, and Pred the seq of the last row that an ack or an answer removed.
	Last, Pred uint8
	// Inbox holds the committed operations that the application has not finished handling.
	Inbox []Frame
	// Ledger holds two bit sets of committed ids: operations and answers.
	Ledger [2]uint32
	// Calls and Unknown are bit sets of operations: pending calls, and operations reported as failed with an unknown outcome.
	Calls, Unknown uint16
	// Next is the next expected seq, or 0. Gap holds the buffered seqs, and Asked counts the resyncs sent for them.
	Next  uint8
	Gap   []uint8
	Asked uint8
	// Second reports that the gap remained after an earlier one was filled.
	Second bool
	// Resends counts the resends of the first row on this connection.
	Resends uint8
}

// A RowView is a row of an outbox. Sent reports that it was ever transmitted, even before a restart.
type RowView struct {
	Kind    Kind
	ID, Seq uint8
	Code    Code
	Sent    bool
}

// View returns the state of a side.
func (s PairState) View(x Side) SideView {
	e := &s.side[x]
	v := SideView{
		Object: e.obj.String(), Opener: e.opener && e.obj != phaseIdle, InFlight: e.flight, Last: e.last, Pred: e.pred, Ledger: e.ledger, Calls: e.calls,
		Unknown: s.seen[x].unknown & s.seen[x].futile, Next: e.next, Asked: e.asked, Second: s.seen[x].left != 0, Resends: e.resends,
	}
	for i := range e.outbox() {
		r := &e.rows[i]
		v.Rows = append(v.Rows, RowView{r.kind, r.id, r.seq, r.code, r.sent})
	}
	for _, in := range e.inbox[:e.waiting] {
		v.Inbox = append(v.Inbox, Frame{Kind: in.kind, ID: in.id})
	}
	for _, f := range e.gap[:e.gaps] {
		v.Gap = append(v.Gap, f.Seq)
	}
	return v
}

// Coming returns the frames in transit to a side, oldest first.
func (s PairState) Coming(x Side) []Frame { return slices.Clone(s.wire[x].all()) }

// Head returns the seq of the first row of a side, or 0, and whether that row is in flight.
func (s PairState) Head(x Side) (seq uint8, inFlight bool) {
	return s.side[x].rows[0].seq, s.side[x].flight > 0
}

// Possible reports whether a is enabled in s. It does not check that the result fits in the fixed-size state.
func (m *Pair) Possible(s PairState, a PairAction) bool { return m.possible(s.pairState, a) }
