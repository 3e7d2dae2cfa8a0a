package driver

// Optional features of an adapter or its target. The parentheses name the operations and fields in spec/adapter-databus.md that use each.
const (
	ManualFlush = "manual-flush" // a tab's writes are held until the case flushes them (flush in origin)
	Replicated  = "replicated"   // each tab has its own, possibly outdated, view of the storage (sync)
	LossyClose  = "lossy-close"  // closing a channel drops the frames that it has sent but that have not arrived (lossyClose)
	Freezes     = "freeze"       // a tab can be frozen and resumed (freeze, thaw)
	Degrades    = "degrade"      // a tab can be opened without a storage or without a channel (noStorage, noChannel)
	Sessions    = "session"      // a tab can start with a copy of a session storage, and have an opener (session, opener)
	Failures    = "fail"         // storage writes and channel posts can be made to fail (fail)
	Traces      = "trace"        // the bus reports trace events and metrics (trace)
	Manual      = "manual-open"  // opening a transport can stay pending until the case completes it (opens, opened)
	AutoStarts  = "auto-start"
	Batches     = "batch"
	Forges      = "inject" // a case can forge frames and storage records (inject, put)
	Statuses    = "status" // a case can make the transport report a connection status (status)
	KnownTopics = "known"  // a snapshot lists the topic keys whose names a tab has cached (known)
	PendingKeys = "pending"
	Backend     = "backend" // the worker that runs a transport can be tested (backend-pick, backend-ping, backend-ports)
	SlowHandler = "slow"    // a handler can advance the clock while it runs (takes)
)

// Options returns all optional features.
func Options() []string {
	return []string{
		ManualFlush, Replicated, LossyClose, Freezes, Degrades, Sessions, Failures, Traces, Manual, AutoStarts, Batches, Forges, Statuses,
		KnownTopics, PendingKeys, Backend, SlowHandler,
	}
}
