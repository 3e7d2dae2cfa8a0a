package second

import (
	"flag"
	"os"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/postmortem"
)

// coverageFolder returns where all processes leave their counters, which the first adds up at its end; empty without -cover. go test
// names that folder, and a binary from go test -c has none.
var coverageFolder = sync.OnceValue(func() string {
	const name = "test.gocoverdir"
	if testing.CoverMode() != "" && flagValue(name) == "" {
		if folder, err := os.MkdirTemp("", "assay"); err == nil && flag.Set(name, folder) == nil {
			postmortem.RemoveAtExit(folder)
		}
	}
	return flagValue(name)
})
