package substratemodel

import (
	"strings"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
)

func mustRelay(t testing.TB, cfg RelayConfig) *Relay {
	t.Helper()
	m, err := NewRelay(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestRelayScopesHold: the estimates were 1 104 states and 2 304 edges, and 10 770 and 30 862. Here a call that fails or is cut off may have its effect late, which makes R1 larger, and
// a connection that ends takes its edge with it, which makes R2 smaller.
func TestRelayScopesHold(t *testing.T) {
	for i, n := range [][2]int64{{1734, 4532}, {6549, 20689}} {
		sc := RelayScopes()[i]
		t.Run(sc.Name, func(t *testing.T) { machinetest.Holds(t, mustRelay(t, sc.Config), n[0], n[1]) })
	}
}

func TestEveryRelayInvariantCanFail(t *testing.T) {
	in := func(scope string) RelayConfig { return machinetest.Named(t, RelayScopes(), scope) }
	breaks, stuck := mutanttest.Breaks[RelayConfig], mutanttest.Stuck[RelayConfig]
	mutanttest.Run(t, model.Bounds{}, func(cfg RelayConfig) *Relay { return mustRelay(t, cfg) },
		[]mutanttest.Row[RelayConfig]{
			breaks("acks-on-call", in("R1"), "SUBSTRATE-RELAY-003", "", 3),
			breaks("acks-on-call", in("R1"), "SUBSTRATE-RECONNECT-001", "", 4),
			stuck("acks-on-call", in("R1"), 4),
			breaks("goes-on", in("R2"), "SUBSTRATE-RELAY-004", "", 6),
			breaks("goes-on", in("R2"), "SUBSTRATE-RELAY-002", "", 7),
			breaks("no-rollback", in("R2"), "SUBSTRATE-RELAY-005", "", 4),
			breaks("no-rollback", in("R2"), "SUBSTRATE-RELAY-002", "", 7),
			breaks("acks-by-memory", in("R1"), "SUBSTRATE-RELAY-006", "without a store call", 5),
			breaks("acks-by-memory", in("R1"), "SUBSTRATE-RELAY-003", "", 5),
			breaks("rolls-to-replay", in("R1"), "SUBSTRATE-RELAY-005", "", 7),
			breaks("stores-twice", in("R1"), "SUBSTRATE-RELAY-006", "once", 7),
			breaks("two-calls", in("R2"), "SUBSTRATE-RELAY-002", "", 6),
			breaks("acks-failure", in("R1"), "SUBSTRATE-RELAY-008", "", 4),
		})
}

func TestRelayWalks(t *testing.T) {
	var machines []*Relay
	for _, sc := range RelayScopes() {
		machines = append(machines, mustRelay(t, sc.Config))
	}
	machinetest.Walks(t, machines, nil)
}

func TestRelayConfigNamesTheField(t *testing.T) {
	if _, err := NewRelay(RelayConfig{Flight: 3}); err == nil || !strings.Contains(err.Error(), "Flight is 3") {
		t.Error(err)
	}
}
