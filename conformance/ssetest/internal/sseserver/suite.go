package sseserver

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/cases"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/diagnosis"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// Suite returns the suite sse-server.
func Suite() *conformance.Suite {
	fixed, generators := cases.All()
	return &conformance.Suite{
		Name: "sse-server", Protocol: "eventbus", Title: "SSE server",
		Laws:       suitedef.LawsOf("eventbus"),
		Section:    wire.Section{},
		Cases:      fixed,
		Generators: generators,
		Schemes:    []string{"http", "https"},
		Reference:  reference,
		SelfTest:   []string{"sse/server/data/*"},
		Probe:      probe.Run,
		Diagnose:   diagnosis.Diagnose,
		Alive:      wire.Run(probe.Alive),
		Cleanup:    probe.Conclude,
		Responds:   wire.Run(probe.Responds),
		Invariants: []string{ // of the monitor and the controls
			judge.LawStatus, judge.LawType, judge.LawUTF8, judge.LawLines, judge.LawComplete, judge.LawDelivery, judge.LawData, judge.LawResume,
			judge.LawReadable,
		},
		Death: judge.LawDelivery,
	}
}
