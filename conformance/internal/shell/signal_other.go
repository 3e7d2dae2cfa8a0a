//go:build !unix

package shell

import (
	"errors"
	"fmt"
	"runtime"
)

// Signal needs the signals of Unix.
func Signal(*Process, Request) error {
	return fmt.Errorf("signals on %s: %w", runtime.GOOS, errors.ErrUnsupported)
}
