// Package substratetest tests substrate peers against the laws in spec/substrate.yaml, over WebSocket or in-process through an adapter
// (spec/adapter.md).
//
// This package is for authors of a port of the substrate, and of stores and sinks for it.
//
// Start with [TestPeer], which tests a listener from a Go test, or [TestNodes], which tests an engine. [TestStore] and [TestSink] check
// a store and a sink against their contracts. Over WebSocket the suite dials the target and acts as the other peer. It has its own
// WebSocket, codec and handshake code, so it can send malformed, duplicate, early or partial frames and cut a connection at any byte.
// It decodes the target's output leniently and then checks it against the laws.
//
// # Requirements on the target
//
// Each case uses its own peer id and object names, so cases do not interfere and the target may be in use. The profile lists the names
// that the target accepts ([Peer]). The target's application must answer a req with the req's body, or without a body if the req has
// none, and accept every send. With [Peer.Commands] it must also treat a body that begins with "assay:" as a command, on any object:
//
//	assay:log NAME         res: the ops delivered on that object under this peer id, one per line: the kind (open, send,
//	                       req or close), the id, and the body: - for none, x and its hexadecimal digits if it has at
//	                       most 32 bytes, else sha256: and the digest. The id of a close may be -, and an open has its
//	                       cap in place of the body.
//	                       Then the results of the target's own ops: "outcome", open, send, req or close, and ok or the code
//	assay:end              answer with end
//	assay:err CODE         answer with err and that code
//	assay:hold WORD        block the handler until assay:free WORD arrives on another object
//	assay:free WORD        res without a body
//	assay:deny NAME        deny operations on that name with unauthorized, until assay:allow NAME
//	assay:open KIND NAME   open an object; res once the op is durable
//	assay:send NAME N      send N messages, whose bodies are the decimal numbers 1 to N
//	assay:req NAME TEXT    send a req
//	assay:close NAME       close the object
//	assay:release          in a send: drop all state of the peer that is not in the store, as in a restart, and end the
//	                       connection. Ignore it if it is redelivered
//
// # What is tested
//
// The target is tested as a receiver with the suite's frames, and as a sender by its answers and, with commands, by its own ops. A
// response counts as missing only after the target has answered a later frame and the quiet window has passed. A response that is
// merely late never fails a target: the runner retries every finding that depends on a deadline.
//
// # What needs an adapter
//
// Behaviour that cannot be observed over a socket is tested through an adapter, with virtual time and injected storage failures:
// retention over days (ledger, tombstones, expiry), the 30 s gap timeout, rejected writes, crashes between two writes, ops that cross
// in flight, the local API, logs, metrics and events, and the relay and journal forms. The suite then simulates the node's peer,
// application and clock. The reference is tested both ways; [ServeReference] is its adapter.
package substratetest
