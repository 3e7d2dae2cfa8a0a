package property

import (
	"encoding/json"
	"math/rand/v2"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// next returns the next session, and random numbers of its own.
func (x *search) next(planned *plan, r *rand.Rand) (moves []move, own *rand.Rand) {
	if moves = planned.take(); moves != nil {
		if !x.sample {
			moves = x.possible(x.known.Avoid(moves, x.version, r))
		}
		return moves, rand.New(rand.NewPCG(r.Uint64(), 0))
	}
	if x.settings != nil {
		return x.possible(x.known.Avoid(x.drawWithSettings(r), x.version, r)), rand.New(rand.NewPCG(r.Uint64(), 0))
	}
	draw := func() []move {
		plain := x.draw(r)
		own = rand.New(rand.NewPCG(r.Uint64(), 0))
		return x.withHabits(plain, own)
	}
	if !x.guided() {
		moves = draw()
		return moves, own
	}
	if moves = x.stored(x.shared.Corpus.Unplayed(x.corpusKey())); moves != nil {
		return x.possible(x.known.Avoid(moves, x.version, r)), rand.New(rand.NewPCG(r.Uint64(), 0))
	}
	moves = x.pairs.mostNovel(draw)
	return moves, own
}

// guided reports whether sessions depend on what earlier ones have reached. A round without a time limit is the same every time.
func (x *search) guided() bool { return x.whole && !x.shared.Until.IsZero() }

func (x *search) stored(data []byte) (moves []move) {
	_ = json.Unmarshal(data, &moves) // what a damaged file holds is no session
	return x.possible(moves)
}

// draw returns a new session, or a mutation of one that has reached something new.
func (x *search) draw(r *rand.Rand) []move {
	w := x.swarm(x.abilities, r)
	if x.sample {
		// Frames that do not wait for each other race, and a plain run has to give the same result every time.
		w.bare, w.mostCount, w.largest, w.length = 0, min(w.mostCount, 129), min(w.largest, 64<<10+1), min(w.length, 40)
		return w.session(r)
	}
	if x.campaign != nil {
		x.campaign(w, r)
	}
	var moves []move
	if corpus := x.shared.Corpus; x.guided() && r.IntN(2) == 0 {
		if parent := x.stored(corpus.Pick(x.corpusKey(), r)); parent != nil {
			moves = w.mutate(parent, x.stored(corpus.Pick(x.corpusKey(), r)), r)
		}
	}
	if x.extendsPaths {
		moves = x.extendedPath(w, r)
	}
	if moves == nil {
		var owed map[string]bool
		if s := check.NewT(x.t); s.Has(traits.Receipts) {
			owed = unreceipted(s)
		}
		if moves = w.session(r); x.dropsPrecautions() {
			moves = withoutPrecautions(moves, owed, r)
		}
	}
	return x.possible(x.known.Avoid(moves, x.version, r))
}

func (x *search) corpusKey() string { return x.id + "@" + x.version }

// cheap reports whether a session is worth mutating. Coverage favours long and heavy ones, whose offspring would take over the search.
func cheap(moves []move) bool {
	s := sceneOf(moves)
	return len(moves) <= 32 && s.messages*max(1, s.subscriptions) <= 140 && s.bytes <= 128<<10 && !s.flooded
}

func encode(moves []move) []byte {
	data, _ := json.Marshal(moves) // plain fields
	return data
}
