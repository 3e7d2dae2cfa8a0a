package server

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Suite returns the suite that judges an HTTP server of event streams: laws of the role sse-server, and those of the role bus
// that show over HTTP.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "eventbus", Protocol: "eventbus", Title: "Event streams over HTTP",
		Laws:       suitedef.LawsOf("eventbus"),
		Symptoms:   symptom.ByLaw(),
		Section:    wire.Section{},
		Cases:      Cases(),
		Schemes:    []string{"http", "https"},
		Reference:  Reference,
		Probe:      Probe,
		Alive:      Alive,
		Invariants: Invariants,
		Death:      DeathLaw,
	}
}

// resumeLaw is the law that a server breaks when it refuses a valid Last-Event-ID.
const resumeLaw = "EVENTBUS-HTTP-006"

// Invariants are the laws that any case may find broken.
var Invariants = []string{wire.LossLaw, resumeLaw}

// DeathLaw is the law that a server breaks when one client leaves it unable to serve others.
const DeathLaw = "EVENTBUS-CONCURRENCY-003"

func Cases() []conformance.Case {
	return slices.Concat(
		serverHeaderCases(),
		serverFrameCases(),
		serverStampCases(),
		serverResumeCases(),
		serverReplayCases(),
		serverResyncCases(),
		serverRingCases(),
		serverOptionCases(),
		serverCursorCases(),
		serverQueryCases(),
		serverEpochCases(),
		serverSnapshotCases(),
		serverLimitCases(),
		serverEvictCases(),
		serverWarnCases(),
		serverEndCases(),
		serverIdleCases(),
		serverRobustCases(),
	)
}
