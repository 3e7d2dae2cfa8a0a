// Package sse serves an event bus over HTTP as Server-Sent Events, and reads event streams.
//
// This package is for programs that use package eventbus, or that need an SSE parser or client.
//
// # Where to start
//
// [Parser] decodes any event stream into messages, following the WHATWG standard and without I/O. [AppendMessage]
// encodes a message, and [AppendFrame] an event of a bus. [Handler] serves one bus. [Client] reads a stream and
// reconnects: use [Client.Messages] for any stream and [Client.Events] for that of a bus, whose envelopes
// [DecodeEnvelope] validates.
//
// # Limits
//
// A reader buffers at most one event and one line ([Limits]). A handler buffers one frame in addition to the
// subscriber's queue in the bus, and disconnects a peer that stops reading after [Config.WriteTimeout]. A client waits
// at most [ClientConfig.MaxBackoff] between attempts, and keeps no history of what it read.
//
// # Two kinds of id
//
// An event stream has a last event id, an arbitrary string that a reader sends back when it reconnects. The events of a
// bus also have an id in their JSON, which is authoritative (EVENTBUS-SSE-011): [Client.Events] resumes after the
// largest of these and ignores id lines.
package sse
