package portclaim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"sync/atomic"
)

// Ports are taken in turn, so that a client which outlives its run and dials again reaches no other run. They lie below those that
// systems give to outgoing connections, which could take one before another program has bound it.
const firstPort, portCount = 10000, 10000

var (
	portBase = rand.IntN(portCount)
	portTurn atomic.Int64
)

// Listen binds a loopback port, and claims it against other Assay processes until unclaim.
func Listen(lc net.ListenConfig) (l net.Listener, unclaim func(), err error) {
	for range portCount / 4 {
		port := firstPort + (portBase+int(portTurn.Add(1)))%portCount
		if unclaim, err = Claim(port); err != nil {
			continue
		}
		if l, err = lc.Listen(context.Background(), "tcp4", fmt.Sprint("127.0.0.1:", port)); err == nil {
			return l, unclaim, nil
		}
		unclaim()
	}
	return nil, nil, fmt.Errorf("no free port on loopback: %w", err)
}
