package report

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/outdir"
)

// Clear removes from a folder the reports and replays that Assay recorded as its own there, unless they were changed since.
func Clear(dir string) error {
	if err := outdir.Clear(dir, ""); err != nil {
		return fmt.Errorf("report: %w", err)
	}
	return nil
}
