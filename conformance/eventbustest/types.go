package eventbustest

import (
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
)

// A Factory makes buses to be judged. It is called once for each bus that a case makes, and once more for each dialect
// to see what the bus can do. An error that is [ErrDialect] says that the implementation does not speak the
// dialect; an [*ArgumentError] that it refuses a setting; any other error is taken for a fault of the factory.
type Factory = bridge.Factory

// Settings are how a bus is to be made. Zero numbers stand for the implementation's defaults.
type Settings = bridge.Settings

// A Bus is an event bus in Go, as [TestBus] asks for it. A frame or event that it gives out is any value that
// encoding/json encodes as the envelope: a struct with tags, a json.Marshaler, or a json.RawMessage. It is encoded
// later, when a reply is written, and must not change until then. Methods are called one at a time, but Next of
// a Subscription may be waiting meanwhile.
type Bus = bridge.Bus

// A Seeder is a Bus that can seed history (EVENTBUS-RING-006).
type Seeder = bridge.Seeder

// An Epocher is a Bus with an epoch token (EVENTBUS-ID-007). A bus of the dialect seed, which has none, returns an
// empty one.
type Epocher = bridge.Epocher

// A Subscription is one consumer's side of a Bus.
type Subscription = bridge.Subscription

// An Event is what is published.
type Event = bridge.Event

// SubscribeOptions are how to subscribe.
type SubscribeOptions = bridge.SubscribeOptions

// A Caller is a Bus whose subscriptions call SubscribeOptions.Diagnose.
type Caller = bridge.Caller

// ErrDialect says that an implementation does not speak a dialect.
var ErrDialect = bridge.ErrDialect

// A LimitError says that a subscription was refused because the limit is reached.
type LimitError = bridge.LimitError

// An ArgumentError says that a setting or an option was refused.
type ArgumentError = bridge.ArgumentError

// A Section is what a profile says of an event bus.
type Section = wire.Section

// An HTTP says where a target serves its event streams and how it is made to produce events. The zero value is an
// endpoint of which nothing is known but its address: it is read and resumed, and never told to publish.
//
// In the texts of a request, and in paths, {session} stands for the session that was opened, {version} for the version of the protocol
// that a case runs under, {text} for a word that has to turn up in an event, and {count} for a number of events.
type HTTP = wire.HTTP

// A Request is an HTTP request that a profile spells out. Without a method it is absent.
type Request = wire.Request
