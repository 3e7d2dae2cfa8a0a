// Package rerun lets the tests of a helper see what a user sees. It runs a test of the same binary that fails on purpose, in a folder of
// its own.
package rerun

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/defects"
)

const setupVariable = "ASSAY_TEST_SETUP"

// Setup returns what [Package.Run] has asked the test for. It skips the test in an ordinary run.
func Setup(tb testing.TB) string {
	setup, isSet := os.LookupEnv(setupVariable)
	if !isSet {
		tb.Skip("other tests run it")
	}
	return setup
}

// A Package is the folder of a user's package, with its testdata.
type Package struct {
	t      *testing.T
	Folder string
	Env    []string // added to that of the test
}

// NewPackage returns an empty one.
func NewPackage(t *testing.T) Package { return Package{t: t, Folder: t.TempDir()} }

// Output is what a run has printed.
type Output struct {
	t      *testing.T
	Text   string
	failed bool
}

// Run runs the test binary with flags.
func (p Package) Run(setup string, flags ...string) Output { return p.run("", setup, flags) }

// Write is [Package.Run] for a user who asks for the baseline.
func (p Package) Write(setup string, flags ...string) Output { return p.run("1", setup, flags) }

func (p Package) run(write, setup string, flags []string) Output {
	binary, err := os.Executable()
	if err != nil {
		p.t.Fatal(err)
	}
	cmd := exec.CommandContext(p.t.Context(), binary, append(flags, "-test.timeout=5m", "-test.fuzzcachedir="+p.t.TempDir())...)
	cmd.Dir, cmd.Env = p.Folder, slices.Concat(os.Environ(), p.Env, []string{setupVariable + "=" + setup, defects.WriteVariable + "=" + write})
	text, err := cmd.CombinedOutput()
	return Output{p.t, string(text), err != nil}
}

// Passes demands a pass that has printed each of the texts once.
func (o Output) Passes(once ...string) Output {
	o.t.Helper()
	return o.demand(false, once)
}

// Fails demands a failure that has printed each of the texts once.
func (o Output) Fails(once ...string) Output {
	o.t.Helper()
	return o.demand(true, once)
}

func (o Output) demand(failed bool, once []string) Output {
	o.t.Helper()
	if o.failed != failed {
		o.t.Fatalf("failed is %t:\n%s", o.failed, o.Text)
	}
	for _, text := range once {
		o.Has(1, text)
	}
	return o
}

// Has demands that a text was printed n times.
func (o Output) Has(n int, text string) Output {
	o.t.Helper()
	if count := strings.Count(o.Text, text); count != n {
		o.t.Fatalf("%q is printed %d times, want %d:\n%s", text, count, n, o.Text)
	}
	return o
}
