// Package client holds the cases for clients of event streams, by law group.
//
// A case is blocked where it would pass for the wrong reason: one that expects no reconnection if the client never reconnects, one that
// expects an earlier reconnection if it ignores retry, and one that expects no Last-Event-ID after an empty id if it never sends the
// header. If a client closes for good after a valid stream, the case that sent the stream reports that.
package client
