package tab

import (
	"slices"

	"github.com/assay/assay/conformance"
)

// movingCases gathers the cases about lifecycle, failures, changes of owner and cleanup.
func movingCases() []conformance.Case {
	return slices.Concat(
		handoffCases(), heartbeatCases(), ttlCases(), gcCases(), lifecycleCases(), stopCases(), visibilityCases(), degradeCases(), reconnectCases(),
		traceCases(), limitCases(), liveCases(), invariantCases(),
	)
}
