package eventbustest

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/eventbustest/internal/client"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/eventbustest/internal/sseserver"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
	"github.com/assay/assay/conformance/internal/suitedef"
)

// Suite returns the suite that judges event buses: inside a process through an adapter (role bus, and what stands beside it there),
// and over HTTP (role sse-server). Each target is judged by the cases of the way on which it is reached, the reference by all.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "eventbus", Protocol: "eventbus", Title: "Event bus",
		Section:    wire.Section{},
		Cases:      slices.Concat(bus.Cases(), server.Cases()),
		Schemes:    []string{"exec", "http", "https"},
		Reference:  reference,
		SelfTest:   []string{"eventbus/bus/id/*", "eventbus/server/cursor/*"},
		Probe:      probe,
		Alive:      alive,
		Invariants: slices.Concat(driver.Invariants, server.Invariants),
		Death:      server.DeathLaw,
	}
}

// reference starts the reference daemon, and has the reference bus behind an adapter.
func reference(ctx context.Context) (*conformance.Reference, error) {
	ref, err := server.Reference(ctx)
	if err != nil {
		return nil, fmt.Errorf("reference daemon: %w", err)
	}
	ref.Adapter, ref.Transports = bridge.ServeReference, append(ref.Transports, "exec")
	ref.Profile.Title = "Assay's reference bus"
	return ref, nil
}

// probe finds out what a target can do on each way on which it is reached.
func probe(ctx context.Context, t *conformance.T) conformance.Capabilities {
	if !suitedef.OverNetwork(t) {
		return bus.Probe(ctx, t)
	}
	caps := server.Probe(ctx, t)
	if !t.Target().Reference() {
		return caps
	}
	// Option names of the two ways differ, so that what one way does without is not missed on the other.
	inside := bus.Probe(ctx, t)
	maps.Copy(caps.Absent, inside.Absent)
	caps.Software = inside.Software
	return caps
}

func alive(ctx context.Context, t *conformance.T) {
	if suitedef.OverNetwork(t) {
		server.Alive(ctx, t)
	}
}

// Server returns the suite that judges an HTTP server of event streams: laws of the role sse-server, and those of the role bus
// that show over HTTP.
func Server() *conformance.Suite { return server.Suite() }

// SSEServer returns the suite that judges any server of Server-Sent Events: by the HTML standard and HTTP and, where the profile
// says how to publish, by what it delivers and replays.
func SSEServer() *conformance.Suite { return sseserver.Suite() }

// Client returns the suite that judges clients of event streams: it plays the HTTP server, fair and deviant, octet by octet, and
// pulls what the client made of it through an adapter (spec/adapter.md). Laws of the role sse-client: those of the HTML standard,
// for clients that hand out any event, and those of the qwen-code daemon's envelope, for clients that read that.
func Client() *conformance.Suite { return client.Suite() }

// ServerProfile is the profile of the reference daemon. Both dialects are served at one address, below paths of their names.
func ServerProfile() conformance.Profile { return server.Profile() }

// ServeReference is the adapter around the reference, impl/eventbus: it answers requests from r on w until r ends.
func ServeReference(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.ServeReference(ctx, r, w)
}

// Reference makes buses of impl/eventbus. It is a [Factory], and shows how one is written.
func Reference(s Settings) (Bus, error) { return bridge.Reference(s) }
