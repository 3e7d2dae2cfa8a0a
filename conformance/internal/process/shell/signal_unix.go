//go:build unix

package shell

import (
	"os/exec"
	"syscall"
)

// Signal asks something of a process that has not ended.
func Signal(p *Process, r Request) error {
	switch {
	case !p.Alive():
		return nil
	case r == Terminate:
		return syscall.Kill(p.PID(), syscall.SIGTERM)
	case r == Pause:
		return syscall.Kill(-p.PID(), syscall.SIGSTOP)
	}
	return syscall.Kill(-p.PID(), syscall.SIGCONT)
}

// killWithChildren has the end of a command's context kill all that the command has started.
func killWithChildren(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
