package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/spec/testtier"
)

// The reference bus obeys every law that the suite can decide. The second run is of the cases in which several things happen at once.
func TestReferenceBus(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const slow = "eventbus/bus/{replay/{of-the-default-ring,budget-at-random,bypasses-*},ring/of-*,subscribe/default-octets,warn/default-bytes-line," +
		"queue/default-byte-cap-to-the-octet,queue/oversized-by-default}"
	tiersize.Calibrate(t, bus.Suite(), slow, conformance.Config{}, "eventbus/bus/{abort,concurrency,property}/*")
}

func TestReferenceKeepsTheFrame(t *testing.T) {
	for _, broken := range adapter.Check(t.Context(), adapter.Local(bridge.ServeReference, adapter.Config{}), "eventbus") {
		t.Error(broken)
	}
}
