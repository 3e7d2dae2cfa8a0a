package substratetest

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/node"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/relay/relaytest"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/store/storetest"
)

// TestPeer tests the peer that listens at url (ws://HOST:PORT/PATH, or wss), with one subtest per case. An empty url selects the
// reference. The profile describes the target's application ([Peer]). Start the peer on a loopback address first.
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped.
func TestPeer(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.Target(t, url))
	suiterun.Run(t, Suite(), cfg, suiterun.AtURL(cfg.Target, ""))
}

// TestNodes tests a substrate engine through serve, an adapter (spec/adapter.md) such as [ServeReference]. Subtests pass and fail as in
// [TestPeer].
func TestNodes(t *testing.T, serve adapter.Adapter, o suitetest.Options) {
	t.Helper()
	if o.Profile.Deadlines == (conformance.ProfileDeadlines{}) {
		o.Profile.Deadlines = suitedef.InProcessDeadlines()
	}
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = serve
	suiterun.Run(t, node.Suite(), cfg, suiterun.Library{})
}

// TestStore checks a store against the contract that every substrate engine relies on. Each call of open must return an empty store,
// which the test closes when it is done.
func TestStore(t *testing.T, open func(t *testing.T) store.Store, o storetest.Options) {
	t.Helper()
	storetest.Run(t, open, o)
}

// TestSink checks a relay's sink against its contract. Each call of open must return an empty sink and a function that reads its
// contents back in stream order.
func TestSink(t *testing.T, open func(t *testing.T) (s relay.Sink, stored func() []relay.Op)) {
	t.Helper()
	relaytest.Sink(t, open)
}

// FuzzNodes steps an engine and the substrate's model together; serve is as for [TestNodes]. The fuzzer's bytes choose each step of one
// sequence, and a failing sequence is shrunk. A defect that the test's baseline lists does not fail it; see [suitetest.Options].
func FuzzNodes(f *testing.F, serve adapter.Adapter, o suitetest.Options) {
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = serve
	inputs := gofuzz.Lockstep
	// The fuzzer spends its time in proportion to the seeds, and the model sees more than the invariants of the other generators do.
	inputs.SeedCount = func(in conformance.Instance) int {
		if strings.HasPrefix(in.ID(), "substrate/node/model/") {
			return 16
		}
		return 2
	}
	inputs.Fuzz(f, node.Suite(), cfg)
}
