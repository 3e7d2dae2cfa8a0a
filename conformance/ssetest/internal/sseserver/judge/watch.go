package judge

import (
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A Watch has a monitor judge all the traffic of a feed, whatever the case looks for.
type Watch struct {
	*monitor.Monitor
	ledger *monitor.Ledger
}

// NewWatch returns one for [feed.Feed.Sink].
func NewWatch(marks feed.Marks) *Watch {
	m := monitor.New(monitor.Config{})
	ledger := &monitor.Ledger{
		Numbers: marks.Numbers, Decode: marks.Decode, Bare: marks.Bare, Several: marks.Several, Unordered: marks.Unordered, Unconfirmed: marks.Unconfirmed,
	}
	return &Watch{Monitor: m, ledger: m.Keep(ledger)}
}

// Published records publication n.
func (w *Watch) Published(n int, p traffic.Publication) { w.ledger.Published(n, p) }

// Opened begins a stream.
func (w *Watch) Opened(r traffic.Request) traffic.Sink { return w.Open(r) }
