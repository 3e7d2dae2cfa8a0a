// Package adapter exchanges requests and replies, as JSON Lines, with an adapter: a small program that wraps a target.
// spec/adapter.md defines this framing for every protocol that is tested in-process rather than over a network.
//
// This package is for authors of adapters in Go, and of suites that drive an adapter.
//
// Start with [New] for a program behind two pipes, or [Local] for a Go adapter in this process, and send requests with
// [Conn.Call]. To write an adapter in Go, pass one function to [Serve].
//
// The type of an error shows its source. A [*TargetError] was raised by the target and counts as evidence. An
// [*UnsupportedError] means that the adapter lacks the operation. A [*FaultError] is a failure of the adapter, never a
// verdict on the target; it ends the Conn, because later replies can no longer be matched to requests.
//
// The package is protocol-independent: the caller defines the operations and their meaning.
package adapter
