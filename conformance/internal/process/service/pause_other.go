//go:build !unix

package service

import (
	"errors"
	"fmt"
	"runtime"
)

// Pause needs SIGSTOP.
func (*Service) Pause() (resume func(), err error) {
	return nil, fmt.Errorf("SIGSTOP on %s: %w", runtime.GOOS, errors.ErrUnsupported)
}
