package server

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// butIdle names the cases that do not wait 17 s for a heartbeat.
const butIdle = "eventbus/server/[^i]*/*"

// The reference obeys every law that the suite can decide, in both dialects. This is the suite's own calibration. The second run is
// of the cases that race with the server.
func TestServerReference(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, testServerReference)
}

func testServerReference(t *testing.T) {
	for _, c := range tiersize.Calibrate(t, Suite(), "eventbus/server/{idle,evict,robust}/*", conformance.Config{}, "eventbus/server/{evict,end,limit,warn}/*").Cases {
		if c.Verdict != conformance.Pass {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}

// A target of which nothing is known but the address of a stream is judged by the cases that need no more.
func TestServerWithoutAProfile(t *testing.T) {
	t.Parallel()
	ref, err := Reference(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer ref.Stop()
	x := (&plainClient{t, ref.Address}).open()
	res, err := conformance.Run(t.Context(), Suite(), conformance.Config{
		Target:    suitetest.Target(t, "http://"+ref.Address+"/later/session/"+x+"/events"),
		Selection: conformance.Selection{Only: []string{butIdle}},
	})
	if err != nil {
		t.Fatal(err)
	}
	counts := res.Footer.Counts
	if counts[conformance.Pass] < 8 || counts.Total() != counts[conformance.Pass]+counts[conformance.Unsupported]+counts[conformance.NotRun] {
		t.Errorf("what can be judged passes, and the rest is unsupported: %v", counts)
	}
}
