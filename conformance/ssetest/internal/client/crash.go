package client

import "github.com/assay/assay/conformance"

func crashes(exception string) conformance.Symptom {
	return conformance.Symptom{Kind: conformance.SymptomCrash, Consequence: conformance.Crashes, Headline: "Crashes", Exception: exception}
}

// crashed is called when the adapter's process has exited, or the library has thrown past it. That may be the adapter's own fault,
// so it is a finding only if one feature of the stream brings it about again, and a stream without any does not.
func (c *client) crashed(exception string) {
	if c.isExperiment {
		c.crash = exception
		return
	}
	if len(c.sources) == 0 || c.sources[len(c.sources)-1].request == nil || c.lacks(carries) {
		return
	}
	q := search{c: c, field: "data", unproven: true, only: conformance.SymptomCrash}
	if o := c.tryStream([]string{plain.shortest}, false); o == nil || o.crash != "" {
		return
	}
	found := q.among(c.sources[len(c.sources)-1].request.sent)
	if found == nil {
		return
	}
	c.Step()
	c.Adopt(found.trial)
	found.Law, found.Reason = found.law(), "a stream is read as the standard says: "+found.Symptom.Headline
	c.Stopped(found.Break)
}
