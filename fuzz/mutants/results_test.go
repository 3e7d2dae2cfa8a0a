package mutants

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
)

var results = flag.String("results", "", "folder for the result of each STOMP broker mutant; those that are there are reused")

func brokerMutants(t *testing.T) []Mutant {
	list, err := Load("stomp")
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(list, func(m Mutant) bool { return !strings.HasPrefix(m.File, "impl/stomp/broker/") })
}

// resultOf runs the whole suite on a mutant, with further flags of the judge.
func resultOf(t *testing.T, m Mutant, flags ...string) *conformance.Result {
	dir := filepath.Join(*results, m.Name)
	file := filepath.Join(dir, "result.jsonl")
	if res, err := conformance.ReadResultFile(file); err == nil {
		return res
	}
	root, err := filepath.Abs("../..")
	if err = errors.Join(err, os.MkdirAll(dir, 0o755)); err != nil {
		t.Fatal(err)
	}
	overlay, err := m.overlay(root, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer os.Remove(filepath.Join(dir, "judge"))
	if _, err := m.judge(t.Context(), root, dir, overlay, suiteJudge, append(flags, "-suite", "stomp")); err != nil {
		t.Fatal(err)
	}
	res, err := conformance.ReadResultFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return res
}
