// Package exit has the errors that decide the command's exit status.
package exit

import "fmt"

// A Status is an exit status that is not a failure of the program.
type Status int

func (s Status) Error() string { return fmt.Sprintf("exit status %d", int(s)) }

// Code returns the error for a status: nil for 0.
func Code(status int) error {
	if status == 0 {
		return nil
	}
	return Status(status)
}

// A UsageError is a mistake on the command line or in a file named there.
type UsageError struct{ error }

func (e UsageError) Unwrap() error { return e.error }

// Usage marks err as a UsageError.
func Usage(err error) error { return UsageError{err} }
