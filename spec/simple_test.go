package spec

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestEmbeddedFilesReadTheSameWithoutTheYAMLLibrary(t *testing.T) {
	for _, protocol := range KnownProtocols() {
		file := protocol + ".yaml"
		data, err := files.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		want, err := Parse(file, protocol, data)
		if err != nil {
			t.Fatal(err)
		}
		got, ok := parseSimple(file, protocol, data)
		if !ok {
			t.Errorf("%s has a layout that simpleTree does not know, which slows the start of every command", file)
		} else if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-YAML +simple):\n%s", file, diff)
		}
	}
}

func TestOtherLayoutsAreLeftToTheYAMLLibrary(t *testing.T) {
	for _, text := range []string{
		"", "  id: A\n", "id: A\n", "- id:\n    A\n", "- id: |\n    A\n", "- id: A # why\n", "- id: *a\n", "- id: \"\\e\"\n",
		"- id: 'A\n", "- id: [A, 'B]\n", "- id: A\n\n    B\n",
	} {
		if _, ok := simpleTree(text); ok {
			t.Errorf("%q is taken", text)
		}
	}
}
