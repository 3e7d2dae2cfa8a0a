//go:build unix

package transport

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// unanswered reports whether a socket's handshake has been neither accepted nor refused.
func unanswered(socket syscall.RawConn) (waits bool) {
	_ = socket.Control(func(fd uintptr) { // fails only once the dial is over
		ready, err := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: unix.POLLOUT}}, 0)
		waits = err == nil && ready == 0
	})
	return waits
}
