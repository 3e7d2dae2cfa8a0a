// Package dial makes the dialer for a target and its profile.
package dial

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/process/target"
)

// Address returns where a target is dialled.
func Address(t target.Target) transport.Address {
	return transport.Address{Scheme: t.Scheme, HostPort: t.Address, URL: t.URL}
}

// New returns the dialer. Its WebSocket offers the subprotocols of the profile, or else those given.
func New(t target.Target, p profile.Profile, subprotocols []string) (*transport.Dialer, error) {
	if p.WebSocket.Subprotocols != nil {
		subprotocols = p.WebSocket.Subprotocols
	}
	d, err := transport.NewDialer(Address(t), transport.Options{
		Header: p.WebSocket.Header, Origin: p.WebSocket.Origin, Subprotocols: subprotocols,
		ServerName: p.TLS.ServerName, CA: p.Path(p.TLS.CA), Cert: p.Path(p.TLS.Cert), Key: p.Path(p.TLS.Key),
		MaskError: func(err error) error { return handshakeError{err} },
	})
	if err != nil {
		return nil, fmt.Errorf("profile: %w", err)
	}
	return d, nil
}
