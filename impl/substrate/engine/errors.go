package engine

import "fmt"

// Local error codes, which never come from the peer. Package wire defines the other codes.
const (
	NotLive      = "not_live"      // the object is not live, so that nothing can be sent on it (SUBSTRATE-OBJ-005)
	SeqExhausted = "seq_exhausted" // the object has used up its sequence numbers (SUBSTRATE-SEQ-012)
	Expired      = "expired"       // unacknowledged for nearly a week after it was first sent; the outcome is unknown (SUBSTRATE-OUTBOX-008)
	NotPending   = "not_pending"   // the op was already answered, or was never delivered
)

// Close codes with which an engine ends a connection. The others are in package wire.
const (
	CloseSuperseded = 4005 // the same peer has a newer connection (SUBSTRATE-RECONNECT-004)
	CloseTimeout    = 4008 // timed out waiting for an ack or for the answer to a resync (SUBSTRATE-OUTBOX-005, SUBSTRATE-SEQ-007)
)

// A ConfigError reports a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "substrate engine: " + e.Field + " " + e.Problem }

// An Error reports that the engine refused a call from the application. The call had no effect.
type Error struct {
	Verb string // the operation attempted, such as send
	Obj  string // empty if the address is invalid (SUBSTRATE-ADDR-003)
	Code string
	// Limit and Found are the limit and the value that exceeded it, if the error is about a limit.
	Limit, Found int
}

// Error returns a one line description.
func (e *Error) Error() string {
	text := "substrate " + e.Verb
	if e.Obj != "" {
		text += " on " + e.Obj
	}
	text += ": " + e.Code
	if e.Limit != 0 {
		text += fmt.Sprintf(" (limit %d, found %d)", e.Limit, e.Found)
	}
	return text
}
