package report

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/files/filelock"
	"github.com/assay/assay/conformance/internal/files/outdir"
)

// Clear removes from a folder the reports and replays that Assay recorded as its own there, unless they were changed since.
func Clear(dir string) error {
	if err := filelock.Check(outdir.LockFile(dir)); err != nil {
		return fmt.Errorf("out %s: %w", dir, err)
	}
	if err := outdir.Clear(dir, ""); err != nil {
		return fmt.Errorf("report: %w", err)
	}
	return nil
}

// Lock keeps runs and other reports out of a folder until release is called. It fails if one is writing there.
func Lock(dir string) (release func(), err error) {
	if release, err = filelock.Acquire(outdir.LockFile(dir)); err != nil {
		return nil, fmt.Errorf("out %s: %w", dir, err)
	}
	return release, nil
}
