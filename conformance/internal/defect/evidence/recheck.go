package evidence

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/concurrent/pool"
	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/defect/repro"
)

// Why a program is withdrawn.
var (
	ErrNeedsRestart = errors.New("the run has left the target in a state in which a script could not be tried, and Assay has not restarted it; pass --start")
	ErrNeedsState   = errors.New("the script did not show the fault on the restarted target, so the fault needs state that the run had left")
)

func (p *Programs) add(program *repro.Repro, outcome repro.Outcome) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.outcomes == nil {
		p.outcomes = map[*repro.Repro]repro.Outcome{}
	}
	p.outcomes[cmp.Or(program.CopyOf, program)] = outcome
}

func (p *Programs) outcome(program *repro.Repro) (outcome repro.Outcome, pending bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	outcome, pending = p.outcomes[cmp.Or(program.CopyOf, program)]
	return outcome, pending
}

// Pending returns the programs of a result that are to be played again.
func (p *Programs) Pending(res result.CaseResult) (programs []*repro.Repro) {
	for _, headline := range slices.Sorted(maps.Keys(res.Repros)) {
		if _, pending := p.outcome(res.Repros[headline]); pending {
			programs = append(programs, res.Repros[headline])
		}
	}
	return programs
}

// PlayAgain plays side by side the programs that cannot meet each other. One that does not show its fault so is played alone too, and
// all are if one of them kills the target. check reports whether the target still answers, and restarts it if not.
func (p *Programs) PlayAgain(ctx context.Context, programs []*repro.Repro, parallel int, check func(context.Context) bool) {
	play := func(program *repro.Repro) (shows bool) {
		before, _ := p.outcome(program)
		outcome := before.Again(ctx)
		if ctx.Err() == nil {
			outcome.Again = before.Again
			p.add(program, outcome)
		}
		return outcome.Finished && outcome.Shows
	}
	var wg sync.WaitGroup
	running, shown := make(pool.Slots, parallel), make([]bool, len(programs))
	for i, program := range programs {
		if program.Isolated() {
			release := running.Take()
			wg.Go(func() {
				defer release()
				shown[i] = play(program)
			})
		}
	}
	wg.Wait()
	if !check(ctx) {
		clear(shown)
	}
	for i, program := range programs {
		if !shown[i] {
			play(program)
			check(ctx)
		}
	}
}

// Rechecked returns res with the exchange of each program that has shown its fault, and with the reason in place of each other.
func (p *Programs) Rechecked(res result.CaseResult, reason error) result.CaseResult {
	res.Repros, res.Minimal = maps.Clone(res.Repros), maps.Clone(res.Minimal) // the caller of the run has seen them
	for headline, program := range res.Repros {
		switch outcome, pending := p.outcome(program); {
		case !pending:
		case outcome.Finished && outcome.Shows:
			Exhibit(&res, headline, recordsOf(program, outcome))
		default:
			res.Repros[headline] = &repro.Repro{None: reason.Error()}
		}
	}
	return res
}
