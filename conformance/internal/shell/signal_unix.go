//go:build unix

package shell

import "syscall"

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
