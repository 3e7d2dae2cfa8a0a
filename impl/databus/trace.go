package databus

// DefaultTraceInterval is the length of a window of metrics, in milliseconds (DATABUS-TRACE-002).
const DefaultTraceInterval = 5000

// A Trace configures the tracing of a bus. Tracing does not affect the bus's behaviour (DATABUS-TRACE-001).
type Trace struct {
	Enabled bool
	// Interval is the length of a window in milliseconds. 0: [DefaultTraceInterval].
	Interval int64
	// Sink receives the trace events. It is called like a handler, and a panic in it is ignored. It is required if tracing is enabled.
	Sink func(TraceEvent)
}

// A TraceEvent is either a lifecycle event of a bus or the metrics of one window.
type TraceEvent struct {
	Name    string   // such as start, suspend, "status connected" or metrics
	At      int64    // time of the event, in milliseconds
	Metrics *Metrics // set only in a metrics event
}

// Metrics holds the metrics of one window. A percentile is the midpoint of one of twenty 50 ms buckets, the last of which is unbounded.
type Metrics struct {
	Received   int   // publications received by this tab
	Dispatched int   // number of handler calls
	Samples    int   // latency samples, each from the arrival of a publication to the return of a handler
	Average    int64 // mean latency; Average, P50, P95 and Max are in milliseconds, rounded down
	P50, P95   int64
	Max        int64
}

const (
	buckets     = 20
	bucketWidth = 50 // milliseconds
)

// tracer gathers the metrics of one bus.
type tracer struct {
	b      *Bus
	window window
	stop   func() // stops the window timer; nil if it is not running
}

type window struct {
	received, dispatched int
	counts               [buckets]int
	sum, max             int64
}

func (t *tracer) init(b *Bus) { t.b = b }

func (t *tracer) on() bool { return t.b.cfg.Trace.Enabled }

// start starts the timer that emits the metrics of each window.
func (t *tracer) start() {
	if !t.on() || t.stop != nil {
		return
	}
	interval := t.b.cfg.Trace.Interval
	if interval == 0 {
		interval = DefaultTraceInterval
	}
	t.stop = busClock{t.b}.Every(interval, t.emit)
}

// end stops the timer and discards the current window.
func (t *tracer) end() {
	t.discard()
	if t.stop != nil {
		t.stop()
		t.stop = nil
	}
}

// discard resets the current window, for example on PageHide (DATABUS-TRACE-002).
func (t *tracer) discard() { t.window = window{} }

func (t *tracer) received() {
	if t.on() {
		t.window.received++
	}
}

// dispatched counts one call of a handler, latency milliseconds after its publication arrived.
func (t *tracer) dispatched(latency int64) {
	if !t.on() {
		return
	}
	w := &t.window
	latency = max(latency, 0)
	w.dispatched++
	w.counts[min(latency/bucketWidth, buckets-1)]++
	w.sum += latency
	w.max = max(w.max, latency)
}

// emit reports the metrics of the current window, unless it is empty, and starts a new window.
func (t *tracer) emit() {
	w := t.window
	t.discard()
	if w.received == 0 && w.dispatched == 0 {
		return
	}
	m := &Metrics{
		Received: w.received, Dispatched: w.dispatched, Samples: w.dispatched, Max: w.max, P50: w.percentile(50), P95: w.percentile(95),
	}
	if w.dispatched > 0 {
		m.Average = w.sum / int64(w.dispatched)
	}
	t.emitEvent(TraceEvent{Name: "metrics", Metrics: m})
}

// percentile returns the midpoint of the bucket that holds the p-th percentile, or 0 if there are no samples.
func (w *window) percentile(p int) int64 {
	rank := (w.dispatched*p + 99) / 100
	for i, n := range w.counts {
		rank -= n
		if rank <= 0 && w.dispatched > 0 {
			return int64(i)*bucketWidth + bucketWidth/2
		}
	}
	return 0
}

// note emits a lifecycle event.
func (t *tracer) note(name string) {
	if t.on() {
		t.emitEvent(TraceEvent{Name: name})
	}
}

func (t *tracer) emitEvent(e TraceEvent) {
	e.At = t.b.env.Clock.Now()
	sink := t.b.cfg.Trace.Sink
	t.b.call(func() { ignorePanic(func() { sink(e) }) })
}
