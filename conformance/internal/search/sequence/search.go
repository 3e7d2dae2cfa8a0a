package sequence

import (
	"fmt"
	"math/rand"

	"github.com/leanovate/gopter"
	"github.com/leanovate/gopter/commands"
)

// A Move is one command of a sequence: a plain value, chosen before the sequence runs.
type Move[M any] interface {
	fmt.Stringer
	// Simpler returns simpler variants of the move, for shrinking.
	Simpler() []M
}

// A Scene is the generator's state: what can be known about a sequence so far without running it. It is a value. Its String method
// briefly describes it as an initial state.
type Scene[S, M any] interface {
	fmt.Stringer
	// Draw returns a random move that is valid in this state. The last move of a sequence is one that ends it.
	Draw(r *rand.Rand) M
	// Allows reports whether a move is valid in this state.
	Allows(m M) bool
	// After returns the state after a move.
	After(m M) S
}

// A Player runs one sequence.
type Player[M any] interface {
	// Play applies one move. It returns false if the move shows a failure that the search is looking for.
	Play(m M) bool
	// Close ends the sequence.
	Close()
}

// A Search runs sequences generated from a seed until a Player returns false, and then shrinks that sequence for as long as it still
// fails. The Player records the failure. All fields are required.
type Search[S Scene[S, M], M Move[M]] struct {
	Seed              int64
	Runs              int // number of sequences
	Shortest, Longest int // length of the first sequence, including its final move, and exclusive upper bound on the length
	Shrinks           int // maximum number of shrink attempts
	// Begin returns a random initial state for a sequence with the given number of moves.
	Begin func(r *rand.Rand, moves int) S
	// Open starts a sequence in the given initial state.
	Open func(S) Player[M]
}

// Run performs the search. The same seed always generates the same sequences.
func (s Search[S, M]) Run() {
	params := gopter.DefaultTestParametersWithSeed(s.Seed)
	params.Rng = rand.New(rand.NewSource(s.Seed))
	params.MinSuccessfulTests, params.MinSize, params.MaxSize = s.Runs, s.Shortest, s.Longest
	params.MaxShrinkCount = s.Shrinks
	result := commands.Prop(&commands.ProtoCommands{
		InitialStateGen: func(params *gopter.GenParameters) *gopter.GenResult {
			return gopter.NewGenResult(s.Begin(params.Rng, params.MaxSize), gopter.NoShrinker)
		},
		GenCommandFunc: func(state commands.State) gopter.Gen {
			return func(params *gopter.GenParameters) *gopter.GenResult {
				return gopter.NewGenResult(command[S, M]{state.(S).Draw(params.Rng)}, simpler[S, M])
			}
		},
		NewSystemUnderTestFunc:     func(state commands.State) commands.SystemUnderTest { return s.Open(state.(S)) },
		DestroySystemUnderTestFunc: func(sut commands.SystemUnderTest) { sut.(Player[M]).Close() },
	}).Check(params)
	if result.Status == gopter.TestError {
		panic(fmt.Sprintf("property: %v\n%s", result.Error, result.ErrorStack))
	}
}
