package databustest

import (
	"github.com/assay/assay/conformance/databustest/internal/bridge"
)

// A Factory creates the bus of one tab. The bus must not start unless AutoStart is set. A Factory returns [ErrVersion] for a version
// that it does not support; any other error counts as an error raised by the target.
//
// Everything runs on one goroutine: a bus must do its work inside the calls that it receives, and be idle when they return. It passes
// work that would otherwise need a goroutine or microtask to the Later and Flush functions of [Settings].
type Factory = bridge.Factory

// ErrVersion reports that a factory does not support a version.
var ErrVersion = bridge.ErrVersion

// Settings holds the environment and configuration of one tab's bus. Zero numbers and empty strings select the target's defaults.
type Settings = bridge.Settings

// Metrics holds the metrics of one trace window (DATABUS-TRACE-002). Times are in milliseconds.
type Metrics = bridge.Metrics

// A Bus is the bus of one tab, as [TestRuntime] drives it. It must call each done callback exactly once, on success or failure.
type Bus = bridge.Bus

// A View is one tab's view of the cluster. A nil Known or Pending means that the target does not expose it.
type View = bridge.View

// A Storage is the origin's storage, as one tab sees it. A case can make writes fail.
type Storage = bridge.Storage

// A Channel carries messages to the other tabs that have opened a channel of the same name.
type Channel = bridge.Channel

// A Clock provides the time, in milliseconds.
type Clock = bridge.Clock

// A Session is the session storage of one tab.
type Session = bridge.Session

// A Transport is the connection of one tab to the server.
type Transport = bridge.Transport

// A Receiver receives the events of a transport.
type Receiver = bridge.Receiver
