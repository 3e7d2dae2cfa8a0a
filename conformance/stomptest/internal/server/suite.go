package server

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/internal/vary"
	"github.com/assay/assay/conformance/stomptest/internal/property"
	"github.com/assay/assay/conformance/stomptest/internal/reference"
	"github.com/assay/assay/conformance/stomptest/internal/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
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
	settings, err := scenario.SettingsOf(features)
	if err != nil {
		return nil, err
	}
	written := inListedOrder(slices.Concat(
		library.Cases(casePrefix, ownScenarios(), false),
		connectCases(),
		negotiateCases(),
		heartBeatCases(),
		receiptCases(),
		errorCases(),
		disconnectCases(),
		sendCases(),
		subscribeCases(),
		unsubscribeCases(),
		ackCases(),
		frameCases(),
		framePacketCases(),
		frameServerCases(),
		headerCases(),
		headerTextCases(),
		escapeCases(),
		bodyServerCases(),
		bodyForbiddenCases(),
		limitCases(),
		robustCases(),
		cutCases(),
		nackCases(),
		transactionCases(),
		interopCases(),
		deliveryCases(),
		crossedCases(),
		webSocketCases(),
	))
	varied := vary.Cases{
		Group: "stomp/server/varied", Law: "STOMP-SEND-004", All: written, Dimensions: wire.Dimensions(), Versions: wire.AllVersions, Sampled: 30, AtOnce: 20,
	}
	ofSettings := append([]conformance.Case{property.SettingGenerator(settings)}, settingGenerators(written, features, settings)...)
	return &conformance.Suite{
		Name: "stomp", Protocol: "stomp", Title: "STOMP",
		Laws:         suitedef.LawsOf("stomp"),
		Section:      wire.Section{},
		Schemes:      []string{"tcp", "tls", "ws", "wss"},
		Cases:        slices.Concat(written, property.SettingCases(settings), property.Cases(), []conformance.Case{varied.Sample(), leakCase()}),
		Generators:   slices.Concat(generators(), []conformance.Case{varied.Generator()}, ofSettings),
		Subprotocols: wire.Subprotocols,
		Reference:    reference.Start,
		SelfTest:     []string{"stomp/server/{negotiate,send,subscribe}/*"},
		Probe:        probe,
		Alive:        wire.Alive,
		Responds:     wire.Responds,
		Greeting:     wire.Greeting,
		Refusal:      wire.RefusalOfSession,
		Invariants:   wire.Invariants,
		Share:        wire.Share,
		Cleanup:      wire.Cleanup,
		Parallel:     32,
		Death:        "STOMP-DISCONNECT-004",
	}, nil
}

func probe(ctx context.Context, t *conformance.T) conformance.Capabilities {
	caps := wire.Probe(t, scripted.Experiment)
	caps.State.(*wire.Behaviour).Reference = reference.Start
	return caps
}
