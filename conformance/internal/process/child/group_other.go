//go:build !linux && !darwin && !windows

package child

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
)

func startGroup(*exec.Cmd, func()) (wait func(), err error) {
	return nil, fmt.Errorf("process supervision on %s: %w", runtime.GOOS, errors.ErrUnsupported)
}

func terminate(p *os.Process, _ bool) error { return p.Kill() }

func groupMemory(int, int) (int64, error) { return 0, errors.ErrUnsupported }
