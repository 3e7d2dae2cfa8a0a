package parsefuzz

import (
	"os"
	"os/exec"
	"strings"
	"testing"
)

// FuzzHelper fails on purpose, in the process that TestRun starts.
func FuzzHelper(f *testing.F) {
	mode := os.Getenv("PARSEFUZZ_MODE")
	if mode == "" {
		f.Skip("TestRun runs it")
	}
	Run(f, Protocol{Name: "sse", Triggers: func([]byte) []Trigger { return nil }}, noLimits, func(t *testing.T, _ []byte) (int, *Difference) {
		if mode == "skips" {
			t.Skip()
		}
		return 1, (&Difference{Item: "event 1", Field: "Data", Law: "LAW"}).Values("ab", "a")
	})
}

func TestRun(t *testing.T) {
	for mode, once := range map[string]string{"skips": "nothing was compared", "differs": `expected: "ab"`} {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run", "^FuzzHelper$")
		cmd.Env = append(os.Environ(), "PARSEFUZZ_MODE="+mode)
		if out, err := cmd.CombinedOutput(); err == nil || strings.Count(string(out), once) != 1 {
			t.Errorf("%s: want a failure that says %q once, got %v:\n%.1000s", mode, once, err, out)
		}
	}
}
