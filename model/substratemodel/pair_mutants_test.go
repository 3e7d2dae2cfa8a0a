package substratemodel

import (
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

func mustPair(t testing.TB, cfg PairConfig) *Pair {
	t.Helper()
	m, err := NewPair(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestEveryPairInvariantCanFail: each fault is seen by an invariant, or where fair steps no longer lead to an end, and each invariant is broken by a fault.
func TestEveryPairInvariantCanFail(t *testing.T) {
	testtier.Slow(t)
	mutanttest.Run(t, model.Bounds{States: testtier.Pick(500, 4000)}, func(cfg PairConfig) *Pair { return mustPair(t, cfg) }, pairFaults(t))
}

func pairFaults(t *testing.T) []mutanttest.Row[PairConfig] {
	in := func(scope string) PairConfig { return machinetest.Named(t, PairScopes(), scope) }
	breaks, stuck := mutanttest.Breaks[PairConfig], mutanttest.Stuck[PairConfig]
	return []mutanttest.Row[PairConfig]{
		breaks("no-ledger", in("D1"), "SUBSTRATE-DEDUPE-001", "", 10),
		breaks("ledger-volatile", in("D1"), "SUBSTRATE-DEDUPE-002", "", 5),
		breaks("ledger-volatile", in("D1"), "SUBSTRATE-DEDUPE-001", "", 10),
		breaks("ledger-of-connection", in("D1"), "SUBSTRATE-DEDUPE-005", "", 6),
		breaks("fresh-id", in("D1"), "SUBSTRATE-OUTBOX-003", "", 5),
		breaks("fresh-id", in("D1"), "SUBSTRATE-DEDUPE-001", "", 10),
		breaks("ack-first", in("D1"), "SUBSTRATE-ACK-002", "", 4),
		breaks("ack-frees-head", in("D2"), "SUBSTRATE-ACK-004", "", 8),
		breaks("ack-frees-head", in("S1"), "SUBSTRATE-ACK-004", "", 5),
		breaks("any-receipt", in("S1"), "SUBSTRATE-ACK-004", "", 5),
		breaks("no-reack", in("D1"), "SUBSTRATE-ACK-006", "", 7),
		stuck("no-reack", in("D1"), 5),
		breaks("wire-first", in("D2"), "SUBSTRATE-OUTBOX-001", "", 3),
		breaks("two-in-flight", in("D1"), "SUBSTRATE-OUTBOX-002", "", 5),
		breaks("requeues-at-tail", in("D1"), "SUBSTRATE-SEQ-003", "in the order of its seqs", 6),
		breaks("requeues-at-tail", in("D1"), "SUBSTRATE-SEQ-003", "in enqueue order", 14),
		breaks("no-order", in("H1"), "SUBSTRATE-SEQ-002", "", 10),
		breaks("no-order", in("H1"), "SUBSTRATE-SEQ-003", "in enqueue order", 9),
		breaks("buffer-acks", in("H1"), "SUBSTRATE-SEQ-013", "", 10),
		breaks("below-is-fresh", in("E1"), "SUBSTRATE-SEQ-005", "", 6),
		breaks("below-is-fresh", in("E1"), "SUBSTRATE-DEDUPE-001", "", 8),
		breaks("frontier-is-one", in("D1"), "SUBSTRATE-SEQ-010", "", 1),
		stuck("frontier-is-one", in("D1"), 5),
		breaks("no-epoch", in("V1"), "SUBSTRATE-SEQ-011", "", 6),
		breaks("no-epoch", in("V1"), "SUBSTRATE-ACK-002", "", 9),
		breaks("no-predecessor", in("X2"), "SUBSTRATE-SEQ-009", "prev names", 11),
		stuck("no-predecessor", in("X2"), 0),
		breaks("bounce-is-predecessor", in("X2"), "SUBSTRATE-SEQ-009", "becomes the predecessor", 9),
		stuck("bounce-is-predecessor", in("X2"), 0),
		breaks("inbox-volatile", in("D1"), "SUBSTRATE-DEDUPE-007", "", 5),
		breaks("lookup-first", in("C1"), "SUBSTRATE-DEDUPE-004", "", 6),
		breaks("lookup-first", in("C1"), "SUBSTRATE-FINALITY-008", "not delivered", 8),
		breaks("no-tombstone", in("U1"), "SUBSTRATE-BOUNCE-001", "", 5),
		breaks("tombstone-of-name", in("U1"), "SUBSTRATE-TOMBSTONE-001", "", 8),
		breaks("tombstone-of-name", in("U1"), "SUBSTRATE-TOMBSTONE-002", "", 11),
		stuck("tombstone-of-name", in("U3"), 0),
		breaks("tombstone-for-ever", in("U1"), "SUBSTRATE-TOMBSTONE-003", "sent again", 8),
		stuck("tombstone-for-ever", in("U3"), 5),
		breaks("tombstone-yields", in("Y1"), "SUBSTRATE-TOMBSTONE-003", "not committed", 7),
		breaks("tombstone-yields", in("U2"), "SUBSTRATE-ACK-002", "", 10),
		breaks("err-answers-err", in("U1"), "SUBSTRATE-BOUNCE-002", "", 6),
		breaks("no-purge", in("U1"), "SUBSTRATE-FINALITY-006", "", 5),
		stuck("no-purge", in("U3"), 0),
		breaks("retryable-purges", in("F1"), "SUBSTRATE-FINALITY-007", "", 5),
		breaks("denial-moves", in("X1"), "SUBSTRATE-AUTHZ-003", "", 4),
		breaks("gate-last", in("X1"), "SUBSTRATE-AUTHZ-002", "", 4),
		breaks("ledger-before-gate", in("Y1"), "SUBSTRATE-AUTHZ-012", "", 6),
		// SUBSTRATE-OUTBOX-005, which is the liveness of SUBSTRATE-RECONNECT-001.
		stuck("no-escalation", in("D1"), 6),
		breaks("answers-twice", in("Q1"), "SUBSTRATE-ANSWER-001", "", 12),
		breaks("volatile-answers", in("Q1"), "SUBSTRATE-ANSWER-002", "survive", 6),
		breaks("death-purges-answers", in("U5"), "SUBSTRATE-ANSWER-002", "stays", 12),
		stuck("death-purges-answers", in("U5"), 8),
		breaks("answer-no-predecessor", in("Q1"), "SUBSTRATE-ANSWER-004", "", 8),
		breaks("foreign-closes", in("P1"), "SUBSTRATE-FINALITY-003", "", 1),
		breaks("foreign-moves", in("P1"), "SUBSTRATE-FINALITY-004", "", 1),
		breaks("foreign-kept", in("P1"), "SUBSTRATE-FINALITY-004", "", 1),
		breaks("foreign-told-twice", in("P1"), "SUBSTRATE-FINALITY-005", "", 2),
		breaks("key-without-peer", in("P1"), "SUBSTRATE-STORE-005", "", 1),
		breaks("dead-err-unacked", in("C2"), "SUBSTRATE-BOUNCE-004", "", 9),
		stuck("dead-err-unacked", in("C2"), 7),
		breaks("death-purges-all", in("U3"), "SUBSTRATE-FINALITY-008", "that incarnation", 7),
		breaks("refreshes", in("M1"), "SUBSTRATE-DEDUPE-003", "expires after", 10),
		breaks("expires-early", in("M1"), "SUBSTRATE-DEDUPE-003", "last at least", 8),
		breaks("resends-at-horizon", in("M1"), "SUBSTRATE-OUTBOX-008", "", 6),
		breaks("gap-at-edge", in("G1"), "SUBSTRATE-SEQ-007", "", 13),
		breaks("second-gap-fresh", in("G3"), "SUBSTRATE-SEQ-007", "", 22),
		breaks("gap-hastens", in("G3"), "SUBSTRATE-SEQ-007", "", 23),
		breaks("owes-nothing", in("I2"), "SUBSTRATE-TOMBSTONE-002", "allowed", 14),
		breaks("gap-restarts", in("G1"), "SUBSTRATE-SEQ-007", "", 15),
		breaks("base-lowers", in("G2"), "SUBSTRATE-SEQ-008", "lowers", 18),
		breaks("resync-storm", in("G1"), "SUBSTRATE-SEQ-008", "ten seconds", 16),
		breaks("connection-eats-row", in("D1"), "SUBSTRATE-OUTBOX-006", "", 5),
		breaks("connection-eats-row", in("D1"), "SUBSTRATE-OBSERVE-011", "", 5),
		breaks("receipt-per-connection", in("D1"), "SUBSTRATE-OUTBOX-004", "", 6),
		breaks("receipt-survives", in("S1"), "SUBSTRATE-ACK-005", "", 6),
		breaks("predecessor-volatile", in("S1"), "SUBSTRATE-OUTBOX-007", "", 6),
		breaks("failure-burns", in("F2"), "SUBSTRATE-OUTBOX-009", "", 1),
		breaks("failure-burns", in("F2"), "SUBSTRATE-SEQ-001", "", 1),
		breaks("store-lies", in("F2"), "SUBSTRATE-STORE-008", "", 4),
		breaks("full-moves", in("F1"), "SUBSTRATE-LIMIT-002", "", 4),
		breaks("no-debts", in("F3"), "SUBSTRATE-LIMIT-008", "no open, send or req", 9),
		breaks("debts-move", in("F3"), "SUBSTRATE-LIMIT-008", "changes no state", 9),
		breaks("never-yields", in("F3"), "SUBSTRATE-LIMIT-008", "purges its row", 14),
		stuck("never-yields", in("F3"), 13),
		breaks("yields-soon", in("F3"), "SUBSTRATE-FINALITY-007", "", 10),
		breaks("yields-sure", in("F3"), "SUBSTRATE-FINALITY-008", "a futile operation", 20),
		breaks("no-class", in("I1"), "SUBSTRATE-ANSWER-003", "", 12),
		breaks("close-bounces", in("C1"), "SUBSTRATE-FINALITY-009", "", 8),
		stuck("close-mistaken", in("C4"), 14),
		stuck("gives-up", in("C4"), 6),
		breaks("accept-revives", in("C3"), "SUBSTRATE-OBJ-001", "", 9),
		breaks("glare-rejects-both", in("U4"), "SUBSTRATE-OBJ-006", "", 5),
		stuck("glare-rejects-both", in("U4"), 2),
		breaks("opens-twice", in("U5"), "SUBSTRATE-OBJ-006", "", 4),
		breaks("opens-twice", in("U5"), "SUBSTRATE-OBJ-001", "", 4),
		breaks("opening-takes", in("U2"), "SUBSTRATE-OBJ-005", "", 5),
		breaks("old-connection-lives", in("T1"), "SUBSTRATE-RECONNECT-004", "", 5),
		breaks("marks-early", in("W1"), "SUBSTRATE-DEDUPE-008", "", 6),
	}
}
