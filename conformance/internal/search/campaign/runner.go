// Package campaign runs generators in rounds until time is up. It keeps one result for each distinct finding, resumes from a corpus,
// and finds the round that crashed a target. A [Runner] plays the rounds; the campaign does not know what they contain.
package campaign

import (
	"context"
	"encoding/json"
	"regexp"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
)

// A Runner plays rounds and records their results, of type R.
type Runner[R any] interface {
	// Attempt plays a round once. With ok false the runner itself was at fault.
	Attempt(ctx context.Context, round Round, attempt int) (res R, ok bool)
	// Confirm repeats a round, with no other on the same target, and returns the result that holds, with its causes.
	Confirm(ctx context.Context, round Round, first R) R
	// ConfirmBeside is Confirm while other rounds run. Unless done, the round has to be confirmed alone.
	ConfirmBeside(ctx context.Context, round Round, first R) (res R, done bool)
	// WithoutRepeat stands for Confirm where the outcome is Listed.
	WithoutRepeat(first R) R
	// Kills reports whether a round is to blame for killing the target, and returns its result as Crashed does.
	Kills(ctx context.Context, round Round, try *Try) (res R, killed bool)
	Describe(R) Outcome
	// WornOut returns an undecided round as the result of a generator whose earlier rounds were clean.
	WornOut(res R) R
	// Crashed returns res as the finding that its steps crash the target.
	Crashed(res R, why string, report *crash.Report, steps json.RawMessage) R
	// Untraced returns what Crashed has returned for steps that were not seen to crash the target again.
	Untraced(res R) R

	// Explain returns res with the causes of its findings.
	Explain(ctx context.Context, res R) R
	Record(R)
	// RecordSuspect records a round that may have crashed the target, with a replay and without a finding.
	RecordSuspect(res R, reason string)
	// RecordRounds records one result for the rounds of a generator that found nothing new.
	RecordRounds(generator int, last R, note string)
	// NotRun returns the result of a generator that played no session.
	NotRun(generator int, reason string) R

	Progress(round int, last R)
	// Enter is told of each change of the phase.
	Enter(Phase)
	CleanUp(ctx context.Context)
}

// A Generator is a generating case under one protocol version.
type Generator struct {
	Case, Version string
	Alone         bool
	Endless       bool // a round goes on for as long as it is allowed to
	Idles         bool // it plays one round, which mostly waits
	Opens         bool // its first rounds come before those of the others
}

// ID returns the id of its results.
func (g Generator) ID() string { return strings.TrimSuffix(g.Case+"@"+g.Version, "@") }

// A Round is one run of a generator.
type Round struct {
	Generator int             // its index
	Case      string          // with the round's number, which changes its random numbers
	Steps     json.RawMessage // to repeat; nil: generate
	Until     time.Time       // after which no session starts; zero: no limit
	End       time.Time       // of the search, as far as it is known; it holds only with Until
	Alone     bool
}

// A Try has the limits within which rounds are tried for a crash.
type Try struct {
	Key   string        // of the crash; empty: any death counts
	Until time.Time     // after which nothing is played
	Wait  time.Duration // for a death after a round

	settling time.Duration
}

// DiedAfter notes how long after a round the target has died. Most tries do not kill, and need not wait much longer than one that did.
func (t *Try) DiedAfter(d time.Duration) { t.Wait = min(t.settling, 2*d+t.settling/30) }

// A Class is a verdict, as far as a campaign needs it.
type Class int

// Classes of verdict.
const (
	NotRun Class = iota
	Clean
	Deviates
	Inconclusive
	Blocked
	Unsupported
)

// An Outcome describes a result.
type Outcome struct {
	ID, Reason string
	Class      Class
	Findings   []Finding
	Steps      json.RawMessage        // repeat its findings
	CrashSteps func() json.RawMessage // repeat a crash; nil: the whole round does
	Size       int                    // of its evidence
	Generated  bool                   // it used random numbers
	Listed     bool                   // the baseline knows all its findings
	// NeedsIdleTarget says that the load of other rounds could confirm it wrongly, as with a late heart-beat.
	NeedsIdleTarget bool
}

// A Finding is known by its key: findings with the same key are reported once.
type Finding struct {
	Key      string
	Decisive bool // the verdict rests on it
}

func (o Outcome) suspicious() bool {
	return o.Class == Deviates || o.Class == Inconclusive || o.Class == Blocked
}

var roundSuffix = regexp.MustCompile(`/round-\d+`)

// WithoutRound returns the id of a round without the round's number.
func WithoutRound(id string) string { return roundSuffix.ReplaceAllString(id, "") }

// CrashKey is the key of a death without a report. Those are told apart by their generator, since one looks like another on the wire.
func CrashKey(id string) string {
	name, _, _ := strings.Cut(id, "@")
	return "crash in " + WithoutRound(name)
}
