package gofuzz

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
)

// startServer points cfg at the server, and returns the network on which that listens.
//
// A server runs in a second process, so that its crash is a defect like any other. Only a worker of the fuzzer needs its coverage, and
// gives that up if it has to go on after a crash.
func (p Inputs) startServer(f *testing.F, call second.Call, cfg *conformance.Config, listsCrash bool) network.Network {
	if !seedrun.IsWorker() || listsCrash || defects.Writing() {
		server, why := p.Server.Host(f.Context(), call.NewStarter(), cfg)
		if server != nil {
			f.Cleanup(func() { server.Close(f) })
			return nil
		}
		f.Logf("The target runs in the test's own process, where a crash ends the test: %s.", why)
	}
	*cfg = hosted.At(*cfg, p.Server.Start(network.ForTarget(network.With(f.Context(), p.Network)), f, ""))
	return p.Network
}

// serve is the second process's side of startServer. It ends the test.
func (p Inputs) serve(f *testing.F, call second.Call, cfg conformance.Config) {
	if p.Server != nil && call.Role() == second.Second {
		var orders hosted.Orders
		call.Orders(&orders)
		p.Server.Serve(f, orders, cfg)
	}
	call.End()
}
