package proxy

import (
	"fmt"
	"net"

	"github.com/assay/assay/conformance/internal/portclaim"
)

func address(port int) string { return fmt.Sprint("127.0.0.1:", port) }

// FreePort returns a loopback port for somebody else to listen at. No other Assay takes it until unclaim is called.
func FreePort() (port int, unclaim func(), err error) {
	l, unclaim, err := portclaim.Listen(net.ListenConfig{Control: withoutReuse})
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
