package conformance

import (
	"context"
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/launch"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/runner/stall"
)

// A prober finds out what the target can do, and the deadlines that suit it.
type prober struct {
	*player
	target    *supervisor
	explainer *explainer
}

// probe finds out what the target can do. alive is false when it cannot be judged.
func (p *prober) probe(ctx context.Context) (failed *CaseResult, alive bool) {
	in := Instance{Case: &Case{ID: p.suite.Name + "/probe", Title: "find out what the target can do"}}
	// The longer deadline is for experiments that may each have to start a process.
	in.Case.Explores, in.Case.Reuses = p.suite.Testees || p.cfg.Target.Scheme == "exec", p.suite.Testees
	in.Case.Run = func(ctx context.Context, t *T) {
		if p.suite.Probe != nil {
			p.caps = p.suite.Probe(ctx, t)
		}
	}
	held := len(p.atEnd)
	res, fault := p.probeWithin(ctx, in, held, p.timing)
	if fault == nil && ctx.Err() == nil && p.probeMayBeOfLoad(res) && !p.target.refuses(ctx) {
		res, fault = p.probeWithin(ctx, in, held, confirm.ForDoubt.Of(p.measured()))
		// A pause of the target may have lasted into the repeat.
		if fault == nil && ctx.Err() == nil && res.Verdict == Pass && res.Unanswered {
			res, fault = p.probeWithin(ctx, in, held, confirm.ForDoubt.Of(p.measured()))
		}
	}
	reached := len(res.Transcript) > 0 && !res.Unreached
	if fault == nil && reached && p.cfg.Revive != nil && p.suite.Death != "" && p.target.refuses(ctx) {
		res, fault = p.probeAfterDeath(ctx, in, held)
	}
	if fault != nil || res.Verdict != Pass {
		if h := transport.Hint(dial.Address(p.cfg.Target), res.DialError); h != "" {
			res.Reason += "; " + h
		}
		if l := p.cfg.launched; l != nil && l.RefusedFor > 0 {
			res.Reason += fmt.Sprintf(" (it has refused every session for %v since it was started; if it is still loading, raise --start-timeout)", l.RefusedFor)
		}
		p.target.keepOutput(res)
		p.health.Stop(res.Reason)
		return &res, false
	}
	p.caps.Software, p.caps.Behaviour = p.masker.Text(p.caps.Software), evidence.Masked(CaseResult{Notes: p.caps.Behaviour}, p.masker).Notes
	p.timing = p.measured()
	p.target.probed()
	return nil, true
}

// probeWithin plays the probe, after releasing all but the first held things of the run.
func (p *prober) probeWithin(ctx context.Context, in Instance, held int, timing Timing) (res CaseResult, fault *FaultError) {
	// A stall could make the probe take a feature for missing, so it is repeated. If stalls keep coming, the cases report them.
	_ = stall.Repeat(timing.Quiet, func(scale float64, tolerated time.Duration) time.Duration {
		p.release(held)
		p.caps = Capabilities{}
		res, fault = p.performAside(ctx, in, outlasting(timing, scale))
		stalled := p.voiding(ctx, res, fault, tolerated)
		if stalled > 0 && p.suite.Death != "" && p.target.refuses(ctx) {
			return 0 // a repeat would take a target that has died of the probe for one that was never there
		}
		return stalled
	})
	return res, fault
}

// probeMayBeOfLoad reports whether the probe may have taken a late answer for a missing feature.
func (p *prober) probeMayBeOfLoad(res CaseResult) bool {
	if res.Verdict != Pass {
		return res.OutOfTime && !res.Unreached || res.Unanswered
	}
	// A campaign on a target that wrongly seems silent would spend all its time on nothing.
	if res.Unanswered || p.throttle.BehindSince(p.started) || p.caps.Silent != "" && p.cfg.For > 0 {
		return true
	}
	for i, in := range p.cases.all {
		if skipped, unmet := p.unmet(in); unmet && p.cases.selected[i] && skipped.Verdict != NotRun && p.cfg.Baseline.Contradicts(skipped) {
			return true
		}
	}
	return false
}

// measured returns the deadlines for the round trip that the probe has seen. The time to close is one that the target has to keep, so
// it grows only by the way there and back.
func (p *prober) measured() Timing {
	t := p.timing.Measured(p.caps.RTT)
	t.Close = p.timing.Close + min(p.timing.Close/3, 2*p.caps.RTT).Truncate(100*time.Millisecond)
	return t
}

// probeAfterDeath restarts a target that has died during the probe, and probes it again. The suite may now restart it too, to find
// frames that it survives, and leaves the death to a case. Otherwise a second death is the probe's finding, since what a probe has
// learnt from a dying target would mislead every case.
func (p *prober) probeAfterDeath(ctx context.Context, in Instance, held int) (CaseResult, *FaultError) {
	died, lived := blank(in, Inconclusive, "the target died while it was probed"), time.Since(p.started)
	p.target.awaitExit()
	_, report := p.health.Crashes.Collect([]string{in.ID()})
	p.target.keepOutput(died)
	died.Output = p.target.keptOutput()
	if p.cfg.Revive(ctx) != nil {
		return died, nil
	}
	p.release(held) // such as the port of an upstream
	restarted := false
	p.restart = func() bool {
		revived := p.target.refuses(ctx) && p.cfg.Revive(ctx) == nil
		restarted = restarted || revived
		return revived
	}
	in.Case.Explores = true // for its longer deadline, since a restart takes time
	began := time.Now()
	res, fault := p.performAside(ctx, in, p.timing)
	p.restart = nil
	switch {
	case fault != nil || ctx.Err() != nil:
		return res, fault
	case (restarted || report != nil) && !p.target.refuses(ctx):
		p.health.Crashes.Collect([]string{in.ID()})
		return res, nil
	}
	diedAgain := p.target.refuses(ctx)
	p.target.awaitExit()
	_, report = p.health.Crashes.Collect([]string{in.ID()})
	p.target.keepOutput(CaseResult{})
	if idle := liveness.IdleSpan(max(lived, time.Since(began)), p.target.settlingTime()); p.target.refusesAfter(ctx, idle) {
		died.Reason = liveness.DiesByItself(idle)
		return died, nil
	}
	if !diedAgain {
		died.Reason += ", and not again after a restart"
		return died, nil
	}
	finished := res.Verdict == Pass
	res.Title, res.Laws = "the first, ordinary exchanges of a run", []string{p.suite.Death}
	p.target.blameForDeath(&res, "it died twice while it was probed", report)
	if finished && !p.target.refuses(ctx) {
		res = p.explainer.explained(ctx, res)
	}
	res.Reason = "the target dies of what the probe sends"
	return res, nil
}

// Probe detects a target's capabilities without running any case. Secrets are masked in the text that it returns. The target must not be
// the reference.
func Probe(ctx context.Context, suite *Suite, cfg Config) (Capabilities, error) {
	r, err := prepare(suite, cfg)
	if err != nil {
		return Capabilities{}, err
	}
	stop, err := r.connect(ctx)
	if err != nil {
		return Capabilities{}, err
	}
	defer stop()
	if failed, alive := r.probe(ctx); !alive {
		return Capabilities{}, launch.Quoting(failed.Reason, r.target.keptOutput())
	}
	r.player.cleanUp(ctx, true)
	r.health.CheckAtEnd(ctx)
	if r.health.Dead() != "" {
		return Capabilities{}, launch.Quoting(r.health.Dead(), r.target.keptOutput())
	}
	if crashes := r.health.Crashes.All(); len(crashes) > 0 && r.target.refuses(ctx) {
		return Capabilities{}, launch.Quoting("the target has crashed", r.target.crashOutput(crashes[0].Report))
	}
	return r.caps, nil
}
