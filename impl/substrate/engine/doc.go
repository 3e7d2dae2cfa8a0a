// Package engine is the substrate's state machine, without I/O. It tracks the objects that two peers share, with their outboxes and
// inboxes, and reacts to application calls, received frames and clock ticks. Start with [New].
//
// This package is a part of the reference substrate. Programs start from package substrate.
//
// An [Engine] is one side of one pair of peers. Its caller drives it: calls, frames and ticks change its memory at once, [Engine.Commit]
// writes the changes in one transaction and releases their effects, and [Engine.Take] returns those effects. No effect is released before
// the write it depends on (SUBSTRATE-OUTBOX-001, SUBSTRATE-ACK-002). Several inputs may share one Commit.
//
// The caller passes in the current time. Stored timestamps use its wall clock, in milliseconds; durations within the process use its
// monotonic reading if it has one.
//
// The engine does not depend on any host, transport, database or operating system (SUBSTRATE-OBJ-009, SUBSTRATE-STORE-007). One object
// never blocks another (SUBSTRATE-SEQ-014).
//
// An Engine must not be used from several goroutines at once, and starts none.
package engine
