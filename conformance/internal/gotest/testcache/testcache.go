// Package testcache keeps go test from caching a pass whose target it cannot see.
package testcache

import (
	"flag"
	"os"
	"strings"
	"sync"
)

// Disable makes go test run the tests of this package again the next time.
//
// go test caches a result only together with the log of the files and variables that the tests have read. It has no call for this, so
// the log is spoiled.
var Disable = sync.OnceFunc(func() {
	log := flag.Lookup("test.testlogfile")
	if log == nil || log.Value.String() == "" {
		return
	}
	os.Getenv(strings.Repeat("_", 1<<16)) // a line that is longer than the log's buffer brings its header into the file
	_ = os.Truncate(log.Value.String(), 0)
})
