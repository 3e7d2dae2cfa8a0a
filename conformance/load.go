package conformance

// A Sample is one interval of a load test.
type Sample struct {
	Seconds   float64 `json:"s"`          // end of the interval, since the start of the test
	Rate      float64 `json:"rate"`       // messages received per second
	LatencyMS float64 `json:"latency_ms"` // highest latency of a first delivery
	Faults    int     `json:"faults"`
	Restarts  int     `json:"restarts,omitempty"`
	Anomalies int     `json:"anomalies"`
}

// Sample adds an interval to the case's timeline.
func (t *T) Sample(s Sample) { t.timeline = append(t.timeline, s) }

// Promised records the violation of a guarantee that the user asked for. The verdict is fail, whatever the level of the law.
func (t *T) Promised(b Break) { t.add(b, Fail) }
