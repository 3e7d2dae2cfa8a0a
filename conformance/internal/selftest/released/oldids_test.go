package released

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/ssetest"
)

// renamed is the upgrade step of the changelog.
var renamed = strings.NewReplacer(
	"EVENTBUS-STREAM-", "SSE-STREAM-", "EVENTBUS-DELIVERY-", "SSE-DELIVERY-", "EVENTBUS-PROXY-", "SSE-PROXY-", "EVENTBUS-WHATWG-", "SSE-WHATWG-",
	"eventbus/sse/", "sse/server/", "eventbus/proxy/", "sse/proxy/", "eventbus/client/", "sse/client/", "eventbus/watch/", "sse/watch/",
)

const oldGenerator = "eventbus/sse/fuzz/values"

func TestStoredFilesGetTheIDsOfToday(t *testing.T) {
	baseline, err := conformance.LoadBaseline(eighth + "witness-baseline.yaml")
	check(t, err)
	for name, loaded := range map[string]any{
		"baseline": baseline,
		"replay":   readReplay(t, eighth+"witness-replay.json"),
		"result":   readResult(t, unzip(t, eighth+"witness.jsonl.gz")),
	} {
		text, err := json.Marshal(loaded)
		check(t, err)
		if renamed.Replace(string(text)) != string(text) || !strings.Contains(string(text), "sse/server/witness/") {
			t.Errorf("the %s has an old id, or none", name)
		}
	}
}

func TestAReplayWithAnOldIDStaysTheUsersOwn(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	cfg := conformance.Config{Out: t.TempDir(), Target: conformance.Target{Spec: "http://127.0.0.1:1/events"}}
	old := conformance.Replay{Type: "replay", Format: 1, Suite: "sse-server", Case: oldGenerator + "/round-1"}
	name, err := old.Save(cfg, "old")
	check(t, err)
	r, err := conformance.ReadReplay(filepath.Join(cfg.Out, name))
	check(t, err)
	if target, own := r.OwnTarget(); !own || target != cfg.Target.Spec || r.Case != "sse/server/fuzz/values/round-1" {
		t.Errorf("case %s, target %q, own %v", r.Case, target, own)
	}
}

func TestACorpusWithOldIDsKeepsItsSessions(t *testing.T) {
	dir := t.TempDir()
	stored := `{"format":1,"next_round":3,"findings":[{"case":"` + oldGenerator + `/round-1"}],"sessions":{"` + oldGenerator + `":["[1]"]}}`
	check(t, os.WriteFile(filepath.Join(dir, "sse-server-seed-1-shard-1-of-1.json"), []byte(stored), 0o644))
	c, err := campaign.LoadCorpus(dir, "sse-server", 1, 1, 1)
	check(t, err)
	equal(t, map[string][]string{"sse/server/fuzz/values": {"[1]"}}, c.Sessions)
	if len(c.Findings) != 1 || c.Findings[0].Case != "sse/server/fuzz/values/round-1" {
		t.Errorf("findings: %+v", c.Findings)
	}
}

func TestASavedInputWithAnOldIDKeepsItsGenerator(t *testing.T) {
	generators := conformance.Instances(ssetest.Server().Campaign().Cases)
	if picked, steps := new(gofuzz.Inputs).Pick(generators, []byte(oldGenerator+"\nsteps")); picked.ID() != "sse/server/fuzz/values" || string(steps) != "steps" {
		t.Errorf("%s with %q", picked.ID(), steps)
	}
}
