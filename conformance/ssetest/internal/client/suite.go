package client

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

const lawRace = "SSE-WHATWG-041"

// Suite returns the suite that judges clients of event streams: it plays the HTTP server, fair and deviant, octet by octet, and
// pulls what the client made of it through an adapter (spec/adapter.md). Laws of the role sse-client: those of the HTML standard,
// for clients that hand out any event, and those of the qwen-code daemon's envelope, for clients that read that.
func Suite() *conformance.Suite {
	// Those that wait longest come first, so that the others run while they wait.
	cases := slices.Concat(
		clientRetryCases(),
		clientStatusCases(),
		clientReconnectCases(),
		clientBrokenCases(),
		applicationCases(),
		clientLineCases(),
		clientLimitCases(),
		clientDeviantCases(),
		clientParseCases(),
		clientFieldCases(),
		clientDispatchCases(),
		clientIDCases(),
		crossedCases(),
		clientRedirectCases(),
		clientRequestCases(),
		clientStateCases(),
		clientEnvelopeCases(),
		clientCursorCases(),
	)
	return &conformance.Suite{
		Name: "sse-client", Protocol: "eventbus", Title: "SSE client",
		Laws:       suitedef.LawsOf("eventbus"),
		Cases:      cases,
		Generators: []conformance.Case{generator(), applicationGenerator(), variedGenerator(cases)},
		Section:    Section{},
		Parallel:   mostAtOnce,
		Share:      share,
		Clients:    true,
		Schemes:    []string{"exec"},
		Reference:  clientReference,
		SelfTest:   []string{"sse/client/field/*"},
		Probe:      clientProbe,
		Alive:      clientAlive,
		Race:       lawRace,
		Invariants: append(featureLaws(), lawEnded, lawBroken, lawReused),
	}
}

// clientLaw is a law of the HTML standard by its number.
func clientLaw(number string) string { return "SSE-WHATWG-" + number }

// clientCase makes a case of a client that hands out events. It needs what is named besides.
func clientCase(name, title string, laws []string, run func(*client), needs ...string) conformance.Case {
	return conformance.Case{
		ID: "sse/client/" + name, Title: title, Laws: laws, Run: runClient(run),
		Needs: needing(carries, needs),
	}
}

// needing lists the options of a case. A client that asks again is one that reconnects.
func needing(kind string, others []string) conformance.Needs {
	options := []string{kind}
	if slices.Contains(others, again) {
		options = append(options, sseclient.Reconnects)
	}
	return conformance.Needs{Options: append(options, others...)}
}

// runClient makes a case of what is written against client.
func runClient(run func(*client)) func(context.Context, *conformance.T) {
	return monitor.With(clientOf, func(c *client) {
		c.reportMonitored()
		if c.joined && !c.isExperiment {
			monitor.DoubtSplit(c.T)
		}
	})(run)
}

func clientOf(t *conformance.T) *client {
	c := &client{T: t, replies: 4, began: time.Now(), absent: t.Capabilities().Absent, causes: map[string]string{}, monitor: monitor.New(monitor.Config{})}
	t.ReuseAdapter(c.resetAdapter)
	casecontext.ChildrenOf(t.Context()).OnAdapterExit(c.crashed)
	return c
}
