package sseserver

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/internal/variation"
)

const (
	lawStatus     = monitor.LawStatus
	lawType       = monitor.LawType
	lawUTF8       = monitor.LawUTF8
	lawLines      = monitor.LawLines
	lawComplete   = monitor.LawComplete
	lawPrompt     = "EVENTBUS-STREAM-006"
	lawGzip       = "EVENTBUS-STREAM-007"
	lawKeepAlive  = "EVENTBUS-STREAM-008"
	lawReadable   = monitor.LawReadable
	lawDocumented = monitor.LawDocumented
	lawLimit      = "EVENTBUS-STREAM-011"
	lawData       = monitor.LawData
	lawForge      = "EVENTBUS-DELIVERY-002"
	lawDelivery   = monitor.LawDelivery
	lawResume     = monitor.LawResume
	lawIDs        = "EVENTBUS-DELIVERY-005"
	lawIsolation  = "EVENTBUS-DELIVERY-006"
	lawGap        = "EVENTBUS-DELIVERY-007"
	lawAnnounce   = "EVENTBUS-DELIVERY-008"
	lawDeparture  = "EVENTBUS-DELIVERY-009"
	lawPrivate    = "EVENTBUS-DELIVERY-010"
	lawLeak       = "EVENTBUS-DELIVERY-011"
)

// Options that cases need; spec/profile.md explains them.
const (
	hasEvents    = "events"
	hasPublish   = wire.WebPublish
	hasWitness   = "witness"
	hasFanOut    = "fan-out"
	hasIDs       = "ids"
	hasReplay    = "replay"
	hasKeepAlive = "keep-alive"
	hasAnswers   = "answers"
	hasLossless  = "lossless"
	hasOther     = "other"
	hasReplicas  = "replicas"
)

// Keys of [conformance.Capabilities.Settings].
const (
	SettingFeed   = "feed"   // the rate of a feed that makes its own events, which all streams share
	SettingClient = "client" // the member of a stream's only event that seems to name its client
)

// Suite returns the suite sse-server.
func Suite() *conformance.Suite {
	// The case about longer ids goes first, while the server's counter is small. The departures go last, since they may use up its slots.
	cases := slices.Concat([]conformance.Case{idLengthCase()}, streamCases(), answerCases(), witnessCases(), deliveryCases(), resumeCases(), dataCases(), fieldCases(),
		crossedCases(), deploymentCases(), sessionCases(), stallCases(), idleCases(), []conformance.Case{workersCase()}, departureCases(),
		[]conformance.Case{ageCase()})
	drawn := slices.Concat([]conformance.Case{asGenerator(idLengthCase())}, generators(), []conformance.Case{variedGenerator(cases)}, feedGenerators())
	return &conformance.Suite{
		Name: "sse-server", Protocol: "eventbus", Title: "SSE server",
		Laws:       suitedef.LawsOf("eventbus"),
		Section:    wire.Section{},
		Cases:      append(replayingAge(cases), leakCase()),
		Generators: replayingAge(drawn),
		Schemes:    []string{"http", "https"},
		Reference:  reference,
		SelfTest:   []string{"eventbus/sse/data/*"},
		Probe:      probe,
		Alive:      wire.Run(alive),
		Responds:   wire.Run(responds),
		Invariants: []string{lawStatus, lawType, lawUTF8, lawLines, lawComplete, lawDelivery, lawData, lawResume, lawReadable}, // of the monitor and the controls
		Death:      lawDelivery,
	}
}

// newCase makes a case that runs alone: most servers have one stream and one replay buffer, which cases would share.
func newCase(id, title, law string, run func(*history), needs ...string) conformance.Case {
	return conformance.Case{
		ID: "eventbus/sse/" + id, Title: title, Laws: []string{law}, Needs: wire.Needs(needs...), Alone: true,
		Run: monitored(func(h *history) {
			h.policy.Cites = law
			if slices.Contains(needs, hasPublish) {
				h.requireSharedEvents()
				h.needCost(leastCosts[id])
			}
			run(h)
			// A generator that plays this case has its own way to repeat a finding.
			if casecontext.CaseOf(h.Context()).ID == "eventbus/sse/"+id && !variation.InSearch(h.Context()) {
				h.seekRace(run)
			}
		}),
	}
}
