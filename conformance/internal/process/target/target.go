// Package target names the implementation under test.
//
// This package serves the runner and authors of suites. The helpers for go test take an address as a string.
package target

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Target identifies the implementation under test.
type Target struct {
	Spec    string   // as given
	Scheme  string   // "ref", "tcp", "tls", "ws", "wss", "http", "https" or "exec"
	Address string   // host:port, for the network schemes
	URL     *url.URL // whole address, for the network schemes
	Command string   // for exec: a shell command line
}

// ParseTarget reads a target: ref (or nothing), tcp://host:port, tls://host:port, ws://…, wss://…,
// http://…, https://… or exec:COMMAND. stomp:// means tcp://; stomp+ssl:// and ssl:// mean tls://.
func ParseTarget(spec string) (Target, error) {
	if spec == "" || spec == "ref" {
		return Target{Spec: "ref", Scheme: "ref"}, nil
	}
	if command, ok := strings.CutPrefix(spec, "exec:"); ok {
		if strings.TrimSpace(command) == "" {
			return Target{}, fmt.Errorf("target %q names no command", spec)
		}
		return Target{Spec: spec, Scheme: "exec", Command: command}, nil
	}
	a, err := transport.ParseAddress(spec, mask.AddressShape(spec))
	if err != nil {
		return Target{}, err
	}
	return Target{Spec: spec, Scheme: a.Scheme, Address: a.HostPort, URL: a.URL}, nil
}

// ExecTarget returns an exec target for a command and its arguments.
func ExecTarget(argv []string) Target {
	command := shell.Join(argv)
	return Target{Spec: "exec:" + command, Scheme: "exec", Command: command}
}

// Reference reports whether the target is Assay's in-process reference.
func (t Target) Reference() bool { return t.Scheme == "ref" }
