package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
)

// TestBroker tests the server at url (tcp://, tls://, ws:// or wss://), with one subtest per case. An empty url selects the reference
// broker. Start the broker on a loopback address first. If it runs in this process, the group leak reads its goroutines and live heap.
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped. With [suitetest.Options.Scenarios] it plays those, and Assay's own cases only if Only selects them.
func TestBroker(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	suite := server.Suite()
	if o.Scenarios != "" {
		var err error
		if suite, err = server.WithScenarios(o.Scenarios); err != nil {
			t.Fatal(err)
		}
		if len(o.Only) == 0 {
			o.Only = []string{ScenarioCases}
		}
	}
	cfg := o.Config(suitetest.Target(t, url))
	cfg.InProcess = true
	suitetest.Run(t, suite, cfg)
}

// TestClient tests a client by acting as its broker. command is the program and arguments of a testee (spec/testee.md), which is
// started once per case. An empty command selects the reference client. Subtests pass and fail as in [TestBroker].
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
