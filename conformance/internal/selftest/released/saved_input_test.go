package released

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// skipWithoutSavedInput is for a fuzz target that has to fail, and so runs only under savedInputBreaks.
func skipWithoutSavedInput(f *testing.F) {
	if _, err := os.Stat(filepath.Join("testdata", "fuzz", f.Name())); err != nil {
		f.Skip("there is no saved input here")
	}
}

// savedInputBreaks runs a fuzz target on the input of a file, in a process of its own. The target has to fail, and print each text.
func savedInputBreaks(t *testing.T, target, file string, texts ...string) {
	t.Helper()
	program, err := os.Executable()
	check(t, err)
	cmd := exec.CommandContext(t.Context(), program, "-test.run", "^"+target+"$/saved")
	cmd.Dir = t.TempDir()
	inputs := filepath.Join(cmd.Dir, "testdata", "fuzz", target)
	check(t, os.MkdirAll(inputs, 0o700))
	check(t, os.WriteFile(filepath.Join(inputs, "saved"), read(t, file), 0o600))
	out, err := cmd.CombinedOutput()
	if err == nil || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(string(out), text) }) {
		t.Errorf("%s has to fail with %q: %v\n%s", target, texts, err, out)
	}
}
