// Package suites is the list of the suites that there are, by the names under which the command knows them.
//
// This package serves the assay command, and programs that choose a suite by its name.
package suites

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/internal/suite/partsuite"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/substratetest"
	"github.com/assay/assay/spec"
)

// makers has each suite by its name. Making one parses the laws, which a command that needs only the names should not wait for.
var makers = map[string]func() *conformance.Suite{
	"databus":      databustest.Suite,
	"delivery":     deliverytest.Suite,
	"eventbus":     eventbustest.Suite,
	"parts":        partsuite.Suite,
	"sse-client":   ssetest.Client,
	"sse-proxy":    ssetest.Proxy,
	"sse-server":   ssetest.Server,
	"stomp":        stomptest.Server,
	"stomp-client": stomptest.Client,
	"substrate":    substratetest.Suite,
}

// All returns every suite in the order of their names, made afresh, so that a caller may change what it gets.
func All() []*conformance.Suite {
	var all []*conformance.Suite
	for _, name := range Names() {
		all = append(all, makers[name]())
	}
	return all
}

// Laws returns the laws of every suite.
func Laws() (*spec.Catalogue, error) {
	laws, err := spec.Load()
	for _, s := range All() {
		if err != nil {
			return nil, err
		}
		laws, err = laws.With(s.Laws...)
	}
	return laws, err
}

// Named returns one suite, made afresh.
func Named(name string) (*conformance.Suite, bool) {
	build, ok := makers[name]
	if !ok {
		return nil, false
	}
	return build(), true
}

// Sections returns a zero value of each section of a profile that some suite reads.
func Sections() []conformance.Section {
	// They are listed here because making every suite takes longer than a short run.
	return []conformance.Section{
		deliverytest.Section{}, eventbustest.Section{}, ssetest.ClientSection{}, stomptest.Section{}, stomptest.ClientSection{}, substratetest.Section{},
	}
}

// Names returns the names of all, in their order.
func Names() []string { return slices.Sorted(maps.Keys(makers)) }
