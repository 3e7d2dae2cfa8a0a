package bus

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Suite is the cases of the bus alone, for targets behind an adapter.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "eventbus", Protocol: "eventbus", Title: "Event bus", Cases: Cases(), Schemes: []string{"exec"},
		Laws:     suitedef.LawsOf("eventbus"),
		Symptoms: symptom.ByLaw(),
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{
				Adapter: adapter.Adapter(bridge.ServeReference), Transports: []string{"exec"}, Stop: func() {},
				Profile: conformance.Profile{Name: "ref", Title: "Assay's reference bus", Deadlines: suitedef.InProcessDeadlines()},
			}, nil
		},
		Probe: Probe, Invariants: driver.Invariants,
	}
}

// Probe greets the adapter of a bus and finds out what target and adapter do without.
func Probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	b := driver.NewT(t)
	return driver.Original.Named(conformance.Capabilities{Versions: b.Hello.Versions, Software: b.Hello.Software, Absent: b.Hello.Options})
}
