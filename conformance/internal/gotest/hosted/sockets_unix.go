//go:build unix

package hosted

import (
	"os"
	"strconv"
	"syscall"
)

// openSockets returns the ports of this process's TCP sockets: those at which it listens, and those to which it has dialled.
func openSockets() (listening, dialled map[int]bool) {
	listening, dialled = map[int]bool{}, map[int]bool{}
	folder, err := os.Open("/dev/fd")
	if err != nil {
		return listening, dialled
	}
	defer folder.Close()
	names, _ := folder.Readdirnames(0) // what is not listed counts as not open
	peers := map[int]int{}             // by the local port
	for _, name := range names {
		fd, _ := strconv.Atoi(name)
		if kind, err := syscall.GetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_TYPE); err != nil || kind != syscall.SOCK_STREAM {
			continue
		}
		if own, peer := portOf(syscall.Getsockname(fd)), portOf(syscall.Getpeername(fd)); peer != 0 {
			peers[own] = peer
		} else if own != 0 {
			listening[own] = true
		}
	}
	for own, peer := range peers {
		if !listening[own] {
			dialled[peer] = true
		}
	}
	return listening, dialled
}

// portOf returns 0 for an address that is not one of TCP.
func portOf(address syscall.Sockaddr, _ error) int {
	switch address := address.(type) {
	case *syscall.SockaddrInet4:
		return address.Port
	case *syscall.SockaddrInet6:
		return address.Port
	}
	return 0
}
