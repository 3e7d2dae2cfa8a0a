//go:build unix

package transport

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// hasArrived asks the kernel whether a read of c would return at once.
func hasArrived(c syscall.Conn) (arrived bool) {
	socket, err := c.SyscallConn()
	if err != nil {
		return false
	}
	_ = socket.Control(func(fd uintptr) { // fails only once it is closed
		ready, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}, 0)
		arrived = err == nil && ready > 0
	})
	return arrived
}
