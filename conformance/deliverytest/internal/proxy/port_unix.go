//go:build unix

package proxy

import "syscall"

// withoutReuse undoes Go's SO_REUSEADDR, so that a port is free also for a program that does not set it.
func withoutReuse(_, _ string, c syscall.RawConn) error {
	return c.Control(func(fd uintptr) { _ = syscall.SetsockoptInt(int(fd), syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 0) })
}
