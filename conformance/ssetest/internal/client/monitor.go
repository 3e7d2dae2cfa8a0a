package client

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
)

// reportMonitored adds what the monitor has found to a case that has found nothing itself. A case knows best what its own streams
// allow, and one fault spoils much of what follows it.
func (c *client) reportMonitored() {
	if c.isExperiment || c.Verdict() != conformance.Pass {
		return
	}
	if state, ok := c.Capabilities().State.(*runState); ok {
		c.policy.Known = state.shown
	}
	// The server is Assay, which breaks laws on purpose.
	all := slices.DeleteFunc(c.monitor.Findings(), func(f monitor.Finding) bool { return f.Side != conformance.ClientSide })
	if found := c.policy.Select(c.T, all); len(found) > 0 {
		c.reportFinding(found[0])
	}
}

// wholeBody returns the reads of a stream with its closing blocks, which the monitor has judged too. The barrier in them is renamed,
// since an experiment waits for a barrier of its own.
func (r *clientRequest) wholeBody() []string {
	reads := slices.Clone(r.sent)
	if len(reads) > 0 {
		reads[len(reads)-1] += strings.Replace(r.closing, barrier, "last", 1)
	}
	return reads
}

// reportFinding reports a finding of the monitor with the first feature of the stream that the client misreads by itself. A
// stream that was written for another purpose may meet several defects, so that removing one feature proves nothing.
func (c *client) reportFinding(f monitor.Finding) {
	c.Step()
	if f.Law == monitor.LawReconnects {
		c.Broken(f.Break) // the end of a stream brings it about, not its content
		return
	}
	// A varied case is reported only if its values are read correctly without the choices.
	if c.kind != nil && f.Law == lawEvents && !variation.Active(c.Context()) {
		f.Symptom = c.kind.Name(f.Symptom, triage.Beside(c.probed(carries), c.kind.When()))
	}
	for _, s := range c.sources {
		i := slices.IndexFunc(s.requests, func(r *clientRequest) bool { return r.watched == f.Stream })
		switch {
		case i < 0:
		case f.Law == lawEvents:
			search{c: c, field: fieldOf(f.Symptom), unproven: true}.report(f.Break, s.requests[i].wholeBody())
		default:
			before := source{requests: s.requests[:i]}
			search{c: c, field: "id", header: true, unproven: true}.report(f.Break, before.lastStream("id"))
		}
	}
}
