package features

import (
	"cmp"
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/spec"
)

// The beginnings of the ids of cases.
const (
	FeaturePrefix = "stomp/feature/"
	LimitPrefix   = "stomp/limit/"
)

// Options configure the suite.
type Options struct {
	// Scenarios is a file or a folder with further features; empty: none.
	Scenarios string
	// Restart kills the broker and returns when it serves again; nil: what survives that is not tested.
	Restart func(context.Context) error
	// Gentle keeps the search for limits to sizes that harm no broker.
	Gentle bool
	// TestInstance says that the broker has no other users, so that Assay may look for its messages in the shared dead-letter queues.
	TestInstance bool
}

// law is what every case cites. A feature that a broker lacks breaks nothing.
var law = spec.Law{
	ID: "FEATURE-OWN-001", Level: spec.May, Role: "server", Title: "A broker may offer this feature, and may have this limit",
	Statement: "STOMP leaves the meaning of destinations, further headers and all limits to the server.", Source: "the page that the feature names",
}

// Suite returns a case for each spelling of each feature, and for each limit.
func Suite(o Options) (*conformance.Suite, error) {
	all, err := scripted.LoadFeatures(o.Scenarios)
	if err != nil {
		return nil, err
	}
	var probes []featureProbe
	var secrets []string
	for _, sc := range all {
		for i := range sc.Spellings {
			p := featureProbe{sc, &sc.Spellings[i]}
			probes = append(probes, p)
			secrets = append(secrets, scripted.Secrets(&scenario.Scenario{Steps: p.steps()})...)
		}
	}
	var cases []conformance.Case
	for _, p := range probes {
		c := p.asCase(probes, o)
		c.Feature.Harms = p.Harms()
		cases = append(cases, c)
	}
	cases = slices.Concat(cases, []conformance.Case{orderCase()}, fateCases(o), limitCases(o))
	for i, c := range cases {
		c.Feature.Place = i
	}
	// A restart comes last, so that no other case meets a broker that is still warming up.
	slices.SortStableFunc(cases, func(a, b conformance.Case) int { return cmp.Compare(a.Lasts, b.Lasts) })
	suite := server.Suite().WithCases(cases...)
	suite.Laws, suite.Secrets = append(slices.Clip(suite.Laws), law), secrets
	suite.Generators, suite.SelfTest = nil, nil
	suite.Probe = probe.Briefly
	return suite, nil
}
