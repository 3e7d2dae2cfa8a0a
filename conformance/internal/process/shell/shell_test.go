package shell

import (
	"slices"
	"testing"
)

func TestSplitCommand(t *testing.T) {
	odd := []string{`C:\Program Files\node.exe`, "it's", "", `a"b`, `dir\`, "größe"}
	for line, want := range map[string][]string{
		Join(odd):                         odd,
		` python  C:\t\testee.py "a b"c `: {"python", `C:\t\testee.py`, "a bc"},
		`node "open`:                      nil,
		" ":                               nil,
	} {
		if got, err := splitCommand(line); !slices.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("%s: %q, %v; want %q", line, got, err, want)
		}
	}
}
