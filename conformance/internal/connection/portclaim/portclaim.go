// Package portclaim keeps Assay processes from choosing the same port for a program that has yet to bind it.
package portclaim

import (
	"fmt"
	"net"
	"runtime"
)

// Claim claims a port until release, or fails if somebody else has.
//
// The port cannot be held by binding it. What is held is a name in the abstract socket name space: exclusive, of the same scope as
// the ports, and gone with the process that holds it. Only Linux has one, so elsewhere every claim succeeds.
func Claim(port int) (release func(), err error) {
	if runtime.GOOS != "linux" {
		return func() {}, nil
	}
	l, err := net.Listen("unix", fmt.Sprintf("@assay-lab-port-%d", port))
	if err != nil {
		return nil, err
	}
	return func() { _ = l.Close() }, nil
}
