package engine

import "fmt"

// Codes of local errors that never come from the other side. The other codes are those of package wire.
const (
	NotLive      = "not_live"      // the object is not live, so that nothing can be sent on it (SUBSTRATE-OBJ-005)
	SeqExhausted = "seq_exhausted" // the object has used all its numbers (SUBSTRATE-SEQ-012)
	Expired      = "expired"       // unacknowledged for nearly a week after it was first sent; the outcome is unknown (SUBSTRATE-OUTBOX-008)
	NotPending   = "not_pending"   // the op was already answered, or was never delivered
)

// Close codes with which an engine ends a connection. The others are in package wire.
const (
	CloseSuperseded = 4005 // the same peer has a newer connection (SUBSTRATE-RECONNECT-004)
	CloseTimeout    = 4008 // timed out waiting for an ack or for the answer to a resync (SUBSTRATE-OUTBOX-005, SUBSTRATE-SEQ-007)
)

// A ConfigError is a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "substrate engine: " + e.Field + " " + e.Problem }

// An Error is a call of the application that was refused. It has changed nothing.
type Error struct {
	Verb string // what was tried, such as send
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
