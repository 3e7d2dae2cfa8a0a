package eventbustest

import (
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Optional features of a target or adapter. A case lists those that it requires in its Needs.
const (
	Seeding        = driver.Seeding        // the seed operation
	EpochToken     = driver.EpochToken     // the epoch field of the state operation
	Listeners      = driver.Listeners      // the listeners operation
	DiagnosticText = driver.DiagnosticText // the lines of the diagnostics operation
	Callbacks      = driver.Callbacks      // the diagnose field of the subscribe operation
	Counted        = driver.Counted        // the sized operation and the "counting" payload
	Clock          = driver.Clock          // the clock operation
	RawFields      = driver.RawFields      // events with fields other than type, data, originatorClientId and _meta
)

// Option names that a profile can declare unsupported. A feature that the profile does not configure counts as
// unsupported.
const (
	WebSessions     = wire.WebSessions     // a separate session for each case
	WebPublish      = wire.WebPublish      // a request that makes the target emit an event
	WebBurst        = wire.WebBurst        // a request that makes the target emit many events at once
	WebShut         = wire.WebShut         // a request that ends a session
	WebCapabilities = wire.WebCapabilities // a document that lists features
	WebRing         = wire.WebRing         // a replay buffer of known size, small enough to overflow
	WebSubscribers  = wire.WebSubscribers  // a known limit on the streams of one session
	WebKeepsFew     = wire.WebKeepsFew     // a replay buffer of at least 20 events; the laws allow any size
	WebKeepsMany    = wire.WebKeepsMany    // a replay buffer of at least 256 events
)
