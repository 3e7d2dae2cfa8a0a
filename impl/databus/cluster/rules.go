package cluster

import "github.com/assay/assay/impl/databus/writer"

// A Release selects which generations a ROUTE_RELEASED may carry, relative to the stored route's (DATABUS-GENERATION-003).
type Release uint8

// The generations accepted in a ROUTE_RELEASED.
const (
	ReleaseEqual    Release = iota // the same generation or a greater one
	ReleaseNotOlder                // the same or a greater one
	ReleaseInverted                // the same generation or a smaller one, as in the code of 0.1.0, contrary to its documentation
)

// A Gone selects how a handoff proceeds when its old owner no longer exists (DATABUS-HANDOFF-008). An old owner that has registered again
// since the handoff also counts as gone, because it came back without the topic.
type Gone uint8

// The policies for a handoff whose old owner is gone.
const (
	// GoneAtOnce stops waiting: the new owner takes the topic itself if it is a subscriber, and otherwise on the next SUBSCRIBE.
	GoneAtOnce   Gone = iota
	GoneAfterTTL      // a subscriber elects a new owner once the route is older than the TTL
	GoneNever         // wait forever, as in the code of 0.1.0, contrary to its documentation (DATABUS-RACE-005)
)

// Rules selects a variant of the protocol. Each field is a point on which its documentation, releases and fixes differ. The zero value is [V010].
type Rules struct {
	// Release is the check on the generation in a ROUTE_RELEASED.
	Release Release
	// Gone is the policy for a handoff whose old owner is gone.
	Gone Gone
	// AuthorizeSubscribe makes a worker accept a SUBSCRIBE only if the stored route names it and no handoff is pending
	// (DATABUS-FENCE-002, DATABUS-CONTROL-004).
	AuthorizeSubscribe bool
	// AuthorizeUnsubscribe makes a worker accept an UNSUBSCRIBE only if the stored route does not name it (DATABUS-FENCE-001,
	// DATABUS-CONTROL-004). After a rejection, a later reconcile releases the topic once the route is gone (DATABUS-UNSUBSCRIBE-005). A
	// generation in the frame cannot replace this check: generations restart when a route is deleted, so a stale frame can match again
	// (DATABUS-GENERATION-002).
	AuthorizeUnsubscribe bool
	// RestoreRecord makes a worker rewrite its missing record in every reconcile, before any election, rather than only at its next
	// heartbeat (DATABUS-FENCE-003).
	RestoreRecord bool
	// LookAgain makes a worker that rejected a SUBSCRIBE or ROUTE_RELEASED reread the route, with delays that double from [FirstLook] to
	// [LastLook], and take the topic as soon as the route names it and no handoff is pending. In a multi-process browser a frame can
	// arrive before its sender's write is visible, and the election or handoff would otherwise wait for the next heartbeat. No release
	// has this rule.
	LookAgain bool
	// Reclaim makes a reconcile retake each topic whose confirmed route names this worker but whose assignment was lost
	// (DATABUS-CONFIRM-003). It repairs the state that AuthorizeUnsubscribe prevents, but cannot replace that rule: an owner that lost
	// the assignment and then unsubscribes has forgotten the topic's name (DATABUS-CACHE-004), so it cannot subscribe the transport.
	Reclaim bool
	// AskAgain makes a worker unconfirm a route that it cannot reclaim for lack of the topic's name, so that a subscriber resends
	// SUBSCRIBE. It has no effect without Reclaim. No release has this rule.
	AskAgain bool
	// DiscardAtTeardown drops the writes that could not be flushed on PageHide or Stop (DATABUS-RACE-014). This is harmful in two ways.
	// The handoff is lost, so a returning owner finds a confirmed route that names it but has no assignment, which only Reclaim repairs.
	// The removal of its subscriber record is lost too, so a returning tab that no longer wants the topic keeps the record, the route and
	// the owner's transport subscription alive for as long as the tab lives (DATABUS-GC-005).
	DiscardAtTeardown bool
	// Guard selects the pending writes that are dropped if another tab has changed their key meanwhile (DATABUS-RACE-015).
	Guard writer.Guard
	// DropAfter is the number of attempts after which a failing write is dropped. 0 means retry forever (DATABUS-BATCH-004).
	DropAfter int
	// DeferClose closes the channel one task after PageHide or Stop, so that the last frames are still sent (DATABUS-RACE-007).
	DeferClose bool
	// IgnoreUnknown counts and ignores frames of unknown type and frames whose topic key does not match their topic. Otherwise an unknown
	// frame triggers a reconcile, and the key is recomputed from the topic (DATABUS-CONTROL-005).
	IgnoreUnknown bool
	// NudgeSubscriptions broadcasts REGISTRY after each Subscribe and Unsubscribe of the application (DATABUS-REGISTRY-001).
	NudgeSubscriptions bool
	// ActiveOwners gives the active role to a worker that owns topics, even if it is not eligible for new ones (DATABUS-OWNER-009).
	ActiveOwners bool
	// StoredInterest makes [Cluster.HasSubscriber] also require the stored subscriber record (DATABUS-GATE-006).
	StoredInterest bool
	// QueueStart defers a Start that is called during a Stop until the Stop has finished; otherwise that Start is lost
	// (DATABUS-LIFECYCLE-007). Only the bus reads this rule, because a Cluster stops synchronously.
	QueueStart bool
	// CapSlips makes the topic cache consider only its oldest entry: while that topic is owned, nothing is evicted (DATABUS-CACHE-003).
	CapSlips bool
}

// V010 returns the documented rules of version 0.1.0, including their races. Where the documentation is silent, it follows the code.
func V010() Rules { return Rules{} }

// Drifted returns the rules that the code of version 0.1.0 implements, including its deviations from the documentation.
func Drifted() Rules {
	return Rules{Release: ReleaseInverted, Gone: GoneNever, CapSlips: true}
}

// Fenced returns [V010] with the minimal changes that keep every known race from leaving a topic unserved, or frames looping, forever
// (DATABUS-LIVE-005). All three are needed; the other switches are later fixes that only speed up recovery.
func Fenced() Rules {
	return Rules{
		AuthorizeUnsubscribe: true, // DATABUS-FENCE-001
		AuthorizeSubscribe:   true, // DATABUS-FENCE-002
		RestoreRecord:        true, // DATABUS-FENCE-003
	}
}
