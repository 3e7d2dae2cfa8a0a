package main

import (
	"time"
)

// leakFlags say what the group leak reads of a server.
type leakFlags struct {
	Metrics      string        `suites:"gauges" strict:"" key:"leak.metrics" help:"Prometheus, OpenMetrics or JSON page whose gauges must not grow with the clients that have left (docs/leaks.md)." placeholder:"URL" json:",omitzero"`
	Gauge        []string      `suites:"gauges" strict:"" key:"leak.gauges" help:"Gauge in which a leak is a fail: a name on that page, or with --start descriptors, threads or memory; may be repeated." placeholder:"NAME" sep:"none" json:",omitzero"`
	GaugeCommand string        `suites:"gauges" strict:"" help:"Shell command that prints one more gauge, such as a live heap. With --start it gets the server's process as $$ASSAY_PID." placeholder:"'COMMAND'" json:",omitzero"`
	Release      time.Duration `suites:"gauges" strict:"" key:"leak.release" help:"How long the server may keep what a client has left behind (default 65s). Setting it makes every leak a fail." placeholder:"D" json:",omitzero"`
}
