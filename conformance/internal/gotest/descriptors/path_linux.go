package descriptors

import (
	"os"
	"strconv"
)

// pathOf returns the path of an open file; empty if the descriptor has been closed.
func pathOf(fd int) string {
	path, _ := os.Readlink("/dev/fd/" + strconv.Itoa(fd))
	return path
}
