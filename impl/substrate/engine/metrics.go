package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/observe"
)

// A markKind says which kind of metric or span update a mark holds.
type markKind uint8

const (
	count markKind = iota
	gauge
	sample
	spanStart
	spanEnd
)

// A mark is a metric or span update that is held until the batch is written, so that rolled-back work is not reported
// (SUBSTRATE-OBSERVE-003).
type mark struct {
	kind   markKind
	name   string
	labels observe.Labels
	n      int64
	d      time.Duration
	trace  *trace
	at     time.Time
	fields observe.Fields
}

// A trace is the span of a call.
type trace struct{ span observe.Span }

// traceCall starts the span of a call if a tracer is configured.
func (e *Engine) traceCall(c *call) {
	if e.cfg.Observe.Tracer == nil {
		return
	}
	c.trace = &trace{}
	f := observe.Fields{Peer: e.cfg.Remote, Obj: c.Obj, ObjKind: c.objKind, Verb: c.Kind, ID: c.ID}
	e.marks = append(e.marks, mark{kind: spanStart, trace: c.trace, at: c.at, fields: f})
}

// traceEnd ends the span of a call.
func (e *Engine) traceEnd(c *call, code string) {
	if c.trace != nil {
		e.marks = append(e.marks, mark{kind: spanEnd, trace: c.trace, at: e.now, fields: observe.Fields{Code: code}})
	}
}

func (e *Engine) mark(m mark) {
	if e.cfg.Observe.Metrics != nil {
		e.marks = append(e.marks, m)
	}
}

// markDepth records the length of an object's outbox (SUBSTRATE-OBSERVE-004).
func (e *Engine) markDepth(o *object) {
	e.mark(mark{kind: gauge, name: observe.OutboxDepth, labels: observe.Labels{Obj: o.name}, n: int64(len(o.rows))})
}

// happen queues an event, to be released once the batch is written.
func (e *Engine) happen(name string, level observe.Level, f observe.Fields) {
	f.Peer = e.cfg.Remote
	e.emit(Event{observe.Event{Name: name, Level: level, At: e.now, Fields: f}})
}

// release publishes the marks and effects that were held until the batch was written. observe.Bag recovers from observers' panics
// (SUBSTRATE-OBSERVE-002).
func (e *Engine) release() {
	b := &e.cfg.Observe
	for _, m := range e.marks {
		switch m.kind {
		case count:
			b.Count(m.name, m.labels, m.n)
		case gauge:
			b.Gauge(m.name, m.labels, m.n)
		case sample:
			b.Observe(m.name, m.labels, m.d)
		case spanStart:
			m.trace.span = b.Start(m.at, observe.SpanOp, m.fields)
		case spanEnd:
			m.trace.span.End(m.at, m.fields)
		}
	}
	if b.Events != nil {
		for _, x := range e.pending {
			if ev, ok := x.(Event); ok {
				b.Emit(ev.Event)
			}
		}
	}
	if e.out == nil {
		e.out = e.pending
	} else {
		e.out = append(e.out, e.pending...)
	}
	e.pending = nil
}
