// Package substrate provides named, durable objects that two peers share over a WebSocket, which may drop and reconnect at any time.
// Each operation (op) that one side queues reaches the other exactly once and in order. Start with [Dial] and [NewListener].
//
// This package is for programs that want exactly-once delivery between two peers in Go. To test another implementation, use substratetest.
//
// One side listens and the others dial; after that they are symmetric. Either side opens an object, a [Session] or a [Queue], and the
// other accepts it in its [Handler]. Either side can then send messages and requests on the [Object], and close it. Every op is written
// to the store before it is sent, waits there while there is no connection, and is resent until the other side has stored it. [Config]
// selects the store: memory, a SQLite file, or the host application's database, where [Peer.Within] commits the application's writes
// and the substrate's together.
//
// [Object.Enqueue] returns when this side has stored the message, [Object.Send] when the other side has committed it, and [Object.Req]
// when the other side's handler has responded.
//
// An edge is a listener with [Config.Relay], which fronts a stream. Its clients keep their outbox in [Config.Journal] and follow
// streams with [Config.Feeds].
//
// Each peer is driven by one goroutine, which blocks only on its store. It batches the calls and frames that arrive meanwhile into one
// transaction, so that many objects share the cost of one disk write.
//
// If such a transaction fails, each of its calls and frames is retried alone. That a handler has finished is recorded only with the next
// sync to disk, so after a crash the handler may be called once more. [Peer.Within] pauses the peer while the host's transaction is open,
// so that neither waits for the other's lock. A peer with a journal keeps its ledger and inbox in memory, because the other side feeds
// from a stream. The dialer pings after 30 s of silence, and drops the connection after 30 s more; see [Config.Keepalive].
package substrate
