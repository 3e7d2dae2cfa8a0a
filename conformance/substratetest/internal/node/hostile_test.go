package node

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/suitetest"
)

// An adapter that tells what makes no sense gets no verdict: nothing of that may count for or against the node.
func TestHostileNodesGetNoVerdict(t *testing.T) {
	t.Parallel()
	for name, d := range map[string]*driver.Effect{
		"null":               nil,
		"a kind of its own":  {Kind: "dance"},
		"no octets":          {Kind: driver.DidTransmit, Conn: "c"},
		"octets of no frame": {Kind: driver.DidTransmit, Conn: "c", Octets: []byte("{}")},
		"no delivery":        {Kind: driver.DidDeliver, Verb: "open"},
	} {
		t.Run(name, func(t *testing.T) {
			got := suitetest.One(t, Suite(), conformance.Config{
				Target: suitetest.InGo(), Adapter: nodeDeviant{hooks: func() bridge.Hooks {
					return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects { return append(driver.Effects{d}, did...) }}
				}}.adapter(),
			}, "substrate/node/seq/gap-asks-after-30-s")
			if got.Verdict != conformance.Inconclusive && got.Verdict != conformance.Blocked {
				t.Error(suitetest.Told(got))
			}
		})
	}
}
