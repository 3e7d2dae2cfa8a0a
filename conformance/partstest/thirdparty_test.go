package partstest

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/spec/testtier"
)

// Every test of conformance/lab/parts passes, except those of known defects, which report just that one.
func TestThirdParties(t *testing.T) {
	testtier.Long(t)
	defects := map[string][]string{
		"TestGoSSEAutomaticIDs":     {partlaw.ReplayExact},
		"TestGoSSEByAge":            {partlaw.ReplayExact},
		"TestCentrifugeIdempotency": {partlaw.DedupeDistinct},
		"TestPionJitterBuffer":      {partlaw.SequenceDuplicate},
	}
	runModule(t, "../lab/parts", "go.mod", defects)
}

// slowLeak is the check of a part that gets ever slower as it leaks, so that a busy machine runs out of time before the leak is proven.
const slowLeak = "^TestPionJitterBuffer$/^bounded$"

func TestALeakThatSlowsItsPartIsNoPass(t *testing.T) {
	testtier.Long(t)
	out, _ := exec.Command("go", "test", "-C", "../lab/parts", "-count", "1", "-v", "-run", slowLeak).CombinedOutput()
	switch text := string(out); {
	case strings.Contains(text, "--- SKIP: TestPionJitterBuffer/bounded") && strings.Contains(text, parts.ErrTooSlow.Error()):
		t.Skipf("the machine is too busy to prove the leak:\n%s", text)
	case !strings.Contains(text, "--- FAIL: TestPionJitterBuffer/bounded") || !strings.Contains(text, partlaw.Bounded):
		t.Errorf("want a failure of %s:\n%s", partlaw.Bounded, text)
	}
}

func TestReleasesWithABugAndTheirFixes(t *testing.T) {
	testtier.Long(t)
	t.Run("bugs", func(t *testing.T) {
		runModule(t, "../lab/parts/releases", "go.mod", map[string][]string{
			"TestPionReplayDetector": {partlaw.DedupeRepeat}, "TestWatermillWithoutACap": {partlaw.QueueIsolation},
			"TestExpirableLRU": {partlaw.DedupeExpiry}, "TestFiberIdempotency": {partlaw.Bounded}, "TestPionSampleBuilder": {partlaw.SequenceOrder},
		})
	})
	t.Run("fixes", func(t *testing.T) { runModule(t, "../lab/parts/releases", "fixed.mod", nil) })
}

// runModule runs each test of a module, and demands that it reports just the laws of its defects.
func runModule(t *testing.T, dir, modfile string, defects map[string][]string) {
	binary := filepath.Join(t.TempDir(), "parts.test")
	if out, err := exec.Command("go", "test", "-C", dir, "-modfile", modfile, "-vet=all", "-c", "-o", binary).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	names, err := exec.Command(binary, "-test.list", ".").Output()
	if err != nil || len(names) == 0 {
		t.Fatalf("no tests: %v", err)
	}
	law := regexp.MustCompile(`PARTS-[A-Z]+-\d+`)
	for name := range strings.FieldsSeq(string(names)) {
		t.Run(name, func(t *testing.T) {
			out, err := exec.Command(binary, "-test.run", "^"+name+"$", "-test.skip", slowLeak).CombinedOutput()
			if (err != nil) != (defects[name] != nil) || !slices.Equal(law.FindAllString(string(out), -1), defects[name]) {
				t.Errorf("%v, want the defects %v:\n%s", err, defects[name], out)
			}
		})
	}
}
