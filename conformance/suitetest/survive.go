package suitetest

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/suitetest/peer"
)

// A Hostile is a target that misbehaves on every connection, so that it cannot be tested.
type Hostile struct {
	Name  string
	Serve func(c *net.TCPConn, stop <-chan struct{}) // handles one connection, like a peer.Handler
	Why   string                                     // a substring of the reason expected for the first case
}

// Survives runs a suite on each hostile target, at SCHEME://HOST:PORT. Each run must end within the given time and write a complete
// result file. The first case must be inconclusive, and the others blocked or, if exploratory, not run.
func Survives(t *testing.T, suite *conformance.Suite, scheme string, profile conformance.Profile, within time.Duration, all []Hostile) {
	t.Helper()
	explores := map[string]bool{}
	for _, in := range conformance.Instances(suite.Cases) {
		explores[in.ID()] = in.Case.Explores
	}
	for _, h := range all {
		t.Run(h.Name, func(t *testing.T) {
			t.Parallel()
			res := Whole(t, suite, conformance.Config{
				Target: Target(t, scheme+"://"+peer.Serve(t, h.Serve)), Profile: profile,
			}, within)
			if res.Footer.Exit != conformance.ExitInconclusive {
				testlog.Of(t).Errorf("exit %d, want %d", res.Footer.Exit, conformance.ExitInconclusive)
			}
			first := res.Cases[0]
			if first.Verdict != conformance.Inconclusive || !strings.Contains(first.Reason, h.Why) || len(first.Transcript) == 0 {
				testlog.Of(t).Errorf("first case is %s with %d records: %s", first.Verdict, len(first.Transcript), first.Reason)
			}
			for _, c := range res.Cases[1:] {
				if c.Verdict != conformance.Blocked && (c.Verdict != conformance.NotRun || !explores[c.ID]) {
					testlog.Of(t).Errorf("%s is %s: a target that cannot be judged is found out once", c.ID, c.Verdict)
				}
			}
		})
	}
}

// Whole runs a suite and returns the result. The run must end within the given time and write a result file that can be read back.
func Whole(t testing.TB, suite *conformance.Suite, cfg conformance.Config, within time.Duration) *conformance.Result {
	t.Helper()
	cfg.Out = t.TempDir()
	start := time.Now()
	res := run(t, suite, cfg)
	if took := time.Since(start); took > within {
		testlog.Of(t).Errorf("the run took %v, allowed are %v", took, within)
	}
	f, err := os.Open(filepath.Join(cfg.Out, "result.jsonl"))
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	defer f.Close()
	if _, err := conformance.ReadResult(f); err != nil {
		testlog.Of(t).Error(err)
	}
	return res
}
