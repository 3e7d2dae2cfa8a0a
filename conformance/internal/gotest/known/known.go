// Package known reads and writes the baseline of a suite in a Go test. Package defects says where that is, and does the same for the helpers
// that have to stay light.
package known

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// Load returns the baseline of a call: given, or else that in its [defects.File]. If there is none it returns nil, or an empty one while [defects.Writing].
func Load(tb testing.TB, call second.Call, given *baseline.Baseline) *baseline.Baseline {
	tb.Helper()
	if given != nil {
		return given
	}
	file := filepath.Join(second.PackageFolder(), defects.File(call))
	b, err := baseline.LoadBaseline(file)
	switch missing := errors.Is(err, fs.ErrNotExist); {
	case missing && defects.Writing():
		return &baseline.Baseline{File: file}
	case missing:
		return nil
	case err != nil:
		testlog.Of(tb).Fatal(err)
	}
	return b
}

// Update changes the file of b, and returns what it holds now. Several processes may do so at once.
func Update(b *baseline.Baseline, update func(*baseline.Baseline) *baseline.Baseline) (*baseline.Baseline, error) {
	if b.File == "" {
		return nil, errors.New(defects.WriteVariable + " is set, and the Baseline in the options was not loaded from a file")
	}
	if err := os.MkdirAll(filepath.Dir(b.File), 0o755); err != nil {
		return nil, err
	}
	return baseline.UpdateFile(b.File, update)
}

// Shown returns the file of b as the user would type it in the package's folder.
func Shown(b *baseline.Baseline) string {
	if short, err := filepath.Rel(second.PackageFolder(), b.File); err == nil && filepath.IsLocal(short) {
		return short
	}
	return b.File
}
