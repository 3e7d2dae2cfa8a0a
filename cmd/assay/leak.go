package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// leakFlags say what the group leak reads of a server. Each overrides its key under leak in the profile.
type leakFlags struct {
	Metrics      string        `help:"Prometheus page or JSON document whose gauges must not grow with the clients that have left (docs/leaks.md)." placeholder:"URL" json:",omitzero"`
	Gauge        []string      `help:"Gauge in which a leak is a fail: a name on that page, or with --start descriptors, threads or memory; may be repeated." placeholder:"NAME" sep:"none" json:",omitzero"`
	GaugeCommand string        `help:"Shell command that prints one more gauge, such as a live heap. With --start it gets the server's process as $$ASSAY_PID." placeholder:"'COMMAND'" json:",omitzero"`
	Release      time.Duration `help:"How long the server may keep what a client has left behind (default 65s). Setting it makes every leak a fail." placeholder:"D" json:",omitzero"`
}

func (f leakFlags) apply(p *conformance.Profile, suite *conformance.Suite) error {
	switch words := f.words(); {
	case words == nil:
		return nil
	case !suite.ReadsGauges():
		return fmt.Errorf("%s is for test and fuzz of stomp, sse-server and sse-proxy, and not for %s", words[0], suite.Name)
	case strings.Contains(f.Metrics+f.GaugeCommand, "***"):
		return errors.New("--metrics, --gauge-command: asterisks stand for a secret that reports leave out; type the value in their place")
	}
	p.Leak = conformance.ProfileLeak{
		Metrics: cmp.Or(f.Metrics, p.Leak.Metrics), Gauges: slices.Concat(p.Leak.Gauges, f.Gauge), Command: f.GaugeCommand,
		Release: cmp.Or(conformance.Duration(f.Release), p.Leak.Release),
	}
	return nil
}

// over returns f with what it leaves open taken from earlier.
func (f leakFlags) over(earlier leakFlags) leakFlags {
	return leakFlags{
		Metrics: cmp.Or(f.Metrics, earlier.Metrics), Gauge: slices.Concat(earlier.Gauge, f.Gauge),
		GaugeCommand: cmp.Or(f.GaugeCommand, earlier.GaugeCommand), Release: cmp.Or(f.Release, earlier.Release),
	}
}

// words returns the flags as they are typed again. The runner masks them.
func (f leakFlags) words() (words []string) {
	add := func(flag, value string) {
		if value != "" {
			words = append(words, flag, conformance.Quote(value))
		}
	}
	add("--metrics", f.Metrics)
	for _, name := range f.Gauge {
		add("--gauge", name)
	}
	add("--gauge-command", f.GaugeCommand)
	if f.Release != 0 {
		add("--release", f.Release.String())
	}
	return words
}
