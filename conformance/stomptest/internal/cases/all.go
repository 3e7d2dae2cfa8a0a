package cases

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// All returns the cases of a run, and those that only a campaign plays. Their sessions get the settings of those features.
func All(features []*scenario.Scenario) (cases, generated []conformance.Case, err error) {
	settings, err := scenario.SettingsOf(features)
	if err != nil {
		return nil, nil, err
	}
	written, unlisted := inListedOrder(slices.Concat(
		Library.Cases(casePrefix, ownScenarios(), false),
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
		Group: "stomp/server/varied", Law: "STOMP-SEND-004", All: written, Dimensions: dimensions(), Versions: traits.AllVersions, Sampled: 30, AtOnce: 20,
		Conditioned: conditionedByHistory,
	}
	ofSettings := append([]conformance.Case{property.SettingGenerator(settings)}, settingGenerators(written, features, settings)...)
	// Saved fuzz inputs choose among the written cases by place, so these stay out of that list.
	crossing := slices.Concat([]conformance.Case{copiesCase(), splitCase()}, doubtfulCases(), leavingCases(features), unlisted)
	variedDoubts := vary.Cases{
		Group: varied.Group, Name: "doubtful", Title: "sessions stay sound behind a doubtful frame, with other values for the rest", Law: lawReceipt,
		All: append(doubtfulCases(), copiesCase()), Dimensions: varied.Dimensions, AtOnce: 6,
	}
	cases = slices.Concat(written, crossing, property.SettingCases(settings), property.Cases(), []conformance.Case{varied.Sample(), LeakCase()})
	return cases, slices.Concat(
		generators(), []conformance.Case{varied.Generator(), variedDoubts.Generator()}, ofSettings,
		[]conformance.Case{leavingGenerator(features), headerOrderGenerator(written)},
	), nil
}
