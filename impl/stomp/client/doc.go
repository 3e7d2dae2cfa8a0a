// Package client is a STOMP client for versions 1.0, 1.1 and 1.2 over TCP, TLS, WebSocket and any other [net.Conn].
//
// This package is for programs that talk to a STOMP broker. To test another client, use stomptest.
//
// # Where to start
//
// [Dial] connects to an address such as tcp://127.0.0.1:61613, tls://broker.example:61614 or wss://broker.example/ws;
// [New] uses an existing connection. [Client.Send] sends a message, [Client.SendReceipt] also waits until the server
// has processed it, and [Client.SendAsync] allows many receipts in flight. [Client.Subscribe] returns a [Subscription],
// which you read with [Subscription.Messages], [Subscription.Next] or [Subscription.C]. By default a message is
// acknowledged when you take it ([AckOnTake]); with [AckIndividual] or [AckClient], [Delivery.Ack] and [Delivery.Nack]
// settle it. [Client.Begin] starts a transaction. [Client.Disconnect] closes once the server has processed everything,
// [Client.Close] without waiting for that.
//
// There is also a frame-level API: [Client.SendFrame] sends a frame, [Client.Wait] waits for the next event that
// matches a predicate, and [Client.Receipt] sends a frame and waits for its receipt. The two levels may be mixed.
//
// # What it does not do
//
// It does not reconnect, repeat or store anything. A client serves one connection, and the server decides what happens
// to messages that are unacknowledged when it ends (STOMP-CLIENT-010). A successful send means that the bytes are
// queued for writing, and a receipt that the server processed the frame; neither means that a message was stored or
// delivered (STOMP-RECEIPT-006). After a timeout it is unknown what the server did. Bodies and destination names are
// opaque (STOMP-SEND-006, STOMP-HDR-015).
//
// # Limits
//
// The zero [Config] is meant for ordinary work, and a zero field means its default. While unconsumed events fill
// Limits.Events or Limits.EventBytes, the client stops reading, so that TCP slows the server down; heart-beats go on.
// It reads further, up to Limits.Backlog, for a call that waits for a receipt or for another subscription's message,
// and as much as it takes to keep the server from giving up on the connection. Behind a full backlog that nobody
// consumes, such calls fail with [ErrBacklog], and no event is dropped. Sending waits while the write buffer is full.
// docs/go-client.md has the numbers, and says what becomes of messages when a connection ends.
//
// The laws that this package cites hold in full under [MoonSTOMP], which lists where the default departs from them.
//
// Each connection has a reader goroutine, a writer goroutine and a timer. They end with the connection, and
// [Client.Close] waits for them. Queued frames are coalesced into one write. A call that waits for a receipt does its
// own writing and reading if no other call is waiting.
//
// # Errors
//
// An [*Error] is a protocol violation, an ERROR from the server or a misuse of the API, and has one of four codes. The
// end of the stream, timeouts, context errors and I/O errors have no code (STOMP-ERROR-011): use [errors.Is] with
// [io.EOF], [io.ErrUnexpectedEOF], [ErrTimeout], [ErrLost], [context.Canceled] and so on, and [errors.As] with
// [*ConnectionError].
package client
