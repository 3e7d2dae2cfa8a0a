//go:build !unix

package transport

import "syscall"

// unanswered cannot ask the kernel here, and takes a dial that has not returned for a handshake without an answer.
func unanswered(socket syscall.RawConn) bool {
	return socket.Control(func(uintptr) {}) == nil
}
