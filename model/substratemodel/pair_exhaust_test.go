package substratemodel

import (
	"flag"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

var nightly = flag.Bool("nightly", false, "explore the scopes that take longer as well")

// exploredPairs are the scopes with the numbers of states and edges that each has, and beside them those that were once measured with a throwaway explorer of one
// direction of data and its answers; 0 where it had no such scope. Where the two differ, this is why:
//
//   - Connections have no numbers here: what a state needs of them is whether a tombstone was served on this one. With numbers in the key D1 has 1 952 states,
//     F1 1 253, X1 42 626, U1 288 011; the throwaway numbered some of it, and lies between.
//   - Callers, lives of processes and what the checker remembers are part of the state, which counts where A can crash. Without these three D2 has 33 730 states,
//     Q1 24 952, S1 1 533, and with numbered connections D2 has 72 763.
//   - What B opens or closes by itself is an operation of B that goes over the wire (U2, C1), where the throwaway changed the object at once. U2 has a reorder
//     for one of its duplicates, since an accept would otherwise stay behind the copy that it is there to overtake.
//   - E1 and V1 have budgets that the list left open. H1 has the same budgets and a quarter fewer states; no reason is known.
var exploredPairs = []struct {
	scope            string
	states, edges    int64
	estimate, stepsE int64
}{
	{"D1", 1182, 3081, 1551, 4009},
	{"D2", 68068, 263387, 54191, 238425},
	{"D3", 256690, 1056410, 169837, 802040},
	{"Q1", 51568, 175900, 24596, 93455},
	{"Q2", 182957, 794846, 173559, 744269},
	{"U1", 116391, 466072, 190960, 790354},
	{"U2", 215354, 779362, 18380, 58964},
	{"U3", 1344, 2638, 0, 0},
	{"U4", 1374, 3080, 0, 0},
	{"U5", 1207, 2348, 0, 0},
	{"X1", 17906, 63033, 25448, 90825},
	{"X2", 19398, 70961, 28735, 108319},
	{"Y1", 3841, 11304, 0, 0},
	{"C1", 37245, 134841, 6827, 22229},
	{"C2", 16571, 48299, 0, 0},
	{"C3", 3188, 8360, 0, 0},
	{"C4", 39691, 107817, 0, 0},
	{"I1", 20703, 63252, 0, 0},
	{"I2", 5292, 13029, 0, 0},
	{"F1", 842, 2097, 1021, 2485},
	{"F2", 3526, 9889, 0, 0},
	{"F3", 113542, 332301, 0, 0},
	{"F4", 90738, 263648, 0, 0},
	{"H1", 23884, 82914, 39798, 162521},
	{"S1", 3416, 9883, 1650, 4587},
	{"E1", 3260, 9061, 646, 1520},
	{"V1", 7375, 20656, 11911, 32481},
	{"T1", 30855, 113770, 0, 0},
	{"W1", 2561, 7303, 0, 0},
	{"P1", 4408, 20232, 0, 0},
	{"G1", 139898, 565674, 0, 0},
	{"G2", 4176, 12486, 0, 0},
	{"G3", 350002, 1220860, 0, 0},
	{"M1", 15408, 51536, 0, 0},
}

// TestPairScopesHold explores the scopes to their ends: every invariant holds, and everything comes to its end. The machine has no goroutines for the race detector to watch, so under
// it the larger scopes are left to the runs without: all of them take seconds there.
func TestPairScopesHold(t *testing.T) {
	testtier.Slow(t)
	if n := len(PairScopes()); n != len(exploredPairs) {
		t.Errorf("%d scopes, want %d", n, len(exploredPairs))
	}
	for _, tc := range exploredPairs {
		t.Run(tc.scope, func(t *testing.T) {
			if tc.states > 10_000 {
				testtier.Long(t)
			}
			machinetest.Holds(t, mustPair(t, machinetest.Named(t, PairScopes(), tc.scope)), tc.states, tc.edges)
		})
	}
}

// TestNightlyScopesHold explores what takes longer. The throwaway had 2 370 572 states and 14 333 276 steps for D4.
func TestNightlyScopesHold(t *testing.T) {
	if !*nightly {
		t.Skip("-nightly is not set")
	}
	for _, sc := range NightlyScopes() {
		t.Run(sc.Name, func(t *testing.T) { machinetest.Holds(t, mustPair(t, sc.Config), 3325576, 18556347) })
	}
}

// TestPairExpands: Expand and Step are one machine.
func TestPairExpands(t *testing.T) {
	for _, sc := range PairScopes() {
		if err := model.CheckExpander(t.Context(), mustPair(t, sc.Config), model.Bounds{States: testtier.Pick(100, 300)}); err != nil {
			t.Errorf("%s: %v", sc.Name, err)
		}
	}
}

// TestPairKeys: two states of a scope whose keys differ only by a collision of fingerprints would be lost, so whole keys are compared once.
func TestPairKeys(t *testing.T) {
	m := mustPair(t, machinetest.Named(t, PairScopes(), "C2"))
	r, err := model.Exhaust(t.Context(), m, model.ExhaustConfig[PairState, PairAction, PairOutcome]{Exact: true})
	if err != nil || r.States != 16571 || r.Collisions != 0 {
		t.Errorf("%v, %v", r, err)
	}
}

// TestPairWalks takes random walks through every scope with all its budgets.
func TestPairWalks(t *testing.T) {
	testtier.Slow(t)
	var machines []*Pair
	for _, sc := range append(PairScopes(), NightlyScopes()...) {
		machines = append(machines, mustPair(t, sc.Config))
	}
	machinetest.Walks(t, machines, nil)
}
