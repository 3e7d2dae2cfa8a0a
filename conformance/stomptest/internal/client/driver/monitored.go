package driver

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/spec"
)

// Invariants are the laws that are checked in every case.
var Invariants = append(monitor.Laws(conformance.ClientSide), HandsOn)

// traffic is what the monitor has of a case's connections under test.
type traffic struct {
	monitor  *monitor.Monitor
	conns    map[*check.Conn]*monitor.Conn
	findings []monitor.Finding // that are not reported yet
	muted    bool              // none is reported
}

// found keeps the first finding of each kind. The broker is Assay, which breaks laws on purpose.
func (t *traffic) found(f monitor.Finding) {
	alike := func(o monitor.Finding) bool { return o.Law == f.Law && o.Symptom.Headline == f.Symptom.Headline }
	if f.Side == conformance.ClientSide && !f.Racy && !slices.ContainsFunc(t.findings, alike) {
		t.findings = append(t.findings, f)
	}
}

// Monitored returns the broker's side of a connection under test, of which the monitor sees every byte.
func (c *T) Monitored(conn *conformance.Conn) *check.Conn {
	t := &c.traffic
	if t.monitor == nil {
		t.monitor, t.conns = monitor.New(monitor.Config{Timing: c.Timing(), Found: t.found}), map[*check.Conn]*monitor.Conn{}
	}
	p, judge := c.Wrap(conn.Name, conn), t.monitor.Open(conn.Name)
	t.conns[p] = judge
	p.Sinks = append(p.Sinks, watched{judge, c.watchChosenHeader()})
	return p
}

// watched shows the monitor a connection on which Assay is the broker.
type watched struct {
	judge       *monitor.Conn
	watchHeader func(written []byte)
}

func (w watched) Take(e record.Event) {
	side := conformance.ClientSide
	if e.Kind == record.Written {
		side = conformance.ServerSide
		w.watchHeader(e.Data)
	}
	// An error only says that the monitor has stopped, after it has reported why if that is the client's fault.
	_ = w.judge.Wrote(side, e.Data, e.At)
}

// Unmonitored ends the monitoring of a session. Call it before an order that misuses the library, since the fault is then its user's,
// and before writing past the connection.
func (c *T) Unmonitored(p *check.Conn) *conformance.Conn {
	if judge := c.traffic.conns[p]; judge != nil {
		judge.Close(false)
	}
	return p.Socket
}

// JudgeSilence has the monitor judge whether the client still sends its heart-beats. Call it only if the testee has been inside its
// library all along, since a blocking library can send nothing between two orders.
func (c *T) JudgeSilence(p *check.Conn) {
	now := time.Now()
	p.TakeIn()
	c.traffic.conns[p].JudgeSilence(conformance.ClientSide, now)
}

// MonitorFindings takes what the monitor has found since the last call.
func (c *T) MonitorFindings() []monitor.Finding {
	for p := range c.traffic.conns {
		p.TakeIn()
	}
	findings := c.traffic.findings
	c.traffic.findings = nil
	return findings
}

// JudgeTraffic adds what the monitor has found and the case has not said itself.
func (c *T) JudgeTraffic() {
	if !c.traffic.muted {
		c.ReportMonitored(c.MonitorFindings())
	}
}

func (c *T) ReportMonitored(findings []monitor.Finding) {
	// The same fault has probably led to both, and the case has the better words for it.
	if c.Verdict() == conformance.Fail {
		return
	}
	for _, f := range slices.DeleteFunc(findings, func(f monitor.Finding) bool { return c.Found(f.Law) || !c.concerns(f) }) {
		// A client that misreads an id sends a wrong one back.
		if slices.Contains(AckLaws, f.Law) {
			f.Symptom = f.Symptom.After(c.Basics("")...)
		}
		if f.Loose {
			c.Tolerated(f.Break)
		} else {
			c.Broken(f.Break)
		}
	}
}

// concerns reports whether the case is to report a finding. One that is about something else reports only a fail, and not one that
// even the probe has shown: that would fail every case, and say nothing of any.
func (c *T) concerns(f monitor.Finding) bool {
	running := casecontext.CaseOf(c.Context())
	if running.Monitored || slices.Contains(running.Laws, f.Law) {
		return true
	}
	return casecontext.EvidenceOf(c.Context()).Level(f.Law) == spec.Must && !f.Loose && !slices.Contains(c.Traits.plainFaults, f.Symptom.Headline)
}
