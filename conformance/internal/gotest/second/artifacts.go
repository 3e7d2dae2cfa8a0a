package second

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// KeepsArtifacts reports whether go test has got -artifacts. Otherwise it deletes them unread.
func KeepsArtifacts() bool { return flagValue("test.artifacts") == "true" }

// Artifacts returns the folder for the files of a call; empty unless [KeepsArtifacts].
func (c Call) Artifacts() string {
	if !KeepsArtifacts() {
		return ""
	}
	folder := c.tb.ArtifactDir()
	if c.number > 1 {
		folder = filepath.Join(folder, fmt.Sprint(c.number))
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		testlog.Of(c.tb).Fatal(err)
	}
	return folder
}

func flagValue(name string) string {
	if f := flag.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}
