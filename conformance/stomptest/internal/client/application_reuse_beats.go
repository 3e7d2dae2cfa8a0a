package client

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const sendsBeatsLaw = "STOMP-HEARTBEAT-005"

// A beatingReuse is a [reuse] whose sessions have heart-beats. A library may stop the timer of the new session with that of the old.
type beatingReuse struct{ reuse }

func drawBeatingReuse(c *driver.T, r *rand.Rand) beatingReuse {
	x := drawReuse(c, r)
	x.Repeats = generate.OneOf[uint8](r, 0, 0, 1) // each session has to be idle for longer than an interval
	return beatingReuse{x}
}

func (x beatingReuse) play(c *driver.T) {
	wanted := "0," + driver.Millis(beat(c))
	p, promised := beatingAs(c, beat(c), 0, wanted)
	interval := max(beat(c), promised)
	if idle(c, p, interval); slices.ContainsFunc(c.MonitorFindings(), isOfMissingBeats) || p.Reader.EOLs == 0 {
		c.Unsupported("the client does not keep to its heart-beats in its first session, which other cases judge")
	}
	for round := range 1 + int(x.Repeats) {
		p = x.nextSession(c, p, round, "heart-beat", wanted)
		idle(c, p, interval)
		found := c.MonitorFindings()
		if at := slices.IndexFunc(found, isOfMissingBeats); at >= 0 {
			x.note(c)
			found[at].Symptom = found[at].Symptom.If(reused)
		} else if p.Reader.EOLs == 0 {
			c.Unsupported("the client promises no heart-beats when it connects again")
		}
		c.Step()
		if c.ReportMonitored(found); c.Verdict().Deviation() {
			return
		}
	}
}

func isOfMissingBeats(f monitor.Finding) bool { return f.Law == sendsBeatsLaw }

// idle has the monitor judge a session in which the testee stays inside its library, since a blocking one sends heart-beats only there.
func idle(c *driver.T, p *check.Conn, interval time.Duration) {
	for until := time.Now().Add(monitor.LongestSilence(interval) + interval/10); time.Now().Before(until); {
		// A library may tell of the end of the previous session once more, so only the connection says whether this one is over.
		if e := c.Next(max(time.Until(until), time.Millisecond)); e.Kind == "lost" || e.Hangs || driver.Over(p) {
			c.Blocked("prerequisite", "the idle session has ended: %s", e)
		}
	}
	c.JudgeSilence(p)
}
