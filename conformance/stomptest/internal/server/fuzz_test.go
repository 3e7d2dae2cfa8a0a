package server

import (
	"bufio"
	"context"
	"io"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
)

// A broker that stops beating and leaves the socket open is at fault only if the client has kept its own promise.
func TestMissingBeatsAreChargedOnlyToABrokerWithALiveClient(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		address := virtual.Serve(t, func(c network.Conn) {
			r := bufio.NewReader(c)
			_, _ = r.ReadString(0)
			_, _ = io.WriteString(c, "CONNECTED\nversion:1.2\nheart-beat:100,100\n\n\x00\n")
			_, _ = io.Copy(io.Discard, r)
		})
		cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}
		cfg.Profile.Deadlines.HeartBeat = conformance.Duration(100 * time.Millisecond)
		for in, want := range map[cases.IdleSession]conformance.Verdict{{Send: 1, Want: 1}: conformance.Pass, {Want: 1}: conformance.Fail} {
			suite := Suite().WithCases(conformance.Case{
				ID: "stomp/server/idle", Laws: []string{"STOMP-HEARTBEAT-004"}, Versions: traits.Only12, Run: check.Run(func(s *check.T) { cases.CheckIdleSession(s, in) }),
			})
			suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities { return conformance.Capabilities{} }
			suite.Alive, suite.Cleanup = nil, nil
			if c := suitetest.One(t, suite, cfg, "stomp/server/idle@1.2"); c.Verdict != want {
				t.Errorf("%+v: want %s, got %s", in, want, suitetest.Told(c))
			}
		}
	})
}
