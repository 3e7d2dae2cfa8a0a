//go:build linux || darwin

package child

import (
	"os"
	"os/exec"
	"syscall"
)

// startGroup starts cmd as the leader of a process group. wait returns when the leader has ended, linger has returned, the rest of
// the group has been killed and the leader is reaped.
func startGroup(cmd *exec.Cmd, linger func()) (wait func(), err error) {
	cmd.SysProcAttr = groupAttr()
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	return func() {
		awaitExit(cmd.Process.Pid)
		linger()
		// Not reaped yet, the process still holds its number, so the group can be no one else's.
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
		_ = cmd.Wait()
	}, nil
}

func terminate(p *os.Process, group bool) error {
	if group {
		return syscall.Kill(-p.Pid, syscall.SIGTERM)
	}
	return p.Signal(syscall.SIGTERM)
}
