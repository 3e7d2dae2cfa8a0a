package child

import (
	"os"

	"golang.org/x/sys/unix"
)

// largestPipe is what Linux grants every user by default.
const largestPipe = 1 << 20

func enlarge(pipe *os.File) {
	if raw, err := pipe.SyscallConn(); err == nil {
		// A refusal leaves the usual size, which is enough for nearly all output.
		_ = raw.Control(func(fd uintptr) { _, _ = unix.FcntlInt(fd, unix.F_SETPIPE_SZ, largestPipe) })
	}
}
