package client

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// lateWith is the suite with a reference whose writes arrive late if they hold a text, once it has asked for heart-beats.
func lateWith(text string) *conformance.Suite {
	run := func(ctx context.Context, address string) error {
		var beats atomic.Bool
		relay, stop, err := peer.Listen(peer.Relays(address, func(s string) string {
			if strings.Contains(s, "heart-beat:0,") {
				beats.Store(!strings.Contains(s, "heart-beat:0,0"))
			}
			if beats.Load() && strings.Contains(s, text) {
				time.Sleep(600 * time.Millisecond) // the behaviour under test
			}
			return s
		}))
		if err != nil {
			return err
		}
		defer stop()
		return testee.Run(ctx, relay)
	}
	suite := Suite()
	suite.Reference = func(context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Profile: conformance.Profile{Name: "ref", Versions: traits.AllVersions}, Stop: func() {}, Testee: run}, nil
	}
	return suite
}

// The broker is also silent while it waits for the client, which is right to give it up when the interval has passed.
func TestClientIsNotBlamedForOurOwnSilence(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const connectReport = `"version":`
	for name, row := range map[string]struct{ late, id string }{
		"before a pause":   {connectReport, "interval-is-what-the-client-asked"},
		"after a pause":    {"SUBSCRIBE\n", "interval-is-what-the-client-asked"},
		"before a silence": {connectReport, "silence"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
			got := suitetest.One(t, lateWith(row.late), cfg, "stomp/client/heart-beat/"+row.id)
			if got.Verdict == conformance.Fail || got.Verdict == conformance.Lax {
				t.Error(suitetest.Told(got))
			}
		})
	}
}
