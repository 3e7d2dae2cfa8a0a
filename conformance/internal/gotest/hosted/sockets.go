package hosted

import (
	"net"
	"strconv"
)

// listensHere reports whether this process is the one that listens at HOST:PORT.
func listensHere(address string) bool {
	host, port, _ := net.SplitHostPort(address) // an empty host is no loopback
	number, _ := strconv.Atoi(port)
	listening, _ := openSockets()
	ip := net.ParseIP(host)
	return (host == "localhost" || ip.IsLoopback() || ip.IsUnspecified()) && listening[number]
}

// dialsOut reports whether this process has a connection to another.
func dialsOut() bool {
	listening, dialled := openSockets()
	for port := range dialled {
		if !listening[port] {
			return true
		}
	}
	return false
}
