// Package sqlitecode classifies the errors of SQLite, whatever the driver.
package sqlitecode

import "errors"

// Kinds are a package's own errors for SQLite's result codes.
type Kinds struct {
	Locked, ReadOnly, IO, Corrupt, Full, NotADatabase error
}

// Primary result codes of SQLite.
const (
	codeBusy     = 5
	codeLocked   = 6
	codeReadOnly = 8
	codeIO       = 10
	codeCorrupt  = 11
	codeFull     = 13
	codeCantOpen = 14
	codeNotADB   = 26
)

// Of returns the kind of an error of SQLite; nil for any other error or code.
func (k Kinds) Of(err error) error {
	switch primary(err) {
	case codeBusy, codeLocked:
		return k.Locked
	case codeReadOnly:
		return k.ReadOnly
	case codeIO, codeCantOpen:
		return k.IO
	case codeCorrupt:
		return k.Corrupt
	case codeFull:
		return k.Full
	case codeNotADB:
		return k.NotADatabase
	}
	return nil
}

// CannotOpen reports whether SQLite could not open a file.
func CannotOpen(err error) bool { return primary(err) == codeCantOpen }

// primary returns the low byte of an extended result code; 0 for an error without one.
func primary(err error) int {
	var coded interface{ Code() int }
	if !errors.As(err, &coded) {
		return 0
	}
	return coded.Code() & 0xff
}
