package node

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/spec/testtier"
)

func configOf(serve adapter.Adapter) conformance.Config {
	return conformance.Config{Target: suitetest.InGo(), Adapter: serve, Profile: conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}}
}

func TestModelFindsOneDefectUnderAnySeed(t *testing.T) {
	testtier.Slow(t)
	for _, fault := range []struct {
		generator, key string
		hooks          func() bridge.Hooks
	}{
		{"sequence", "changed:admission", func() bridge.Hooks { return bridge.Hooks{Config: func(c *engine.Config) { c.Limits.Window = 63 }} }},
		{"sequence", "changed:admission", dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "resync") })},
		{"dedupe", "changed:delivery", dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Redelivered })},
		{"outbox", "changed:resync", deaf(func(_ *bridge.Node, f *wire.Frame) bool { return f.Kind() == "resync" })},
		{"objects", "changed:answer", dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidSettle && d.Verb == "accept" })},
	} {
		for seed := range testtier.Pick[uint64](1, 6) {
			cfg, id := configOf(nodeDeviant{hooks: fault.hooks}.adapter()), "substrate/node/model/"+fault.generator
			cfg.Seed = seed + 1
			got := suitetest.One(t, Suite(), cfg, id)
			if got.Verdict != conformance.Fail || got.Findings[0].Symptom.Key() != fault.key {
				t.Errorf("%s, seed %d: %s %+v", fault.key, cfg.Seed, got.Verdict, got.Findings)
				continue
			}
			cfg.Adapter, cfg.Steps = bridge.ServeReference, got.ReplaySteps
			if fixed := suitetest.One(t, Suite(), cfg, id); len(cfg.Steps) == 0 || fixed.Verdict != conformance.Pass {
				t.Errorf("%s replayed on the reference: %s", cfg.Steps, suitetest.Told(fixed))
			}
		}
	}
}

func TestModelReplayOfNonsenseIsInconclusive(t *testing.T) {
	for _, steps := range []string{
		`[]`, `{"setup":{"script":["dance"]}}`, `{"setup":{"script":["open"]},"moves":[{"op":"dance"}]}`,
		`{"setup":{"script":["open"]},"moves":[{"op":"copy","id":200}]}`, `{"setup":{"script":["open"]},"moves":[{"op":"wait","ms":-1}]}`,
	} {
		cfg := configOf(bridge.ServeReference)
		cfg.Steps = json.RawMessage(steps)
		if got := suitetest.One(t, Suite(), cfg, "substrate/node/model/dedupe"); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s", steps, got.Verdict)
		}
	}
}

// The write of the open fails, so its copy is new. The send that the open would release has a known id, and is the step's only duplicate.
func TestModelSendsOnlyKnownOpsElsewhereOrEarlier(t *testing.T) {
	const steps = `{"setup":{"script":["open","close","send","open","send"]},"moves":[{"op":"send","id":2,"seq":4,"prev":3},
		{"op":"call"},{"op":"arrive"},{"op":"call"},{"op":"tell"},{"op":"call"},{"op":"arrive-fails"},{"op":%q,"id":4}]}`
	for op, want := range map[string]conformance.Verdict{
		"copy": conformance.Pass, "copy-elsewhere": conformance.Inconclusive, "copy-earlier": conformance.Inconclusive,
	} {
		cfg := configOf(bridge.ServeReference)
		cfg.Steps = fmt.Appendf(nil, steps, op)
		if got := suitetest.One(t, Suite(), cfg, "substrate/node/model/dedupe"); got.Verdict != want {
			t.Errorf("%s: want %s, got %s", op, want, suitetest.Told(got))
		}
	}
}

// servePort is a node that tells its application before its peer, and has an event of its own. No law forbids either.
func servePort(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.Serve(bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
		for i := 1; i < len(did); i++ {
			if did[i-1].Kind == driver.DidTransmit && slices.Contains([]string{driver.DidDeliver, driver.DidSettle}, did[i].Kind) {
				did[i-1], did[i] = did[i], did[i-1]
			}
		}
		if sent := did.Of(driver.DidTransmit); len(sent) > 0 {
			did = append(did, &driver.Effect{Kind: driver.DidEvent, Name: "port/sent", Level: "debug", At: sent[len(sent)-1].At})
		}
		return did
	}})(ctx, r, w)
}

func TestPortWithOtherHabitsPasses(t *testing.T) {
	suite := Suite()
	// The generators of invariants and the crash points look at neither order nor events.
	suite.Cases = slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool {
		return strings.Contains(c.ID, "/property/") || strings.Contains(c.ID, "/crash/") || !testtier.Full() && !strings.Contains(c.ID, "/seq/")
	})
	// The hook cannot pass its event to the node's observers.
	suite.Cases = slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.ID == "substrate/node/observe/events" })
	suitetest.Run(t, suite, configOf(servePort))
}

func TestEveryLawHasAHeadline(t *testing.T) {
	suite := Suite()
	for _, law := range suite.Laws {
		if suite.Symptoms[law.ID].Headline == "" {
			t.Errorf("%s has none", law.ID)
		}
	}
}

func TestModelPlaysOnlyWhatTheAdapterHas(t *testing.T) {
	cfg := configOf(bridge.Serve(bridge.Hooks{Op: func(_ *bridge.Node, op string) {
		if op == "gate" || op == "clock" || op == "restart" {
			t.Errorf("the operation %s was used", op)
		}
	}}))
	cfg.Profile.Unsupported = map[string]string{}
	for _, option := range driver.Options() {
		cfg.Profile.Unsupported[option] = "not ported"
	}
	cfg.Sessions = 10
	got := suitetest.One(t, Suite(), cfg, "substrate/node/model/dedupe")
	if got.Verdict != conformance.Pass || slices.Contains(got.Laws, "SUBSTRATE-DEDUPE-008") || !slices.Contains(got.Laws, "SUBSTRATE-DEDUPE-001") {
		t.Errorf("%s on the laws %v", got.Verdict, got.Laws)
	}
}
