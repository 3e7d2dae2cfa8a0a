package lockstep

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/sequence"
)

// A rule is a transition of the model, with the law that fixes its outcome.
type rule struct {
	name, law, demand string
}

func (r *rule) broken(expected, seen string) *conformance.Break {
	return &conformance.Break{Law: r.law, ID: "model", Reason: r.demand, Expected: expected, Seen: seen}
}

var (
	committed   = &rule{"op in sequence", "SUBSTRATE-SEQ-002", "a new op in sequence is acked and delivered"}
	firstOp     = &rule{"first op", "SUBSTRATE-SEQ-010", "while no seq is expected, a new op is in sequence"}
	skipped     = &rule{"prev skips a seq", "SUBSTRATE-SEQ-009", "an op whose prev is below the expected seq is in sequence"}
	buffered    = &rule{"op ahead", "SUBSTRATE-SEQ-013", "an op ahead within the window waits without a reply, until its gap fills or the connection ends"}
	released    = &rule{"gap filled", "SUBSTRATE-SEQ-002", "the op that fills a gap releases those behind it"}
	beyond      = &rule{"op beyond the window", "SUBSTRATE-SEQ-004", "an op beyond the window gets out_of_seq"}
	below       = &rule{"seq below the expected", "SUBSTRATE-SEQ-005", "an op below the expected seq is only acked"}
	gapAsks     = &rule{"first resync", "SUBSTRATE-SEQ-006", "a gap older than 30 s causes a resync"}
	gapRepeats  = &rule{"gap stays open", "SUBSTRATE-SEQ-007", "a gap causes a resync from the expected seq every 30 s, and after three the close code 4008"}
	rebased     = &rule{"resync with base", "SUBSTRATE-SEQ-002", "a base moves the expected seq up, and releases the ops that are then in sequence"}
	inOrder     = &rule{"next delivery", "SUBSTRATE-SEQ-003", "when a handler returns, the next committed op is delivered"}
	otherObject = &rule{"other object", "SUBSTRATE-SEQ-014", "an object is independent of the others"}

	duplicate   = &rule{"duplicate", "SUBSTRATE-DEDUPE-001", "a duplicate gets one ack and nothing else"}
	isNew       = &rule{"new id", "SUBSTRATE-DEDUPE-001", "an op with a new id and a seq that is not below the expected one is no duplicate"}
	remembered  = &rule{"duplicate after a restart", "SUBSTRATE-DEDUPE-002", "a duplicate gets one ack and nothing else, also after a restart"}
	clockBack   = &rule{"duplicate with the clock set back", "SUBSTRATE-DEDUPE-003", "a clock that goes back expires no id"}
	ended       = &rule{"duplicate for an ended object", "SUBSTRATE-DEDUPE-004", "a duplicate gets one ack and nothing else, also when its object has ended"}
	elsewhere   = &rule{"duplicate for another object", "SUBSTRATE-DEDUPE-005", "a known id is a duplicate on any object"}
	otherPeer   = &rule{"other peer", "SUBSTRATE-STORE-005", "names and ids of different peers are independent"}
	redelivered = &rule{"redelivery", "SUBSTRATE-DEDUPE-008", "after a restart, and only then, the unhandled ops are delivered again in order"}
	denied      = &rule{"denied op", "SUBSTRATE-AUTHZ-004", "a denied op gets one err on each connection"}
	bounced     = &rule{"op for no live object", "SUBSTRATE-BOUNCE-001", "an op for an object that is not live gets one terminal err"}
	tombstoned  = &rule{"copy of a refused op", "SUBSTRATE-TOMBSTONE-003", "a refused op stays refused, and gets its err once on each connection"}
	writeFails  = &rule{"commit fails", "SUBSTRATE-STORE-008", "an op whose commit fails gets store_unavailable and no ack"}

	queued     = &rule{"call", "SUBSTRATE-OUTBOX-002", "an op is sent as soon as no earlier one waits for its ack, and not before"}
	numbered   = &rule{"seq assigned", "SUBSTRATE-SEQ-001", "the rows of an object get consecutive seqs"}
	namesPrev  = &rule{"prev sent", "SUBSTRATE-SEQ-009", "a frame has prev exactly if the last acked seq is not the one before its own"}
	sameFrame  = &rule{"same receipt", "SUBSTRATE-OUTBOX-004", "a resend has the same receipt"}
	callFails  = &rule{"write of a call fails", "SUBSTRATE-OUTBOX-009", "a call whose write fails is refused and sends nothing"}
	acked      = &rule{"ack", "SUBSTRATE-ACK-004", "a matching ack frees its row"}
	staleAck   = &rule{"stale ack", "SUBSTRATE-ACK-004", "an ack that matches no row has no effect"}
	resent     = &rule{"resend", "SUBSTRATE-OUTBOX-005", "an unacked row is resent after 10, 20 and 40 s, and 60 s later the connection closes"}
	retried    = &rule{"retryable bounce", "SUBSTRATE-FINALITY-007", "after a retryable bounce the row stays, and is resent after 1, 2, 4 s and so on"}
	purged     = &rule{"terminal bounce", "SUBSTRATE-FINALITY-006", "a terminal bounce fails the op that it names, once"}
	expired    = &rule{"row expires", "SUBSTRATE-OUTBOX-008", "a row expires 7 days less one hour after its first transmission"}
	resynced   = &rule{"resync from a seq", "SUBSTRATE-SEQ-008", "a resync in range gets a base if its rows are gone, and at most the frame in flight, once in 10 s"}
	reconnects = &rule{"reconnect with rows", "SUBSTRATE-RECONNECT-003", "a new connection gets the first unacked row and nothing else"}
	superseded = &rule{"frame of an old connection", "SUBSTRATE-RECONNECT-004", "a frame of a superseded connection has no effect"}
	keepsState = &rule{"disconnect", "SUBSTRATE-RECONNECT-002", "rows, calls and deliveries outlast a connection unchanged"}

	answers   = &rule{"answer queued", "SUBSTRATE-ANSWER-002", "the answer of a handler goes through the outbox, unless its object has ended"}
	answered  = &rule{"answer", "SUBSTRATE-ANSWER-001", "an answer is acked and ends the call with its id"}
	conflict  = &rule{"open of a name in use", "SUBSTRATE-OBJ-006", "an open of a name in use is rejected, and the smaller peer id wins simultaneous opens"}
	closed    = &rule{"close", "SUBSTRATE-VERB-001", "a close ends the object and its pending calls"}
	localCall = &rule{"call refused", "SUBSTRATE-OBJ-012", "a call that the object's state forbids is refused"}
	full      = &rule{"queue full", "SUBSTRATE-LIMIT-002", "a full inbox or outbox refuses new ops"}
	busy      = &rule{"too many answers", "SUBSTRATE-LIMIT-008", "while unacked answers fill the outbox, new ops get busy and a refused op gives way"}
)

// aims lists the rules that each generator is built to reach. It may break those of the others too.
var aims = map[string][]*rule{
	"sequence": {committed, firstOp, skipped, buffered, released, beyond, below, gapAsks, gapRepeats, rebased, inOrder, otherObject},
	"dedupe":   {duplicate, remembered, clockBack, ended, elsewhere, otherPeer, redelivered, denied, bounced, tombstoned, writeFails},
	"outbox":   {queued, numbered, namesPrev, sameFrame, callFails, acked, staleAck, resent, retried, purged, expired, resynced, reconnects, superseded, keepsState},
	"objects":  {answers, answered, conflict, closed, localCall, full, busy},
}

// optionalMoves gives the move without which a rule is out of reach, where a target may lack that move.
var optionalMoves = map[*rule]string{
	remembered: opRestart, redelivered: opRestart, clockBack: opCopyEarlier, otherPeer: opOtherPeer, denied: opDeny, purged: opDeny,
	writeFails: opArriveFails, callFails: opCallFails,
}

// transitions returns what a generator can reach with the given moves, on a target whose limits can be lowered or not.
func transitions(generator string, ops []string, limits bool) (all []sequence.Transition) {
	for _, r := range aims[generator] {
		if op, optional := optionalMoves[r]; optional && !slices.Contains(ops, op) || !limits && (r == full || r == busy) {
			continue
		}
		all = append(all, sequence.Transition{Name: r.name, Laws: []string{r.law}})
	}
	return all
}

// laws returns the laws of all rules.
func laws() (ids []string) {
	for _, rules := range aims {
		for _, r := range rules {
			ids = append(ids, r.law)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}
