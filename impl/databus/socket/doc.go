// Package socket carries publications between data buses and a server over WebSocket. It provides both the bus's transport and the
// server.
//
// This package is for programs that use package databus and need a transport.
//
// # Where to start
//
// [New] creates the transport of one bus, for the Transport field of its configuration. [NewServer] creates a server, an [http.Handler]
// that sends each publication to all connections subscribed to its topic.
//
// # The protocol
//
// The subprotocol is [Subprotocol]. Each text message is one JSON object. A client sends
//
//	{"op":"subscribe","topic":"price.feed"}
//	{"op":"unsubscribe","topic":"price.feed"}
//	{"op":"publish","topic":"price.feed","data":42}
//
// and receives, for each publication on a subscribed topic, including its own,
//
//	{"op":"message","topic":"price.feed","data":42}
//
// A topic is any string of at most [MaxTopic] bytes, and data is any JSON value. A message is UTF-8 of at most [MaxMessage] bytes.
// Subscribing is idempotent. Nothing is acknowledged, stored or resent. Unknown fields are ignored. A client ignores a message with an
// unknown op; a server closes the connection.
//
// The close code is 1000 or 1001 for a normal close, 1003 for a binary message, 1009 for a message that is too long, [CloseMalformed]
// for any other invalid message, [CloseSlow] for a client that reads too slowly, and [CloseTopics] for one that subscribes to too many
// topics.
//
// # Guarantees
//
// One client's publications reach another in order and at most once, as long as both connections stay open. Queues are bounded: the
// server drops a slow client, and a transport that cannot write reports an error. The bus then reopens the transport
// (DATABUS-RECONNECT-003) and resubscribes to the topics that it owns (DATABUS-RECONNECT-002).
package socket
