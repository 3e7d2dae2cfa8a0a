package monitor

import "github.com/assay/assay/conformance"

// watching is a Monitor of other people's traffic, over TCP or WebSocket.
type watching struct{ *Monitor }

// NewWatching returns the monitor of a watch.
func NewWatching(cfg conformance.MonitorConfig) conformance.Monitor {
	return watching{New(Config{
		Timing: cfg.Timing, Private: true, Bodies: cfg.Bodies, Secret: cfg.Secret,
		Found: func(f Finding) { cfg.Found(f.Sighting) },
	})}
}

func (w watching) Open(name string) conformance.ConnMonitor {
	return &carried{Conn: w.Monitor.Open(name)}
}
