package main

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance"
)

func TestProgressOfACampaignNamesThePhase(t *testing.T) {
	var lines []string
	cfg := conformance.Config{For: 30 * time.Second}
	followCampaign(&cfg, func(line string) { lines = append(lines, line) })
	cfg.Running([]string{"leak"})
	cfg.Phase(conformance.Searching, conformance.Search{})
	cfg.Running([]string{"a/round-1", "b/round-1"})
	cfg.Phase(conformance.Confirming, conformance.Search{Seconds: 4})
	cfg.Progress(conformance.Progress{Counts: conformance.Counts{conformance.Fail: 1}})
	cfg.Running([]string{"leak"})
	cfg.Phase(conformance.AfterSearch, conformance.Search{Seconds: 30})
	want := []string{
		"0s of 30s, before the search: leak; fail 0, lax 0",
		"0s of 30s, searching: 0 rounds; fail 0, lax 0",
		"4s of 30s, finishing sessions and confirming: a/round-1; fail 0, lax 0",
		"4s of 30s, finishing sessions and confirming: a/round-1; fail 1, lax 0",
		"4s of 30s, finishing sessions and confirming: leak; fail 1, lax 0",
		"30s of 30s, after the search: leak; fail 1, lax 0",
	}
	if diff := cmp.Diff(want, lines); diff != "" {
		t.Error(diff)
	}
}
