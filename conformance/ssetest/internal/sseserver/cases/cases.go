// Package cases lists the cases of the suite sse-server, and holds those that need neither named readers nor a witness.
package cases

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/session"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/witness"
)

// All returns the cases of assay test, in their order, and the generators of a campaign.
func All() (cases, generators []conformance.Case) {
	cases = slices.Concat(
		[]conformance.Case{session.IDLengthCase()}, // while the server's counter is small
		streamCases(),
		answerCases(),
		witness.Cases(),
		deliveryCases(),
		resumeCases(),
		dataCases(),
		fieldCases(),
		crossedCases(),
		session.DeploymentCases(),
		session.Cases(),
		stallCases(),
		idleCases(),
		[]conformance.Case{session.WorkersCase()},
		session.DepartureCases(), // they may use up its slots
		[]conformance.Case{session.AgeCase()},
	)
	generators = slices.Concat(
		[]conformance.Case{session.AsGenerator(session.IDLengthCase())},
		textGenerators(),
		[]conformance.Case{variedGenerator(cases)},
		session.Generators(),
		witness.Generators(),
	)
	return append(session.ReplayingAge(cases), backlogCase(), leakCase()), session.ReplayingAge(generators)
}
