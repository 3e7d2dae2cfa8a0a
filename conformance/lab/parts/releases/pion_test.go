package releases

import (
	"strconv"
	"testing"

	"github.com/pion/transport/v3/replaydetector"

	"github.com/assay/assay/conformance/partstest"
)

type detector struct{ replaydetector.ReplayDetector }

func (d detector) Claim(_, id string) (bool, error) {
	n, err := strconv.ParseUint(id, 10, 64)
	accept, first := d.Check(n)
	accept()
	return first, err
}

func TestPionReplayDetector(t *testing.T) {
	partstest.TestDedupeTable(t, func(testing.TB) partstest.DedupeTable { return detector{replaydetector.WithWrap(64, 65535)} },
		partstest.DedupeContract{Keys: partstest.Numbers, Window: 64, WrapAfter: 65535, Unscoped: true})
}
