package observe

import "time"

// A Level is the severity of a log line.
type Level uint8

// The levels, in increasing severity.
const (
	Debug Level = iota
	Info
	Warn
	Error
)

// String returns debug, info, warn or error.
func (l Level) String() string {
	switch l {
	case Debug:
		return "debug"
	case Info:
		return "info"
	case Warn:
		return "warn"
	}
	return "error"
}

// Fields say what a log line, an event or a span is about. An empty field is absent. Fields is passed by value, so that a call to a Bag
// without observers allocates nothing.
type Fields struct {
	Peer    string // authenticated id of the other side
	Conn    string // connection id
	Obj     string // object name; valid ones only (SUBSTRATE-ADDR-003)
	ObjKind string
	Verb    string
	ID      string // the op's id
	Code    string // code of an err, a reject, a denial or a close
	From    uint64 // start of a range, usually of seqs
	To      uint64 // end of the range, inclusive
	Unknown bool   // the outcome of the op is not known (SUBSTRATE-OUTBOX-008, SUBSTRATE-FINALITY-008)
	Err     error
}

// An Event is something that a host may want to act upon. The names are the constants that begin with Event.
type Event struct {
	Name  string
	Level Level
	At    time.Time // time on the clock that drives the engine
	Fields
}

// Labels distinguish the series of one metric. [Signals] lists the labels of each metric; the others are empty.
type Labels struct {
	Obj, Verb, ObjKind, Code string
}

// A Logger receives log lines. Like every observer, it may be called from several goroutines at once.
type Logger interface {
	Log(level Level, msg string, f Fields)
}

// Metrics receives measurements. [Signals] lists the metric names.
type Metrics interface {
	// Count adds n, which is not negative, to a counter.
	Count(name string, l Labels, n int64)
	// Gauge sets a gauge.
	Gauge(name string, l Labels, value int64)
	// Observe adds a sample, in milliseconds, to a histogram.
	Observe(name string, l Labels, ms float64)
}

// Events receives events.
type Events interface {
	Emit(e Event)
}

// A Tracer opens spans. Times are those of the clock that drives the engine.
type Tracer interface {
	Start(at time.Time, name string, f Fields) Span
}

// A Span lasts from Start until End, which is called once.
type Span interface {
	Mark(at time.Time, name string, f Fields)
	// End closes the span. A code or an error in f marks the span as failed.
	End(at time.Time, f Fields)
}

// A Bag holds the observers for logs, metrics, events and spans. Any of them may be nil (SUBSTRATE-OBSERVE-001).
type Bag struct {
	Logger  Logger
	Metrics Metrics
	Events  Events
	Tracer  Tracer
}

// NoObservability is the bag that observes nothing. It is the default wherever a bag can be given.
func NoObservability() Bag { return Bag{} }

// Log passes a line to the logger.
func (b *Bag) Log(level Level, msg string, f Fields) {
	if b.Logger != nil {
		guardLog(b.Logger, level, msg, &f)
	}
}

// Count adds n to a counter.
func (b *Bag) Count(name string, l Labels, n int64) {
	if b.Metrics != nil {
		guardCount(b.Metrics, name, l, n)
	}
}

// Gauge sets a gauge.
func (b *Bag) Gauge(name string, l Labels, value int64) {
	if b.Metrics != nil {
		guardGauge(b.Metrics, name, l, value)
	}
}

// Observe adds a sample to a histogram of milliseconds.
func (b *Bag) Observe(name string, l Labels, d time.Duration) {
	if b.Metrics != nil {
		guardObserve(b.Metrics, name, l, float64(d)/float64(time.Millisecond))
	}
}

// Emit passes an event to the Events observer.
func (b *Bag) Emit(e Event) {
	if b.Events != nil {
		guardEmit(b.Events, &e)
	}
}

// Start opens a span. The result is never nil and never panics.
func (b *Bag) Start(at time.Time, name string, f Fields) Span {
	if b.Tracer == nil {
		return noSpan{}
	}
	return guardStart(b.Tracer, at, name, &f)
}

// Enabled reports whether b observes anything.
func (b *Bag) Enabled() bool {
	return b.Logger != nil || b.Metrics != nil || b.Events != nil || b.Tracer != nil
}

type noSpan struct{}

func (noSpan) Mark(time.Time, string, Fields) {}
func (noSpan) End(time.Time, Fields)          {}
