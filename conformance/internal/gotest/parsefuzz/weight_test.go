package parsefuzz

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const module = "github.com/assay/assay"

// list returns the distinct lines that go list prints for packages and all that they import.
func list(t *testing.T, format string, arguments ...string) []string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", slices.Concat([]string{"list", "-deps", "-f", format}, arguments)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if err != nil {
		t.Fatal(err)
	}
	return slices.Compact(slices.Sorted(strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == '\n' })))
}

// The first go test -fuzz compiles, with instrumentation, all that a helper imports. That includes the standard library.
func TestHelpersStayLight(t *testing.T) {
	const (
		mostLines = 8000
		standard  = "{{if .Standard}}{{.ImportPath}}{{end}}"
		modules   = "{{with .Module}}{{.Path}}{{end}}"
	)
	inEveryTest := list(t, standard, "testing", "testing/internal/testdeps")
	small := []string{"embed", "maps", "math/big", "math/rand/v2", "net/netip", "net/url", "runtime/metrics", "unique", "weak"}
	// A baseline is a YAML file that several processes write.
	imported := []string{
		"github.com/agnivade/levenshtein", "github.com/dustin/go-humanize", "github.com/goccy/go-yaml", "github.com/gofrs/flock",
		"github.com/google/renameio/v2", module, "golang.org/x/sys", "golang.org/x/text",
	}
	// go mod tidy also follows the tests of each imported package. Before adding a module here, see what tidy makes of it in a user's
	// go.sum: the go.mod of gopter predates the pruning of module graphs, and brings 150 others.
	inTheirTests := append([]string{"github.com/google/go-cmp", "go.uber.org/goleak", "pgregory.net/rapid"}, imported...)

	for _, helper := range []string{module + "/conformance/stomptest/decodertest", module + "/conformance/ssetest/parsertest"} {
		t.Run(filepath.Base(helper), func(t *testing.T) {
			if got := list(t, modules, helper); !slices.Equal(got, imported) {
				t.Fatalf("it imports the modules %v; want %v", got, imported)
			}
			for _, p := range list(t, standard, helper) {
				if !slices.Contains(inEveryTest, p) && !slices.Contains(small, p) {
					t.Errorf("it adds %s to the build of a test", p)
				}
			}

			lines := 0
			for _, file := range list(t, "{{if and .Module .Module.Main}}{{range .GoFiles}}{{$.Dir}}/{{.}}\n{{end}}{{end}}", helper) {
				text, err := os.ReadFile(file)
				if err != nil {
					t.Fatal(err)
				}
				lines += bytes.Count(text, []byte("\n"))
			}
			if lines == 0 || lines > mostLines {
				t.Errorf("it brings %d lines of Assay; want at most %d", lines, mostLines)
			}

			own := list(t, "{{if and .Module .Module.Main}}{{.ImportPath}}{{end}}", helper)
			for _, m := range list(t, modules, append([]string{"-test"}, own...)...) {
				if !slices.Contains(inTheirTests, m) {
					t.Errorf("the tests of its packages add %s to a user's go.sum", m)
				}
			}
		})
	}
}
