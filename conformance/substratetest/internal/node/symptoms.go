package node

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Symptoms returns the symptom of each law. Laws that one bug breaks together share theirs, so that the bug is one defect whichever
// sequence finds it.
func Symptoms() map[string]conformance.Symptom {
	// The ledger, the expected seq and the gap buffer cannot be observed directly. A fault in one shows at whichever op or timer comes next,
	// so all share a key.
	admission := suitedef.Loses(conformance.SymptomChanged, "admission", "Misjudges whether an op is new, early or a duplicate")
	gapTimer := suitedef.Misbehaves(admission.Kind, admission.Subject, "Asks for a missing op at the wrong time or from the wrong seq").After(admission)
	return suitedef.SymptomsByLaw("substrate", map[string]conformance.Symptom{
		"WIRE CODEC": suitedef.Misbehaves(conformance.SymptomMalformed, "frame",
			"Writes or accepts frames that the wire format forbids"),
		"ADDR OBJ-003 OBJ-004": suitedef.Misbehaves(conformance.SymptomChanged, "address",
			"Misjudges the address or the kind of an object"),
		"VERB-004 VERB-005 VERB-006": suitedef.Misbehaves(conformance.SymptomChanged, "unknown verb",
			"Gives the wrong reply to a reserved or unknown kind of frame"),
		"OBJ VERB-001 FINALITY-009 ANSWER-006 ANSWER-008": suitedef.Misbehaves(conformance.SymptomChanged, "object state",
			"Leaves an object in the wrong state after an open or a close"),
		"SEQ DEDUPE": admission,
		"SEQ-001 SEQ-012": suitedef.Loses(conformance.SymptomChanged, "seq",
			"Numbers its frames wrongly"),
		"SEQ-006 SEQ-007": gapTimer,
		"SEQ-008": suitedef.Misbehaves(conformance.SymptomChanged, "resync",
			"Gives the wrong response to a resync"),
		"SEQ-014": suitedef.Misbehaves(conformance.SymptomDelayed, "other object",
			"Lets one object hold up or disturb another"),
		"SEQ-003 DEDUPE-007 DEDUPE-008 ACK-002 OBJ-008": suitedef.Loses(conformance.SymptomChanged, "delivery",
			"Loses, repeats or reorders ops that it has acked"),
		"DEDUPE-006": suitedef.Misbehaves(conformance.SymptomMissing, "id conflict",
			"Does not report an id that comes again with other content"),
		"OUTBOX RECONNECT": suitedef.Loses(conformance.SymptomChanged, "outbox",
			"Loses, holds back or reorders the ops in its outbox"),
		"OUTBOX-003 OUTBOX-004 ACK-005": suitedef.Loses(conformance.SymptomChanged, "resent frame",
			"Changes the id or the receipt of a frame at the wrong time"),
		"OUTBOX-005 OUTBOX-008 FINALITY-007": suitedef.Misbehaves(conformance.SymptomChanged, "resend timer",
			"Resends an unacked op, or gives it up, at the wrong time"),
		"ACK": suitedef.Misbehaves(conformance.SymptomChanged, "ack",
			"Acks an op late, wrongly or not at all"),
		"ACK-004 VERB-002": suitedef.Loses(conformance.SymptomChanged, "freed row",
			"Frees an op on the wrong ack, or keeps it after the right one"),
		"ANSWER VERB-003": suitedef.Loses(conformance.SymptomChanged, "answer",
			"Does not bring exactly one answer to the call that waits for it"),
		"FINALITY": suitedef.Misbehaves(conformance.SymptomChanged, "failed op",
			"Does not fail exactly the op that a terminal error names"),
		"FINALITY-003 FINALITY-004 FINALITY-005": suitedef.Misbehaves(conformance.SymptomAccepted, "foreign close",
			"Acts on a close or an error from a peer that is no participant"),
		"BOUNCE TOMBSTONE": suitedef.Misbehaves(conformance.SymptomChanged, "bounce",
			"Omits, repeats or miscodes the error for a refused op"),
		"HANDSHAKE E2E": suitedef.Misbehaves(conformance.SymptomChanged, "handshake",
			"Negotiates a connection wrongly"),
		"AUTH": suitedef.Misbehaves(conformance.SymptomChanged, "authentication",
			"Authenticates peers wrongly, or without being configured to"),
		"AUTHZ": suitedef.Misbehaves(conformance.SymptomChanged, "authorization",
			"Does not apply the authorization chain as configured"),
		"RECONNECT-004": suitedef.Misbehaves(conformance.SymptomChanged, "old connection",
			"Goes on using a superseded connection"),
		"RECONNECT-007": suitedef.Misbehaves(conformance.SymptomChanged, "backoff",
			"Reconnects at other intervals than the reference"),
		"STORE-005 RECONNECT-006": suitedef.Loses(conformance.SymptomChanged, "other peer",
			"Mixes up the state of different peers"),
		"STORE": suitedef.Loses(conformance.SymptomChanged, "store",
			"Keeps its state in the wrong store, or not at all"),
		"STORE-008 OUTBOX-009 JOURNAL-003 JOURNAL-004": suitedef.Loses(conformance.SymptomChanged, "failed write",
			"Carries on as if a failed write had succeeded"),
		"RELAY": suitedef.Loses(conformance.SymptomChanged, "relay",
			"Stores or acks relayed ops out of turn"),
		"FEED": suitedef.Loses(conformance.SymptomChanged, "feed",
			"Skips or repeats frames of a feed, or does not resume it"),
		"JOURNAL": suitedef.Loses(conformance.SymptomChanged, "journal",
			"Does not keep its journal in step with what it sends"),
		"OBSERVE-001 OBSERVE-002": suitedef.Misbehaves(conformance.SymptomChanged, "observer",
			"Skips an observer, or lets one change its behaviour"),
		"OBSERVE": suitedef.Misbehaves(conformance.SymptomChanged, "metric",
			"Reports wrong metrics"),
		"LIMIT": suitedef.Misbehaves(conformance.SymptomChanged, "limit",
			"Enforces a limit too early or not at all"),
	})
}
