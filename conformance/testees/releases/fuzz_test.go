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

const (
	// fuzzSessions is how many sessions each release gets. A time would make the result depend on the speed of the machine.
	fuzzSessions = 3000
	// fuzzTimeout ends a search that does not get through its sessions, as on a library that waits for a deadline in most of them.
	fuzzTimeout = 2 * time.Minute
)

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
			if f, sessions := fuzz(t, b, b.Affected); f == nil {
				t.Logf("%s: not found in %d sessions", b.Affected, sessions)
			} else {
				found++
				t.Logf("%s: found after %d sessions: %s", b.Affected, sessions, f.Headline)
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

// fuzz returns the first confirmed finding that is the bug, or nil, and the number of sessions that were played.
func fuzz(t *testing.T, b corpus.KnownBug, release string) (found *conformance.Finding, sessions int) {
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
	passed := false
	_, err = conformance.Run(ctx, stomptest.Client().Campaign(), conformance.Config{Target: conformance.ExecTarget(argv), For: fuzzTimeout, Progress: func(p conformance.Progress) {
		c := p.Last
		passed = passed || c.Verdict == conformance.Pass
		if ctx.Err() != nil {
			return
		}
		if p.Search != nil {
			sessions = p.Search.Sessions
		}
		if sessions >= fuzzSessions {
			defer stop()
		}
		if c.Verdict != conformance.Fail || c.Attempts < 2 || !slices.Contains(b.Versions, c.Version) {
			return
		}
		// What follows "together with" is only a condition of another defect.
		if cause, _, _ := strings.Cut(c.Reason, ", together with"); strings.Contains(cause, "reads") && strings.Contains(cause, b.Fuzzed) {
			found = &c.Findings[0]
			stop()
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	if found == nil && !passed {
		t.Errorf("%s passed no round, so its silence says nothing", release)
	}
	return found, sessions
}
