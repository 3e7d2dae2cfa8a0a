package server

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// The smallest and the largest queue that can be asked for.
const (
	smallQueue = 16
	largeQueue = 2048
)

// What is published beside a reader that takes nothing: events that each fill much of a socket's buffer, in bursts that stay below
// the byte cap, so that a reader that keeps up is not overrun, and in the end more than systems hold for a connection: 4 MiB on the
// sending side of a Linux as it comes.
const (
	heavySize   = 100 << 10
	heavyBurst  = 18
	heavyEnough = 4 * heavyBurst // on such a Linux
	heavyMost   = 4 * heavyEnough
)

// An overflow is a session in which one reader took nothing for a while and another one kept up.
type overflow struct {
	x       *wire.Session
	reader  *wire.Stream
	healthy *wire.Stream // with the largest
	younger *wire.Stream // like healthy, but opened after the reader; nil without between
	between bool
	evicted *wire.Event // client_evicted on the reader; nil: it did not get to see it
}

// newOverflow opens a session with a reader that keeps up.
func newOverflow(w *wire.T) *overflow {
	x := w.Open()
	o := &overflow{x: x, healthy: x.Opened("healthy", wire.StreamRequest{Query: fmt.Sprintf("maxQueued=%d", largeQueue)})}
	x.Settle(o.healthy)
	return o
}

// stall has a new reader take nothing until n heavy events are published, and then everything. It reports whether the reader
// got to the end of what was published; if not its response has ended, or is about to: how soon it hears of that no law says.
func (o *overflow) stall(maxQueued, n int) bool {
	w, x := o.x.T, o.x
	o.reader = x.Opened("reader", wire.StreamRequest{Query: fmt.Sprintf("maxQueued=%d", maxQueued)})
	o.reader.Conn.Hold()
	if o.between {
		o.younger = x.Opened("younger", wire.StreamRequest{Query: fmt.Sprintf("maxQueued=%d", largeQueue)})
		x.Settle(o.healthy, o.younger)
	}
	for ; n > 0; n -= heavyBurst {
		heavy(x, "", o.healthy, min(n, heavyBurst))
		if o.between {
			o.keepsUp(o.younger)
		}
	}
	word := x.Settle(o.healthy)
	o.reader.Conn.Release()
	kept := o.reader.Await(func(e *wire.Event) bool { return e.Holds(word) || e.Kind() == "client_evicted" }, w.Timing().Reply+w.Timing().Close)
	if kept != nil && kept.Kind() != "client_evicted" {
		return true
	}
	o.evicted = kept
	o.reader.Read(w.Timing().Close)
	return false
}

// keepsUp has a reader that is not to be affected take all that the healthy one has.
func (o *overflow) keepsUp(st *wire.Stream) {
	const law, reason = "EVENTBUS-EVICT-007", "a reader that has joined after the evicted one is not affected"
	w, word := o.x.T, o.x.Settle(o.healthy)
	if st.Await(wire.Containing(word), w.Timing().Reply) == nil {
		o.x.Settle(o.healthy) // a later event tells a lost one from a late one
		if st.Await(func(e *wire.Event) bool { return e.ID() >= o.healthy.Last() }, w.Timing().Reply) == nil {
			st.Miss(law, reason, "the events that the older reader has")
		}
	}
	if gap := wire.IDGaps(st.Numbered()); gap != "" {
		w.Stopped(conformance.Break{Law: law, ID: "younger", Reason: reason, Expected: "ids with step 1", Seen: gap})
	}
}

// overrun publishes more than a reader with the smallest queue that takes nothing can be behind.
func overrun(w *wire.T) *overflow { return overrunBy(w, smallQueue) }

func overrunBy(w *wire.T, maxQueued int) *overflow { return newOverflow(w).overrun(maxQueued) }

func (o *overflow) overrun(maxQueued int) *overflow {
	w := o.x.T
	for n := 2 * heavyBurst; n <= heavyMost; n *= 2 {
		if !o.stall(maxQueued, n) {
			return o
		}
		o.reader.Close()
		if o.between {
			o.younger.Close()
		}
	}
	w.Unsupported("%d events of %d KiB did not overrun a reader with maxQueued=%d that took nothing", heavyMost, heavySize>>10, maxQueued)
	return nil
}

// heavy publishes n heavy events at once and waits until a reader has them. Fewer break law, or block if that is empty.
func heavy(x *wire.Session, law string, st *wire.Stream, n int) {
	word := x.T.Unique("b")
	x.BurstText(n, word+strings.Repeat("x", heavySize))
	x.CameUnder(law, st, n, word)
}

// seen tells how the reader's response ended, without what differs from run to run.
func (o *overflow) seen() string {
	var kinds []string
	for _, e := range o.reader.All(func(e *wire.Event) bool { return e.Synthetic() }) {
		kinds = append(kinds, e.Kind())
	}
	return fmt.Sprintf("synthetic frames: %s; %s; body %s", strings.Join(kinds, ", "), wire.IDRange(o.reader.Numbered()), o.reader.Resp.State())
}

// mustEvict returns client_evicted, without which the case is blocked.
func (o *overflow) mustEvict() *wire.Event {
	if o.evicted == nil {
		o.x.T.Note("evicted reader", "%s", o.seen())
		o.x.T.Blocked("eventbus/server/evict/last-frame", "client_evicted did not arrive")
	}
	return o.evicted
}

// laggard is a case with a reader that takes nothing for a while. It runs alone, since what it publishes is heavy.
func laggard(id, title string, versions, laws []string, run func(w *wire.T)) conformance.Case {
	return conformance.Case{ID: id, Title: title, Laws: laws, Versions: versions, Needs: wire.Needs(wire.WebPublish, wire.WebBurst), Alone: true, Run: wire.Run(run)}
}

func serverEvictCases() []conformance.Case {
	return []conformance.Case{
		laggard("eventbus/server/evict/last-frame", "a reader that is overrun gets client_evicted as its last frame", driver.AllDialects, []string{"EVENTBUS-SSE-005"}, func(w *wire.T) {
			o := overrun(w)
			if o.evicted == nil {
				w.Stopped(conformance.Break{
					Law: "EVENTBUS-SSE-005", Reason: "an overflow reaches the client as client_evicted", Timed: o.reader.Resp.End == wire.BodyOpen,
					Expected: "client_evicted", Seen: o.seen(),
				})
			}
			last := o.reader.Events[len(o.reader.Events)-1]
			w.Check(last == o.evicted, "EVENTBUS-SSE-005", "client_evicted is the last frame", "nothing behind it", last.String())
		}),
		laggard("eventbus/server/evict/clean-end", "the response of a reader that is overrun ends normally", driver.AllDialects, []string{"EVENTBUS-SSE-005"}, func(w *wire.T) {
			o := overrun(w)
			end := o.reader.Resp.End
			w.Step()
			if !end.Clean() {
				w.Broken(conformance.Break{
					Law: "EVENTBUS-SSE-005", Reason: "the response of an evicted reader is terminated normally", Timed: end == wire.BodyOpen,
					Expected: "the end of the body by its framing", Seen: o.seen(),
				})
			}
		}),
		laggard("eventbus/server/evict/queued-frames-first", "an evicted reader gets what was queued before, in order and without gap", driver.AllDialects, []string{"EVENTBUS-SSE-005", "EVENTBUS-EVICT-002"}, func(w *wire.T) {
			o := overrun(w)
			o.mustEvict()
			all := o.reader.Numbered()
			w.Check(wire.IDGaps(all) == "", "EVENTBUS-EVICT-002", "the frames before client_evicted are those that were queued", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
			w.Check(len(all) >= smallQueue, "EVENTBUS-SSE-005", "the frames that were queued are delivered", fmt.Sprintf("at least %d", smallQueue), wire.IDRange(all))
		}),
		laggard("eventbus/server/evict/members", "what client_evicted says", driver.AllDialects, []string{"EVENTBUS-EVICT-003", "EVENTBUS-EVICT-005"}, func(w *wire.T) {
			e := overrun(w).mustEvict()
			w.Check(e.Text("reason") == "queue_overflow", "EVENTBUS-EVICT-003", "a full queue evicts for its frames", "queue_overflow", e.String())
			equals(w, "EVENTBUS-EVICT-003", "maxQueued is the cap of this reader", e, "maxQueued", smallQueue)
			equals(w, "EVENTBUS-EVICT-003", "queueSize is the number of frames before the refused event", e, "queueSize", smallQueue)
			exactly(w, "EVENTBUS-EVICT-005", "data holds the reason, droppedAfter and four measurements", e, "droppedAfter maxQueued maxQueuedBytes queueSize queuedBytes reason")
			bytes, ok := e.Number("queuedBytes")
			w.Check(ok && bytes > 0, "EVENTBUS-EVICT-003", "queuedBytes is the size of what was queued", "a number over 0", e.String())
		}),
		laggard("eventbus/server/evict/bytes", "a reader with room for many more frames is evicted at the byte cap", driver.AllDialects, []string{"EVENTBUS-EVICT-003", "EVENTBUS-EVICT-005", "EVENTBUS-EVICT-004", "EVENTBUS-SUBSCRIBE-005"}, func(w *wire.T) {
			o := overrunBy(w, largeQueue)
			e := o.mustEvict()
			w.Check(e.Text("reason") == "queue_bytes_overflow", "EVENTBUS-EVICT-003", "a queue that is full by its octets evicts for them", "queue_bytes_overflow", e.String())
			exactly(w, "EVENTBUS-EVICT-005", "data holds the reason, droppedAfter, four measurements and the size of the refused event", e, "droppedAfter eventBytes maxQueued maxQueuedBytes queueSize queuedBytes reason")
			equals(w, "EVENTBUS-SUBSCRIBE-005", "maxQueuedBytes is 2 MiB", e, "maxQueuedBytes", 2<<20)
			equals(w, "EVENTBUS-EVICT-003", "maxQueued is the cap of this reader", e, "maxQueued", largeQueue)
			queued, _ := e.Number("queuedBytes")
			event, _ := e.Number("eventBytes")
			w.Check(queued <= 2<<20 && queued+event > 2<<20, "EVENTBUS-EVICT-003", "the refused event would have gone over the cap, and what was queued had not", "queuedBytes + eventBytes over 2097152", e.String())
			equals(w, "EVENTBUS-EVICT-004", "droppedAfter is the id of the refused event", e, "droppedAfter", o.reader.Last()+1)
		}),
		laggard("eventbus/server/evict/no-id", "client_evicted has no id", driver.AllDialects, []string{"EVENTBUS-EVICT-005", "EVENTBUS-ID-004"}, func(w *wire.T) {
			e := overrun(w).mustEvict()
			_, has := e.Envelope["id"]
			w.Check(!has && len(e.IDLines) == 0, "EVENTBUS-ID-004", "client_evicted has no id", "no id line and no member id", e.Lines[0])
			w.Check(wire.MemberNames(e.Envelope) == "_meta data type v", "EVENTBUS-EVICT-005", "the envelope holds v, type and data, and _meta on the wire", "_meta data type v", wire.MemberNames(e.Envelope))
		}),
		laggard("eventbus/server/evict/dropped-after", "droppedAfter is the id of the first event that the reader did not get", driver.AllDialects, []string{"EVENTBUS-EVICT-004"}, func(w *wire.T) {
			o := overrun(w)
			equals(w, "EVENTBUS-EVICT-004", "droppedAfter is the id of the refused event", o.mustEvict(), "droppedAfter", o.reader.Last()+1)
		}),
		laggard("eventbus/server/evict/byte-cap", "the byte cap is that of the server, whatever the query says", driver.AllDialects, []string{"EVENTBUS-HTTP-005", "EVENTBUS-SUBSCRIBE-005"}, func(w *wire.T) {
			equals(w, "EVENTBUS-HTTP-005", "maxQueuedBytes is 2 MiB", overrun(w).mustEvict(), "maxQueuedBytes", 2<<20)
		}),
		laggard("eventbus/server/evict/comes-back", "an evicted reader that resumes gets the refused event first", driver.AllDialects, []string{"EVENTBUS-EVICT-007", "EVENTBUS-RING-004"}, func(w *wire.T) {
			o := overrun(w)
			last := o.reader.Last()
			if last == 0 {
				w.Inconclusive("the reader got no event before it was evicted")
			}
			r := resume(o.x, "again", last, wire.StreamRequest{Query: fmt.Sprintf("maxQueued=%d", largeQueue)})
			if e := r.resync(); e != nil && e.Text("reason") == "ring_evicted" {
				o.mustEvict() // a reader that has lost its backlog with that frame is further behind than the case has meant
				w.Inconclusive("the burst was longer than what the target keeps")
			}
			w.Check(r.first() == last+1 && wire.IDGaps(r.frames) == "", "EVENTBUS-RING-004", "an event that was refused for one reader is kept", fmt.Sprintf("ids from %d, step 1", last+1), r.String())
			if r.resync() == nil { // a target need not replay megabytes
				r.goesOn(o.x, "EVENTBUS-EVICT-007")
			}
		}),
		laggard("eventbus/server/evict/others-stay", "a reader beside the evicted one gets every event", driver.AllDialects, []string{"EVENTBUS-EVICT-007", "EVENTBUS-ID-005"}, func(w *wire.T) {
			o := newOverflow(w)
			o.between = w.HTTP().Subscribers == 0 || w.HTTP().Subscribers > 4 // closed streams may still hold two slots
			o.overrun(smallQueue)
			all := o.healthy.Numbered()
			w.Check(wire.IDGaps(all) == "" && len(all) > heavyBurst, "EVENTBUS-EVICT-007", "other readers are not affected", fmt.Sprintf("over %d events, step 1", heavyBurst), wire.IDRange(all)+" "+wire.IDGaps(all))
			// A frame that is made for one reader takes no id, so that no id is missing before and behind it.
			o.x.Settle(o.healthy)
			all = o.healthy.Numbered()
			w.Check(wire.IDGaps(all) == "", "EVENTBUS-ID-005", "an eviction uses no id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
			w.Check(len(o.healthy.All(wire.OfKind("client_evicted"))) == 0, "EVENTBUS-EVICT-007", "the eviction is told to the evicted reader only", "no client_evicted", o.healthy.Seen())
		}),
	}
}
