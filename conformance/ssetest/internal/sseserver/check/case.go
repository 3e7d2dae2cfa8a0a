package check

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// LeastCosts are those of the cases that put a load on the server, when they are cut down as far as they can be.
var LeastCosts = map[string]feed.Cost{
	"resume/buffer-size":    {Events: 130, Waits: 20},
	"session/evicted-id":    {Events: 130, Waits: 20},
	"session/restart":       {Events: 30, Waits: 20},
	"age/basic-laws":        {Events: 60, Waits: 24},
	"session/mixed":         {Events: 80, Waits: 30},
	"stall/no-silent-gap":   {Events: feed.FillsBuffers / feed.StallEvent, Waits: 16},
	"stall/holds-up-nobody": {Events: feed.FillsBuffers / feed.StallEvent, Waits: 20},
	"departure/churn":       {Events: 20, Waits: 24},
	"departure/together":    {Events: 40, Waits: 24},
}

// racing are the cases that publish while the server is still busy with a client.
var racing = []string{"resume/while-events-are-published", "witness/during-a-replay", "session/mixed", "departure/together"}

// flooding are the cases that make thousands of requests, or fill the buffers of a stream.
var flooding = []string{"resume/buffer-size", "session/evicted-id", "session/longer-id", "stall/no-silent-gap", "stall/holds-up-nobody", "departure/churn"}

// needCost ends the case if even its least cost outlasts the allowance.
func (t *T) needCost(c feed.Cost) {
	if !t.CanAfford(c) {
		t.TooSlow("the server is too slow for a case that puts a load on it: it takes %s, and one arrives after %v; %s",
			feed.Rate(t.PerEvent()), t.Known.Delay.Round(time.Millisecond), feed.RaiseCase(t.costliest()))
	}
}

// costliest returns the time of the costliest case, so that all are given the same advice.
func (t *T) costliest() (most time.Duration) {
	for _, c := range LeastCosts {
		most = max(most, t.TimeOf(c))
	}
	return most
}

// NewCase makes a case that runs alone: most servers have one stream and one replay buffer, which cases would share.
func NewCase(id, title, law string, run func(*T), needs ...string) conformance.Case {
	return conformance.Case{
		ID: "sse/server/" + id, Title: title, Laws: []string{law}, Needs: wire.Needs(needs...), Alone: true,
		Races: slices.Contains(racing, id), Long: slices.Contains(flooding, id),
		Run: Run(func(t *T) {
			t.Policy.Cites = law
			if slices.Contains(needs, feed.HasPublish) {
				t.RequireSharedEvents()
				t.needCost(LeastCosts[id])
			}
			run(t)
			// A generator that plays this case has its own way to repeat a finding.
			if casecontext.CaseOf(t.Context()).ID == "sse/server/"+id && !variation.InSearch(t.Context()) {
				t.handOver(Passed{t, run})
			}
		}),
	}
}

// RequireSharedEvents blocks the case if workers are known not to share their events.
func (t *T) RequireSharedEvents() {
	if t.Memory().Split.Load() != nil {
		t.Blocked("sse/server/"+judge.WorkersID, judge.SplitReason)
	}
}

// OnceGroup begins the ids of the fixed cases that a campaign plays.
const OnceGroup = "sse/server/once/"
