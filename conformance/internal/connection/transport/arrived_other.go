//go:build !unix

package transport

import "syscall"

// hasArrived cannot ask the kernel here.
func hasArrived(syscall.Conn) bool { return false }
