// Package known finds and writes the baseline of a Go test. Every helper uses it, so that they all have one way to list known defects.
package known

import (
	"errors"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/gotest/second"
)

// WriteVariable makes a test write its baseline. A flag would fail in every other package of go test ./..., which does not know it.
const WriteVariable = "ASSAY_WRITE_BASELINE"

// Writing reports whether the user has asked for the baselines to be written.
func Writing() bool {
	value := os.Getenv(WriteVariable)
	return value != "" && value != "0"
}

// File returns where the baseline of a call is, from the folder of its package.
func File(call second.Call) string {
	// A subtest's name may have characters that some file systems refuse.
	return filepath.Join("testdata", "assay", strings.ReplaceAll(url.QueryEscape(call.Name()), "%2F", ".")+".yaml")
}

// Load returns the baseline of a call: given, or else that in its [File]. If there is none it returns nil, or an empty one while [Writing].
func Load(tb testing.TB, call second.Call, given *baseline.Baseline) *baseline.Baseline {
	tb.Helper()
	if given != nil {
		return given
	}
	file := filepath.Join(second.PackageFolder(), File(call))
	b, err := baseline.LoadBaseline(file)
	switch missing := errors.Is(err, fs.ErrNotExist); {
	case missing && Writing():
		return &baseline.Baseline{File: file}
	case missing:
		return nil
	case err != nil:
		tb.Fatal(err)
	}
	return b
}

// Update changes the file of b, and returns what it holds now. Several processes may do so at once.
func Update(b *baseline.Baseline, update func(*baseline.Baseline) *baseline.Baseline) (*baseline.Baseline, error) {
	if b.File == "" {
		return nil, errors.New(WriteVariable + " is set, and the Baseline in the options was not loaded from a file")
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

// Advice tells how to accept the defects that a test has just reported. command runs that test.
func Advice(command string) string {
	return "To accept these as known defects: " + WriteVariable + "=1 " + command
}
