// Package substratemodel specifies the allowed behaviour of two substrate peers as executable state machines: pure values and functions
// with no I/O, no clock and no goroutine.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use substratetest.
//
// [Pair] models one object shared by two sides: outboxes, dedupe ledgers, inboxes, sequencers, tombstones, the authorization gate, an
// unreliable connection, crashes, a third peer and a discrete clock. [Relay] models the edge server in front of a store, [Feed] the stream
// from the edge to the browser, [Journal] a browser's outbox. Each is a model.Lively: it has invariants and a liveness goal. [Handshakes]
// lists the ways in which a man in the middle can tamper with a handshake, and [Handshake.Ready] gives the expected result.
//
// The scopes ([PairScopes] and so on) are configurations small enough to explore exhaustively. For each invariant, testdata/mutants has an edit to
// show that the invariant can fail.
//
// # Lockstep testing of an implementation
//
// A [Node] is a Pair in the steps of one real engine, whose peer the model plays; package substratetest drives it through an adapter. A
// [PairAction] is something that a network or an application can do: enqueue, connect, deliver, lose, duplicate or reorder a frame, end the
// connection, crash and restart. Effects up to WhatFailed are visible from outside: frames sent, operations handed to the application,
// calls completed, events and closed connections. The others say which way the step went. The model uses operation numbers for ids and
// [ReceiptOf] for receipts; the driver maps them to the real values. [PairState.View] returns the state of one side.
//
// # Wire format
//
// [DecodeWire] and [WireFrame.Encode] implement the wire format, [WireFrame.Check] validates one frame, and [ClassOf] classifies an error
// code. They are a second implementation of the laws and of RFC 8949, written for simplicity rather than speed: a message is parsed
// leniently and must then re-encode to the same bytes. [Party.Hear] returns the state of one side of a handshake after a list of received
// messages; [ConnID], [Transcript] and [Prove] compute the values that the handshake derives.
//
// Start with [NewPair]. [Laws] lists the laws that the invariants and transitions check. This package must never import a reference
// implementation: it is useful only as an independent reading of the same laws.
package substratemodel
