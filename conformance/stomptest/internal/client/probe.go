package client

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A prober finds out what a client can do. Each experiment is a trial, since it may end the testee's process.
type prober struct {
	t      *conformance.T
	caps   conformance.Capabilities
	traits traits
	until  time.Time // for the sizes, which take dozens of experiments
	tried  int       // the largest size known to be taken, if the time has run out
}

// clientProbe asks the testee what its library can do, and tries what hello does not say.
func clientProbe(_ context.Context, t *conformance.T) conformance.Capabilities {
	x := &prober{t: t, caps: conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Settings: map[string]string{}}}
	x.until = time.Now().Add(t.Deadline() * 2 / 3)
	// Whatever the reference fails at is for a case to report.
	if t.Target().Reference() {
		x.hello(clientOf(t))
		return x.caps
	}
	if x.connects() {
		if slices.Contains(x.caps.Transports, "ws") {
			x.probeMessages()
		}
		x.probeLimits()
	}
	x.traits.version = ""
	x.caps.State = x.traits
	return x.caps
}

func (x *prober) try(experiment func(c *clientT)) conformance.CaseResult {
	return x.t.Try(keeping(runClient(func(c *clientT) {
		// The sessionWriter knows of no limit, so that an experiment writes what it says.
		c.traits = traits{version: x.traits.version, startup: x.traits.startup, reusable: x.traits.reusable}
		c.traffic.muted = true // the cases report what the monitor finds here
		experiment(c)
	})))
}

func (x *prober) note(key, format string, args ...any) {
	x.caps.Behaviour = append(x.caps.Behaviour, conformance.Note{Key: key, Value: fmt.Sprintf(format, args...)})
}

func (x *prober) hello(c *clientT) {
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
	x.caps.RTT = time.Since(start)
	x.caps.Software = strings.TrimSpace(r.Library + " " + r.Release)
	if r.Language != "" {
		x.caps.Software += " (" + r.Language + ")"
	}
	known := slices.Clone(wire.AllVersions)
	for _, name := range clientOptions {
		option := optionOf(name)
		if known = append(known, name, option); !slices.Contains(r.Can, name) && !slices.Contains(r.Can, option) {
			x.caps.Absent[option] = "the testee's hello does not list " + name
		}
	}
	for _, v := range wire.AllVersions {
		claimed := c.Profile().Versions
		if slices.Contains(r.Can, v) && (claimed == nil || slices.Contains(claimed, v)) {
			x.caps.Versions = append(x.caps.Versions, v)
		}
	}
	if len(x.caps.Versions) == 0 {
		c.Inconclusive("the testee's hello lists no version of 1.0, 1.1 and 1.2")
	}
	if unknown := slices.DeleteFunc(r.Can, func(name string) bool { return slices.Contains(known, name) }); len(unknown) > 0 {
		x.note("hello", "unknown capabilities are ignored: %s", conformance.EscapeMax([]byte(strings.Join(unknown, ", ")), 200))
	}
}

// connects says hello and opens a session, in the highest version that works. It ends the run if the testee's connect fails in all of
// them, and returns false if the library only does not offer them.
func (x *prober) connects() bool {
	x.traits.startup = longestStartup
	var failed *conformance.CaseResult
	for i := 0; i == 0 || i < len(x.caps.Versions); i++ {
		var opened bool
		var began time.Time
		res := x.try(func(c *clientT) {
			if i == 0 {
				x.hello(c)
			}
			c.steer()
			c.traits.version, began = x.caps.Versions[len(x.caps.Versions)-1-i], time.Now()
			p := c.Connect()
			opened, x.traits.version, x.traits.startup = true, c.traits.version, min(startupFactor*time.Since(began), longestStartup)
			x.caps.Transports = []string{"tcp"}
			if p.Socket.OverWebSocket() {
				x.caps.Transports = []string{"ws"}
			}
			x.traits.reusable = c.startsOver(p)
			c.traits.reusable = x.traits.reusable
			for _, f := range c.monitorFindings() {
				x.traits.plainFaults = append(x.traits.plainFaults, f.Symptom.Headline)
			}
		})
		if opened {
			if !x.traits.reusable {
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
			_, reason, _ = strings.Cut(reason, ": ") // without the name of the prerequisite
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
func (x *prober) probeMessages() {
	fails := func(experiment func(c *clientT) event) bool {
		for range 2 {
			var e event
			if x.try(func(c *clientT) { e = experiment(c) }); e.Kind == "" || e.Kind == "message" {
				return false
			}
		}
		return true
	}
	if fails(func(c *clientT) event { return c.listening().inOneMessage() }) {
		return // without this control, the others show nothing
	}
	k := &x.traits
	if k.noBinary = fails(func(c *clientT) event { return c.listening().inBinary() }); k.noBinary {
		x.note("WebSocket", "does not read binary messages")
	}
	if k.noSpanning = fails(func(c *clientT) event { return c.listening().spanning() }); k.noSpanning {
		x.note("WebSocket", "does not read a frame that spans messages")
	}
	if k.noSharing = fails(func(c *clientT) event { return c.listening().sharing() }); k.noSharing {
		x.note("WebSocket", "does not read frames that share a message")
	}
}

// clientAlive opens a session and takes one message, the least that a client in working order does. A testee
// that manages nothing at all is so found out early.
func clientAlive(c *clientT) {
	c.traffic.muted = true // a faulty client is alive all the same
	sub := c.Subscribe(c.Connect(), "auto")
	sub.Deliver("alive")
	if e := c.Await("message"); e.Kind != "message" {
		c.Blocked("stomp/client/decode/text", "a message is not shown: %s", e)
	}
}
