package tab

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/databustest/internal/lockstep"
	"github.com/assay/assay/conformance/databustest/internal/property"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Suite returns the conformance suite for data buses, which it drives through an adapter.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "databus", Protocol: "databus", Title: "Cross-tab data bus", Cases: cases(), Schemes: []string{"exec"},
		Laws: suitedef.LawsOf("databus"), Symptoms: symptoms(),
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{
				Adapter: bridge.ServeReference, Transports: []string{"exec"}, Stop: func() {},
				Profile: conformance.Profile{Name: "ref", Title: "Assay's reference data bus", Deadlines: suitedef.InProcessDeadlines()},
			}, nil
		},
		SelfTest: []string{"databus/tab/{fence,subscribe}/*"},
		Probe:    probe,
	}
}

// cases returns all cases of the suite.
func cases() []conformance.Case {
	return slices.Concat(
		fenceCases(), lagCases(), raceCases(), lockstep.Cases(), property.Cases(),
		keyCases(), recordCases(), routeCases(), ownerCases(), stickyCases(), generationCases(), confirmCases(), identityCases(),
		subscribeCases(), unsubscribeCases(), publishCases(), gateCases(), controlCases(), eventCases(), registryCases(), cacheCases(),
		batchCases(), movingCases(),
	)
}

// probe sends hello to the adapter and finds out which optional features the target and adapter lack, and its dialect.
func probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	b := driver.NewT(t)
	caps := conformance.Capabilities{Software: b.Hello.Software, Versions: b.Hello.Versions, Absent: b.Hello.Options}
	// The reference follows the original's code, so no difference of its own is translated away.
	if !t.Target().Reference() && len(caps.Versions) > 0 {
		caps.State = b.LearnDialect(caps.Versions[0])
	}
	return suitedef.Original{Package: "cross-tab-worker-databus", Release: "0.1.0"}.Named(caps)
}
