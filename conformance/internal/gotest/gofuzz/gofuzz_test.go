package gofuzz

import (
	"os"
	"path/filepath"
	"testing"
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
