package conformance

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/repro"
)

// Why a program is withdrawn.
var (
	errNeedsRestart = errors.New("the run has left the target in a state in which a script could not be tried, and Assay has not restarted it; pass --start")
	errNeedsState   = errors.New("the script did not show the fault on the restarted target, so the fault needs state that the run had left")
)

// rechecks are the programs that are played again when the target has been restarted, since a maintainer runs a script on a fresh one.
type rechecks struct {
	mu       sync.Mutex
	outcomes map[*Repro]repro.Outcome // of the latest play
}

func (c *rechecks) add(program *Repro, outcome repro.Outcome) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.outcomes == nil {
		c.outcomes = map[*Repro]repro.Outcome{}
	}
	c.outcomes[program] = outcome
}

func (c *rechecks) outcome(program *Repro) (outcome repro.Outcome, pending bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	outcome, pending = c.outcomes[program]
	return outcome, pending
}

// of returns the programs of a result that are to be played again.
func (c *rechecks) of(res CaseResult) (programs []*Repro) {
	for _, headline := range slices.Sorted(maps.Keys(res.Repros)) {
		if _, pending := c.outcome(res.Repros[headline]); pending {
			programs = append(programs, res.Repros[headline])
		}
	}
	return programs
}

// windUp cleans up, looks for a late death, and rechecks the programs. It returns what may remain on the target.
func (r *run) windUp(ctx context.Context, alive bool) (remains string) {
	remains = r.cleanUp(ctx, alive) // first, since a target may keep messages across a restart
	r.traceDeath(ctx)
	var programs []*Repro
	for _, res := range r.result.Cases {
		programs = append(programs, r.rechecks.of(res)...)
	}
	if programs == nil {
		return remains
	}
	reason := errNeedsRestart
	if r.restartAfresh(ctx) {
		r.playAgain(ctx, programs)
		remains, reason = r.cleanUp(ctx, alive), errNeedsState
	}
	for i, res := range r.result.Cases {
		if r.rechecks.of(res) != nil {
			r.result.Cases[i] = r.rechecked(res, reason)
		}
	}
	r.rewrite()
	return remains
}

// restartAfresh goes past the health monitor, for which a restart is a death. It leaves a target that has died as it is, so that
// the end of the run reports that.
func (r *run) restartAfresh(ctx context.Context) bool {
	if !r.health.Going(ctx) {
		return false
	}
	if alive, _ := r.health.Survives(ctx, r.health.Suspects.Settled()); !alive || ctx.Err() != nil {
		return false
	}
	if err := r.cfg.Revive(ctx); err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		r.health.Stop("Assay stopped the target to try the scripts on a fresh one, and it did not start again: " + cause)
		return false
	}
	r.health.Started()
	return true
}

// playAgain plays side by side the programs that cannot meet each other. One that does not show its fault so is played alone too.
func (r *run) playAgain(ctx context.Context, programs []*Repro) {
	play := func(program *Repro) (shows bool) {
		before, _ := r.rechecks.outcome(program)
		outcome := before.Again(ctx)
		if ctx.Err() == nil {
			outcome.Again = before.Again
			r.rechecks.add(program, outcome)
		}
		return outcome.Finished && outcome.Shows
	}
	var wg sync.WaitGroup
	running, shown := make(slots, r.cfg.Parallel), make([]bool, len(programs))
	for i, program := range programs {
		if program.Isolated() {
			release := running.take()
			wg.Go(func() {
				defer release()
				shown[i] = play(program)
			})
		}
	}
	wg.Wait()
	for i, program := range programs {
		if !shown[i] {
			play(program)
		}
	}
}

// rechecked returns res with the exchange of each program that has shown its fault, and with the reason in place of each other.
func (r *run) rechecked(res CaseResult, reason error) CaseResult {
	res.Repros, res.Minimal = maps.Clone(res.Repros), maps.Clone(res.Minimal) // the caller of the run has seen them
	for headline, program := range res.Repros {
		switch outcome, pending := r.rechecks.outcome(program); {
		case !pending:
		case outcome.Finished && outcome.Shows:
			res.exhibit(headline, recordsOf(program, outcome))
		default:
			res.Repros[headline] = &Repro{None: reason.Error()}
		}
	}
	return res.masked(r.masker)
}
