// Package evidence prepares what a result shows of a finding: a program that was seen to show it, its exchange, and no secret.
package evidence

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

// maxReproAttempts is from how many cases a program for one headline is sought. The versions of a case count as one, since they
// fail alike.
const maxReproAttempts = 4

type reproAttempts struct {
	longlock.Mutex
	cases []string
	found bool
}

// Programs are those of one run. The zero value is for a target that cannot be restarted. It is safe for concurrent use.
type Programs struct {
	// Restartable leaves the judging of each program to [Programs.PlayAgain], since a maintainer runs a script on a fresh target.
	Restartable bool

	attempts syncmap.Map // a *reproAttempts by verdict and headline
	mu       sync.Mutex
	outcomes map[*repro.Repro]repro.Outcome // of the latest play of those that are played again
}

// Make gives a finding the program that its explanation has offered, and the exchange of that program.
func (p *Programs) Make(ctx context.Context, res *result.CaseResult, f result.Finding, maker repro.Maker) {
	// A defect lists the conditions of its findings, and shows one of them.
	stored, _ := p.attempts.LoadOrStore([3]string{string(f.Verdict), f.Base(), f.Cause}, &reproAttempts{})
	attempts := stored.(*reproAttempts)
	attempts.Lock()
	defer attempts.Unlock()
	name, _, _ := strings.Cut(res.ID, "@")
	if attempts.found || len(attempts.cases) == maxReproAttempts || slices.Contains(attempts.cases, name) {
		return
	}
	attempts.cases = append(attempts.cases, name)
	program, outcome, err := maker()
	if ctx.Err() != nil {
		return
	}
	if res.Repros == nil {
		res.Repros = map[string]*repro.Repro{}
	}
	if err != nil {
		res.Repros[f.Headline] = &repro.Repro{None: err.Error()}
		return
	}
	attempts.found, res.Repros[f.Headline] = true, program
	switch {
	case program.Feed != nil: // its steps are those that the case has played
		Exhibit(res, f.Headline, recordsOf(program, outcome))
	case p.Restartable && f.Kind != result.SymptomCrash: // the target was restarted just before the program of a crash was played
		p.add(program, outcome)
	case outcome.Finished && outcome.Shows:
		Exhibit(res, f.Headline, recordsOf(program, outcome))
	default:
		res.Repros[f.Headline] = &repro.Repro{None: ErrNeedsRestart.Error()}
	}
}

// Exhibit gives the findings with that headline their shortest exchange.
func Exhibit(c *result.CaseResult, headline string, exchange []result.Record) {
	if c.Minimal == nil {
		c.Minimal = map[string][]result.Record{}
	}
	c.Minimal[headline] = exchange
}

func recordsOf(program *repro.Repro, outcome repro.Outcome) (records []result.Record) {
	for _, e := range outcome.Exchange[:min(len(outcome.Exchange), transcript.MaxRecords)] {
		record := result.Record{Conn: e.Conn, Dir: e.Dir, Text: e.Raw}
		if e.Dir != "-" {
			raw := []byte(program.Shown(e.Raw))
			record.Text, record.Octets, record.Cut = result.Escape(raw[:min(len(raw), transcript.MaxRecordOctets)]), len(raw), len(raw) > transcript.MaxRecordOctets
		}
		records = append(records, record)
	}
	return records
}
