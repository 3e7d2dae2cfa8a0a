package gofuzz

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/assay/assay/conformance"
)

func TestSavedSeedOfAReleaseIsRecognised(t *testing.T) {
	t.Chdir(t.TempDir())
	for test, value := range map[string]string{"FuzzOld": "uint64(7)", "FuzzNew": `[]byte("uint64(7)")`} {
		dir := filepath.Join("testdata", "fuzz", test)
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, "a"), []byte("go test fuzz v1\n"+value+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := savedSeed(test) != ""; got != (test == "FuzzOld") {
			t.Errorf("%s: %v", test, got)
		}
	}
}

// Saved inputs hold either name.
func TestAGeneratorAnswersToItsIDAndItsTag(t *testing.T) {
	generators := conformance.Instances([]conformance.Case{{ID: "a/b/fuzz/one"}, {ID: "a/b/fuzz/two"}})
	for _, name := range []string{"a/b/fuzz/two", "TAH"} {
		if in, steps := Lockstep.Pick(generators, []byte(name+"\nsteps")); in.ID() != "a/b/fuzz/two" || string(steps) != "steps" {
			t.Errorf("%s picks %s with %q", name, in.ID(), steps)
		}
	}
}
