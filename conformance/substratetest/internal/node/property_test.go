package node

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/property"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// generated runs one of the generated cases against nodes with hooks, with steps to repeat, if not nil.
func generated(t *testing.T, serve adapter.Adapter, id string, steps json.RawMessage) conformance.CaseResult {
	t.Helper()
	cfg := conformance.Config{Target: suitetest.InGo(), Adapter: serve, Steps: steps, Profile: conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}}
	return suitetest.One(t, Suite(), cfg, "substrate/node/property/"+id)
}

func TestGeneratedReplayPlaysExactlyItsSteps(t *testing.T) {
	data, err := json.Marshal(property.Steps{Dies: true, Moves: []property.Move{
		{Op: property.MoveCall, Verb: "send"},
		{Op: property.MoveDie},
		{Op: property.MovePass, MS: 5},
		{Op: property.MoveConnect},
		{Op: property.MoveRefuse, Count: 1, Times: 1},
		{Op: property.MoveFinish},
	}})
	if err != nil {
		t.Fatal(err)
	}
	got := generated(t, bridge.ServeReference, "crashes", data)
	if got.Verdict != conformance.Pass {
		t.Fatal(suitetest.Told(got))
	}
	ops := suitetest.Asked(got)
	if want := "send restart advance connect refuse"; !strings.Contains(strings.Join(ops, " "), want) {
		t.Errorf("%v, want %s in it", ops, want)
	}
}

func TestGeneratedReplayOfNonsenseIsInconclusive(t *testing.T) {
	for _, steps := range []string{
		`[]`, `{"moves":[]}`, `{"dies":true,"moves":[{"op":"dance"}]}`, `{"dies":true,"moves":[{"op":"early","count":1}]}`,
		`{"early":true,"moves":[{"op":"die"}]}`, `{"dies":true,"moves":[{"op":"call","obj":7,"verb":"send"}]}`,
	} {
		if got := generated(t, bridge.ServeReference, "crashes", json.RawMessage(steps)); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s: %s", steps, got.Verdict, got.Reason)
		}
	}
}

// Two nodes that break a law are found out by what becomes of them.
func TestGeneratedPairsFindAndShrink(t *testing.T) {
	testtier.Slow(t)
	for law, hooks := range map[string]func() bridge.Hooks{
		"SUBSTRATE-ANSWER-001": func() bridge.Hooks {
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
				return append(did, did.Of(driver.DidSettle)...)
			}}
		},
		"SUBSTRATE-OBJ-010": deaf(func(_ *bridge.Node, f *wire.Frame) bool { return f.Kind() == "accept" }),
		"SUBSTRATE-DEDUPE-001": changing(func(_ *bridge.Node, d *driver.Effect) *driver.Effect {
			c := *d
			c.Redelivered = false
			return &c
		}),
	} {
		t.Run(law, func(t *testing.T) {
			got := generated(t, nodeDeviant{hooks: hooks}.adapter(), "pairs-that-die", nil)
			if got.Verdict != conformance.Fail || len(got.Findings) == 0 || got.Findings[0].Law != law && law != "SUBSTRATE-OBJ-010" {
				t.Fatalf("%s: %s", got.Verdict, suitetest.Told(got))
			}
		})
	}
	for _, steps := range []string{
		`[]`, `{"moves":[{"op":"die"}]}`, `{"moves":[{"op":"call","verb":"chunk"}]}`, `{"moves":[{"op":"hear","side":2,"count":1}]}`,
	} {
		if got := generated(t, bridge.ServeReference, "pairs", json.RawMessage(steps)); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s: %s", steps, got.Verdict, got.Reason)
		}
	}
}

// Some of the nodes that break a law are found out by generated sequences too, and what is found is made small.
func TestGeneratedRunsFindAndShrink(t *testing.T) {
	for _, d := range nodeDeviants() {
		most := map[string]int{
			"SUBSTRATE-ACK-002 the inbox is volatile": 8, "SUBSTRATE-OUTBOX-006 the outbox is volatile": 6,
			"SUBSTRATE-DEDUPE-001 a ledger for each life": 7, "SUBSTRATE-RECONNECT-001 swallows errors": 6,
		}[d.law+" "+d.name]
		if most == 0 {
			continue
		}
		t.Run(d.law+" "+d.name, func(t *testing.T) {
			if d.law != "SUBSTRATE-OUTBOX-006" {
				testtier.Long(t)
			}
			got := generated(t, d.adapter(), "crashes", nil)
			if got.Verdict != conformance.Fail {
				t.Fatalf("%s: %s", got.Verdict, got.Reason)
			}
			moves := 0
			for _, n := range got.Notes {
				if strings.HasPrefix(n.Key, "move ") {
					moves++
				}
			}
			if moves == 0 || moves > most {
				t.Errorf("the smallest sequence has %d moves, more than %d: %v", moves, most, got.Notes)
			}
		})
	}
}
