package sqlite

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/impl/internal/sqlitecode"
)

// The kinds of error, for errors.Is. An [*Error] wraps one of them, or none if the cause is nothing that a caller could act on.
var (
	ErrFull     = errors.New("disk or file is full")
	ErrReadOnly = errors.New("file cannot be written")
	ErrCorrupt  = errors.New("file is damaged")
	ErrLocked   = errors.New("another process or connection holds the lock")
	ErrForeign  = errors.New("not a substrate database")
	ErrNewer    = errors.New("written by a newer version")
	ErrIO       = errors.New("input or output failed")
	ErrClosed   = errors.New("store is closed")
)

// An Error says which operation failed on which file, and why. It wraps Kind and Cause.
type Error struct {
	Op    string // open, load, look up, apply, read inbox, count inbox, expire, flush, close
	Path  string // the file's path; for a host's database, the table prefix in parentheses
	Kind  error  // one of the errors of this package, or nil
	Cause error  // the error from SQLite or the operating system; nil if this package detected the problem
}

// Error returns the operation, path, kind and cause.
func (e *Error) Error() string {
	text := fmt.Sprintf("substrate store: %s %s", e.Op, e.Path)
	for _, err := range e.Unwrap() {
		text += ": " + err.Error()
	}
	return text
}

// Unwrap returns Kind and Cause, omitting nil ones.
func (e *Error) Unwrap() []error {
	return slices.DeleteFunc([]error{e.Kind, e.Cause}, func(err error) bool { return err == nil })
}

// A VersionError is the cause of an error of kind [ErrNewer].
type VersionError struct {
	Found, Known int
}

// Error names both versions.
func (e *VersionError) Error() string {
	return fmt.Sprintf("schema version is %d, the newest supported is %d", e.Found, e.Known)
}

// fail wraps a SQLite error in an [*Error]. It returns nil for nil.
func (s *Store) fail(op string, err error) error {
	if err == nil {
		return nil
	}
	var already *Error
	if errors.As(err, &already) {
		return err
	}
	return &Error{Op: op, Path: s.path, Kind: kindOf(err), Cause: err}
}

// opening wraps an error from opening a store. A kind that err already wraps takes precedence over SQLite's result code.
func opening(path string, err error) error {
	for _, kind := range []error{ErrForeign, ErrNewer, ErrCorrupt, ErrReadOnly, ErrIO} {
		if errors.Is(err, kind) {
			return &Error{Op: "open", Path: path, Kind: kind, Cause: without(kind, err)}
		}
	}
	return &Error{Op: "open", Path: path, Kind: kindOf(err), Cause: err}
}

// without returns err with kind removed, so that the message does not name the kind twice.
func without(kind, err error) error {
	if both, ok := err.(interface{ Unwrap() []error }); ok {
		for _, one := range both.Unwrap() {
			if one != kind {
				return one
			}
		}
	}
	return errors.New(strings.TrimPrefix(err.Error(), kind.Error()+": "))
}

var kindOf = sqlitecode.Kinds{Locked: ErrLocked, ReadOnly: ErrReadOnly, IO: ErrIO, Corrupt: ErrCorrupt, Full: ErrFull, NotADatabase: ErrForeign}.Of
