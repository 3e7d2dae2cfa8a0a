// Package sequence runs seeded sequences of moves on a target and on a model, and shrinks a sequence on which they disagree.
//
// It is apart from package generate, because gopter's go.mod brings some 140 modules into the go.sum of whoever imports it.
//
// A suite defines the moves, the state ([Scene]) in which each is valid, and how to play it. [Campaign] handles the seed,
// deadlines, shrinking and the replay file. A sequence depends only on its moves and initial state, so it can be saved and rerun.
package sequence

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Play is one sequence in progress. If it has a method Close(), that is called when the sequence is over.
type Play[M any] interface {
	// Play applies one move to the target and the model. It returns their difference, or nil if they agree.
	Play(m M) *conformance.Break
}

// A Sequence is an initial state and the moves that are applied to it.
type Sequence[S, M any] struct {
	Begin S
	Moves []M
}

// A Campaign generates, runs and shrinks the sequences of one case. All of its fields but Transitions are required.
type Campaign[S Scene[S, M], M Move[M]] struct {
	Runs              int     // number of sequences
	Shortest, Longest int     // length of the first sequence, including its final move, and exclusive upper bound on the length
	Shrinks           int     // maximum number of shrink attempts
	Share             float64 // fraction of an ordinary case's deadline after which no new sequence starts
	// Begin returns a random initial state for a sequence with the given number of moves.
	Begin func(r *rand.Rand, moves int) S
	// Open starts a sequence in the given initial state.
	Open func(S) Play[M]
	// Save returns the form of a sequence that is stored in a replay file. Load decodes it, with an initial state for that number of
	// moves.
	Save func(Sequence[S, M]) any
	Load func(json.RawMessage) (Sequence[S, M], error)
	// Transitions are those that sequences can reach on this target. If there are any, Open must return a [Reacher], and the case
	// passes only the laws of those that were reached.
	Transitions []Transition
}

// shownMoves is how many moves of the sequence that was found the notes show.
const shownMoves = 30

// inTime are the shares of a case's deadline after which what was found is made no smaller.
const inTime = 0.8

// Judge generates and runs sequences. In a replay it runs the saved one, and under a [conformance.Fuzzer] the one that the input
// chooses. It reports through t.
func (c Campaign[S, M]) Judge(t *conformance.T) {
	r := &run[S, M]{Campaign: c, t: t, start: time.Now(), seed: int64(t.Rand().Uint64()), reach: newReach(t, c.Transitions)}
	defer r.report() // a move may end the case, as when the target throws
	if raw := t.Replaying(); raw != nil {
		steps, err := c.Load(raw)
		if err != nil {
			t.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
		r.again(steps)
	} else if input := t.Input(); input != nil {
		if !r.fails(c.decode(input)) || t.Listed(r.worst.Break) {
			return
		}
		r.minimise()
	} else {
		r.generate()
	}
	if t.Replaying() == nil && r.worst != nil {
		// Once more, so that the evidence is the wire of the smallest sequence.
		small := *r.worst
		r.again(small.Sequence)
		if r.worst == nil {
			t.Note("again", "played once more, the sequence did not show it")
			r.worst = &small
		}
	}
}

// report records the finding, if there is one, and what was reached.
func (r *run[S, M]) report() {
	if r.runs > 0 {
		r.t.Note("sequences", "%d played, %d more to shrink", r.runs, r.shrinks)
	}
	if r.current != nil && (r.worst == nil || r.t.Verdict() == conformance.Fail) {
		r.attach(r.current.done)
	} else if r.worst != nil {
		r.attach(r.worst.Sequence)
		r.t.Step()
		r.t.Broken(r.worst.Break)
	}
	r.reach.report()
}

// attach puts a sequence into the notes and the replay.
func (r *run[S, M]) attach(s Sequence[S, M]) {
	r.t.Note("begins", "%s", s.Begin)
	for i, m := range s.Moves[:min(len(s.Moves), shownMoves)] {
		r.t.Note(fmt.Sprintf("move %02d", i+1), "%s", m)
	}
	r.t.Steps(r.Save(s))
}

// run is a campaign under way.
type run[S Scene[S, M], M Move[M]] struct {
	Campaign[S, M]
	t     *conformance.T
	start time.Time
	seed  int64

	runs, shrinks int
	worst         *find[S, M]
	current       *playing[S, M] // nil between sequences
	reach         reach
}

// A find is where target and model part, and how they got there.
type find[S, M any] struct {
	conformance.Break
	Sequence[S, M]
}

// generate plays sequences until one parts target and model, and makes it small.
func (r *run[S, M]) generate() {
	Search[S, M]{
		Seed: r.seed, Runs: r.t.Sessions(r.Runs), Shortest: r.Shortest, Longest: r.Longest, Shrinks: r.Shrinks,
		Begin: r.Begin, Open: func(scene S) Player[M] { return r.begin(scene) },
	}.Run()
	if r.worst != nil {
		r.minimise()
	}
}

// begin opens the next sequence, or one that is not played when there is no more time.
func (r *run[S, M]) begin(scene S) *playing[S, M] {
	used := time.Since(r.start)
	switch {
	case r.worst != nil && used > time.Duration(inTime*float64(r.t.Deadline())),
		r.worst == nil && (r.runs > 0 && r.t.TimeUp() || float64(used) > r.Share*float64(r.t.Timing().Case)):
		return &playing[S, M]{}
	case r.worst != nil:
		r.shrinks++
	default:
		r.runs++
	}
	p := r.open(scene)
	p.searches = r.worst == nil
	return p
}

func (r *run[S, M]) open(scene S) *playing[S, M] {
	r.t.Rewind()
	r.current = &playing[S, M]{run: r, play: r.Open(scene), done: Sequence[S, M]{Begin: scene}}
	return r.current
}

// again plays a known sequence.
func (r *run[S, M]) again(steps Sequence[S, M]) {
	r.worst = nil
	scene, p := steps.Begin, r.open(steps.Begin)
	defer p.Close()
	for i, m := range steps.Moves {
		if !scene.Allows(m) {
			r.t.Inconclusive("step %d of the replay (%s) makes no sense there, or the target cannot do it", i+1, m)
		}
		if !p.Play(m) {
			return
		}
		scene = scene.After(m)
	}
}

// playing is one sequence being played.
type playing[S Scene[S, M], M Move[M]] struct {
	run  *run[S, M]
	play Play[M] // nil: nothing is played
	done Sequence[S, M]

	searches bool     // it is neither a repeat nor an attempt to shrink
	diverged bool     // the model no longer describes the target
	inMove   bool     // still set if the move has ended the case
	reached  []string // up to the last move on which target and model agreed
}

// Play plays a move. It reports false where target and model part, unless another finding is being made small: then the target is beyond
// the model from here on.
func (p *playing[S, M]) Play(m M) bool {
	if p.play == nil || p.diverged {
		return true
	}
	p.done.Moves = append(p.done.Moves, m)
	p.inMove = true
	b := p.play.Play(m)
	p.inMove, p.diverged = false, b != nil
	if b == nil {
		if reacher, ok := p.play.(Reacher); ok {
			p.reached = reacher.Reached()
		}
		return true
	}
	if worst := p.run.worst; worst != nil && (worst.Law != b.Law || worst.Symptom.Key() != b.Symptom.Key()) || p.run.t.Reported(b.Law, b.Reason) {
		return true
	}
	p.run.worst = &find[S, M]{*b, Sequence[S, M]{p.done.Begin, slices.Clone(p.done.Moves)}}
	return false
}

// Close implements [Player].
func (p *playing[S, M]) Close() {
	if p.play == nil || p.inMove {
		return
	}
	r := p.run
	// Go measures the coverage of a fuzzer's input.
	if points := r.reach.add(p.reached); p.searches && r.t.Input() == nil {
		casecontext.SearchOf(r.t.Context()).Coverage.Played(points...)
	}
	r.current = nil
	if closer, ok := p.play.(interface{ Close() }); ok {
		closer.Close()
	}
}
