package databustest

import (
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// What an adapter or its target may do without.
const (
	ManualFlush = driver.ManualFlush // writes wait until they are asked to go (flush, of origin)
	Replicated  = driver.Replicated  // each tab has a view of the storage of its own (sync)
	LossyClose  = driver.LossyClose  // frames are lost when a channel closes
	Freezes     = driver.Freezes     // freeze, thaw
	Degrades    = driver.Degrades    // noStorage, noChannel
	Sessions    = driver.Sessions    // session, opener
	Failures    = driver.Failures    // writes and posts that fail
	Traces      = driver.Traces      // trace, and deeds trace
	Manual      = driver.Manual      // openings that wait (opens, opened)
	AutoStarts  = driver.AutoStarts
	Batches     = driver.Batches
	Forges      = driver.Forges      // frames and records that no tab wrote (inject, put)
	Statuses    = driver.Statuses    // the transport says how it is
	KnownTopics = driver.KnownTopics // the snapshot shows known
	PendingKeys = driver.PendingKeys
	Backend     = driver.Backend     // the worker behind a transport (backend-pick, backend-ping, backend-ports)
	SlowHandler = driver.SlowHandler // handlers that take time
)
