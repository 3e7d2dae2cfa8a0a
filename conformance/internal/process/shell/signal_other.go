//go:build !unix

package shell

import (
	"errors"
	"fmt"
	"os/exec"
	"runtime"
)

// Signal needs the signals of Unix.
func Signal(*Process, Request) error {
	return fmt.Errorf("signals on %s: %w", runtime.GOOS, errors.ErrUnsupported)
}

func killWithChildren(*exec.Cmd) {}
