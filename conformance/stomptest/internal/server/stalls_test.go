package server

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
)

// On a busy machine the quiet window grows. A message that need not come is still no missed answer.
func TestALegalSilenceIsNoMissedAnswerWhileAssayStalls(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		discarding, err := broker.New(broker.Config{MaxDeliveries: 1})
		if err != nil {
			t.Fatal(err)
		}
		defer discarding.Close()
		l, err := network.Listen(virtual.TargetContext(t), conformance.DefaultListen)
		if err != nil {
			t.Fatal(err)
		}
		go func() { _ = discarding.Serve(t.Context(), l) }()
		cfg := conformance.Config{
			Target:    suitetest.Target(t, "tcp://"+l.Addr().String()),
			Selection: conformance.Selection{Only: []string{"ambiguity/nack-across-subscriptions@1.2"}},
		}
		calm := runCalm(t, cfg)
		for n := range 20 * calm.cases {
			virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: calm.probe + 1 + n, Length: 450 * time.Millisecond})
		}
		for _, c := range suitetest.Whole(t, Suite(), cfg, time.Hour).Cases {
			if c.Verdict.Deviation() {
				t.Errorf("%s is %s", c.ID, suitetest.Told(c))
			}
		}
	})
}
