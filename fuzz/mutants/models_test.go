package mutants

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"github.com/assay/assay/spec/testtier"
)

// The mutants of a model are in its package's testdata/mutants, with one entry for each function that a mutant edits. The package's own
// tests say which invariant must see each; see model/internal/mutanttest.

var largeModels = []string{"bus.yaml", "reducer.yaml", "cluster.yaml", "pair.yaml", "schedule.yaml"}

func TestMutantsOfModelsAreCaught(t *testing.T) { catchInModels(t, false) }

func TestMutantsOfLargeModelsAreCaught(t *testing.T) {
	testtier.Slow(t)
	catchInModels(t, true)
}

func catchInModels(t *testing.T, large bool) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob(filepath.Join(root, "model/*/testdata/mutants/*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no mutants of models: %v", err)
	}
	// The runner's schedule is explored like a model.
	files = append(files, filepath.Join(root, "conformance/internal/runner/schedule/testdata/mutants/schedule.yaml"))
	byPackage := map[string][]Mutant{}
	for _, file := range files {
		if slices.Contains(largeModels, filepath.Base(file)) != large {
			continue
		}
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var list []Mutant
		if err := yaml.UnmarshalWithOptions(data, &list, yaml.Strict()); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		dir := filepath.Join(file, "../../..")
		byPackage[dir] = append(byPackage[dir], list...)
	}
	for dir, list := range byPackage {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			requireAnEditForEachRow(t, dir)
			binary := buildModelTests(t, root, dir, list)
			for _, m := range slices.CompactFunc(list, func(a, b Mutant) bool { return a.Name == b.Name }) {
				run := exec.CommandContext(t.Context(), binary, "-test.run", "CanFail$", "-test.v", "-assay.mutant", m.Name)
				run.Dir, run.Env = dir, append(os.Environ(), selectVariable+"="+m.Name)
				out, err := run.CombinedOutput()
				if caught := regexp.MustCompile(`--- PASS: \w+/` + regexp.QuoteMeta(m.Name) + ` `); err != nil || !caught.Match(out) {
					t.Errorf("%s is not caught as a row of the package's tests says: %v\n%s", m.Name, err, out)
				}
			}
		})
	}
}

var rowOfAMutant = regexp.MustCompile(`\b(?:breaks|stuck)\("([\w-]+)"`)

// requireAnEditForEachRow reads all of the package, so that go test does not repeat a cached result after a change to it.
func requireAnEditForEachRow(t *testing.T, dir string) {
	read := func(pattern string) (text string) {
		files, _ := filepath.Glob(filepath.Join(dir, pattern))
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			text += string(data)
		}
		return text
	}
	edits := read("testdata/mutants/*.yaml")
	for _, row := range rowOfAMutant.FindAllStringSubmatch(read("*.go"), -1) {
		if !strings.Contains(edits, "- name: "+row[1]+"\n") {
			t.Errorf("testdata/mutants has no mutant %s", row[1])
		}
	}
}

func buildModelTests(t *testing.T, root, dir string, list []Mutant) (binary string) {
	files, _, err := combine(root, list)
	if err != nil {
		t.Fatal(err)
	}
	temp := t.TempDir()
	overlay, err := writeOverlay(temp, files)
	if err != nil {
		t.Fatal(err)
	}
	binary = filepath.Join(temp, "model.test")
	build := exec.CommandContext(t.Context(), "go", "test", "-c", "-vet=off", "-overlay", overlay, "-gcflags", "-l -dwarf=false", "-ldflags", "-s -w", "-o", binary, ".")
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("the mutants do not build: %s", strings.TrimSpace(string(out)))
	}
	return binary
}
