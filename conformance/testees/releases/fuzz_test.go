package releases

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/corpus"
)

// fuzzTime is how long each release is fuzzed. A find must come within it, which includes starting the testee, shrinking and confirming.
const fuzzTime = 30 * time.Second

// Fuzzing runs as a user would start it: all generators and versions, and no fixed case.
func TestFuzzingFindsDecodingBugs(t *testing.T) {
	if os.Getenv("ASSAY_KNOWN_BUGS") != "1" {
		t.Skip("runs old releases of client libraries: install them with install.sh and set ASSAY_KNOWN_BUGS=1")
	}
	tried, found := 0, 0
	for _, b := range knownBugs(t) {
		if b.Fuzzed == "" {
			continue
		}
		t.Run(b.Name, func(t *testing.T) {
			tried++
			if f, after := fuzz(t, b, b.Affected); f == nil || after > fuzzTime {
				t.Logf("%s: not found within %v", b.Affected, fuzzTime)
			} else {
				found++
				t.Logf("%s: found after %v: %s", b.Affected, after.Round(100*time.Millisecond), f.Headline)
			}
			if f, _ := fuzz(t, b, b.Fixed); f != nil {
				t.Errorf("%s has it too: %s; expected %s, seen %s", b.Fixed, f.Reason, f.Expected, f.Seen)
			}
		})
	}
	t.Logf("%d of %d found", found, tried)
	if found*100 < tried*80 {
		t.Error("less than 80 % were found")
	}
}

// fuzz returns the first confirmed finding that is the bug; nil if there is none.
func fuzz(t *testing.T, b corpus.KnownBug, release string) (found *conformance.Finding, after time.Duration) {
	folder, err := releasesFolder()
	if err != nil {
		t.Fatal(err)
	}
	argv, err := command(folder, b, release)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	start, passed := time.Now(), false
	_, err = conformance.Run(ctx, stomptest.Client().Campaign(), conformance.Config{Target: conformance.ExecTarget(argv), For: fuzzTime, Progress: func(p conformance.Progress) {
		c := p.Last
		passed = passed || c.Verdict == conformance.Pass
		if ctx.Err() != nil || c.Verdict != conformance.Fail || c.Attempts < 2 || !slices.Contains(b.Versions, c.Version) {
			return
		}
		// What follows "together with" is only a condition of another defect.
		if cause, _, _ := strings.Cut(c.Reason, ", together with"); strings.Contains(cause, "reads") && strings.Contains(cause, b.Fuzzed) {
			found, after = &c.Findings[0], time.Since(start)
			stop()
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	if found == nil && !passed {
		t.Errorf("%s passed no round, so its silence says nothing", release)
	}
	return found, after
}
