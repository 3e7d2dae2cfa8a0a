package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestMutantsKeepTheirHalfWhenOtherCodeChanges(t *testing.T) {
	dir := t.TempDir()
	const f = "func f(a int) bool { a++; return a <= -1 }"
	mutate := func(source string) (bodies []string, hashes [][32]byte) {
		if err := os.WriteFile(filepath.Join(dir, "p.go"), []byte("package p\n"+source), 0o600); err != nil {
			t.Fatal(err)
		}
		all, err := mutantsIn(dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range all {
			text, _ := m.source()
			if _, body, _ := strings.Cut(string(text), "bool "); !strings.Contains(f, body) {
				bodies, hashes = append(bodies, body), append(hashes, m.hash)
			}
		}
		slices.Sort(bodies)
		return bodies, hashes
	}
	bodies, hashes := mutate(f)
	want := []string{"{ a++; return a < -1 }", "{ a++; return a <= +1 }", "{ a++; return a > -1 }", "{ a--; return a <= -1 }"}
	if !slices.Equal(bodies, want) {
		t.Errorf("got %q, want %q", bodies, want)
	}
	if _, later := mutate("func g(a int) { a++ }\n" + f); !slices.Equal(later, hashes) {
		t.Error("another function has changed the hashes")
	}
}
