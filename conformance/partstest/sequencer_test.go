package partstest

import (
	"errors"
	"maps"
	"math"
	"slices"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/sequencemodel"
)

func sequencerVariants() (all []variant) {
	add := func(trait string, c SequencerContract, fault partlaw.Fault, calls int) {
		c.Concurrent = trait != "reuses its result"
		factory := func(testing.TB) Sequencer {
			return &reorderer{trait: trait, c: c, next: c.First, held: map[uint64]string{}}
		}
		all = append(all, variant{trait, factory, c.tester(factory), fault, calls})
	}
	plain, wraps := SequencerContract{Window: 8, First: 1}, SequencerContract{Window: 8, First: 250, WrapAfter: 255}
	add("plain", plain, legal, 0)
	add("refuses with errors", plain, legal, 0)
	add("no window", SequencerContract{}, legal, 0)
	add("window of one", SequencerContract{Window: 1, First: 1000}, legal, 0)
	add("8 bits", wraps, legal, 0)
	add("3 bits", SequencerContract{Window: 4, WrapAfter: 7}, legal, 0)
	add("decimal", SequencerContract{Window: 10, WrapAfter: 998}, legal, 0)
	add("16 bits without a window", SequencerContract{First: 65_530, WrapAfter: math.MaxUint16}, legal, 0)
	add("64 bits", SequencerContract{Window: 8, First: math.MaxUint64 - 5, WrapAfter: math.MaxUint64}, legal, 0)
	add("last duplicate wins", SequencerContract{Window: 8, IdenticalDuplicates: true}, legal, 0)
	holds, holdsAcross := SequencerContract{Window: 8, First: 1, HoldBack: 2}, SequencerContract{Window: 8, First: 200, WrapAfter: 255, HoldBack: 1}
	for _, trait := range []string{"holds back", "holds nothing back", "holds back now and then", "window begins at the gap"} {
		add(trait, holds, legal, 0)
		add(trait, holdsAcross, legal, 0)
	}
	add("holds back all but one of its window", SequencerContract{Window: 4, WrapAfter: 7, HoldBack: 3}, legal, 0)
	add("holds back without a window", SequencerContract{First: 65_500, WrapAfter: math.MaxUint16, HoldBack: 50}, legal, 0)
	owned := SequencerContract{Window: 8, OwnedResults: true}
	add("gives its results away", owned, legal, 0)
	add("reuses its result", plain, legal, 0)

	add("holds back one more", holds, sequencemodel.HeldTooLong, 3)
	add("seeks a successor without wrapping", holdsAcross, sequencemodel.HeldAtWrap, 57)
	add("a duplicate replaces what it holds back", holds, sequencemodel.Replaces, 4)
	add("passes on the last again", SequencerContract{Window: 64, HoldBack: 40}, sequencemodel.KeepsDuplicate, 42)
	add("reuses its result", owned, sharedResult(partlaw.SequenceOrder, "Writes into a list that it has handed to the caller"), 4)
	add("last duplicate wins", plain, sequencemodel.Replaces, 3)
	add("window is one less", plain, sequencemodel.Withheld, 8)
	add("window is one more", plain, sequencemodel.KeepsBeyond, 9)
	add("releases four at most", plain, sequencemodel.Withheld, 5)
	add("passes on the last again", plain, sequencemodel.KeepsDuplicate, 2)
	add("jumps to a far number", plain, sequencemodel.KeepsBeyond, 1)
	add("a far number clears", plain, sequencemodel.Withheld, 3)
	add("starts anywhere", plain, sequencemodel.OutOfTurn, 1)
	add("distance of 32 bits", plain, sequencemodel.KeepsBeyond, 1)
	add("compares without wrapping", wraps, sequencemodel.Withheld, 7)
	add("compares without wrapping", SequencerContract{Window: 8, WrapAfter: math.MaxUint16}, sequencemodel.Withheld, 65_537)
	add("slots by remainder", SequencerContract{Window: 10, WrapAfter: 1023}, sequencemodel.Withheld, 1040)
	add("keeps old duplicates", wraps, sequencemodel.KeepsDuplicate, 260)
	add("counts duplicates as held", plain, sequencemodel.Withheld, 20)
	add("takes empty data for none", plain, sequencemodel.Withheld, 1)
	add("advances outside the lock", plain, parts.NotLinearizable, 20)
	return all
}

type reorderer struct {
	trait string
	c     SequencerContract

	mu              sync.Mutex
	next            uint64
	held            map[uint64]string
	pushes, repeats int
	result          []string
}

func (r *reorderer) wrap(n uint64) uint64 {
	if r.c.WrapAfter == 0 || r.c.WrapAfter == math.MaxUint64 {
		return n
	}
	return (n + r.c.WrapAfter + 1) % (r.c.WrapAfter + 1)
}

func (r *reorderer) accepts(n uint64) bool {
	window := uint64(r.c.Window)
	switch {
	case window == 0:
		window = r.wrap(math.MaxUint64)/2 + 1
	case r.trait == "window is one less":
		window--
	case r.trait == "window is one more":
		window++
	case r.trait == "compares without wrapping" && n < r.next, r.trait == "counts duplicates as held" && len(r.held)+r.repeats >= r.c.Window:
		return false
	case r.trait == "slots by remainder" && slices.ContainsFunc(slices.Collect(maps.Keys(r.held)), func(held uint64) bool { return held%window == n%window }):
		return false
	case r.trait == "keeps old duplicates" && r.wrap(r.next-n) < window:
		return true
	case r.trait == "window begins at the gap":
		window += uint64(r.inOrder())
	}
	return r.wrap(n-r.next) < window
}

func (r *reorderer) Push(n uint64, data string) (released []string, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pushes++
	switch far := n > r.next && !r.accepts(n); {
	case r.trait == "starts anywhere" && r.pushes == 1, r.trait == "jumps to a far number" && far:
		r.next = n
	case r.trait == "a far number clears" && far:
		clear(r.held)
	case r.trait == "distance of 32 bits":
		n = r.next + uint64(uint32(n-r.next))
	case r.trait == "passes on the last again" && n+1 == r.next:
		return []string{data}, nil
	}
	_, held := r.held[n]
	if held {
		r.repeats++
	}
	replaces := r.trait == "last duplicate wins" || r.trait == "a duplicate replaces what it holds back" && r.wrap(n-r.next) < uint64(r.inOrder())
	if !r.accepts(n) || held && !replaces {
		if r.trait == "refuses with errors" {
			err = errors.New("refused")
		}
		return nil, err
	}
	r.held[n] = data
	if r.trait == "reuses its result" {
		released = r.result[:0]
		defer func() { r.result = released }()
	}
	for r.due() && (len(released) < 4 || r.trait != "releases four at most") {
		released = append(released, r.held[r.next])
		delete(r.held, r.next)
		if r.trait == "advances outside the lock" {
			yieldUnlocked(&r.mu)
		}
		r.next = r.wrap(r.next + 1)
	}
	return released, nil
}

func (r *reorderer) due() bool {
	data, held := r.held[r.next]
	return held && (data != "" || r.trait != "takes empty data for none") && r.hasSuccessors()
}

func (r *reorderer) hasSuccessors() bool {
	needed := r.c.HoldBack
	switch {
	case r.trait == "holds back one more":
		needed++
	case r.trait == "seeks a successor without wrapping":
		_, held := r.held[r.next+1]
		return held
	case needed == 0, r.trait == "holds nothing back", r.trait == "holds back now and then" && r.pushes%3 == 0:
		return true
	}
	for i := range uint64(needed) {
		if _, held := r.held[r.wrap(r.next+1+i)]; !held {
			return false
		}
	}
	return true
}

// inOrder returns how many messages are held without a gap before them.
func (r *reorderer) inOrder() (n int) {
	for {
		if _, held := r.held[r.wrap(r.next+uint64(n))]; !held {
			return n
		}
		n++
	}
}
