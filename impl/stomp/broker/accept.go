package broker

import (
	"errors"
	"syscall"
)

// Winsock has numbers of its own, which package syscall does not equate with the POSIX names.
const (
	wsaConnAborted  syscall.Errno = 10053
	wsaConnReset    syscall.Errno = 10054
	wsaNotConnected syscall.Errno = 10057
)

// abandoned reports whether Accept has failed because its client was gone already. The next connection need not wait for that.
func abandoned(err error) bool {
	errno, _ := errors.AsType[syscall.Errno](err)
	switch errno {
	case syscall.ECONNABORTED, syscall.ECONNRESET, syscall.ENOTCONN, wsaConnAborted, wsaConnReset, wsaNotConnected:
		return true
	}
	return false
}

// passing reports whether accepting may work again in a while, as when descriptors have been freed. Systems differ in the errors that
// they pass on from the network, so only those of a broken listener end it.
func passing(err error) bool {
	errno, ok := errors.AsType[syscall.Errno](err)
	return ok && errno != syscall.EBADF && errno != syscall.EINVAL && errno != syscall.ENOTSOCK
}
