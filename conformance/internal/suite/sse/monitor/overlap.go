package monitor

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// Overlaps says that the client has sent a further request while that of s was open, and that neither side has closed either since.
// The caller has waited long enough for a client that is only slow to close the older one.
func (c *Client) Overlaps(s *Stream, further traffic.Request, now time.Time) {
	symptom := misbehaves(conformance.SymptomDuplicate, "request", "Opens two connections at once when it reconnects")
	symptom.Effect = "the application can get each later event twice"
	c.m.found(s.clientFinding(conformance.Break{
		Law: LawReconnects, Reason: "a source has at most one request open", Expected: "one further request", Symptom: symptom,
		Seen: fmt.Sprintf("two requests, both still open after %v", now.Sub(further.At).Round(100*time.Millisecond)),
	}))
}
