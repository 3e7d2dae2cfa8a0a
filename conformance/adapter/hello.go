package adapter

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/spec"
)

// HelloRequest is the request of the hello operation.
type HelloRequest struct {
	Protocol string `json:"protocol"`
}

// A Greeting describes an adapter and its target. It is the reply to hello in every protocol.
type Greeting struct {
	Protocol string   `json:"protocol"`
	Software string   `json:"software"` // name and version of the target
	Roles    []string `json:"roles"`
	Versions []string `json:"versions,omitempty"` // protocol versions that the target supports; empty for an unversioned protocol
	// Options maps each feature that the target or adapter does not support to the reason.
	Options map[string]string `json:"options,omitempty"`
}

// Fits returns nil if g is for the given protocol and lists only versions that the protocol's laws define.
func (g Greeting) Fits(protocol string) error {
	if g.Protocol != protocol {
		return fmt.Errorf("protocol is %q, asked for was %q", g.Protocol, protocol)
	}
	known := spec.Versions(protocol)
	for _, v := range g.Versions {
		if !slices.Contains(known, v) {
			return fmt.Errorf("%q is no version of %s, known: %s", v, protocol, strings.Join(known, ", "))
		}
	}
	return nil
}

// Hello answers a hello request with g. It returns an *UnsupportedError if the request is for another protocol.
func Hello(r *Request, g Greeting) (any, error) {
	return Op(r, func(q HelloRequest) (any, error) {
		if q.Protocol != g.Protocol {
			return nil, &UnsupportedError{Op: r.Op, Reason: "protocol " + q.Protocol}
		}
		return g, nil
	})
}
