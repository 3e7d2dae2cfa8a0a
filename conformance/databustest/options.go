package databustest

import (
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// Optional features of a target or adapter. The parentheses name the operations and fields in spec/adapter-databus.md that use each.
const (
	ManualFlush = driver.ManualFlush // a tab's writes are held until the case flushes them (flush in origin)
	Replicated  = driver.Replicated  // each tab has its own, possibly outdated, view of the storage (sync)
	LossyClose  = driver.LossyClose  // closing a channel drops the frames that it has sent but that have not arrived (lossyClose)
	Freezes     = driver.Freezes     // a tab can be frozen and resumed (freeze, thaw)
	Degrades    = driver.Degrades    // a tab can be opened without a storage or without a channel (noStorage, noChannel)
	Sessions    = driver.Sessions    // a tab can start with a copy of a session storage, and have an opener (session, opener)
	Failures    = driver.Failures    // storage writes and channel posts can be made to fail (fail)
	Traces      = driver.Traces      // the bus reports trace events and metrics (trace)
	Manual      = driver.Manual      // opening a transport can stay pending until the case completes it (opens, opened)
	AutoStarts  = driver.AutoStarts
	Batches     = driver.Batches
	Forges      = driver.Forges      // a case can forge frames and storage records (inject, put)
	Statuses    = driver.Statuses    // a case can make the transport report a connection status (status)
	KnownTopics = driver.KnownTopics // a snapshot lists the topic keys whose names a tab has cached (known)
	PendingKeys = driver.PendingKeys
	Backend     = driver.Backend     // the worker that runs a transport can be tested (backend-pick, backend-ping, backend-ports)
	SlowHandler = driver.SlowHandler // a handler can advance the clock while it runs (takes)
)
