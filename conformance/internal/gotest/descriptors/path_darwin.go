package descriptors

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// pathOf returns the path of an open file; empty if the descriptor has been closed.
func pathOf(fd int) string {
	var path [unix.PathMax]byte
	_, _, _ = syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), unix.F_GETPATH, uintptr(unsafe.Pointer(&path)))
	return unix.ByteSliceToString(path[:])
}
