package driver

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A Prober finds out what a client can do. Each experiment is a trial, since it may end the testee's process.
type Prober struct {
	t      *conformance.T
	Caps   conformance.Capabilities
	Traits libraryTraits
	Until  time.Time // for the sizes, which take dozens of experiments
	tried  int       // the largest size known to be taken, if the time has run out
}

// Probe asks the testee what its library can do, and tries what hello does not say.
func Probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	x := &Prober{t: t, Caps: conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Settings: map[string]string{}}}
	x.Until = time.Now().Add(t.Deadline() * 2 / 3)
	// Whatever the reference fails at is for a case to report.
	if t.Target().Reference() {
		x.hello(Of(t))
		return x.Caps
	}
	if x.connects() {
		if slices.Contains(x.Caps.Transports, "ws") {
			x.probeMessages()
		}
		x.ProbeLimits()
	}
	x.Traits.version = ""
	x.Caps.State = x.Traits
	return x.Caps
}

func (x *Prober) try(experiment func(c *T)) conformance.CaseResult {
	return x.t.Try(Keeping(Run(func(c *T) {
		// The sessionWriter knows of no limit, so that an experiment writes what it says.
		c.Traits = libraryTraits{version: x.Traits.version, startup: x.Traits.startup, Reusable: x.Traits.Reusable}
		c.traffic.muted = true // the cases report what the monitor finds here
		experiment(c)
	})))
}

func (x *Prober) note(key, format string, args ...any) {
	x.Caps.Behaviour = append(x.Caps.Behaviour, conformance.Note{Key: key, Value: fmt.Sprintf(format, args...)})
}

func (x *Prober) hello(c *T) {
	// The clock starts once the control connection stands: an interpreter's start says nothing of round trips.
	o := c.Order("hello", nil)
	start := time.Now()
	r, err := o.Try()
	switch {
	case err != nil:
		c.Inconclusive("%v", err)
	case r.Error != "":
		c.Inconclusive("the testee's hello reports an error: %s", r.Error)
	}
	x.Caps.RTT = time.Since(start)
	x.Caps.Software = strings.TrimSpace(r.Library + " " + r.Release)
	if r.Language != "" {
		x.Caps.Software += " (" + r.Language + ")"
	}
	if r.Settings != "" {
		x.Caps.Software += " with " + r.Settings
	}
	known := slices.Clone(traits.AllVersions)
	for _, name := range slices.Concat(Options, OptionalOrders) {
		option := OptionOf(name)
		known = append(known, name, option)
		if !slices.Contains(r.Can, name) && !slices.Contains(r.Can, option) {
			x.Caps.Absent[option] = "the testee's hello does not list " + name
		}
	}
	for _, v := range traits.AllVersions {
		claimed := c.Profile().Versions
		if slices.Contains(r.Can, v) && (claimed == nil || slices.Contains(claimed, v)) {
			x.Caps.Versions = append(x.Caps.Versions, v)
		}
	}
	if len(x.Caps.Versions) == 0 {
		c.Inconclusive("the testee's hello lists no version of 1.0, 1.1 and 1.2")
	}
	if unknown := slices.DeleteFunc(r.Can, func(name string) bool { return slices.Contains(known, name) }); len(unknown) > 0 {
		x.note("hello", "unknown capabilities are ignored: %s", conformance.EscapeMax([]byte(strings.Join(unknown, ", ")), 200))
	}
}

// connects says hello and opens a session, in the highest version that works. It ends the run if the testee's connect fails in all of
// them, and returns false if the library only does not offer them.
func (x *Prober) connects() bool {
	x.Traits.startup = longestStartup
	var failed *conformance.CaseResult
	for i := 0; i == 0 || i < len(x.Caps.Versions); i++ {
		var opened bool
		var began time.Time
		res := x.try(func(c *T) {
			if i == 0 {
				x.hello(c)
			}
			c.steer()
			c.Traits.version, began = x.Caps.Versions[len(x.Caps.Versions)-1-i], time.Now()
			p := c.Connect()
			opened, x.Traits.version, x.Traits.startup = true, c.Traits.version, min(startupFactor*time.Since(began), longestStartup)
			x.Caps.Transports = []string{"tcp"}
			if p.Socket.OverWebSocket() {
				x.Caps.Transports = []string{"ws"}
			}
			x.Traits.Reusable = c.startsOver(p)
			c.Traits.Reusable = x.Traits.Reusable
			for _, f := range c.MonitorFindings() {
				x.Traits.plainFaults = append(x.Traits.plainFaults, f.Symptom.Headline)
			}
		})
		if opened {
			if !x.Traits.Reusable {
				x.note("testee", "one process per case, which is slower: a second connect does not open a new session with the given login")
			}
			return true
		}
		if failed == nil && (res.Verdict != conformance.Unsupported || began.IsZero()) {
			failed = &res
		}
		if began.IsZero() || time.Since(began) > x.t.Timing().Reply {
			break // each further version would take as long
		}
	}
	if failed != nil {
		x.t.Adopt(*failed)
		reason := failed.Reason
		if failed.Verdict == conformance.Blocked {
			_, reason = failed.Blocker()
			reason = "the testee cannot connect: " + reason
		}
		x.t.Inconclusive("%s", reason)
	}
	return false
}

// How much longer a process's first connect may take, in which a library loads its code.
const (
	startupFactor  = 8 // times that of the probe, since the machine will be busier
	longestStartup = 8 * time.Second
)

// probeMessages finds out how the client maps WebSocket messages to frames. A failure counts only if it happens twice.
func (x *Prober) probeMessages() {
	fails := func(experiment func(c *T) Event) bool {
		for range 2 {
			var e Event
			x.try(func(c *T) { e = experiment(c) })
			if e.Kind == "" || e.Kind == "message" {
				return false
			}
		}
		return true
	}
	if fails(func(c *T) Event { return c.Listening().InOneMessage() }) {
		return // without this control, the others show nothing
	}
	k := &x.Traits
	k.noBinary = fails(func(c *T) Event { return c.Listening().InBinary() })
	if k.noBinary {
		x.note("WebSocket", "does not read binary messages")
	}
	k.NoSpanning = fails(func(c *T) Event { return c.Listening().Spanning() })
	if k.NoSpanning {
		x.note("WebSocket", "does not read a frame that spans messages")
	}
	k.NoSharing = fails(func(c *T) Event { return c.Listening().Sharing() })
	if k.NoSharing {
		x.note("WebSocket", "does not read frames that share a message")
	}
}
