package defects

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"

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

// Advice tells how to accept the defects that a test has just reported. command runs that test.
func Advice(command string) string {
	return "To accept these as known defects: " + WriteVariable + "=1 " + command
}
