package generator

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A Generator draws the sessions of one recipe for one target. It is not safe for concurrent use.
type Generator struct {
	session.Abilities
	Recipe
	// PlainFrames says that every frame is written in the usual way.
	PlainFrames bool
	// Unreceipted are the commands whose receipts the target lacks, although it has those of others.
	Unreceipted map[string]bool
	Words       *words.Dictionary
	// Parallel bounds the visitors: a user who lowers it may do so for a limit on connections.
	Parallel int

	paths [][]Step // see extendedPath
}

// DropsPrecautions reports whether [Generator.Next] also relies on defaults and repeats headers.
func (r Recipe) DropsPrecautions(plainFrames bool) bool { return !plainFrames && r.habit == nil }

func (g *Generator) swarm(a session.Abilities, r *rand.Rand) *swarm {
	w := newSwarm(a, r)
	if g.PlainFrames {
		w.framing, w.Stream = "", false
	}
	if g.narrow != nil {
		g.narrow(w, r)
	}
	return w
}

// Sample returns a session for a plain run. That has to give the same result every time, so every frame waits for the one before it.
func (g *Generator) Sample(r *rand.Rand) []Step {
	w := g.swarm(g.Abilities, r)
	w.bare, w.mostCount, w.largest, w.length = 0, min(w.mostCount, usualCount), min(w.largest, usualSize), min(w.length, Long)
	return Tidy(g.Abilities, w.session(r))
}

// Next returns a session for a campaign. parent returns one that is worth mutating, or nil; it may itself be nil.
func (g *Generator) Next(r *rand.Rand, parent func() []Step) []Step {
	w := g.swarm(g.Abilities, r)
	if g.campaign != nil {
		g.campaign(w, r)
	}
	var steps []Step
	if parent != nil && r.IntN(2) == 0 {
		steps = parent()
	}
	switch {
	case g.extendsPaths:
		steps = g.extendedPath(w, r)
	case len(steps) > 0:
		steps = w.mutate(steps, parent, r)
	case g.DropsPrecautions(g.PlainFrames):
		steps = withoutPrecautions(w.session(r), g.Unreceipted, r)
	default:
		steps = w.session(r)
	}
	a := application{g, r}
	for _, h := range a.habitsOfCampaign() {
		steps = h(a, steps)
	}
	return Tidy(g.Abilities, steps)
}

func (a application) habitsOfCampaign() (chosen []habit) {
	if a.habit != nil {
		return []habit{a.habit}
	}
	if a.anyHabit && a.oneIn(3) {
		chosen = append(generate.UpTo(a.r, 1, habits...), generate.OneOf(a.r, application.usesWords, application.usesWords, application.relatesValues))
	}
	// Such a broker is otherwise never sent an UNSUBSCRIBE.
	if a.anyHabit && a.Mute["UNSUBSCRIBE"] && a.oneIn(2) {
		chosen = append(slices.Clip(chosen), application.hurries)
	}
	return chosen
}

// FromInput returns the session that a fuzzer's bytes choose. Each step has two bytes of its own, so that a mutation changes one step
// and leaves the others.
func (g *Generator) FromInput(input []byte) []Step {
	const perStep = 2
	ofHabit := rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE(input)), 0))
	source := func() *rand.Rand {
		var pair [perStep]byte
		input = input[copy(pair[:], input):]
		return rand.New(rand.NewPCG(uint64(pair[0]), uint64(pair[1])))
	}
	w := g.swarm(g.Abilities, source())
	// A fuzzer that follows the coverage of code needs many sessions a second.
	w.mostCount, w.largest = min(w.mostCount, usualCount), min(w.largest, usualSize)
	s, steps := newScene(w.Abilities), make([]Step, 0, min(len(input)/perStep, Long)+Few)
	for len(input) >= perStep && len(steps) < Long {
		steps = append(steps, w.next(s, steps, source()))
	}
	if steps = w.ending(steps, source()); g.habit != nil {
		steps = g.habit(application{g, ofHabit}, steps)
	}
	return Tidy(g.Abilities, steps)
}
