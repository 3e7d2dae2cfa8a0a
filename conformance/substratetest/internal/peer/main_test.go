package peer

import (
	"context"
	"testing"

	"go.uber.org/goleak"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// suite is the cases of this package alone.
func suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "substrate", Protocol: "substrate", Section: wire.Section{}, Cases: Cases(), Schemes: []string{"ws"}, OwnWebSocket: true,
		Probe: func(_ context.Context, t *conformance.T) conformance.Capabilities { return Probe(t) },
		Alive: Alive, Death: "SUBSTRATE-LIMIT-005",
	}
}
