package wire

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
)

// An Undo removes what a case has left on the target. It returns the names of what may remain.
type Undo func(s *T) (remains []string)

// AtCleanup has undo called at the end of the run, where an interrupt cannot cut it short.
func (b *Behaviour) AtCleanup(undo Undo) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.undo = append(b.undo, undo)
}

// UndoSoFar is for a generator that leaves more than one cleanup could remove within its deadline. What fails is left to the cleanup.
func (s *T) UndoSoFar() {
	if s.Replaying() == nil {
		s.undoAll(s.Known.AtCleanup)
	}
}

// undoAll returns what may remain, and whether there was anything to undo. failed, if not nil, gets each that has not succeeded.
func (s *T) undoAll(failed func(Undo)) (remains []string, undone bool) {
	const atOnce = 8
	s.Known.mu.Lock()
	all := s.Known.undo
	s.Known.undo = nil
	s.Known.mu.Unlock()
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

// Emptied notes that an [Undo] has taken the messages of a destination, which may refuse a SUBSCRIBE without the headers that declared it.
func (b *Behaviour) Emptied(destination string) { b.emptied.LoadOrStore(destination, true) }

// Cleanup removes what the run has left on the target, and says what may remain.
func Cleanup(_ context.Context, t *conformance.T) string {
	s := NewT(t)
	defer s.Known.forgetDeclarations()
	remains, undone := s.undoAll(nil)
	text := s.takeLeftovers()
	if undone && text == "" && !s.Section().RealNames {
		text = destinationsRemain
	}
	if remains != nil {
		text = "The removal failed, so these may remain: " + strings.Join(remains, ", ") + ". " + text
	}
	return strings.TrimSpace(text)
}

// takeLeftovers takes the messages that are left in destinations, and says what may remain.
func (s *T) takeLeftovers() string {
	if s.Known.noneLeft {
		return ""
	}
	if s.Known.listed != nil {
		return s.drainListed()
	}
	if !s.Known.retains {
		return ""
	}
	left, taken := s.Known.leftovers(), s.Known.taken
	var conns []*Conn
	unreached := s.Known.unreached
	for batches := slices.Collect(slices.Chunk(left, drainAtOnce)); len(batches) > 0; batches = batches[1:] {
		some, p := batches[0], s.TrySession("cleanup")
		if p == nil {
			unreached += len(slices.Concat(batches...))
			break
		}
		for i, destination := range some {
			p.Send(NewFrame("SUBSCRIBE", "id", fmt.Sprint(i), "destination", destination, "ack", "auto"))
		}
		if o := p.Behind(""); o.Frame == nil && !o.Timed && len(some) > 1 {
			// One name that the target refuses, or its limit on subscriptions, must not keep the others full.
			batches = slices.AppendSeq(batches, slices.Chunk(some, 1))
		} else if _, emptied := s.Known.emptied.Load(some[0]); o.Frame == nil && (!emptied || len(some) > 1) {
			unreached += len(some)
		}
		conns = append(conns, p)
	}
	for before := -1; taken > before && len(conns) > 0; {
		before = taken
		conns[0].Ends(s.Timing().Quiet)
		for _, p := range conns {
			taken += len(p.Drain(Is("MESSAGE")))
		}
	}
	s.Known.taken, s.Known.unreached = taken, unreached
	text := fmt.Sprintf("Took %d leftover messages.", taken)
	if unreached > 0 {
		text += fmt.Sprintf(" %d destinations could not be emptied.", unreached)
	}
	return text + " " + destinationsRemain + " Remove them with the broker's tools, or let them expire through headers.send and headers.subscribe in the profile."
}
