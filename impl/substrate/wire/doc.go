// Package wire defines the substrate's frames, their codec, and the validation that needs no state beyond a single frame.
//
// This package is a part of the reference substrate. Programs start from package substrate.
//
// # Where to start
//
// [Append] encodes a [Frame] as one binary message, and [Decode] decodes it. [Frame.Check] validates a decoded frame, and says which err
// to answer an invalid one with. The example shows all three.
//
// # Three kinds of error
//
// An error from [Decode] means that the message is not a frame: the connection is closed ([Error.CloseCode]). A [Fault] from
// [Frame.Check] means an invalid frame: the connection stays open, and the frame is answered once or dropped. An error from [Append]
// means that the caller's own frame cannot be encoded; nothing is appended.
//
// # What the codec promises
//
// The encoding is the core deterministic CBOR of RFC 8949: equal frames give equal bytes (SUBSTRATE-CODEC-002). Decoding refuses any
// other encoding before it allocates (SUBSTRATE-CODEC-003, SUBSTRATE-CODEC-004), so a decoded frame without unknown keys, even an invalid
// one, encodes back to the same bytes. fxamacker/cbor does the decoding, after a pass that checks what it is too lenient about. Encoding
// is custom, because the set of fields is known only at run time, which the library cannot easily handle without allocating. The tests
// compare the output with the library's.
//
// A decoded frame owns its memory and never aliases the message (SUBSTRATE-CODEC-005).
//
// The package does no I/O and reads no clock; [NewIDs] is given one.
package wire
