package sequence

import "slices"

// minimise shrinks the sequence that was found until no move can be left out or made simpler. Unlike gopter, it can start from a
// sequence that a fuzzer chose, and it drops the moves that depended on a removed one.
func (r *run[S, M]) minimise() {
	limit := r.shrinks + r.Shrinks
	replaced := func(from, to int, by ...M) bool {
		moves := r.worst.Moves
		return r.shrinks < limit && r.fails(Sequence[S, M]{r.worst.Begin, slices.Concat(moves[:from], by, moves[to:])})
	}
	for before := (*find[S, M])(nil); before != r.worst; {
		before = r.worst
		for width := len(r.worst.Moves) / 2; width > 0; width /= 2 {
			for at := 0; at+width <= len(r.worst.Moves); {
				if !replaced(at, at+width) {
					at += width
				}
			}
		}
		for at := 0; at < len(r.worst.Moves); {
			if !slices.ContainsFunc(r.worst.Moves[at].Simpler(), func(m M) bool { return replaced(at, at+1, m) }) {
				at++
			}
		}
	}
}

// fails plays the valid moves of a sequence, and reports whether they have become the finding.
func (r *run[S, M]) fails(s Sequence[S, M]) bool {
	scene, p := s.Begin, r.begin(s.Begin)
	defer p.Close()
	for _, m := range s.Moves {
		if !scene.Allows(m) {
			continue
		}
		if !p.Play(m) {
			return true
		}
		scene = scene.After(m)
	}
	return false
}
