package databustest

import (
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// Optional features of a target or adapter. Names in the comments refer to
// spec/adapter-databus.md.
const (
	ManualFlush = driver.ManualFlush // writes are held until flushed (the flush field of origin)
	Replicated  = driver.Replicated  // each tab has its own view of the storage (sync)
	LossyClose  = driver.LossyClose  // frames are lost when a channel closes
	Freezes     = driver.Freezes     // freeze, thaw
	Degrades    = driver.Degrades    // noStorage, noChannel
	Sessions    = driver.Sessions    // session, opener
	Failures    = driver.Failures    // writes and posts that fail
	Traces      = driver.Traces      // trace, and trace effects (deeds in the adapter contract)
	Manual      = driver.Manual      // opening a transport blocks until released (opens, opened)
	AutoStarts  = driver.AutoStarts
	Batches     = driver.Batches
	Forges      = driver.Forges      // frames and records that no tab wrote (inject, put)
	Statuses    = driver.Statuses    // the transport reports its status
	KnownTopics = driver.KnownTopics // the known field of a snapshot
	PendingKeys = driver.PendingKeys
	Backend     = driver.Backend     // the worker behind a transport (backend-pick, backend-ping, backend-ports)
	SlowHandler = driver.SlowHandler // handlers that take time
)
