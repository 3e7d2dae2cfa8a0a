package cleanup

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// An Undo removes what a case has left on the target. It returns the names of what may remain.
type Undo func(s *wire.Client) (remains []string)

// pending is what the cleanups of a run have to do, and have done.
type pending struct {
	mu   sync.Mutex
	undo []Undo

	taken, unreached int // messages and destinations
}

type pendingKey struct{}

func pendingOf(ctx context.Context) *pending { return casecontext.Shared[pending](ctx, pendingKey{}) }

// Later has undo called at the end of the run, where an interrupt cannot cut it short.
func Later(ctx context.Context, undo Undo) {
	p := pendingOf(ctx)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.undo = append(p.undo, undo)
}

// SoFar is for a generator that leaves more than one cleanup could remove within its deadline. What fails is left to the cleanup.
func SoFar(s *wire.Client) {
	if s.Replaying() == nil {
		undoAll(s, func(undo Undo) { Later(s.Context(), undo) })
	}
}

// undoAll returns what may remain, and whether there was anything to undo. failed, if not nil, gets each that has not succeeded.
func undoAll(s *wire.Client, failed func(Undo)) (remains []string, undone bool) {
	const atOnce = 8
	p := pendingOf(s.Context())
	p.mu.Lock()
	all := p.undo
	p.undo = nil
	p.mu.Unlock()
	left, slots := make([][]string, len(all)), make(chan struct{}, atOnce)
	var running sync.WaitGroup
	for i, undo := range all {
		running.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			if left[i] = undo(s); failed != nil && (left[i] != nil || s.Context().Err() != nil) {
				failed(undo)
			}
		})
	}
	running.Wait()
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(left...)))), all != nil
}

const destinationsRemain = "STOMP cannot delete destinations, so those with assay in their names and dead letters may remain."

// All removes what the run has left on the target, and says what may remain.
func All(_ context.Context, t *conformance.T) string {
	s := wire.NewClient(t)
	defer s.ForgetDeclarations()
	remains, undone := undoAll(s, nil)
	text := takeLeftovers(s)
	if undone && text == "" && !s.Section().RealNames {
		text = destinationsRemain
	}
	if remains != nil {
		text = "The removal failed, so these may remain: " + strings.Join(remains, ", ") + ". " + text
	}
	return strings.TrimSpace(text)
}

// takeLeftovers takes the messages that are left in destinations, and says what may remain.
func takeLeftovers(s *wire.Client) string {
	if s.Known.NoneLeft {
		return ""
	}
	if s.Listed != nil {
		return drainListed(s)
	}
	if !s.Known.Retains {
		return ""
	}
	sofar := pendingOf(s.Context())
	left, taken := s.TakeUndrawn(), sofar.taken
	var conns []*wire.Conn
	unreached := sofar.unreached
	for batches := slices.Collect(slices.Chunk(left, wire.DrainAtOnce)); len(batches) > 0; batches = batches[1:] {
		some, p := batches[0], s.TrySession("cleanup")
		if p == nil {
			unreached += len(slices.Concat(batches...))
			break
		}
		for i, destination := range some {
			p.Send(wire.NewFrame("SUBSCRIBE", "id", fmt.Sprint(i), "destination", destination, "ack", "auto"))
		}
		if o := p.Behind(""); o.Frame == nil && !o.Timed && len(some) > 1 {
			// One name that the target refuses, or its limit on subscriptions, must not keep the others full.
			batches = slices.AppendSeq(batches, slices.Chunk(some, 1))
		} else if o.Frame == nil && (!s.WasEmptied(some[0]) || len(some) > 1) {
			unreached += len(some)
		}
		conns = append(conns, p)
	}
	for before := -1; taken > before && len(conns) > 0; {
		before = taken
		conns[0].Ends(s.Timing().Quiet)
		for _, p := range conns {
			taken += len(p.Drain(wire.Is("MESSAGE")))
		}
	}
	sofar.taken, sofar.unreached = taken, unreached
	text := fmt.Sprintf("Took %d leftover messages.", taken)
	if unreached > 0 {
		text += fmt.Sprintf(" %d destinations could not be emptied.", unreached)
	}
	return text + " " + destinationsRemain + " Remove them with the broker's tools, or let them expire through headers.send and headers.subscribe in the profile."
}

// drainListed leaves the listed destinations empty at the end of a run, and says what it did.
func drainListed(s *wire.Client) string {
	l := s.Listed
	l.Sink.Empty = false
	s.Drain(l.WithSink())
	text := "Drained the destinations that the profile lists. Dead letters may remain."
	var full []*place.Existing
	for _, d := range l.WithSink() {
		if !d.Empty {
			full = append(full, d)
		}
	}
	switch len(full) {
	case 0:
		return text
	case 1:
		return text + fmt.Sprintf(" %s could not be drained: %s", full[0].Name, full[0].Problem)
	}
	return fmt.Sprintf("%d of the %d destinations that the profile lists could not be drained. The first is %s: %s",
		len(full), len(l.WithSink()), full[0].Name, full[0].Problem)
}
