package result

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/files/input"
)

func TestResultsAreLimitedTogether(t *testing.T) {
	var text strings.Builder
	w := NewWriter(&text)
	_ = w.Header(Header{})
	_ = w.Case(CaseResult{ID: "a", Verdict: Pass, Laws: make([]string, 100_000)})
	_ = w.Footer(Footer{Total: 1, Counts: Counts{Pass: 1}})
	file := filepath.Join(t.TempDir(), "result.jsonl")
	if err := os.WriteFile(file, []byte(text.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	if all, err := ReadResultFiles(file, file); err != nil || len(all) != 2 {
		t.Errorf("two results: %v", err)
	}
	for what, n := range map[string]int{"in memory": 30, "on disk": 2000} {
		if _, err := ReadResultFiles(slices.Repeat([]string{file}, n)...); !errors.Is(err, input.ErrTooLarge) {
			t.Errorf("too large %s: %v", what, err)
		}
	}
}
