//go:build unix

package service

import "syscall"

// Pause stops all processes with SIGSTOP, until resume.
func (s *Service) Pause() (resume func(), err error) {
	signal := func(sig syscall.Signal) {
		procs := s.Processes()
		signalAll(strays(s.marker, procs), sig)
		for _, p := range procs {
			if p.Alive() {
				_ = syscall.Kill(-p.PID(), sig) // it may have ended meanwhile
			}
		}
	}
	signal(syscall.SIGSTOP)
	return func() { signal(syscall.SIGCONT) }, nil
}
