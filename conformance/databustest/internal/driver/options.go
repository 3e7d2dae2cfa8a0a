package driver

// Optional features of an adapter or its target.
const (
	ManualFlush = "manual-flush" // writes are held until flushed (the flush field of origin)
	Replicated  = "replicated"   // each tab has its own view of the storage (sync)
	LossyClose  = "lossy-close"  // frames are lost when a channel closes
	Freezes     = "freeze"       // freeze, thaw
	Degrades    = "degrade"      // noStorage, noChannel
	Sessions    = "session"      // session, opener
	Failures    = "fail"         // writes and posts that fail
	Traces      = "trace"        // trace, and trace effects
	Manual      = "manual-open"  // opening a transport blocks until released (opens, opened)
	AutoStarts  = "auto-start"
	Batches     = "batch"
	Forges      = "inject" // frames and records that no tab wrote (inject, put)
	Statuses    = "status" // the transport reports its status
	KnownTopics = "known"  // the known field of a snapshot
	PendingKeys = "pending"
	Backend     = "backend" // the worker behind a transport (backend-pick, backend-ping, backend-ports)
	SlowHandler = "slow"    // handlers that take time
)

// Options returns all optional features.
func Options() []string {
	return []string{
		ManualFlush, Replicated, LossyClose, Freezes, Degrades, Sessions, Failures, Traces, Manual, AutoStarts, Batches, Forges, Statuses,
		KnownTopics, PendingKeys, Backend, SlowHandler,
	}
}
