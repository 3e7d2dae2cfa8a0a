package bridge

import (
	"context"
	"errors"
	"time"
)

// A Factory creates the buses under test. It is called once for each bus that a case needs, and once more per dialect to detect the bus's
// features. It returns [ErrDialect] for an unsupported dialect and an [*ArgumentError] for a rejected setting. Any other error counts as
// a failure of the factory itself.
type Factory func(Settings) (Bus, error)

// Settings configures a new bus. A zero number selects the implementation's default.
type Settings struct {
	Dialect           string // "seed", "later" or "bounded"
	RingSize          int    // events
	MaxSubscribers    int
	MaxQueuedBytes    int64 // bytes of live frames, per subscriber
	ReplayBudgetBytes int64 // bytes; not in the "seed" dialect
	// The bounds of the ring are set only in the "bounded" dialect.
	MaxRingBytes          int64
	OversizedFrameBytes   int64 // oversizedFrameThresholdBytes
	MaxOversizedRingBytes int64
	OversizedRetention    time.Duration // math.MaxInt64: events never expire
	// Now is the wall clock for the timestamps and the ages of events. If a bus uses another clock, these cannot be checked against this one.
	Now func() time.Time
	// Diagnose receives each diagnostic line that the bus would otherwise log. It may be called from any goroutine.
	Diagnose func(line string)
}

// A Bus is the interface through which eventbustest.TestBus drives a Go event bus. A frame or event that it returns may be any value that
// encoding/json encodes as the envelope: a struct with tags, a json.Marshaler, or a json.RawMessage. The value is encoded later, when a
// reply is written, and must not change until then. Methods are called one at a time, but a Subscription's Next may be blocked
// concurrently.
type Bus interface {
	// Publish publishes an event and returns it as stored; ok is false if the bus is closed or rejects the event. A panic counts as a
	// thrown exception (EVENTBUS-PUBLISH-003).
	Publish(Event) (frame any, ok bool)
	// Subscribe returns a subscription, a *LimitError or an *ArgumentError. On a closed bus it returns a subscription that has already
	// ended.
	Subscribe(SubscribeOptions) (Subscription, error)
	Close()
	LastEventID() int64
	SubscriberCount() int
}

// A Seeder is a Bus that can seed history (EVENTBUS-RING-006).
type Seeder interface {
	Seed([]Event) []any
}

// An Epocher is a Bus with an epoch token (EVENTBUS-ID-007). The seed dialect has no epochs, so its buses return an empty token.
type Epocher interface {
	Epoch() string
}

// A BoundedBus is a Bus with the operations of the "bounded" dialect. A [Factory] is asked for that dialect unless it makes a bus of an
// older dialect that is no BoundedBus.
type BoundedBus interface {
	// Retain is Publish without delivery to subscribers (EVENTBUS-PUBLISH-009).
	Retain(Event) (frame any, ok bool)
	// CanReplayFrom reports whether a resume after the id would be complete (EVENTBUS-REPLAY-012).
	CanReplayFrom(id int64) bool
	// CloseClient aborts the subscriptions that have this SubscribeOptions.Client, and returns their number (EVENTBUS-ABORT-007).
	CloseClient(client string) int
}

// A Subscription is one consumer's side of a Bus.
type Subscription interface {
	// Next blocks until the next item is available and returns it. After the end of the stream, every call returns io.EOF. If ctx is
	// done, Next returns without losing an item.
	Next(ctx context.Context) (frame any, err error)
	// Waiting reports whether a call to Next is blocked: nothing is buffered, and it will receive the next event. It becomes false as
	// soon as the event is handed over or the stream ends, even before Next has returned.
	Waiting() bool
	// Return ends the iteration from the consumer's side, like breaking out of a loop.
	Return()
	// Abort fires the subscription's abort signal and returns once that has taken effect. It does nothing after an eviction or after the
	// bus has closed, since the signal then has no listener.
	Abort()
}

// An Event is an event to publish.
type Event struct {
	Type string
	// Data is a json.RawMessage, nil for no data, or a test value whose encoding fails or is counted. Pass it to encoding/json exactly
	// when the bus needs the text. A frame may hold a value that failed to encode, or leave its data out.
	Data       any
	Originator string         // originatorClientId; empty: absent
	Meta       map[string]any // _meta as given; serverTimestamp may be any value, even NaN; nil: absent
}

// SubscribeOptions configures a subscription.
type SubscribeOptions struct {
	After     *int64 // the cursor; nil: none
	MaxQueued int    // live frames; 0: the default
	Epoch     string // empty: absent
	Client    string // clientId; empty: absent
	// Signal is the abort signal. It is already done if the case subscribes with an aborted signal. Otherwise it is never cancelled: the
	// case calls Abort instead. If the bus watches it with context.AfterFunc, the suite can count the listeners.
	Signal context.Context
	// Diagnose is the subscription's own diagnostic callback, or nil. kind is client_evicted or slow_client_warning, and data is a value
	// that encodes as JSON, like a frame. It may panic. It returns true if it has handled the diagnostic (EVENTBUS-EVICT-008). A bus
	// without such callbacks ignores the field and does not implement [Caller].
	Diagnose func(kind string, data any) bool
}

// A Caller is a Bus whose subscriptions call SubscribeOptions.Diagnose.
type Caller interface {
	CallsBack() bool
}

// ErrDialect reports that an implementation does not support a dialect.
var ErrDialect = errors.New("dialect not spoken")

// A LimitError reports that a subscription was rejected because the subscriber limit was reached.
type LimitError struct {
	Limit   int
	Message string // the implementation's own error message
}

func (e *LimitError) Error() string { return e.Message }

// An ArgumentError reports that a setting or an option was rejected.
type ArgumentError struct{ Message string }

func (e *ArgumentError) Error() string { return e.Message }
