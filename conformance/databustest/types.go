package databustest

import (
	"github.com/assay/assay/conformance/databustest/internal/bridge"
)

// A Factory makes the bus of one tab, which has not started unless AutoStart says so. It returns [ErrVersion] for a version that it does
// not have; any other error is what the target threw.
//
// Everything runs on one goroutine: a bus does what it does inside the calls that it gets, and must be quiet when they return. What it
// would have goroutines or microtasks for it hands to Later and Flush.
type Factory = bridge.Factory

// ErrVersion is that a factory does not have a version.
var ErrVersion = bridge.ErrVersion

// Settings are what surrounds the bus of one tab, and how it is to be. Zero numbers and empty texts stand for the defaults of the target.
type Settings = bridge.Settings

// Metrics are those of one window of a trace (DATABUS-TRACE-002), times in ms.
type Metrics = bridge.Metrics

// A Bus is the bus of one tab, as [TestRuntime] drives it. It calls each done once, however the call ended.
type Bus = bridge.Bus

// A View is what one tab knows. Of Known and Pending nil is that it cannot be seen.
type View = bridge.View

// A Storage is that of the origin, as one tab sees it. Writes fail when the case says so.
type Storage = bridge.Storage

// A Channel carries messages to the other tabs that have opened one of its name.
type Channel = bridge.Channel

// A Clock is the time, in ms.
type Clock = bridge.Clock

// A Session is the session storage of one tab.
type Session = bridge.Session

// A Transport is the connection of one tab to the server.
type Transport = bridge.Transport

// A Receiver is told what happens on a transport.
type Receiver = bridge.Receiver
