package eventbustest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

const bugVariable = "ASSAY_TEST_BUS_BUG"

func faultyBus(f *testing.F) eventbustest.Factory {
	bug := os.Getenv(bugVariable)
	if bug == "" {
		f.Skip("the tests below run it with a bug")
	}
	return portChoices{bug: bug}.newBus
}

func FuzzFaultyBus(f *testing.F) {
	eventbustest.FuzzBus(f, faultyBus(f), suitetest.Options{Only: []string{"eventbus/bus/property/resumes@seed"}})
}

func FuzzFaultyRounds(f *testing.F) {
	suitetest.Fuzz(f, bus.Suite(), configFor(faultyBus(f), "eventbus/bus/property/*"))
}

// A folder stands for the package of a user, in which this test binary runs.
type folder struct {
	t    *testing.T
	path string
}

func (d folder) run(bug, write string, passes bool, args ...string) string {
	d.t.Helper()
	self, err := os.Executable()
	if err != nil {
		d.t.Fatal(err)
	}
	cmd := exec.CommandContext(d.t.Context(), self, args...)
	cmd.Dir, cmd.Env = d.path, append(os.Environ(), bugVariable+"="+bug, "ASSAY_WRITE_BASELINE="+write)
	out, err := cmd.CombinedOutput()
	if (err == nil) != passes {
		d.t.Fatalf("%s, %v: %v\n%s", bug, args, err, out)
	}
	return string(out)
}

func TestAFuzzTestShowsADefectOnceAndCanListIt(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, test := range []string{"FuzzFaultyBus", "FuzzFaultyRounds"} {
		d, run := folder{t, t.TempDir()}, "-test.run=^"+test+"$"
		out := d.run("never warns", "", false, run, "-test.artifacts", "-test.outputdir="+d.path)
		for _, once := range []string{"FAIL  Warns a slow subscriber", "--- FAIL: " + test + "/", "$/^seed#", "ASSAY_WRITE_BASELINE=1", "transcript.txt"} {
			if strings.Count(out, once) != 1 || len(out) > 4<<10 {
				t.Errorf("want %q once, in 4 KiB:\n%s", once, out)
			}
		}

		d.run("never warns", "1", true, run)
		d.run("never warns", "", true, run)
		d.run("never evicts", "", false, run)
	}
}

func TestWorkersWriteABaselineAndSearchPastIt(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	d := folder{t, t.TempDir()}
	fuzz := []string{"-test.run=^$", "-test.fuzz=^FuzzFaultyBus$", "-test.fuzztime=200x", "-test.parallel=2", "-test.fuzzcachedir=" + t.TempDir()}
	d.run("never warns", "1", true, fuzz...)
	written, err := conformance.LoadBaseline(filepath.Join(d.path, "testdata", "assay", "FuzzFaultyBus.yaml"))
	if err != nil || len(written.Defects) != 1 {
		t.Fatalf("%+v, %v", written, err)
	}

	d.run("never warns", "", true, fuzz...)
	if out := d.run("never evicts", "", false, fuzz...); strings.Count(out, "FAIL  ") != 1 {
		t.Error(out)
	}
}

func TestAKnownFailureIsNeitherShrunkNorRepeated(t *testing.T) {
	fuzzer := newFuzzer(t, portChoices{bug: "never warns"}.newBus)
	fuzzer.Known = func(conformance.Finding) bool { return true }
	play := randomInputs(t, fuzzer)
	for range 200 {
		if res := play(); res.Verdict == conformance.Fail {
			if res.Attempts != 1 || !strings.Contains(suitetest.Told(res), " 0 more to shrink") {
				t.Error(suitetest.Told(res))
			}
			return
		}
	}
	t.Error("no input fails")
}
