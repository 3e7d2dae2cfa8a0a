// Package neterr classifies socket errors on every platform.
package neterr

import (
	"errors"
	"net"
	"syscall"
)

// Winsock has numbers of its own, which package syscall does not equate with the POSIX names. No other system uses them.
const (
	wsaConnAborted  syscall.Errno = 10053
	wsaConnReset    syscall.Errno = 10054
	wsaNotConnected syscall.Errno = 10057
	wsaConnRefused  syscall.Errno = 10061
)

// Reset reports whether the peer reset the connection.
func Reset(err error) bool {
	return errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE) || errors.Is(err, wsaConnReset) || errors.Is(err, wsaConnAborted)
}

// Refused reports whether nothing listens at the address.
func Refused(err error) bool {
	return errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, wsaConnRefused)
}

// Abandoned reports whether Accept has failed only because its client was gone already.
func Abandoned(err error) bool {
	return Reset(err) || errors.Is(err, syscall.ENOTCONN) || errors.Is(err, wsaNotConnected)
}

// Timeout reports whether a deadline has passed.
func Timeout(err error) bool {
	timeout, ok := errors.AsType[net.Error](err)
	return ok && timeout.Timeout()
}
