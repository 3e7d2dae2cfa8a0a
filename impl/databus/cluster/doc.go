// Package cluster is the coordination layer of the data bus. It runs in each tab and uses a shared storage and a channel to agree with
// the other tabs on which worker owns each topic. It does no I/O itself.
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// # Where to start
//
// [New] creates the [Cluster] of one tab from a [Config], which supplies its storage, channel, clock and callbacks. The methods are the
// events of the application, the page and the transport. [Cluster.Receive] handles a frame from the channel, and [Cluster.Tick] is the
// heartbeat, which the configured clock also calls. A method performs its side effects through those dependencies before it returns, in
// the order that the laws require.
//
// # Guarantees
//
// The locally subscribed topics are always those that the application asked for (DATABUS-INV-006). Ownership is eventually consistent,
// not a lock: two workers may own a topic for a while (DATABUS-LIMIT-004), and under the documented rules a topic can stay unserved
// forever (DATABUS-LIVE-005). [Rules] selects the protocol variant; [V010], [Drifted] and [Fenced] are the presets. Fenced adds three
// checks to the documented rules (DATABUS-FENCE-001, DATABUS-FENCE-002, DATABUS-FENCE-003), so that every topic is served again once
// faults stop.
//
// Without a writable storage or a channel, the tab runs in local mode and owns every topic it subscribes to (DATABUS-DEGRADE-001).
//
// A Cluster is not safe for concurrent use and starts no goroutines. Its dependencies must not call back into it.
package cluster
