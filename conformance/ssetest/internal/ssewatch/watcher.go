// Package ssewatch finds the event streams in the HTTP/1.1 traffic of a watch, and shows them to the monitor.
package ssewatch

import (
	"cmp"
	"hash/maphash"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
)

// Watcher returns what assay watch sse judges with.
func Watcher() *conformance.Watcher {
	suite := sseserver.Suite()
	suite.Name, suite.Title = "sse", "SSE traffic"
	return &conformance.Watcher{
		Suite: suite,
		Laws: map[conformance.Side][]string{
			conformance.ServerSide: {
				monitor.LawStatus, monitor.LawType, monitor.LawUTF8, monitor.LawLines, monitor.LawComplete, monitor.LawResume,
				monitor.LawReadable, monitor.LawDocumented, monitor.LawSent, monitor.LawFlushed, monitor.LawDelivery,
			},
			conformance.ClientSide: {monitor.LawCutID, monitor.LawTextID, monitor.LawReportedID, monitor.LawRetry, monitor.LawNoContent},
		},
		NewMonitor: newWatch,
	}
}

type watch struct {
	cfg     conformance.MonitorConfig
	monitor *monitor.Monitor
	seed    maphash.Seed
}

func newWatch(cfg conformance.MonitorConfig) conformance.Monitor {
	if cfg.Unread == nil {
		cfg.Unread = func(string, string) {}
	}
	cfg.Timing.Reply = cmp.Or(cfg.Timing.Reply, conformance.DefaultTiming().Reply)
	w := &watch{cfg: cfg, seed: maphash.MakeSeed()}
	w.monitor = monitor.New(monitor.Config{Redact: !cfg.Bodies, Found: func(f monitor.Finding) {
		// A watch keeps only the latest secrets, and a stream may be older than all of them.
		w.hide(f.Stream.Secrets)
		cfg.Found(f.Sighting)
	}})
	return w
}

func (w *watch) hide(secrets []string) {
	for _, secret := range secrets {
		w.cfg.Secret(secret)
	}
}

func (w *watch) Open(name string) conformance.ConnMonitor { return &conn{watch: w, name: name} }

func (w *watch) Tick(now time.Time) { w.monitor.Tick(now) }

// Finish has nothing to do, since no finding waits for more evidence.
func (w *watch) Finish() {}

// Checked need not ask for the side, since each law binds only one.
func (w *watch) Checked(_ conformance.Side, law string) int {
	if w.monitor.Events() == 0 {
		return 0 // the heads of streams have shown next to nothing
	}
	return w.monitor.Checked(law)
}
