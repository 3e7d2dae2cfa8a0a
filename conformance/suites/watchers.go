package suites

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
)

// Watchers returns what assay watch can judge, by the name of the protocol on its command line.
func Watchers() map[string]*conformance.Watcher {
	return map[string]*conformance.Watcher{
		"stomp": stomptest.Watcher(),
		"sse":   ssetest.Watcher(),
	}
}
