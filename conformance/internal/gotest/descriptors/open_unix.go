//go:build linux || darwin

package descriptors

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"golang.org/x/sys/unix"
)

// open reads the descriptors. Any of them may be closed meanwhile, and then counts as not open.
func open() (t table) {
	folder, err := os.Open("/dev/fd")
	if err != nil {
		return t
	}
	defer folder.Close()
	names, _ := folder.Readdirnames(0)
	peers := map[int]int{} // by the local port
	for _, name := range names {
		fd, _ := strconv.Atoi(name)
		if path := writtenPath(fd); filepath.IsAbs(path) && !isInherited(fd) {
			t.written = append(t.written, path)
		}
		if kind, err := unix.GetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_TYPE); err != nil || kind != unix.SOCK_STREAM {
			continue
		}
		if own, peer := portOf(unix.Getsockname(fd)), portOf(unix.Getpeername(fd)); peer != 0 {
			peers[own] = peer
		} else if own != 0 {
			t.listening = append(t.listening, own)
		}
	}
	for own, peer := range peers {
		if !slices.Contains(t.listening, own) {
			t.dialled = append(t.dialled, peer)
		}
	}
	slices.Sort(t.dialled)
	return t
}

// isInherited reports whether the parent has opened a descriptor, such as a redirected output. Go opens its own with FD_CLOEXEC.
func isInherited(fd int) bool {
	flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFD, 0)
	return err != nil || flags&unix.FD_CLOEXEC == 0
}

// writtenPath returns the path of a file that is open for writing, or of a Unix socket's peer; empty for any other descriptor.
func writtenPath(fd int) string {
	peer, _ := unix.Getpeername(fd)
	if peer, isUnix := peer.(*unix.SockaddrUnix); isUnix {
		return peer.Name
	}
	var stat unix.Stat_t
	if unix.Fstat(fd, &stat) != nil || stat.Mode&unix.S_IFMT != unix.S_IFREG {
		return ""
	}
	if flags, err := unix.FcntlInt(uintptr(fd), unix.F_GETFL, 0); err != nil || flags&unix.O_ACCMODE == unix.O_RDONLY {
		return ""
	}
	return pathOf(fd)
}

// portOf returns 0 for an address that is not one of TCP.
func portOf(address unix.Sockaddr, _ error) int {
	switch address := address.(type) {
	case *unix.SockaddrInet4:
		return address.Port
	case *unix.SockaddrInet6:
		return address.Port
	}
	return 0
}
