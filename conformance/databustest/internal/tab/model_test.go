package tab

import (
	"encoding/json"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/spec/testtier"
)

// asPort runs a deviant as somebody else's bus.
func (d deviant) asPort() conformance.Config {
	return conformance.Config{Target: suitetest.InGo(), Adapter: d.adapter(), Profile: conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}}
}

func TestModelFindsOneDefectUnderAnySeed(t *testing.T) {
	faults := []deviant{
		{law: "DATABUS-GATE-003", only: "tabs@v010", hooks: silent(driver.DidDispatch)},
		{law: "DATABUS-HANDOFF-008", only: "tabs@v010", factory: ruled(func(r *cluster.Rules) { r.Gone = cluster.GoneNever })},
		{law: "DATABUS-FENCE-001", only: "tabs@fenced", factory: ruled(func(r *cluster.Rules) { r.AuthorizeUnsubscribe = false })},
		{law: "DATABUS-FENCE-002", only: "late-writes@fenced", factory: ruled(func(r *cluster.Rules) { r.AuthorizeSubscribe = false })},
	}
	for _, d := range faults[:testtier.Pick(1, len(faults))] {
		for seed := range testtier.Pick[uint64](1, 3) {
			cfg := d.asPort()
			cfg.Seed, cfg.Sessions = seed+1, 400
			got := suitetest.One(t, Suite(), cfg, "databus/tab/model/"+d.only)
			if len(got.Findings) != 1 || got.Findings[0].Symptom.Key() != symptoms()[d.law].Key() {
				t.Errorf("%s, seed %d: %s %+v %v", d.law, cfg.Seed, got.Verdict, got.Findings, got.Notes)
			}
		}
	}
}

// A bus that has repaired the races of 0.1.0 still follows its document.
func TestModelAllowsRepairs(t *testing.T) {
	cfg := deviant{factory: ruled(func(r *cluster.Rules) {
		*r = cluster.Fenced()
		r.Reclaim, r.ActiveOwners = true, true
	})}.asPort()
	cfg.Sessions, cfg.Selection.Only = testtier.Pick(5, 100), []string{"databus/tab/model/*@v010"}
	suitetest.Run(t, Suite(), cfg)
}

func TestModelLetsANewOwnerWaitOnlyForAReleaseThatComes(t *testing.T) {
	const lose = `{"op":"lose","tab":1},`
	for lost, want := range map[string]conformance.Verdict{"": conformance.Pass, lose + lose: conformance.Fail} {
		cfg := deviant{factory: ruled(func(r *cluster.Rules) { r.Gone = cluster.GoneNever })}.asPort()
		cfg.Steps = json.RawMessage(`{"setup":{"tabs":2,"topics":1},"moves":[{"op":"subscribe","tab":1},{"op":"deliver","peer":1},{"op":"hide"},` +
			lost + `{"op":"drain"}]}`)
		if got := suitetest.One(t, Suite(), cfg, "databus/tab/model/tabs@v010"); got.Verdict != want {
			t.Errorf("with %q: %s %+v", lost, got.Verdict, got.Findings)
		}
	}
}

// Random sequences seldom have one tab remove the record that another has just renewed.
func TestModelSeesARecordThatIsNotRestored(t *testing.T) {
	for restores, want := range map[bool]conformance.Verdict{true: conformance.Pass, false: conformance.Lax} {
		cfg := deviant{factory: ruled(func(r *cluster.Rules) { r.RestoreRecord = restores })}.asPort()
		cfg.Steps = json.RawMessage(`{"setup":{"tabs":2,"topics":1},"moves":[{"op":"freeze","tab":1},{"op":"expire"},{"op":"thaw","tab":1},
			{"op":"flush","tab":1},{"op":"subscribe"},{"op":"drain"}]}`)
		if got := suitetest.One(t, Suite(), cfg, "databus/tab/model/late-writes@fenced"); got.Verdict != want {
			t.Errorf("restores %t: %s %+v", restores, got.Verdict, got.Findings)
		}
	}
}

func TestModelReplayOfNonsenseIsInconclusive(t *testing.T) {
	for _, steps := range []string{`[]`, `{"setup":{"tabs":9,"topics":1}}`, `{"setup":{"tabs":2,"topics":1},"moves":[{"op":"subscribe","topic":7}]}`} {
		cfg := deviant{factory: bridge.Reference}.asPort()
		cfg.Steps = json.RawMessage(steps)
		if got := suitetest.One(t, Suite(), cfg, "databus/tab/model/tabs@v010"); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s", steps, got.Verdict)
		}
	}
}

func TestEveryLawHasAHeadline(t *testing.T) {
	suite := Suite()
	for _, law := range suite.Laws {
		if suite.Symptoms[law.ID].Headline == "" {
			t.Errorf("%s has none", law.ID)
		}
	}
}
