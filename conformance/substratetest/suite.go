package substratetest

import (
	"context"
	"io"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/node"
	"github.com/assay/assay/conformance/substratetest/internal/peer"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// Suite returns the suite for substrate peers. It has cases for a peer that listens on a WebSocket, and cases for in-process nodes
// behind an adapter. A target runs the cases that match how it is reached; the reference runs all of them.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "substrate", Protocol: "substrate", Title: "Substrate peer",
		Laws:         suitedef.LawsOf("substrate"),
		Symptoms:     node.Symptoms(),
		Section:      wire.Section{},
		Cases:        slices.Concat(peer.Cases(), node.Cases()),
		Schemes:      []string{"ws", "wss", "exec"},
		OwnWebSocket: true,
		Reference:    peer.Reference,
		SelfTest:     []string{"substrate/peer/codec/*", "substrate/node/seq/*"},
		Probe:        probe,
		Alive:        peer.Alive,
		Invariants:   driver.Invariants,
		Death:        "SUBSTRATE-LIMIT-005",
	}
}

// probe finds the target's capabilities on each transport that reaches it.
func probe(ctx context.Context, t *conformance.T) conformance.Capabilities {
	if !suitedef.OverNetwork(t) {
		return node.Probe(ctx, t)
	}
	caps := peer.Probe(t)
	if !t.Target().Reference() {
		return caps
	}
	// The two transports use different option names, so their unsupported options can be merged without conflict.
	inside := node.Probe(ctx, t)
	maps.Copy(caps.Absent, inside.Absent)
	caps.Software = inside.Software
	return caps
}

// Profile returns the profile of the reference.
func Profile() conformance.Profile { return peer.Profile() }

// ServeReference is the adapter for the reference engine, impl/substrate/engine, with its real stores and a virtual clock. It reads
// requests from r and writes replies to w until r ends.
func ServeReference(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.ServeReference(ctx, r, w)
}
