// Package host provides an environment for data buses in the processes of one machine. They share a file-based storage and a channel
// over Unix sockets, and so need only one subscription at the server for each topic.
//
// This package is for programs that use package databus outside a browser.
//
// # Where to start
//
// [Open] opens the directory of a machine's clusters and returns a [Host]. [Host.New] creates a bus in it, with the transport in its
// configuration; package socket provides one. [Host.Close] shuts down gracefully: the process's buses hand over the topics that they
// own. A process has no page events; to suspend a bus, call its PageHide and PageShow.
//
// # The directory
//
// The storage is databus.db, a SQLite file in WAL mode that the processes share. Each bus listens on its own socket in its cluster's
// folder and dials the other sockets there. A connection carries the dialler's frames, one JSON line each, after a line that identifies
// the dialler. Stale sockets are removed. The directory must not be world-writable, since anyone who can write to it can forge frames
// and records (DATABUS-LIMIT-005). It must be on a local file system that supports WAL and sockets. All processes must share a clock,
// as they do on one machine.
//
// # Guarantees
//
// Posting a frame never blocks: each other process has a bounded queue, and on overflow the oldest frames are dropped and counted. The
// protocol recovers from lost frames (DATABUS-REGISTRY-003, DATABUS-LIVE-003), but not from lost publications (DATABUS-PUBLISH-004).
// One sender's frames arrive in order (DATABUS-EVENT-002), and after the writes of the task that posted them, so that no bus rejects an
// election whose record it cannot read yet (DATABUS-FENCE-002). Frames that a process posted before it left still arrive
// (DATABUS-RACE-007). A storage call waits for other processes for at most twice [Config.BusyTimeout]. A blocked handler delays frames
// from other processes.
//
// A task of a bus reads a snapshot of the storage from when the task began, as in a browser (see [databus.Renewer]).
package host
