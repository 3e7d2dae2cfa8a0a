package eventbustest

import (
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A Factory creates the buses under test. It is called once for each bus that a case needs, and once more per dialect to detect the
// bus's features. It returns [ErrDialect] for an unsupported dialect and an [*ArgumentError] for a rejected setting. Any other error
// counts as a failure of the factory itself.
type Factory = bridge.Factory

// Settings configures a new bus. A zero number selects the implementation's default.
type Settings = bridge.Settings

// A Bus is the interface through which [TestBus] drives a Go event bus. A frame or event that it returns may be any value that
// encoding/json encodes as the envelope: a struct with tags, a json.Marshaler, or a json.RawMessage. The value is encoded later, when a
// reply is written, and must not change until then. Methods are called one at a time, but a Subscription's Next may be blocked
// concurrently.
type Bus = bridge.Bus

// A Seeder is a Bus that can seed history (EVENTBUS-RING-006).
type Seeder = bridge.Seeder

// An Epocher is a Bus with an epoch token (EVENTBUS-ID-007). The seed dialect has no epochs, so its buses return an empty token.
type Epocher = bridge.Epocher

// A Subscription is one consumer's side of a Bus.
type Subscription = bridge.Subscription

// An Event is an event to publish.
type Event = bridge.Event

// SubscribeOptions configures a subscription.
type SubscribeOptions = bridge.SubscribeOptions

// A Caller is a Bus whose subscriptions call SubscribeOptions.Diagnose.
type Caller = bridge.Caller

// ErrDialect reports that an implementation does not support a dialect.
var ErrDialect = bridge.ErrDialect

// A LimitError reports that a subscription was rejected because the subscriber limit was reached.
type LimitError = bridge.LimitError

// An ArgumentError reports that a setting or an option was rejected.
type ArgumentError = bridge.ArgumentError

// A Section is the event bus part of a profile.
type Section = wire.Section

// HTTP describes where a target serves its event streams and how to make it publish events. With the zero value only the address is
// known: the stream is read and resumed, and nothing is published.
//
// Requests and paths may contain placeholders: {session} is the opened session, {version} the protocol version of the case, {text} a
// word that must appear in an event, and {count} a number of events.
type HTTP = wire.HTTP

// A Request is an HTTP request defined in a profile. A Request without a method counts as not configured.
type Request = wire.Request
