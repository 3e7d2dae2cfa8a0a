package substratemodel

import "github.com/assay/assay/model"

// Liveness requires that once the faults stop, every queued row is eventually freed or reported as permanently failed, every inbox entry is
// handled, every call completes, and an object that the script leaves open is live. SUBSTRATE-RECONNECT-001
func (m *Pair) Liveness() model.Liveness[PairState, PairAction] {
	return model.Liveness[PairState, PairAction]{
		Law: "SUBSTRATE-RECONNECT-001", Title: "every queued operation eventually finishes",
		Fair: PairAction.Fair,
		Goal: func(s PairState) bool { return m.done(s) },
		// An operation refused because of unacked answers is retried indefinitely (SUBSTRATE-FINALITY-007). The model has no retry delay,
		// so with a capped outbox the retries alone form a cycle.
		Strict: m.cfg.Outbox == 0,
	}
}

func (m *Pair) done(s PairState) bool {
	if int(s.script) < len(m.cfg.Script) || !s.Drained() {
		return false
	}
	return !m.opens || s.side[A].live() && s.side[B].live()
}
