package conformance

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/shell"
	"github.com/assay/assay/conformance/internal/transport"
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
	t, err := parseTarget(spec)
	if err != nil && Redact(spec) != spec {
		err = errors.New(Redact(err.Error()))
	}
	return t, err
}

// ParseTarget is like the function [ParseTarget], but reads a bare host:port as tcp://host:port if the suite supports tcp.
func (s *Suite) ParseTarget(spec string) (Target, error) {
	_, port, _ := net.SplitHostPort(spec)
	if _, err := strconv.ParseUint(port, 10, 16); err == nil && slices.Contains(s.Schemes, "tcp") {
		spec = "tcp://" + spec
	}
	return ParseTarget(spec)
}

func parseTarget(spec string) (Target, error) {
	if spec == "" || spec == "ref" {
		return Target{Spec: "ref", Scheme: "ref"}, nil
	}
	if command, ok := strings.CutPrefix(spec, "exec:"); ok {
		if strings.TrimSpace(command) == "" {
			return Target{}, fmt.Errorf("target %q names no command", spec)
		}
		return Target{Spec: spec, Scheme: "exec", Command: command}, nil
	}
	a, err := transport.ParseAddress(spec)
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

// Quote quotes a word for a POSIX shell, if necessary.
func Quote(word string) string { return shell.Quote(word) }

// Reference reports whether the target is Assay's in-process reference.
func (t Target) Reference() bool { return t.Scheme == "ref" }

// carrier returns the target as a suite dials it.
func (t Target) carrier(suite *Suite) Target {
	if suite.OwnWebSocket {
		switch t.Scheme {
		case "ws":
			t.Scheme = "tcp"
		case "wss":
			t.Scheme = "tls"
		}
	}
	return t
}

func (t Target) address() transport.Address {
	return transport.Address{Scheme: t.Scheme, HostPort: t.Address, URL: t.URL}
}

// Dial opens a byte stream to a target as a run does, over TCP, TLS or WebSocket. ctx applies only to connecting.
func Dial(ctx context.Context, target Target, p Profile, subprotocols []string) (io.ReadWriteCloser, error) {
	d, err := newDialer(target, p, subprotocols)
	if err != nil {
		return nil, err
	}
	return d.Dial(ctx)
}

func newDialer(target Target, p Profile, subprotocols []string) (*transport.Dialer, error) {
	if p.WebSocket.Subprotocols != nil {
		subprotocols = p.WebSocket.Subprotocols
	}
	d, err := transport.NewDialer(target.address(), transport.Options{
		Header: p.WebSocket.Header, Origin: p.WebSocket.Origin, Subprotocols: subprotocols,
		ServerName: p.TLS.ServerName, CA: p.Path(p.TLS.CA), Cert: p.Path(p.TLS.Cert), Key: p.Path(p.TLS.Key),
	})
	if err != nil {
		return nil, fmt.Errorf("profile: %w", err)
	}
	return d, nil
}
