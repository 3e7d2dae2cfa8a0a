// Package codec writes STOMP frames, and reads them tolerantly: what is malformed becomes a fault of its frame. It shares no code with
// the reference, whose faults must not blind the suites, and a fuzz target holds it to the codec model.
package codec
