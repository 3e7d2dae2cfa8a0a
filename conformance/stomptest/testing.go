package stomptest

import (
	"context"
	"net"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/stomptest/internal/client"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
)

// TestListener tests the broker that serve runs on a listener, with one subtest per case. serve is called on a goroutine of its own, and
// may block until the listener is closed; it then has two seconds to return. It should make the broker too, so that the broker can run on
// virtual time.
//
// The broker of a plain test runs in a second process of the test binary, so a panic or a deadlock is a defect, and the run goes on.
// For a test with TestMain or a parent, see [suitetest.AllowRestarts].
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped. With [suitetest.Options.Scenarios] it plays those, and Assay's own cases only if Only selects them.
func TestListener(t *testing.T, serve func(t testing.TB, l net.Listener), o suitetest.Options) {
	t.Helper()
	suite, cfg := brokerRun(t, "tcp://"+hosted.AnyAddress, o)
	suiterun.Run(t, suite, cfg, suiterun.Server{Target: onListener(serve)})
}

// returnTime is how long serve gets for its deferred calls, once the listener is closed. Some brokers never return.
const returnTime = 2 * time.Second

func onListener(serve func(testing.TB, net.Listener)) hosted.Target {
	return hosted.Target{Start: func(ctx context.Context, t testing.TB, _ string) string {
		l, err := network.Listen(ctx, conformance.DefaultListen)
		if err != nil {
			testlog.Of(t).Fatal(err)
		}
		served := make(chan struct{})
		t.Cleanup(func() {
			_ = l.Close() // the broker may have closed it
			select {
			case <-served:
			case <-time.After(returnTime):
			}
		})
		go func() {
			defer close(served)
			serve(t, l)
		}()
		return l.Addr().String()
	}}
}

// TestBroker is [TestListener] for the broker at url (tcp://, tls://, ws:// or wss://), on real time. An empty url selects the reference
// broker. Start the broker on a loopback address first. If the test binary itself listens there, a plain test is run again in a
// second process, up to this call, and the broker of that process is tested. The result for any other broker is never cached.
func TestBroker(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	suite, cfg := brokerRun(t, url, o)
	suiterun.Run(t, suite, cfg, suiterun.AtURL(cfg.Target, "stomptest.TestListener"))
}

func brokerRun(t *testing.T, url string, o suitetest.Options) (*conformance.Suite, conformance.Config) {
	t.Helper()
	suite := server.Suite()
	if o.Scenarios != "" {
		var err error
		if suite, err = server.WithScenarios(o.Scenarios); err != nil {
			testlog.Of(t).Fatal(err)
		}
		if len(o.Only) == 0 {
			o.Only = []string{ScenarioCases}
		}
	}
	cfg := o.Config(suitetest.Target(t, url))
	cfg.InProcess = true
	return suite, cfg
}

// TestClient tests a client by acting as its broker. command is the program and arguments of a testee (spec/testee.md), which is
// started once per case. An empty command selects the reference client. Subtests pass and fail as in [TestListener].
func TestClient(t *testing.T, command []string, o suitetest.Options) {
	t.Helper()
	if o.Scenarios != "" {
		t.Fatal("Scenarios are played on a broker: use TestBroker")
	}
	target := suitetest.Target(t, "ref")
	if len(command) > 0 {
		target = conformance.ExecTarget(command)
	}
	suitetest.Run(t, client.Suite(), o.Config(target))
}
