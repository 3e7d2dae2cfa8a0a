package proxy

import (
	"context"
	"fmt"
	"net"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/connection/portclaim"
)

func address(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// listen binds a free loopback port. Only those of the machine have to be claimed against other processes.
func listen(ctx context.Context, lc net.ListenConfig) (l net.Listener, unclaim func(), err error) {
	if network.From(ctx) == nil {
		return portclaim.Listen(lc)
	}
	l, err = network.Listen(ctx, address(0))
	return l, func() {}, err
}

// FreePort returns a loopback port for somebody else to listen at. No other Assay takes it until unclaim is called.
func FreePort(ctx context.Context) (port int, unclaim func(), err error) {
	l, unclaim, err := listen(ctx, net.ListenConfig{Control: withoutReuse})
	if err != nil {
		return 0, nil, err
	}
	_ = l.Close() // it has accepted nothing
	return l.Addr().(*net.TCPAddr).Port, unclaim, nil
}

// InUse reports whether some program has bound a loopback port.
func InUse(ctx context.Context, port int) bool {
	l, err := network.Listen(context.WithoutCancel(ctx), address(port))
	if err == nil {
		_ = l.Close()
	}
	return err != nil
}
