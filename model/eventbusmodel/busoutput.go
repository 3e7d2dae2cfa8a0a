package eventbusmodel

// A NextState says what became of a call of next.
type NextState string

// What a call of next may come to.
const (
	NextItem   NextState = "item"
	NextParked NextState = "parked" // it waits
	NextDone   NextState = "done"
)

// A BusOutput is all that callers see of one action.
type BusOutput struct {
	// Event is what publish returned; with Refused it returned nothing, which is nil. It must not be changed.
	Event   *Frame
	Refused bool
	// Events is what seed returned.
	Events []Frame
	// Limit is the limit that subscribe threw; 0: it threw nothing.
	Limit int
	// Next is the answer of next, and Item the item, which is nil if there is none. It must not be changed.
	Next NextState
	Item *Frame
	// Handed are the answers of calls of next that waited, by slot, and in call order within a slot.
	Handed []BusHanded
	// Last and Count are lastEventId and subscriberCount after the action.
	Last  int64
	Count int
	// Sized says that the size of the event was asked for, and Unsized that it could not be known, which leaves a diagnostic.
	Sized, Unsized bool
	// Evictions are the subscribers evicted, by slot, each with what was reported.
	Evictions []BusEviction
	// Dropped are the events that have left the ring for one of its bounds, oldest first.
	Dropped []BusDrop
	// Replayable is the answer of canReplayFrom, and ClosedSubs that of closeClientSubscribers.
	Replayable bool
	ClosedSubs int
}

// A BusDrop is an event that has left the ring.
type BusDrop struct {
	ID    int64
	Bound RingBound
}

// A RingBound is a reason for an event to leave the ring.
type RingBound uint8

// The bounds. An event that is not oversized leaves for the last two if it is older than an oversized one that does.
const (
	BoundCount RingBound = iota + 1 // EVENTBUS-RING-002
	BoundBytes                      // EVENTBUS-RING-008
	BoundShare                      // EVENTBUS-RING-009
	BoundAge                        // EVENTBUS-RING-010
)

// A BusHanded is the answer of a call of next that waited.
type BusHanded struct {
	Sub   int
	Done  bool // there is nothing more; otherwise Frame is the item
	Frame Frame
}

// A BusEviction is one subscriber evicted.
type BusEviction struct {
	Sub  int
	Data Control
	// Callback says that the callback of the subscription was called, with the type and size of the event, and Line that the diagnostic line was written.
	Callback     bool
	TriggerType  string
	TriggerBytes int64
	Line         bool
}
