package conformance

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/dial"
	"github.com/assay/assay/conformance/internal/evidence"
	"github.com/assay/assay/conformance/internal/launch"
	"github.com/assay/assay/conformance/internal/stall"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/conformance/internal/neterr"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/conformance/internal/transport"
)

// probe finds out what the target can do. alive is false when it cannot be judged.
func (r *run) probe(ctx context.Context) (failed *CaseResult, alive bool) {
	in := Instance{Case: &Case{ID: r.suite.Name + "/probe", Title: "find out what the target can do"}}
	// The longer deadline is for experiments that may each have to start a process.
	in.Case.Explores, in.Case.Reuses = r.suite.Testees || r.cfg.Target.Scheme == "exec", r.suite.Testees
	in.Case.Run = func(ctx context.Context, t *T) {
		if r.suite.Probe != nil {
			r.caps = r.suite.Probe(ctx, t)
		}
	}
	held := len(r.atEnd)
	res, fault := r.probeWithin(ctx, in, held, r.timing)
	if fault == nil && ctx.Err() == nil && r.probeMayBeOfLoad(res) && !r.refuses(ctx) {
		res, fault = r.probeWithin(ctx, in, held, confirm.ForDoubt.Of(r.measured()))
		// A pause of the target may have lasted into the repeat.
		if fault == nil && ctx.Err() == nil && res.Verdict == Pass && res.Unanswered {
			res, fault = r.probeWithin(ctx, in, held, confirm.ForDoubt.Of(r.measured()))
		}
	}
	reached := len(res.Transcript) > 0 && !res.Unreached
	if fault == nil && reached && r.cfg.Revive != nil && r.suite.Death != "" && r.refuses(ctx) {
		res, fault = r.probeAfterDeath(ctx, in, held)
	}
	if fault != nil || res.Verdict != Pass {
		if h := transport.Hint(dial.Address(r.cfg.Target), res.DialError); h != "" {
			res.Reason += "; " + h
		}
		if l := r.cfg.launched; l != nil && l.RefusedFor > 0 {
			res.Reason += fmt.Sprintf(" (it has refused every session for %v since it was started; if it is still loading, raise --start-timeout)", l.RefusedFor)
		}
		r.keepOutput(res)
		r.health.Stop(res.Reason)
		return &res, false
	}
	r.caps.Software, r.caps.Behaviour = r.masker.Text(r.caps.Software), evidence.Masked(CaseResult{Notes: r.caps.Behaviour}, r.masker).Notes
	r.timing = r.measured()
	r.health.Suspects.Settling, r.health.Recovery = r.settlingTime(), recoveryReplies*r.timing.Reply
	r.health.Answered()
	if r.suite.Death != "" && r.settlingTime() > 0 {
		r.health.Unanswered = r.unanswered
	}
	return nil, true
}

// probeWithin plays the probe, after releasing all but the first held things of the run.
func (r *run) probeWithin(ctx context.Context, in Instance, held int, timing Timing) (res CaseResult, fault *FaultError) {
	// A stall could make the probe take a feature for missing, so it is repeated. If stalls keep coming, the cases report them.
	_ = stall.Repeat(timing.Quiet, func(scale float64, tolerated time.Duration) time.Duration {
		r.release(held)
		r.caps = Capabilities{}
		res, fault = r.performAside(ctx, in, outlasting(timing, scale))
		stalled := r.voiding(ctx, res, fault, tolerated)
		if stalled > 0 && r.suite.Death != "" && r.refuses(ctx) {
			return 0 // a repeat would take a target that has died of the probe for one that was never there
		}
		return stalled
	})
	return res, fault
}

// probeMayBeOfLoad reports whether the probe may have taken a late answer for a missing feature.
func (r *run) probeMayBeOfLoad(res CaseResult) bool {
	if res.Verdict != Pass {
		return res.OutOfTime && !res.Unreached || res.Unanswered
	}
	// A campaign on a target that wrongly seems silent would spend all its time on nothing.
	if res.Unanswered || r.throttle.BehindSince(r.started) || r.caps.Silent != "" && r.cfg.For > 0 {
		return true
	}
	for i, in := range r.instances {
		if skipped, unmet := r.unmet(in); unmet && r.selected[i] && skipped.Verdict != NotRun && r.cfg.Baseline.Contradicts(skipped) {
			return true
		}
	}
	return false
}

// measured returns the deadlines for the round trip that the probe has seen. The time to close is one that the target has to keep, so
// it grows only by the way there and back.
func (r *run) measured() Timing {
	t := r.timing.Measured(r.caps.RTT)
	t.Close = r.timing.Close + min(r.timing.Close/3, 2*r.caps.RTT).Truncate(100*time.Millisecond)
	return t
}

// refuses reports whether nothing listens at the target's address. The suite's health check cannot be used before a probe has passed.
func (r *run) refuses(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, r.cfg.Target.Address, r.timing.Reply)
	if err == nil {
		_ = c.Close()
	}
	return neterr.Refused(err)
}

// refusesAfter is [liveness.Monitor.DiesWhenIdle] for a target that has passed no probe.
func (r *run) refusesAfter(ctx context.Context, idle time.Duration) bool {
	return r.restartIdle(ctx, idle) == nil && r.refuses(ctx)
}

// probeAfterDeath restarts a target that has died during the probe, and probes it again. The suite may now restart it too, to find
// frames that it survives, and leaves the death to a case. Otherwise a second death is the probe's finding, since what a probe has
// learnt from a dying target would mislead every case.
func (r *run) probeAfterDeath(ctx context.Context, in Instance, held int) (CaseResult, *FaultError) {
	died, lived := blank(in, Inconclusive, "the target died while it was probed"), time.Since(r.started)
	r.awaitExit()
	_, report := r.health.Crashes.Collect([]string{in.ID()})
	r.keepOutput(died)
	died.Output = r.keptOutput()
	if r.cfg.Revive(ctx) != nil {
		return died, nil
	}
	r.release(held) // such as the port of an upstream
	restarted := false
	r.restart = func() bool {
		revived := r.refuses(ctx) && r.cfg.Revive(ctx) == nil
		restarted = restarted || revived
		return revived
	}
	in.Case.Explores = true // for its longer deadline, since a restart takes time
	began := time.Now()
	res, fault := r.performAside(ctx, in, r.timing)
	r.restart = nil
	switch {
	case fault != nil || ctx.Err() != nil:
		return res, fault
	case (restarted || report != nil) && !r.refuses(ctx):
		r.health.Crashes.Collect([]string{in.ID()})
		return res, nil
	}
	diedAgain := r.refuses(ctx)
	r.awaitExit()
	_, report = r.health.Crashes.Collect([]string{in.ID()})
	r.keepOutput(CaseResult{})
	if idle := liveness.IdleSpan(max(lived, time.Since(began)), r.settlingTime()); r.refusesAfter(ctx, idle) {
		died.Reason = liveness.DiesByItself(idle)
		return died, nil
	}
	if !diedAgain {
		died.Reason += ", and not again after a restart"
		return died, nil
	}
	finished := res.Verdict == Pass
	res.Title, res.Laws = "the first, ordinary exchanges of a run", []string{r.suite.Death}
	r.blameForDeath(&res, "it died twice while it was probed", report)
	if finished && !r.refuses(ctx) {
		res = r.explained(ctx, res)
	}
	res.Reason = "the target dies of what the probe sends"
	return res, nil
}

// bearerOf returns the instance that reports a failed probe: the first that cites the law which it found broken, or else the first.
func (r *run) bearerOf(probe *CaseResult) int {
	first := -1
	for i, in := range r.instances {
		if probe == nil || r.idle(i, false) != "" {
			continue
		}
		if probe.Verdict != Fail || slices.Contains(in.Case.Laws, probe.Findings[0].Law) {
			return i
		}
		if first < 0 {
			first = i
		}
	}
	return first
}

func failedProbe(in Instance, probe *CaseResult) CaseResult {
	res := blank(in, Inconclusive, probe.Reason)
	res.Transcript, res.OutOfTime = probe.Transcript, probe.OutOfTime
	if probe.Verdict == Fail {
		res.Verdict, res.Findings, res.Laws = Fail, probe.Findings, probe.Laws
		res.Minimal, res.Repros, res.Output = probe.Minimal, probe.Repros, probe.Output
	}
	return res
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
		return Capabilities{}, launch.Quoting(failed.Reason, r.keptOutput())
	}
	r.cleanUp(ctx, true)
	r.health.CheckAtEnd(ctx)
	if r.health.Dead() != "" {
		return Capabilities{}, launch.Quoting(r.health.Dead(), r.keptOutput())
	}
	if crashes := r.health.Crashes.All(); len(crashes) > 0 && r.refuses(ctx) {
		return Capabilities{}, launch.Quoting("the target has crashed", r.crashOutput(crashes[0].Report))
	}
	return r.caps, nil
}

// Capabilities are the features of a target that the probe detected.
type Capabilities struct {
	Versions []string // protocol versions it negotiated
	// Transports are the values of [Needs.Transports] over which a client connected; nil for a target that is dialled.
	Transports []string
	Software   string // the name and version that it reports
	// Missing maps options that the target should support, but that did not work, to the case that tests them and the reason, as "ID: reason". A case that
	// needs one is blocked, unless the profile lists the option as unsupported.
	Missing map[string]string
	// Absent maps options that the target lacks, as the specification allows, to the reason. A case that needs one is unsupported.
	Absent map[string]string
	// Pointless maps options that mean nothing for this kind of target to the reason. A case that needs one is not run, or is
	// unsupported if the baseline says that it has held.
	Pointless map[string]string
	Settings  map[string]string // values that the probe chose, such as the host header
	RTT       time.Duration     // round trip of one request
	// Behaviour lists, for the report, the target's choices where the specification leaves one.
	Behaviour []Note
	// Silent says, with the remedy, that no message or event of the target was seen. A baseline of such a run would stay green while
	// next to nothing is tested, so the command writes none.
	Silent string
	// Caveat says in whole sentences what a reader of a green run must know that it has not tested. Reports print it at their top.
	Caveat string
	// SideBySide are globs over the ids of Alone cases that do not disturb each other on this target. They are tried as if they idled;
	// see [Case.Idles].
	SideBySide []string
	// State is suite-specific data, shared by all cases of the run.
	State any
}

// unmet returns the result of an instance that cannot run on the target.
func (e *environment) unmet(in Instance) (res CaseResult, unmet bool) {
	if asked := e.cfg.Profile.Versions; in.Version != "" && len(asked) > 0 && !slices.Contains(asked, in.Version) {
		return blank(in, Unsupported, "profile: versions does not list "+in.Version), true
	}
	if in.Version != "" && e.caps.Versions != nil && !slices.Contains(e.caps.Versions, in.Version) {
		return blank(in, Unsupported, "the target does not negotiate version "+in.Version), true
	}
	for _, option := range in.Case.Needs.Options {
		reason, pointless := e.caps.Pointless[option]
		switch {
		case pointless && e.cfg.Baseline.Holds(in.ID()):
			return blank(in, Unsupported, reason), true // the target has lost a feature, which has to be red
		case pointless:
			return blank(in, NotRun, reason), true
		}
	}
	for _, option := range in.Case.Needs.Options {
		if reason, ok := e.cfg.Profile.Unsupported[option]; ok {
			return blank(in, Unsupported, "profile: "+option+": "+reason), true
		}
		if reason, ok := e.caps.Absent[option]; ok {
			res = blank(in, Unsupported, "probe: "+option+": "+reason)
			res.Absent = option
			return res, true
		}
	}
	if n := in.Case.Needs.Transports; n != nil && !slices.ContainsFunc(e.transports(), func(by string) bool { return slices.Contains(n, by) }) {
		reason := "needs a run over " + strings.Join(n, " or ") + ", and this one is over " + strings.Join(e.transports(), " and ")
		return blank(in, Unsupported, reason), true
	}
	for _, option := range in.Case.Needs.Options {
		if reason, ok := e.caps.Missing[option]; ok {
			res = blank(in, Blocked, reason)
			res.BlockedBy, _ = res.Blocker()
			return res, true
		}
	}
	return res, false
}

// transports returns those over which the target can be judged.
func (e *environment) transports() []string {
	switch ref := e.reference; {
	case e.cfg.Adapter != nil:
		return []string{"exec"}
	case ref == nil && e.caps.Transports != nil:
		return e.caps.Transports
	case ref == nil:
		return []string{e.cfg.Target.Scheme}
	case ref.Transports == nil:
		return []string{"tcp"}
	default:
		return ref.Transports
	}
}
