package defects

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestAFileKeepsOneEntryForADefect(t *testing.T) {
	path := filepath.Join(t.TempDir(), "assay", "FuzzReader.yaml")
	misreads := Identity{Key: "misreads:LAW", Kind: "misreads"}
	for _, r := range []Report{
		{Identity: misreads, Headline: "a case of the next", Needs: []string{"a comment", "a NUL"}},
		{Identity: misreads, Headline: "Misreads a stream with a comment", Needs: []string{"a comment"}, Law: "SSE-WHATWG-005"},
		{Identity: misreads, Headline: "a case of the last", Needs: []string{"an id field", "a comment"}},
		{Identity: Identity{Key: "race"}, Headline: "Races", Intermittent: true},
		{Identity: Identity{Key: "race"}, Headline: "has the same key", Needs: []string{"a NUL"}},
	} {
		if _, err := update(path, func(f *file) { f.Target = "FuzzReader"; f.add(r.defect(), r.Kind == "") }); err != nil {
			t.Fatal(err)
		}
	}
	got, _ := os.ReadFile(path)
	if want, _ := os.ReadFile("testdata/written.yaml"); string(got) != strings.ReplaceAll(string(want), "\r", "") {
		t.Errorf("got:\n%s", got)
	}
}

func TestBadEntriesAreNamed(t *testing.T) {
	for entry, want := range map[string]string{
		"{headline: h, verdict: fail}":                         "a headline and a key",
		"{headline: h, key: k, verdict: lax}":                  `verdict is "lax"`,
		"{headline: h, key: k, verdict: fail, cause: comment}": "cause does not begin",
		"{headline: h, key: k, verdict: fail, expires: soon}":  "not a date",
		"{headline: h, key: k, verdict: fail, raeson: x}":      "reason",
	} {
		path := filepath.Join(t.TempDir(), "baseline.yaml")
		if err := os.WriteFile(path, []byte("defects: ["+entry+"]"), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := read(path); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", entry, err, want)
		}
	}
}

// letters searches in words, whose letters are their triggers. A word fails if it has all the letters of one of the bugs.
func letters(listed []Defect, bugs ...string) Search[string, struct{}] {
	return Search[string, struct{}]{
		List: &List{listed: listed, met: map[Defect]bool{}},
		More: func() bool { return true },
		Triggers: func(word string) (triggers []Trigger[string]) {
			for letter := range strings.SplitSeq(word, "") {
				triggers = append(triggers, Trigger[string]{Name: letter, Without: func() []string { return []string{strings.ReplaceAll(word, letter, "")} }})
			}
			return triggers
		},
		Play: func(word string) *Finding[string, struct{}] {
			if slices.ContainsFunc(bugs, func(bug string) bool { return containsAll(strings.Split(word, ""), strings.Split(bug, "")) }) {
				return &Finding[string, struct{}]{Identity: Identity{Key: "wrong:plain", Kind: "wrong"}, Input: word}
			}
			return nil
		},
	}
}

func TestWhatLiesBehindAKnownDefect(t *testing.T) {
	known, expired := Defect{Key: "wrong", Cause: "needs a, b"}, Defect{Key: "wrong", Cause: "needs a, b", Expires: "2020-01-01"}
	for name, c := range map[string]struct {
		listed Defect
		bugs   []string
		want   string
	}{
		"only the known one":          {known, []string{"ab"}, ""},
		"one with another trigger":    {known, []string{"ab", "d"}, "d"},
		"one that shares the first":   {known, []string{"ab", "ac"}, "a and c"},
		"one that shares the second":  {known, []string{"ab", "bc"}, "b and c"},
		"one that needs less":         {known, []string{"a"}, "a"},
		"the entry has expired":       {expired, []string{"ab"}, "a and b"},
		"the entry is of another key": {Defect{Key: "panic in f", Cause: known.Cause}, []string{"ab"}, "a and b"},
	} {
		s, got := letters([]Defect{c.listed}, c.bugs...), ""
		if unknown, _ := s.Unknown(s.Play("abcd")); unknown != nil {
			got = InWords(s.Needs(s.Simplify(unknown)))
		}
		if got != c.want {
			t.Errorf("%s: the new defect needs %q, want %q", name, got, c.want)
		}
	}
}
