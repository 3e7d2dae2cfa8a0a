package host

import (
	"errors"
	"fmt"
	"slices"

	"github.com/assay/assay/impl/internal/sqlitecode"
)

// Kinds of storage failure, for errors.Is. Every storage error is a [*StorageError] that wraps one of them, or none if a caller could
// not act on the cause.
var (
	ErrBusy     = errors.New("another process holds the lock")
	ErrFull     = errors.New("file or disk is full")
	ErrReadOnly = errors.New("file cannot be written")
	ErrDamaged  = errors.New("file is damaged")
	ErrForeign  = errors.New("not a data bus storage file")
	ErrNewer    = errors.New("written by a newer version")
	ErrIO       = errors.New("input or output failed")
	ErrClosed   = errors.New("is closed")
)

// A StorageError says which operation failed on which file, and why. It wraps Kind and Cause.
type StorageError struct {
	Op    string // open, get, set, remove, list, look (check for changes), load or close
	Path  string
	Kind  error // one of the errors of this package, or nil
	Cause error // nil if this package detected the failure itself
}

// Error returns a one line description.
func (e *StorageError) Error() string {
	text := fmt.Sprintf("databus storage: %s %s", e.Op, e.Path)
	for _, err := range e.Unwrap() {
		text += ": " + err.Error()
	}
	return text
}

// Unwrap returns Kind and Cause, omitting either if it is nil.
func (e *StorageError) Unwrap() []error {
	return slices.DeleteFunc([]error{e.Kind, e.Cause}, func(err error) bool { return err == nil })
}

// A SizeError reports a key, a value or a list of keys that is too large for the storage.
type SizeError struct {
	Op    string // get, set or list
	What  string // what was too large: "key", "value" or "keys"
	Limit int    // a size in bytes, or a number of keys if What is "keys"
	Found int
}

// Error returns a one line description.
func (e *SizeError) Error() string {
	if e.What == "keys" {
		return fmt.Sprintf("databus storage: %s: more than %d keys", e.Op, e.Limit)
	}
	return fmt.Sprintf("databus storage: %s: the %s is longer than %d octets (%d)", e.Op, e.What, e.Limit, e.Found)
}

// A ConfigError reports a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "databus host: " + e.Field + " " + e.Problem }

// A ChannelError reports a failure on a channel, or in creating a host's directory.
type ChannelError struct {
	Op   string // open, listen, accept or post
	Path string // the path involved or, for an open on a closed host, the channel's name
	Err  error
}

// Error returns a one line description.
func (e *ChannelError) Error() string {
	return fmt.Sprintf("databus channel: %s %s: %v", e.Op, e.Path, e.Err)
}

// Unwrap returns the underlying error.
func (e *ChannelError) Unwrap() error { return e.Err }

// kindOf maps an error to one of the package's Err values, or nil.
func kindOf(err error) error {
	for _, kind := range []error{ErrForeign, ErrNewer, ErrDamaged, ErrClosed} {
		if errors.Is(err, kind) {
			return kind
		}
	}
	return sqlitecode.Kinds{Locked: ErrBusy, ReadOnly: ErrReadOnly, IO: ErrIO, Corrupt: ErrDamaged, Full: ErrFull, NotADatabase: ErrDamaged}.Of(err)
}
