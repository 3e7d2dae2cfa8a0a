package conformance_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
)

func TestSecondRunInTheSameFilesIsRefused(t *testing.T) {
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: 1, Out: t.TempDir(), Corpus: t.TempDir()}
	idle := new(digitTarget).suite()
	sameOut, sameCorpus, otherSeed := cfg, cfg, cfg
	sameOut.Corpus, sameCorpus.Out, otherSeed.Out, otherSeed.Seed = "", "", "", 2
	busy := idle.WithCases(conformance.Case{ID: "busy", Laws: []string{"STOMP-SEND-004"}, Run: func(ctx context.Context, _ *conformance.T) {
		for want, second := range map[string]conformance.Config{"--out": sameOut, "--corpus": sameCorpus} {
			_, refused := conformance.Run(ctx, idle, second)
			for _, err := range []error{refused, second.Validate(idle)} {
				if err == nil || !strings.Contains(err.Error(), "another run") || !strings.Contains(err.Error(), want) {
					t.Errorf("the same %s: %v", want, err)
				}
			}
		}
		if _, err := report.WriteFiles(cfg.Out, nil, report.Options{}); err == nil {
			t.Error("a report is written into the folder of a run")
		}
		if _, err := conformance.Run(ctx, idle, otherSeed); err != nil {
			t.Errorf("another file of the same corpus: %v", err)
		}
	}})
	if _, err := conformance.Run(t.Context(), busy, cfg); err != nil {
		t.Fatal(err)
	}
	if _, err := conformance.ReadResultFile(filepath.Join(cfg.Out, "result.jsonl")); err != nil {
		t.Error(err)
	}
	// A run that was killed leaves its lock file, and no lock.
	if err := os.WriteFile(filepath.Join(cfg.Out, ".assay-lock"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := conformance.Run(t.Context(), idle, cfg); err != nil {
		t.Error(err)
	}
}
