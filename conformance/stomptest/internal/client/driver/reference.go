package driver

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Reference is our own client behind its testee, inside the process.
func Reference(context.Context) (*conformance.Reference, error) {
	return &conformance.Reference{
		Testee:     testee.Run,
		Profile:    conformance.Profile{Name: "ref", Title: "Assay's reference client", Versions: traits.AllVersions, Sections: []conformance.Section{clientlimits.Section{Limits: clientlimits.MoonSTOMP()}}},
		Transports: []string{"tcp", "ws"},
		Stop:       func() {},
	}, nil
}
