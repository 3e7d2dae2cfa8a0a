package eventbusmodel

import (
	"flag"
	"testing"

	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

func mustBus(t testing.TB, cfg BusConfig) *Bus {
	t.Helper()
	m, err := NewBus(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

var whole = flag.Bool("whole", false, "explore the scopes of the bus as they are, and not with fewer events")

// exploredBuses are the scopes with the number of states and edges that each has: a count that moves means that the machine allows more or less.
var exploredBuses = []struct {
	dialect       Dialect
	scope         string
	events        int64 // at most that of the scope itself, which may take longer than a test should
	states, edges int64
}{
	{Seed, "two subscribers", 3, 6260, 43118},
	{Seed, "cursors", 4, 4435, 57103},
	{Seed, "octets", 3, 11866, 51772},
	{Seed, "small caps", 3, 5633, 31861},
	{Seed, "exits", 3, 6527, 62700},
	{Later, "cursors", 3, 4387, 87478},
	{Later, "octets", 3, 8469, 37466},
	{Later, "episodes", 9, 25066, 62580},
	{Later, "budget", 3, 9893, 45139},
	{Bounded, "ring bounds", 3, 2656, 25762},
	{Bounded, "clients", 3, 7828, 31538},
}

// TestBusScopesHold explores the scopes to their ends. The others of the later dialect are those of the seed, and its episodes have
// those of the seed in them.
func TestBusScopesHold(t *testing.T) {
	testtier.Slow(t)
	for _, tc := range exploredBuses {
		t.Run(tc.dialect.String()+" "+tc.scope, func(t *testing.T) {
			cfg := machinetest.Named(t, BusScopes(tc.dialect), tc.scope)
			if *whole {
				tc.states = 0
			} else {
				cfg.Events = tc.events
			}
			if tc.edges > 40_000 {
				testtier.Long(t)
			}
			machinetest.Holds(t, mustBus(t, cfg), tc.states, tc.edges)
		})
	}
}

// TestBusWalks takes random walks through every scope in every dialect, and sees every law that the bus machine states put to the test on the way.
func TestBusWalks(t *testing.T) {
	testtier.Slow(t)
	var machines []*Bus
	for _, d := range []Dialect{Seed, Later, Bounded} {
		for _, sc := range BusScopes(d) {
			// Longer than the scope that is explored: walks do not need an end.
			sc.Config.Events *= 3
			machines = append(machines, mustBus(t, sc.Config))
		}
	}
	machinetest.Walks(t, machines, (*Bus).Reached)
}
