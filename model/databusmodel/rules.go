package databusmodel

// A GenerationTest selects how the generation in a ROUTE_RELEASED is compared with the stored route's. DATABUS-GENERATION-003
type GenerationTest uint8

// The ways to compare the generation in a ROUTE_RELEASED with the stored route's.
const (
	GenerationEqual    GenerationTest = iota // the frame is accepted if its generation equals the route's
	GenerationNotOlder                       // the frame is accepted unless it is older than the route
	GenerationInverted                       // the frame is accepted unless it is newer than the route, as in the code of 0.1.0
)

// An OldOwner is the policy for a pending handoff whose old owner is gone. DATABUS-HANDOFF-008
type OldOwner uint8

// The policies for a handoff whose old owner is gone.
const (
	GoneNever  OldOwner = iota // the handoff stays pending, as in 0.1.0
	GoneTTL                    // a subscriber elects a new owner once the route is older than the TTL
	GoneAtOnce                 // the handoff stops being pending at once
)

// Rules selects a variant of the protocol. The zero value differs from each of [V010], [Drifted] and [Fenced].
type Rules struct {
	// AuthorizeByRoute refuses a SUBSCRIBE unless the stored route names the receiver and no handoff is pending. DATABUS-CONTROL-004,
	// DATABUS-FENCE-002
	AuthorizeByRoute bool
	// AuthorizeUnsubscribe rejects an UNSUBSCRIBE while the stored route names the receiver. It complements AuthorizeByRoute; no release
	// has it. DATABUS-CONTROL-004, DATABUS-FENCE-001
	AuthorizeUnsubscribe bool
	// CarryGeneration puts the route's generation into CONTROL frames. The receiver rejects a frame whose generation differs from the
	// stored route's; for UNSUBSCRIBE, only if that route names the receiver.
	CarryGeneration bool
	// Release is the check on the generation in a ROUTE_RELEASED. DATABUS-GENERATION-003
	Release GenerationTest
	// Gone is the policy for a pending handoff whose old owner is gone. DATABUS-HANDOFF-008
	Gone OldOwner
	// Reclaim makes a reconcile restore a lost assignment if a confirmed route names the worker. DATABUS-CONFIRM-003
	Reclaim bool
	// MarkReleased makes the last subscriber mark the route as released and leave its deletion to the owner, so that generations do not
	// restart. DATABUS-GENERATION-002
	MarkReleased bool
	// RestoreRecord makes a worker rewrite its deleted record in any reconcile, rather than only at its next heartbeat.
	// DATABUS-HEARTBEAT-002, DATABUS-FENCE-003
	RestoreRecord bool
	// LookAgain makes a worker that rejected a SUBSCRIBE or ROUTE_RELEASED reread the route until its view has caught up, and take the
	// topic as soon as the route names it and no handoff is pending. No release has it. DATABUS-FENCE-002
	LookAgain bool
	// DiscardAtTeardown drops, on pagehide, the writes that the storage has rejected. DATABUS-BATCH-004
	DiscardAtTeardown bool
	// DropStaleRetries drops a retried route write if the stored route has changed meanwhile. DATABUS-RACE-015
	DropStaleRetries bool
}

// V010 returns the documented rules of version 0.1.0. Where the documentation is silent, it follows the code.
func V010() Rules { return Rules{Release: GenerationEqual, Gone: GoneAtOnce} }

// Drifted returns the rules that the code of 0.1.0 implements, including its deviations from the documentation.
func Drifted() Rules { return Rules{Release: GenerationInverted, Gone: GoneNever} }

// Fenced returns V010 with the minimal changes after which no race has a permanent effect.
func Fenced() Rules {
	r := V010()
	r.AuthorizeByRoute, r.AuthorizeUnsubscribe, r.RestoreRecord = true, true, true
	return r
}
