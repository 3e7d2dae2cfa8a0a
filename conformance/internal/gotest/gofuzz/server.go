package gofuzz

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/postmortem"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// startServer points cfg at the server, and returns the network on which that listens. The note is for a crash of this process; nil if
// the server is in another, or if nobody would read it.
//
// A server runs in a second process, so that its crash is a defect like any other. Only a worker of the fuzzer needs its coverage, and
// gives that up if it has to go on after a crash.
func (p Inputs) startServer(f *testing.F, call second.Call, cfg *conformance.Config, secrets *mask.Set, listsCrash bool) (network.Network, *postmortem.Note) {
	why := call.Unwanted()
	if why == "" && (!seedrun.IsWorker() || listsCrash || defects.Writing()) {
		server, err := p.Server.Host(f.Context(), call.NewStarter(secrets.Text), cfg)
		if err == nil {
			f.Cleanup(server.Close)
			return nil, nil
		}
		why = err.Error()
	}
	var note *postmortem.Note
	if !seedrun.IsWorker() {
		testlog.Of(f).Log(second.Stays(why))
		note = postmortem.Open(call.Name(), second.Stays(why))
	}
	*cfg = hosted.At(*cfg, p.Server.Start(network.ForTarget(network.With(f.Context(), p.Network)), f, ""))
	return p.Network, note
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
