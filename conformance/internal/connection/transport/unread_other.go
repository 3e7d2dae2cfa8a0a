//go:build !linux

package transport

import "net"

func queuesAt(_, _ *net.TCPAddr) (q queues, known bool) { return q, false }
