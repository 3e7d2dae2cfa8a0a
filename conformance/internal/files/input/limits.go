package input

import "fmt"

// The limits of the files that users give, in bytes. docs/safety.md lists them.
const (
	MaxYAML       = 4 << 20  // a profile or a baseline
	MaxScenario   = 1 << 20  // a file of scenarios, features or recordings
	MaxDictionary = 4 << 20  // words for fuzzing
	MaxJSON       = 16 << 20 // a replay, a corpus, or one line of a result
	// MaxExpanded bounds the texts that the aliases or repetitions of one file stand for.
	MaxExpanded = 16 << 20
	// MaxSettings bounds the texts of a profile. Any of them may be a secret, and all evidence is searched for every spelling of each
	// piece of one.
	MaxSettings = 512 << 10
	// MaxLoaded bounds all that one option or argument list loads, since any number of files may each be within its limit.
	MaxLoaded = 512 << 20
)

// ErrTooLarge reports that a [Budget] is used up.
var ErrTooLarge = fmt.Errorf("the files expand beyond the limit of %d MiB in all; give fewer at a time", MaxLoaded>>20)

// A Budget counts about how much memory some files take once they are loaded. The zero value has [MaxLoaded] left.
type Budget struct{ spent int64 }

// Spend counts bytes that are about to be loaded. It returns [ErrTooLarge] if they are too many.
func (b *Budget) Spend(bytes int) error {
	if b.spent += int64(bytes); b.spent > MaxLoaded {
		return ErrTooLarge
	}
	return nil
}
