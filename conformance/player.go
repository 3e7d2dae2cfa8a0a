package conformance

import (
	"context"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/liveness"
)

// A player runs whatever may harm the target, and keeps track of it: what is running, and what has gone wrong beside the results.
type player struct {
	*environment

	mu            sync.Mutex
	running       []string // ids
	faults        []error
	testeeCrashes []CaseResult
}

// attempt runs an instance once, as a suspect of a crash.
func (p *player) attempt(ctx context.Context, a attempt) (CaseResult, *FaultError) {
	a.timing = a.patience.Of(p.timing)
	if p.cfg.For == 0 && p.throttle.BehindSince(p.started) {
		a.timing.Case = max(a.timing.Case, confirm.ForDoubt.Of(p.timing).Case) // it would else be cut short, only to be repeated
	}
	defer p.health.Use(ctx)()
	defer p.markRunning(a.in.ID())()
	end := p.health.Suspects.Begin(a.in.ID())
	ctx, done := p.health.WhileAnswering(ctx)
	defer done()
	res, fault := p.play(ctx, a)
	end(outcomeOf(res))
	p.noteFault(fault)
	p.noteTesteeCrash(res)
	return p.doubtSkipped(res), fault
}

// performAside runs the probe or the cleanup. They pass whatever they meet, so their pass does not prove the target alive.
func (p *player) performAside(ctx context.Context, in Instance, timing Timing) (CaseResult, *FaultError) {
	defer p.health.Use(ctx)()
	end := p.health.Suspects.Begin(in.ID())
	res, fault := p.perform(ctx, in, timing, 1)
	p.noteFault(fault)
	switch {
	case len(res.Transcript) == 0:
		end(liveness.SentNothing)
	case res.Unreached:
		end(liveness.NotConnected)
	default:
		end(liveness.Unknown)
	}
	return res, fault
}

// markRunning tells [Config.Running] of a case, until end is called.
func (p *player) markRunning(id string) (end func()) {
	change := func(update func([]string) []string) {
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.running = update(p.running); p.cfg.Running != nil {
			p.cfg.Running(slices.Clone(p.running))
		}
	}
	change(func(ids []string) []string { return append(ids, id) })
	return func() {
		change(func(ids []string) []string { return slices.Delete(ids, slices.Index(ids, id), slices.Index(ids, id)+1) })
	}
}

func (p *player) noteFault(fault *FaultError) {
	if fault != nil {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.faults = append(p.faults, fault)
	}
}

// noteTesteeCrash keeps an attempt that has failed by a crash, since the repeat that replaces it may pass. A crash that the case does not
// hold against the library may be that of the program around it.
func (p *player) noteTesteeCrash(res CaseResult) {
	report := originOf(res).crash
	i := slices.IndexFunc(res.Findings, isCrash)
	if report == nil || i < 0 {
		return
	}
	f := res.Findings[i]
	f.Symptom = report.Symptom()
	addDoubt(&f, "It crashed in "+res.ID+", and not when that was repeated")
	p.mu.Lock()
	defer p.mu.Unlock()
	p.testeeCrashes = append(p.testeeCrashes, CaseResult{ID: res.ID, Findings: []Finding{f}, Transcript: res.Transcript, Output: report.Output})
}

func isCrash(f Finding) bool { return f.Verdict == Fail && f.Consequence == Crashes }

func outcomeOf(c CaseResult) liveness.Outcome {
	switch {
	case c.Verdict == Pass:
		return liveness.Passed
	case c.Unreached:
		return liveness.NotConnected
	}
	return liveness.Unknown
}

// cleanUp has the suite tidy the target, also after an interrupt, and returns what may remain there.
func (p *player) cleanUp(ctx context.Context, probed bool) (remains string) {
	if p.suite.Cleanup == nil || !probed || p.cfg.Target.Reference() {
		return ""
	}
	in := Instance{Case: &Case{ID: p.suite.Name + "/cleanup", Run: func(ctx context.Context, t *T) { remains = p.suite.Cleanup(ctx, t) }}}
	ctx, cancel := endingAt(context.WithoutCancel(ctx), p.bound().Run)
	defer cancel()
	p.performAside(ctx, in, p.timing)
	return clip(p.masker.Text(remains))
}
