package sseproxy

import (
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A provocation is a short exchange that may bring a relay down.
type provocation struct {
	id       string
	when     string
	features []feature
	play     func(*T) *exchange
}

// provocations are in the order in which they explain each other.
func (t *T) provocations() []provocation {
	var all []provocation
	for _, s := range samples {
		if stream := s.script(t.format); !s.raw || t.format == plainText {
			all = append(all, provocation{s.id, s.with.when, stream.features(), func(t *T) *exchange { return t.play(stream) }})
		}
	}
	breaks := provocation{"break", "when the upstream's connection breaks", []feature{upstreamBreaks}, func(t *T) *exchange {
		x := t.flowing()
		x.abort(true)
		x.await(t.Timing().Quiet, x.ended)
		return x
	}}
	// Many cases end by breaking the connection, so whatever else they do is the likelier cause.
	return append(all, breaks)
}

// A featureSet has what a case and its trials have sent.
type featureSet struct{ sync.Map }

func (s *featureSet) add(features ...feature) {
	for _, f := range features {
		s.Store(f, true)
	}
}

func (s *featureSet) lacks(f feature) bool {
	_, has := s.Load(f)
	return !has
}

// crashTrials keeps what came of each provocation, since every crash costs a restart.
type crashTrials struct {
	longlock.Mutex
	byID map[string]*crashTrial // with the key of the crash that was sought
}

type crashTrial struct {
	killed   bool
	exchange *exchange
	program  repro.Maker
}

// explainCrash names the plainest exchange that brings the relay down and has nothing that the case lacks.
func (t *T) explainCrash(run *conformance.T, f conformance.Finding) conformance.Symptom {
	if f.Kind != conformance.SymptomCrash {
		return f.Symptom
	}
	t.crashes.Lock()
	defer t.crashes.Unlock()
	found, ok, control := triage.Simplest(t.provocations(), func(p provocation, _ triage.Outcome) triage.Outcome {
		if slices.ContainsFunc(p.features, t.sent.lacks) || t.crashes.byID[p.id+f.Crash] == nil && !run.CanRevive() {
			return triage.Skipped
		}
		if t.crashes.byID[p.id+f.Crash] == nil {
			trial := &crashTrial{}
			run.Try(asCase(func(t *T) {
				t.explains = true
				trial.exchange = p.play(t)
			}))
			time.Sleep(run.Timing().Quiet) // a process that is dying may still accept a connection
			trial.killed, t.crashes.byID[p.id+f.Crash] = run.Killed(), trial
		}
		return triage.If(t.crashes.byID[p.id+f.Crash].killed)
	})
	if !ok {
		// A relay may die some time after the exchange that kills it, so a crash with a known cause may also be this one.
		for _, p := range t.provocations() {
			f.Symptom = f.Symptom.After(p.symptom())
		}
		return f.Symptom
	}
	t.crash = t.crashes.byID[found.id+f.Crash]
	return crash.Triggered(f.Symptom, found.symptom(), triage.Ending(triage.Beside(control, found.when)))
}

func (p provocation) symptom() conformance.Symptom {
	s := crash.Unkeyed(p.when)
	s.Cause = "crash " + p.id
	return s
}

// dying is how long a script gives a process to end, in milliseconds.
const dying = 500

// crashProgram plays the provocation, and then connects once more.
func (t *T) crashProgram(run *conformance.T) (*repro.Repro, repro.Outcome, error) {
	if t.crash == nil || t.crash.exchange == nil || t.crash.exchange.gzip != nil || len(t.crash.exchange.steps) == 0 {
		return nil, repro.Outcome{}, wire.ErrNoProgram
	}
	t.crashes.Lock()
	defer t.crashes.Unlock()
	if t.crash.program == nil && !run.CanRevive() {
		return nil, repro.Outcome{}, wire.ErrNotAgain
	}
	if t.crash.program == nil {
		x := t.crash.exchange
		steps := slices.Clone(x.steps)
		if !slices.Contains(x.features, split) {
			steps = x.inFewSteps()
		}
		steps[len(steps)-1].Millis = dying
		r, outcome, err := x.play(run, append(steps, repro.Step{Conn: "d", Do: repro.Reopen}), &claim{})
		run.Killed() // which restarts it
		t.crash.program = func() (*repro.Repro, repro.Outcome, error) { return r, outcome, err }
	}
	return t.crash.program()
}
