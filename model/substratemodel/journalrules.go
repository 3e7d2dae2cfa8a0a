package substratemodel

import (
	"fmt"

	"github.com/assay/assay/model"
)

// The kinds of invariants of a Journal.
type (
	JournalInvariant     = model.Invariant[JournalState]
	JournalEdgeInvariant = model.EdgeInvariant[JournalState, JournalAction, JournalOutcome]
)

// Invariants returns the state invariants, each labelled with its law.
func (m *Journal) Invariants() []JournalInvariant {
	return []JournalInvariant{
		{Law: "SUBSTRATE-JOURNAL-004", Title: "seqs follow each other without a gap", Holds: func(s JournalState) error {
			if n := ones(uint16(s.complete)); n != int(s.last) {
				return fmt.Errorf("%d writes are complete, and the last seq is %d", n, s.last)
			}
			return nil
		}},
		{Law: "SUBSTRATE-JOURNAL-005", Title: "a written operation stays in the journal until the peer commits it or it expires", Holds: func(s JournalState) error {
			kept := s.expired
			for _, b := range []*journalRows{&s.disk, &s.taken} {
				for _, r := range b.all() {
					kept |= 1 << r.op
				}
			}
			if gone := s.complete &^ kept; gone != 0 {
				return fmt.Errorf("operations %b (bit set) are not in the journal, not committed by the peer and not expired", gone)
			}
			return nil
		}},
		{Law: "SUBSTRATE-JOURNAL-006", Title: "the peer commits operations in order", Holds: func(s JournalState) error {
			for i, r := range s.taken.all() {
				if i > 0 && r.op <= s.taken.rows[i-1].op {
					return fmt.Errorf("operation %d is committed after operation %d", r.op, s.taken.rows[i-1].op)
				}
			}
			return nil
		}},
		{Law: "SUBSTRATE-JOURNAL-003", Title: "every call completes or fails, unless the page is reloaded", Holds: func(s JournalState) error {
			for op := uint8(1); op <= s.asked; op++ {
				if op != s.writing && (s.complete|s.rejected|s.lost)&(1<<op) == 0 {
					return fmt.Errorf("the call of operation %d has no outcome", op)
				}
			}
			return nil
		}},
	}
}

// EdgeInvariants returns the transition invariants, each labelled with its law.
func (m *Journal) EdgeInvariants() []JournalEdgeInvariant {
	return []JournalEdgeInvariant{
		{Law: "SUBSTRATE-JOURNAL-001", Title: "an operation is written before it is sent", Check: func(before JournalState, _ JournalAction, _ JournalState, o JournalOutcome) error {
			if o.Sent && before.complete&(1<<o.Op) == 0 {
				return fmt.Errorf("operation %d is sent, and its transaction is not complete", o.Op)
			}
			return nil
		}},
		{Law: "SUBSTRATE-OUTBOX-008", Title: "an expired row is not sent", Check: func(before JournalState, _ JournalAction, after JournalState, o JournalOutcome) error {
			first := before.sent[o.Op]
			if o.Sent && first != 0 && (before.halves >= first+1 || after.sent[o.Op] != first) {
				return fmt.Errorf("operation %d is sent at time %d and was first sent at time %d, in halves of the resend window", o.Op, before.halves, first-1)
			}
			return nil
		}},
		{Law: "SUBSTRATE-JOURNAL-002", Title: "an outbox row exists only after its transaction completes", Check: func(_ JournalState, _ JournalAction, after JournalState, _ JournalOutcome) error {
			for _, r := range after.rows.all() {
				if after.complete&(1<<r.op) == 0 {
					return fmt.Errorf("operation %d is in the outbox, but its transaction is not complete", r.op)
				}
			}
			return nil
		}},
	}
}

var _ model.Lively[JournalState, JournalAction, JournalOutcome] = (*Journal)(nil)
