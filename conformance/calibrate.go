package conformance

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/assay/assay/conformance/internal/files/memo"
	"github.com/assay/assay/spec"
)

func platform() string {
	return runtime.GOOS + "/" + runtime.GOARCH + " " + runtime.Version()
}

// BinaryHash returns the SHA-256 of the running executable in hex, empty if it cannot be read.
func BinaryHash() string { return memo.BinaryHash() }

// A Calibrator runs the self-test (the suite against its reference) with the running binary, once per binary and law set, and caches a
// passing outcome in a file.
type Calibrator struct {
	Suite *Suite
	Dir   string // cache folder; empty: run the self-test every time
	// Progress, if not nil, is called with the progress of the self-test. It is not called if the outcome is cached.
	Progress func(Progress)
}

// CacheDir returns the user's cache folder for calibrations, or "" if there is none.
func CacheDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "assay", "calibration")
}

// Calibrate returns the cached calibration or runs the self-test. It can be used as [Config.Calibrate].
func (c Calibrator) Calibrate(ctx context.Context, laws *spec.Catalogue) Calibration {
	var cal Calibration
	if memo.Load(c.Dir, c.Suite.Name, laws.Hash()[:8], &cal) && cal.Binary == BinaryHash() && cal.Laws == laws.Hash() && cal.Reference == "green" {
		return cal
	}
	target, _ := ParseTarget("ref")
	res, err := Run(ctx, c.Suite, Config{Target: target, Progress: c.Progress, Selection: Selection{Only: c.Suite.SelfTest}})
	if ctx.Err() != nil {
		return Calibration{Laws: laws.Hash(), Binary: BinaryHash(), Platform: platform(), Reference: "notrun"}
	}
	if err != nil {
		return Calibration{Laws: laws.Hash(), Binary: BinaryHash(), Platform: platform(), Reference: "red"}
	}
	return c.Remember(res, laws)
}

// Remember converts the result of a run on the reference to a calibration, and caches it if the run passed.
func (c Calibrator) Remember(res *Result, laws *spec.Catalogue) Calibration {
	cal := Calibration{
		Laws: laws.Hash(), Binary: BinaryHash(), Platform: platform(), Reference: "red",
		Cases: res.Footer.Total - res.Footer.Counts[NotRun], At: res.Footer.Finished.Format(time.RFC3339),
	}
	counts := res.Footer.Counts
	if counts[Pass]+counts[Info]+counts[Unsupported] == cal.Cases && res.Footer.Stopped == "" {
		cal.Reference = "green"
		memo.Store(c.Dir, c.Suite.Name, laws.Hash()[:8], cal)
	}
	return cal
}
