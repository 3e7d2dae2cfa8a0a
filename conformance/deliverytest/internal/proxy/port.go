package proxy

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/portclaim"
)

// Ports are taken in turn, so that a client which outlives its run and dials again reaches no other run. They lie below those that
// systems give to outgoing connections, which could take one before a driver has bound it.
const firstPort, portCount = 10000, 10000

var (
	portBase = rand.IntN(portCount)
	portTurn atomic.Int64
)

// listen binds a port, and claims it against other Assay processes until unclaim.
func listen(lc net.ListenConfig) (l net.Listener, unclaim func(), err error) {
	for range portCount / 4 {
		port := firstPort + (portBase+int(portTurn.Add(1)))%portCount
		if unclaim, err = portclaim.Claim(port); err != nil {
			continue
		}
		if l, err = lc.Listen(context.Background(), "tcp4", address(port)); err == nil {
			return l, unclaim, nil
		}
		unclaim()
	}
	return nil, nil, fmt.Errorf("no free port on loopback: %w", err)
}

func address(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// FreePort returns a loopback port for somebody else to listen at. No other Assay takes it until unclaim is called.
func FreePort() (port int, unclaim func(), err error) {
	l, unclaim, err := listen(net.ListenConfig{Control: withoutReuse})
	if err != nil {
		return 0, nil, err
	}
	_ = l.Close() // it has accepted nothing
	return l.Addr().(*net.TCPAddr).Port, unclaim, nil
}

// InUse reports whether some program has bound a loopback port.
func InUse(port int) bool {
	l, err := net.Listen("tcp4", address(port))
	if err == nil {
		_ = l.Close()
	}
	return err != nil
}
