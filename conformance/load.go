package conformance

// A Sample is one interval of a load test.
type Sample struct {
	Seconds   float64 `json:"s"`          // its end, since the start
	Rate      float64 `json:"rate"`       // messages received a second
	LatencyMS float64 `json:"latency_ms"` // the longest of a first delivery
	Faults    int     `json:"faults"`
	Restarts  int     `json:"restarts,omitempty"`
	Anomalies int     `json:"anomalies"`
}

// Sample adds an interval to the case's timeline.
func (t *T) Sample(s Sample) { t.timeline = append(t.timeline, s) }

// Promised records the breach of a guarantee that the user expects. It is a fail whatever the level of its law.
func (t *T) Promised(b Break) { t.add(b, Fail) }
