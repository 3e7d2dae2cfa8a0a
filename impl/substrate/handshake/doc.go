// Package handshake takes a new substrate connection from hello to ready: the two sides negotiate its parameters (a [Tuple]) and
// authenticate each other. No other message may be sent before that (SUBSTRATE-HANDSHAKE-001).
//
// This package is a part of the reference substrate. Programs start from package substrate.
//
// # Where to start
//
// [NewDialer] and [NewListener] return the state machine for one end of a connection. The dialer first sends [Dialer.Hello]. Pass every
// incoming message to Receive and send the messages of the returned [Step] in order, until a step has a [Result], or a [*Failure] gives
// the code to close with. The machines do no I/O, start no goroutines and read no clock; the caller calls Tick at Deadline.
//
//	dialer                               listener
//	hello: what it offers           ->
//	                                <-   hello_ok: what was chosen
//	challenge                       ->
//	                                <-   response: a challenge of its own, and its proof
//	proof                           ->
//	                                <-   ready
//	ready                           ->
//
// Without authentication there are only hello, hello_ok, and ready both ways with the hash of the transcript in clear
// (SUBSTRATE-AUTH-006, SUBSTRATE-AUTH-007).
//
// # What is promised
//
// When two sides are ready under [HMAC], they have seen identical hellos and hold the same tuple and connection id, and each has verified
// that the other holds the key recorded for its id (SUBSTRATE-HANDSHAKE-002, SUBSTRATE-AUTH-004). With [None], the peer's id is
// unverified, and there is no protection against a man in the middle.
//
// An unknown peer and a peer with the wrong key get indistinguishable messages and the same failure (SUBSTRATE-AUTH-007).
//
// # What it leaves to others
//
// Close codes are returned, not sent. Package link limits concurrent handshakes ([MaxPending]), refuses text messages, and checks that
// the peer is the expected one.
package handshake
