// Package cases lists the cases of the suite sse-server, and holds those that need neither named readers nor a witness.
//
// An event counts as lost only if a later event has arrived, and the missing event is still nowhere in the stream after the quiet
// deadline. For an unordered feed the wait is the reply deadline. Once one case has confirmed a wrong order, the others do not judge the
// order.
//
// Without a way to publish, the times of arrival decide whether events are prompt. Events that come over time pass, however late the first
// is. Events that come all at once, or a full buffer at a time, after a silence of the quiet deadline or more are inconclusive.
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
