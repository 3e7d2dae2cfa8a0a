// Package frame encodes and decodes STOMP 1.0, 1.1 and 1.2 frames. It does no I/O: the caller feeds it bytes and receives events.
//
// This package is for authors of STOMP clients, brokers and tools in Go.
//
// # Where to start
//
// Decoder.Feed takes the next chunk of a stream, of any size, and returns the frames and heart-beats it completed. Decoder.End signals
// the end of the stream and reports whether it was truncated. Append and Encoder encode frames. The examples show both directions.
//
// # Decoder guarantees
//
// The result depends only on the bytes, never on chunk boundaries: the same events, and the same error at the same offset. A feed is
// atomic: if any byte of it is illegal or over a limit, none of its events are returned. The first error is final: all buffers are
// released, and every later call fails with rule Spent and the first error as cause.
//
// Each rule is checked at the earliest byte the laws allow. A NUL in a line fails on arrival, and so does the first byte beyond the
// line limit or the body limit. An unknown command fails at its LF, a bad or too large content-length at the blank line. UTF-8, stray
// CR, header count, header syntax and escapes are checked in this order when the LF of the line arrives. A body on a command that must
// not have one fails at the NUL.
//
// Every error is a *Error, with the rule, the offset in the stream, the limit and the actual value, and the id of the law.
//
// # Versions
//
// The decoder starts with DecoderConfig.Version, which before the handshake should be the highest version offered. It switches
// automatically right after CONNECTED, even within a chunk; a server sets Switch to choose the version at CONNECT
// (STOMP-NEGOTIATE-006).
//
// In 1.0 there are no escapes, CR is data, and further colons belong to the value. The 1.0 grammar requires US-ASCII headers with
// non-empty values (STOMP-HDR-003). The encoder rejects anything else. The decoder accepts empty values and bytes above 127, without
// the UTF-8 check that the laws require from 1.1 on (STOMP-FRAME-014). Values keep their padding (STOMP-HDR-008), except that spaces
// around a content-length are ignored. NUL does not end a line in any version. Any command may have a body in 1.0, but the encoder
// rejects a RECEIPT with one (STOMP-BODY-015).
//
// Headers of CONNECT and CONNECTED are not escaped in any version; those of the STOMP command are (STOMP-ESC-007, STOMP-ESC-009).
//
// # Memory ownership
//
// By default the caller owns the frames. Their small parts are allocated from shared blocks of about 20 KiB, so a hundred small frames
// cost a few allocations, but one retained frame keeps its whole blocks alive. Use Frame.Clone to keep a few frames out of many. Bodies
// of more than 4 KiB and their frames are allocated separately.
//
// With DecoderConfig.Borrow nothing is allocated in the steady state: frames are valid until the next Feed, and their strings and
// bodies point into the chunk or into memory that the decoder reuses. A borrowed string that is kept longer will change, so clone what
// you keep. In both modes, the decoder never reads a chunk between feeds.
//
// The memory for a body grows with the bytes received, not with the declared length.
//
// # Out of scope
//
// The codec checks only syntax. The session layer checks required headers, direction, frame order and heart-beat timing, and decides
// what to do about an error. Limits bound one frame and one feed, not total memory (STOMP-LIMIT-020).
package frame
