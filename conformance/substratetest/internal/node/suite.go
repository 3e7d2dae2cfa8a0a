package node

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/lockstep"
	"github.com/assay/assay/conformance/substratetest/internal/property"
)

// Cases returns the test cases for targets behind an adapter.
func Cases() []conformance.Case {
	return slices.Concat(
		nodeRelayCases(),
		nodeFeedCases(),
		nodeJournalCases(),
		nodeSeqCases(),
		nodeOutboxCases(),
		nodeExpireCases(),
		nodeFailCases(),
		nodeDedupeCases(),
		nodeCrossCases(),
		nodeAnswerCases(),
		nodeLocalCases(),
		property.CrashCases(),
		lockstep.Cases(),
		property.Cases(),
		property.PairCases(),
		nodeConfigCases(),
		configBackoffCases(),
		nodeLimitCases(),
		nodeAnswerLimitCases(),
		nodeStoreCases(),
		nodeObserveCases(),
		nodeAuthzCases(),
	)
}

// Suite returns a suite of only the node cases, for targets in a Go test.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "substrate", Protocol: "substrate", Title: "Substrate peer", Cases: Cases(), Schemes: []string{"exec"},
		Laws: suitedef.LawsOf("substrate"), Symptoms: Symptoms(),
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{
				Adapter: bridge.ServeReference, Transports: []string{"exec"}, Stop: func() {},
				Profile: conformance.Profile{Name: "ref", Title: "Assay's reference peer", Deadlines: suitedef.InProcessDeadlines()},
			}, nil
		},
		Probe: Probe, Invariants: driver.Invariants,
	}
}

// Probe greets the adapter and returns the options that the target or the adapter does not support.
func Probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	n := driver.NewT(t)
	return conformance.Capabilities{Software: n.Hello.Software, Absent: n.Hello.Options}
}
