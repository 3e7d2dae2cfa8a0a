package server

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/stomptest/internal/cases"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// Suite returns the suite that judges a STOMP server: laws of the roles codec and server.
func Suite() *conformance.Suite {
	suite, err := withFeatures(scripted.OwnFeatures())
	if err != nil {
		panic(err) // a mistake in an embedded file, which every test of the suite meets
	}
	return suite
}

// withFeatures returns the suite whose sessions get the settings of those features.
func withFeatures(features []*scenario.Scenario) (*conformance.Suite, error) {
	fixed, generated, err := cases.All(features)
	if err != nil {
		return nil, err
	}
	return &conformance.Suite{
		Name: "stomp", Protocol: "stomp", Title: "STOMP",
		Laws:         suitedef.LawsOf("stomp"),
		Section:      traits.Section{},
		Schemes:      []string{"tcp", "tls", "ws", "wss"},
		Cases:        fixed,
		Generators:   generated,
		Subprotocols: traits.Subprotocols,
		Reference:    reference.Start,
		SelfTest:     []string{"stomp/server/{negotiate,send,subscribe}/*"},
		Probe:        probe.Whole,
		Diagnose:     diagnosis.Diagnose,
		Alive:        check.AliveWithRoom,
		Responds:     check.Responds,
		Greeting:     traits.Greeting,
		Refusal:      probe.RefusalOfSession,
		Invariants:   judge.Invariants,
		Share:        wire.Share,
		Cleanup:      cleanup.All,
		Parallel:     32,
		Death:        "STOMP-DISCONNECT-004",
	}, nil
}
