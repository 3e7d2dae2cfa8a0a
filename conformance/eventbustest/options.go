package eventbustest

import (
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
)

// Options that a target or an adapter can do without; a case names in its Needs those it cannot do without.
const (
	Seeding        = driver.Seeding        // op seed
	EpochToken     = driver.EpochToken     // member epoch of op state
	Listeners      = driver.Listeners      // op listeners
	DiagnosticText = driver.DiagnosticText // lines of op diagnostics
	Callbacks      = driver.Callbacks      // field diagnose of op subscribe
	Counted        = driver.Counted        // op sized and special counting
	Clock          = driver.Clock          // op clock
	RawFields      = driver.RawFields      // events with members other than type, data, originatorClientId and _meta
)

// Option names that a profile can declare unsupported; what it does not spell out is absent.
const (
	WebSessions     = wire.WebSessions     // a session of its own for each case
	WebPublish      = wire.WebPublish      // a request that makes the target emit an event
	WebBurst        = wire.WebBurst        // a request that makes it emit many at once
	WebShut         = wire.WebShut         // a request that ends a session
	WebCapabilities = wire.WebCapabilities // a document that lists features
	WebRing         = wire.WebRing         // a known number of events kept for resuming, small enough to overflow
	WebSubscribers  = wire.WebSubscribers  // a known number of streams of one session
	WebKeepsFew     = wire.WebKeepsFew     // 20 events or more kept for resuming: a ring may be of any size
	WebKeepsMany    = wire.WebKeepsMany    // 256 or more
)
