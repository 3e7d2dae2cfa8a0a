package proxy

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"sync/atomic"
)

// Ports are taken in turn, so that a client which outlives its run and dials again reaches no other run. They lie below those that
// systems give to outgoing connections, which could take one before a driver has bound it.
const firstPort, portCount = 10000, 10000

var (
	portBase = rand.IntN(portCount)
	portTurn atomic.Int64
)

func listen(lc net.ListenConfig) (l net.Listener, err error) {
	for range portCount / 4 {
		port := firstPort + (portBase+int(portTurn.Add(1)))%portCount
		if l, err = lc.Listen(context.Background(), "tcp4", fmt.Sprint("127.0.0.1:", port)); err == nil {
			return l, nil
		}
	}
	return nil, fmt.Errorf("no free port on loopback: %w", err)
}

// FreePort returns a loopback port for somebody else to listen at.
func FreePort() (int, error) {
	l, err := listen(net.ListenConfig{Control: withoutReuse})
	if err != nil {
		return 0, err
	}
	return l.Addr().(*net.TCPAddr).Port, l.Close()
}
