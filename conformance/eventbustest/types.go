package eventbustest

import (
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A Factory creates the buses under test. It is called once for each bus that a case needs, and once more per dialect to detect the
// bus's features. It returns [ErrDialect] for an unsupported dialect and an [*ArgumentError] for a rejected setting. Any other error
// counts as a failure of the factory itself.
//
// Its definition:
//
//	type Factory func(Settings) (Bus, error)
type Factory = bridge.Factory

// Settings configures a new bus. A zero number selects the implementation's default.
//
// Its definition:
//
//	type Settings struct {
//		Dialect           string // "seed", "later" or "bounded"
//		RingSize          int    // events
//		MaxSubscribers    int
//		MaxQueuedBytes    int64 // bytes of live frames, per subscriber
//		ReplayBudgetBytes int64 // bytes; not in the "seed" dialect
//		// The bounds of the ring are set only in the "bounded" dialect.
//		MaxRingBytes          int64
//		OversizedFrameBytes   int64 // oversizedFrameThresholdBytes
//		MaxOversizedRingBytes int64
//		OversizedRetention    time.Duration // math.MaxInt64: events never expire
//		// Now is the wall clock for the timestamps and the ages of events. If a bus uses another clock, these cannot be checked against this one.
//		Now func() time.Time
//		// Diagnose receives each diagnostic line that the bus would otherwise log. It may be called from any goroutine.
//		Diagnose func(line string)
//	}
type Settings = bridge.Settings

// A Bus is the interface through which [TestBus] drives a Go event bus. A frame or event that it returns may be any value that
// encoding/json encodes as the envelope: a struct with tags, a json.Marshaler, or a json.RawMessage. The value is encoded later, when a
// reply is written, and must not change until then. Methods are called one at a time, but a Subscription's Next may be blocked
// concurrently.
//
// Its definition:
//
//	type Bus interface {
//		// Publish publishes an event and returns it as stored; ok is false if the bus is closed or rejects the event. A panic counts as a
//		// thrown exception (EVENTBUS-PUBLISH-003).
//		Publish(Event) (frame any, ok bool)
//		// Subscribe returns a subscription, a *LimitError or an *ArgumentError. On a closed bus it returns a subscription that has already
//		// ended.
//		Subscribe(SubscribeOptions) (Subscription, error)
//		Close()
//		LastEventID() int64
//		SubscriberCount() int
//	}
type Bus = bridge.Bus

// A Seeder is a Bus that can seed history (EVENTBUS-RING-006).
//
// Its definition:
//
//	type Seeder interface {
//		Seed([]Event) []any
//	}
type Seeder = bridge.Seeder

// An Epocher is a Bus with an epoch token (EVENTBUS-ID-007). The seed dialect has no epochs, so its buses return an empty token.
//
// Its definition:
//
//	type Epocher interface {
//		Epoch() string
//	}
type Epocher = bridge.Epocher

// A BoundedBus is a Bus with the operations of the "bounded" dialect. A [Factory] is asked for that dialect unless it makes a bus of an
// older dialect that is no BoundedBus.
//
// Its definition:
//
//	type BoundedBus interface {
//		// Retain is Publish without delivery to subscribers (EVENTBUS-PUBLISH-009).
//		Retain(Event) (frame any, ok bool)
//		// CanReplayFrom reports whether a resume after the id would be complete (EVENTBUS-REPLAY-012).
//		CanReplayFrom(id int64) bool
//		// CloseClient aborts the subscriptions that have this SubscribeOptions.Client, and returns their number (EVENTBUS-ABORT-007).
//		CloseClient(client string) int
//	}
type BoundedBus = bridge.BoundedBus

// A Subscription is one consumer's side of a Bus.
//
// Its definition:
//
//	type Subscription interface {
//		// Next blocks until the next item is available and returns it. After the end of the stream, every call returns io.EOF. If ctx is
//		// done, Next returns without losing an item.
//		Next(ctx context.Context) (frame any, err error)
//		// Waiting reports whether a call to Next is blocked: nothing is buffered, and it will receive the next event. It becomes false as
//		// soon as the event is handed over or the stream ends, even before Next has returned.
//		Waiting() bool
//		// Return ends the iteration from the consumer's side, like breaking out of a loop.
//		Return()
//		// Abort fires the subscription's abort signal and returns once that has taken effect. It does nothing after an eviction or after the
//		// bus has closed, since the signal then has no listener.
//		Abort()
//	}
type Subscription = bridge.Subscription

// An Event is an event to publish.
//
// Its definition:
//
//	type Event struct {
//		Type string
//		// Data is a json.RawMessage, nil for no data, or a test value whose encoding fails or is counted. Pass it to encoding/json exactly
//		// when the bus needs the text. A frame may hold a value that failed to encode, or leave its data out.
//		Data       any
//		Originator string         // originatorClientId; empty: absent
//		Meta       map[string]any // _meta as given; serverTimestamp may be any value, even NaN; nil: absent
//	}
type Event = bridge.Event

// SubscribeOptions configures a subscription.
//
// Its definition:
//
//	type SubscribeOptions struct {
//		After     *int64 // the cursor; nil: none
//		MaxQueued int    // live frames; 0: the default
//		Epoch     string // empty: absent
//		Client    string // clientId; empty: absent
//		// Signal is the abort signal. It is already done if the case subscribes with an aborted signal. Otherwise it is never cancelled: the
//		// case calls Abort instead. If the bus watches it with context.AfterFunc, the suite can count the listeners.
//		Signal context.Context
//		// Diagnose is the subscription's own diagnostic callback, or nil. kind is client_evicted or slow_client_warning, and data is a value
//		// that encodes as JSON, like a frame. It may panic. It returns true if it has handled the diagnostic (EVENTBUS-EVICT-008). A bus
//		// without such callbacks ignores the field and does not implement [Caller].
//		Diagnose func(kind string, data any) bool
//	}
type SubscribeOptions = bridge.SubscribeOptions

// A Caller is a Bus whose subscriptions call SubscribeOptions.Diagnose.
//
// Its definition:
//
//	type Caller interface {
//		CallsBack() bool
//	}
type Caller = bridge.Caller

// ErrDialect reports that an implementation does not support a dialect.
var ErrDialect = bridge.ErrDialect

// A LimitError reports that a subscription was rejected because the subscriber limit was reached.
//
// Its definition:
//
//	type LimitError struct {
//		Limit   int
//		Message string // the implementation's own error message
//	}
type LimitError = bridge.LimitError

// An ArgumentError reports that a setting or an option was rejected.
//
// Its definition:
//
//	type ArgumentError struct{ Message string }
type ArgumentError = bridge.ArgumentError

// A Section is the event bus part of a profile.
//
// Its definition:
//
//	type Section struct {
//		HTTP HTTP `yaml:"http"`
//	}
type Section = wire.Section

// HTTP describes where a target serves its event streams and how to make it publish events. With the zero value only the address is
// known: the stream is read and resumed, and nothing is published.
//
// Requests and paths may contain placeholders: {session} is the opened session, {version} the protocol version of the case, {text} a
// word that must appear in an event, and {count} a number of events.
//
// Its definition:
//
//	type HTTP struct {
//		// Events is the path and query of an event stream; empty: those of the target's address.
//		Events string `yaml:"events"`
//		// Stream is the request that starts a stream, if that is not a plain GET. Its path defaults to Events.
//		Stream Request `yaml:"stream"`
//		// Init is sent after Open, for sessions that must be confirmed before use.
//		Init Request `yaml:"init"`
//		// Open creates a separate session for each case. Without it, all cases share one stream.
//		Open Request `yaml:"open"`
//		// Publish makes the target emit events, at least one of which contains {text}. Its path, like that of Burst, may be a whole URL
//		// on another origin, to which Header is not sent.
//		Publish Request `yaml:"publish"`
//		// Burst makes the target emit {count} events or a few more, as fast as it can, with {text} in their data.
//		Burst Request `yaml:"burst"`
//		// Shut ends a session.
//		Shut Request `yaml:"shut"`
//		// Capabilities is the path of the document that lists features; empty: there is none.
//		Capabilities string `yaml:"capabilities"`
//		// Header is sent with every request.
//		Header map[string]string `yaml:"header"`
//		// Ring is the size of the target's replay buffer, in events; 0: unknown.
//		Ring int `yaml:"ring"`
//		// Subscribers is how many streams of one session the target serves at a time; 0: unknown.
//		Subscribers int `yaml:"subscribers"`
//
//		// The remaining fields are read by the suite sse-server only.
//
//		// Version is "1.1" or "2"; empty: HTTP/1.1, or HTTP/2 if the target serves nothing over HTTP/1.1.
//		Version string `yaml:"version"`
//		// Resume is the query that resumes a stream in place of Last-Event-ID, such as "?since={id}".
//		Resume string `yaml:"resume"`
//		// ID is the member of an event's JSON data that holds its id, for a target that sends no id field. Dots separate nested members.
//		ID string `yaml:"id"`
//		// Base64 says where {text} is in base64: "publish", "events" or "both"; empty: nowhere.
//		Base64 string `yaml:"base64"`
//		// LargestEvent is the size of the largest event that the target takes, in bytes; 0: no limit is known.
//		LargestEvent int `yaml:"largest-event" unit:"bytes"`
//		// KeepAlive is the interval at which the target sends something on an idle stream; 0: it is not tested.
//		KeepAlive conformance.Duration `yaml:"keep-alive"`
//		// Idle is how long to leave a stream through a proxy idle, to see whether it survives; 0: it is not tested.
//		Idle conformance.Duration `yaml:"idle"`
//		// Gap says how the target tells a client that events are lost. A gap that is not announced is then a fail.
//		Gap Gap `yaml:"gap"`
//		// Lossy says that the target may skip events, as a ticker does.
//		Lossy bool `yaml:"lossy"`
//		// Limits say how far Assay goes to exhaust the target's buffers and slots.
//		Limits Limits `yaml:"limits"`
//		// Other is a second user, whose events the first must not see, nor the other way round.
//		Other Identity `yaml:"other"`
//		// Replicas are the origins of further instances that serve the same feed, such as "http://127.0.0.1:8001".
//		Replicas []string `yaml:"replicas"`
//		// Subscribe is sent for each stream once its first event has come. {first.NAME} is that member of the event's JSON data, and {first}
//		// the whole data.
//		Subscribe Request `yaml:"subscribe"`
//		// Unordered says that the target promises no order of events.
//		Unordered bool `yaml:"unordered"`
//		// Command is a shell command that makes the target emit an event, in place of Publish. It gets the text on standard input and in the
//		// variable ASSAY_TEXT. No file sets it, since a profile may be somebody else's.
//		Command string `yaml:"-"`
//	}
type HTTP = wire.HTTP

// A Request is an HTTP request defined in a profile. A Request without a method counts as not configured.
//
// Its definition:
//
//	type Request struct {
//		Method string            `yaml:"method" letters:"upper"`
//		Path   string            `yaml:"path"`
//		Body   string            `yaml:"body"`
//		Header map[string]string `yaml:"header"`
//		// Status is the status code that means success; 0: any from 200 to 299.
//		Status int `yaml:"status"`
//		// Session is the member of the JSON response that contains the session id. Dots separate nested members.
//		Session string `yaml:"session"`
//		// SessionHeader is the response header that contains the session id, as an alternative to Session.
//		SessionHeader string `yaml:"session-header"`
//		// URL is the member of the JSON response that contains the URL of the session's stream. Other paths may begin with {url}.
//		URL string `yaml:"url"`
//		// URLHeader is the response header that contains that URL, such as Location.
//		URLHeader string `yaml:"url-header"`
//		// Events is the minimum number of events that one such request produces; 0 means 1.
//		Events int `yaml:"events"`
//	}
type Request = wire.Request
