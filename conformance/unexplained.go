package conformance

import (
	"slices"
	"sync"

	"github.com/assay/assay/conformance/result"
)

// withUnexplained adds the notes of a trial or a round on what no check could explain. It keeps a few, since a fault may leave one in
// every session.
func withUnexplained(notes, from []Note) []Note {
	const most = 3
	kept := 0
	for _, n := range notes {
		if n.Key == result.NoteUnexplained {
			kept++
		}
	}
	for _, n := range from {
		if n.Key == result.NoteUnexplained && kept < most && !slices.Contains(notes, n) {
			notes, kept = append(slices.Clip(notes), n), kept+1
		}
	}
	return notes
}

// unexplainedRounds keeps those notes by generator, whose result is otherwise that of its last round. It is safe for concurrent use.
type unexplainedRounds struct {
	mu    sync.Mutex
	notes map[int][]Note
}

// add takes the notes of a round, and returns all that the generator has.
func (u *unexplainedRounds) add(generator int, notes []Note) []Note {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.notes[generator] = withUnexplained(u.notes[generator], notes)
	return u.notes[generator]
}
