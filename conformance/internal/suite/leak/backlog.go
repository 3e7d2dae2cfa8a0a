package leak

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/process/gauge"
)

// A Backlog is a server that is sent events for a reader which has stopped reading.
type Backlog struct {
	// Server has no cycles.
	Server
	// Bound is how many unread events the user expects the server to keep at most.
	Bound int
	// Control is Publish for a reader that keeps up. It is called before Stall.
	Control func(n, size int) Published
	// Stall connects the reader, and fills the buffers on the way to it. It returns false if the publisher had to wait.
	Stall func() bool
	// Publish offers n events of so many octets, and ends at the first that the server does not take.
	Publish func(n, size int) Published
	// ReadsAll has the reader go on, and reports whether it gets every event.
	ReadsAll func() bool
	// Leave ends the reader's connection.
	Leave func()
}

// Published is what a server has taken of some events.
type Published struct {
	Events, Octets int
	Waits          bool // the server has not answered the next
}

const (
	firstBacklog = 250
	// Small events show a bound on the count, and largeBacklog large ones a bound on the bytes, which is mostly 64 MiB or less.
	smallEvent, largeBacklog = 1000, 4000
	longestBacklog           = time.Minute
)

// BacklogCase returns the case of a suite for a reader that stays and reads nothing.
func BacklogCase(id, law string, needs conformance.Needs, open func(*conformance.T) Backlog) conformance.Case {
	return conformance.Case{
		ID: id, Title: "the queue of a reader that has stopped reading has a bound", Laws: []string{law}, Needs: needs,
		Alone: true, Last: true, Final: true, Long: true, Lasts: 2 * profile.MaxRelease,
		Run: func(_ context.Context, t *conformance.T) {
			r, done := newRun(t, law)
			defer done()
			if len(mayShowAQueue(r.read())) == 0 {
				t.Unsupported("no gauge could show a queue. Pass --metrics URL for a page that counts queued events or bytes, or a --gauge-command")
			}
			b := open(t)
			r.Server = b.Server
			r.judgeBacklog(b)
		},
	}
}

// mayShowAQueue leaves out memory with garbage in it, which grows on any server while it is sent events.
func mayShowAQueue(reading gauge.Reading) []string {
	return slices.DeleteFunc(reading.Names(), func(name string) bool {
		g := reading[name]
		isOther := slices.Contains([]string{gauge.Descriptors, gauge.Threads, gauge.Series}, name)
		return g.Meaning != gauge.Held || g.Bytes && !g.Collected || isOther
	})
}

// growsWith reports whether a gauge has kept up with nearly all of some events, as a count of them or as their size.
func growsWith(p Published, s *series, growth float64) bool {
	const share = 0.9
	if s.isAmount() {
		return growth >= share*float64(p.Octets)
	}
	return growth >= share*float64(p.Events)
}

// growing publishes a round, and returns those of some gauges that grow with it.
func (r *run) growing(gauges []*series, publish func() Published) (grown []*series, p Published) {
	before := r.read()
	p = publish()
	r.sleep(r.t.Timing().Quiet / 10)
	after := r.read()
	for _, s := range gauges {
		if len(s.values) == 0 {
			s.values = []float64{before[s.name].Value}
		}
		if s.add(p.Events, after); p.Events > 0 && growsWith(p, s, s.Value-before[s.name].Value) {
			grown = append(grown, s)
		}
	}
	return grown, p
}

func (r *run) judgeBacklog(b Backlog) {
	unread := &cycle{Cycle: Cycle{Plural: "unread events"}}
	fresh := func() (all []*series) {
		for _, name := range mayShowAQueue(r.latest) {
			all = append(all, &series{name: name, cycle: unread})
		}
		return all
	}
	histories, _ := r.growing(fresh(), func() Published { return b.Control(firstBacklog, smallEvent) })
	r.t.Step()
	// The first events may still fit into a buffer that no gauge counts.
	if !b.Stall() || b.Publish(firstBacklog, smallEvent).Waits {
		r.t.Note("bound", "the publisher has to wait")
		return
	}
	r.read()
	suspects := slices.DeleteFunc(fresh(), func(s *series) bool {
		return slices.ContainsFunc(histories, func(h *series) bool { return h.name == s.name })
	})
	suspects, p := r.growing(suspects, func() Published { return b.Publish(2*firstBacklog, smallEvent) })
	switch {
	case p.Waits:
		r.t.Note("bound", "the publisher has to wait")
	case suspects != nil:
		r.pursueBacklog(b, suspects)
	case b.ReadsAll():
		r.t.Unsupported("the server has kept %d events for a reader that had stopped, and no gauge has shown them", firstBacklog+p.Events)
	default:
		r.t.Note("bound", "the server drops events or ends the stream")
	}
}

// pursueBacklog doubles the events until the gauges stop growing, or any bound would have been reached.
func (r *run) pursueBacklog(b Backlog, suspects []*series) {
	goal, start := max(distance, b.Bound+b.Bound/4), time.Now()
	for size, last := 2*firstBacklog, false; !last; {
		first, octets := suspects[0], smallEvent
		size = min(2*size, max(goal-first.played(), firstBacklog))
		if last = first.played() >= goal; last {
			size, octets = largeBacklog, FloodMessage
		}
		grown, p := r.growing(suspects, func() Published { return b.Publish(size, octets) })
		switch {
		case p.Waits || grown == nil && p.Events == size:
			r.t.Note("bound", "%s: %s", r.safeName(first.name), figures(first))
			return
		case p.Events < size:
			r.doubt(suspects, "the server has refused further events")
			return
		case !last && time.Since(start) > longestBacklog:
			r.doubt(grown, "the server is too slow to take %s events", humanize.Comma(int64(goal)))
			return
		}
		suspects = grown
	}
	s := suspects[0]
	hasFallen := func(now gauge.Reading) bool { return s.Value-now[s.name].Value > s.growth()/4 }
	if hasFallen(r.awaitRelease(hasFallen)) {
		r.t.Note("bound", "%s has fallen within %v", r.safeName(s.name), r.release())
		return
	}
	// The control: what the server lets go of now, it has kept for this reader.
	if b.Leave(); !hasFallen(r.awaitRelease(hasFallen)) {
		r.doubt(suspects, "it has not fallen when the reader left, and so may count something else")
		return
	}
	r.t.Watched(r.release())
	r.deviates(s.Named, conformance.Break{
		Law: r.law, Reason: "a server bounds what it queues for one reader, or gives that reader up",
		Expected: fmt.Sprintf("a queue of up to %s events, or the end of the stream within %v. If the queue is meant to be larger, state that as "+
			"http.limits.events", humanize.Comma(int64(goal)), r.release()),
		Seen: r.safeName(s.name) + " has stayed up until the reader left",
		Symptom: conformance.Symptom{
			Kind: conformance.SymptomUnexpected, Subject: "backlog", Consequence: conformance.Misbehaves,
			Headline: "Keeps queueing events for a reader that has stopped reading", Effect: r.safeName(s.name) + ": " + figures(s),
		},
	})
}
