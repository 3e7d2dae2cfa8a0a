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
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Suite returns the suite for event buses. It has in-process cases, which use an adapter (the bus role and related roles), and HTTP
// cases (the sse-server role). A target runs the cases that match how it is reached; the reference runs all of them.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "eventbus", Protocol: "eventbus", Title: "Event bus",
		Laws:       suitedef.LawsOf("eventbus"),
		Symptoms:   symptom.ByLaw(),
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

// Server returns the suite for HTTP servers of event streams. It checks the laws of the sse-server role, and those of the bus role that
// are observable over HTTP.
func Server() *conformance.Suite { return server.Suite() }

// ServerProfile returns the profile of the reference daemon. All dialects are served at one address, each under a path with its name.
func ServerProfile() conformance.Profile { return server.Profile() }

// ServeReference is the adapter for the reference, impl/eventbus. It reads requests from r and writes replies to w until r ends.
func ServeReference(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.ServeReference(ctx, r, w)
}

// Reference creates a bus of impl/eventbus. It is a [Factory], and an example of how to write one.
func Reference(s Settings) (Bus, error) { return bridge.Reference(s) }
