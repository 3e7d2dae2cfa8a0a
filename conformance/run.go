package conformance

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/internal/runner/schedule"
	"github.com/assay/assay/conformance/internal/search/campaign"
)

// A Progress describes the progress of a run.
type Progress struct {
	Done, Total int // cases that are not run are not counted
	Counts      Counts
	Last        CaseResult
	Search      *Search // set after each round of a campaign
}

// A Phase is what a campaign spends its time on, in words for a line of progress. Only [Searching] counts toward [Config.For].
type Phase = campaign.Phase

// The phases of a campaign. The cases that measure the target, such as those for leaks, run before the first and in the last.
const (
	Rechecking  = campaign.Rechecking
	Searching   = campaign.Searching
	Confirming  = campaign.Confirming
	AfterSearch = campaign.Over
)

// Scope is the statement of a result's limits that every report includes (STOMP-INTEROP-003).
const Scope = "A bounded result: these cases, on this target with this profile, at this time. " +
	"It is no certification, and says nothing about other settings, versions, persistence, mutual TLS, proxies or load."

// Run runs a suite against a target and returns the result. If a setting is invalid or a file cannot be written, it returns an error and
// no result. If a case panics, it returns a [*FaultError] together with the complete result.
func Run(ctx context.Context, suite *Suite, cfg Config) (*Result, error) {
	r, err := prepare(suite, cfg)
	if err != nil {
		return nil, err
	}
	release, err := r.lock()
	defer release()
	if err != nil {
		return nil, err
	}
	if err := r.corpus.Save(); err != nil {
		return nil, err
	}
	stop, err := r.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer stop()
	if err := r.readInitialGauges(ctx); err != nil {
		return nil, err
	}
	closeResult, err := r.recorder.createResult()
	if err != nil {
		return nil, err
	}
	defer closeResult()
	ctx, cancel := endingAt(ctx, r.bound().Run)
	defer cancel()
	failed, probed := r.probe(ctx)
	r.recorder.header(ctx, probed)
	if probed {
		r.judge(ctx)
	} else {
		r.recordUnprobed(ctx, failed)
	}
	return r.finish(ctx, r.windUp(ctx, probed))
}

// A runner puts the parts of one run together, and takes them through its steps. No part knows the runner.
type runner struct {
	*environment
	target    *supervisor
	player    *player
	explainer *explainer
	recorder  *recorder
	confirmed confirmedCauses
}

// prepare checks the settings and touches nothing.
func prepare(suite *Suite, cfg Config) (*runner, error) {
	e, err := newEnvironment(suite, cfg)
	if err != nil {
		return nil, err
	}
	r := &runner{environment: e, target: newSupervisor(e), player: &player{environment: e}, recorder: &recorder{environment: e, counts: Counts{}}}
	r.explainer = &explainer{player: r.player, programs: evidence.Programs{Restartable: cfg.Revive != nil}}
	return r, nil
}

// probe returns the result of a probe that has failed, or true.
func (r *runner) probe(ctx context.Context) (failed *CaseResult, probed bool) {
	return (&prober{player: r.player, target: r.target, explainer: r.explainer}).probe(ctx)
}

// judge records a result for every instance of a target that has passed its probe.
func (r *runner) judge(ctx context.Context) {
	cases, options := r.planCases(), r.planOptions()
	r.recorder.total = countRun(cases, options)
	for i, in := range r.cases.all {
		if why := plan.LeftOut(cases[i], options); why != "" {
			r.recorder.record(blank(in, NotRun, why))
		} else if res, has := r.withoutPlay(in); has {
			r.recorder.record(res)
		}
	}
	limited, cancel := r.limited(ctx)
	defer cancel()
	defer r.health.WatchSilences(limited)()
	d := &driver{runner: r, instances: r.cases.all, record: r.recorder.record}
	d.drive(limited, schedule.New(r.scheduleRules(), r.scheduleCases(r.cases.all...), plan.Phases(cases, options)), d.perform)
}

func countRun(cases []plan.Case, o plan.Options) (n int) {
	for _, c := range cases {
		if plan.LeftOut(c, o) == "" {
			n++
		}
	}
	return n
}

// recordUnprobed records a result for every instance of a target that has failed its probe. One of them reports that failure: the
// first that cites the law which the probe has found broken, or else the first.
func (r *runner) recordUnprobed(ctx context.Context, probe *CaseResult) {
	cases, options := r.planCases(), r.planOptions()
	var due []int
	for i := range cases {
		cases[i].NeedsReference = false // so that a run of such cases alone also reports the failure
		if plan.LeftOut(cases[i], options) == "" {
			due = append(due, i)
		}
	}
	r.recorder.total = len(due)
	cites := func(i int) bool {
		return probe.Verdict != Fail || slices.Contains(r.cases.all[i].Case.Laws, probe.Findings[0].Law)
	}
	bearer := max(0, slices.IndexFunc(due, cites))
	for i, in := range r.cases.all {
		settled, isSettled := r.settled(in)
		switch why := plan.LeftOut(cases[i], options); {
		case why != "":
			r.recorder.record(blank(in, NotRun, why))
		case isSettled && (ctx.Err() != nil || confirm.Accuses(settled)):
			r.recorder.record(settled)
		case ctx.Err() != nil:
			r.recorder.record(confirm.Interrupted(blank(in, Pass, "")))
		case i == due[bearer]:
			r.recorder.record(failedProbe(in, probe))
		default:
			res := blank(in, Blocked, r.suite.Name+"/probe: "+r.health.Dead())
			res.BlockedBy = r.suite.Name + "/probe"
			r.recorder.record(res)
		}
	}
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
