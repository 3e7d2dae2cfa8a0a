//go:build !linux

package transport

import "net"

func unreadAt(_, _ *net.TCPAddr) (n int, known bool) { return 0, false }
