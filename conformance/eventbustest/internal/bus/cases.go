package bus

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/parser"
	"github.com/assay/assay/conformance/eventbustest/internal/property"
	"github.com/assay/assay/conformance/eventbustest/internal/reducer"
)

// Cases are the cases of what is reached through an adapter.
func Cases() []conformance.Case {
	cases := slices.Concat(
		busIDCases(),
		busIDSequenceCases(),
		busRingCases(),
		busRingBoundCases(),
		busPublishCases(),
		busRetainCases(),
		busSubscribeCases(),
		busReplayCases(),
		busCanReplayCases(),
		busResyncCases(),
		property.Cases(),
		busQueueCases(),
		busFallbackCases(),
		busWarnCases(),
		busEvictCases(),
		busAbortCases(),
		busCloseClientCases(),
		busCloseCases(),
		busLimitCases(),
		busConcurrencyCases(),
		reducer.Cases(),
		parser.Cases(),
	)
	for i := range cases {
		cases[i].Needs.Transports = []string{"exec"}
	}
	return cases
}
