package conformance

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/internal/runner/schedule"
	"github.com/assay/assay/conformance/internal/search/campaign"
)

// rounds plays the rounds of a campaign; it is a [campaign.Runner].
type rounds struct {
	*runner
	generators  []Instance
	unexplained *unexplainedRounds
}

func (r *runner) campaign(ctx context.Context, generators []plan.Generator) {
	cfg := campaign.Config{
		For: r.cfg.For, Bound: r.bound(), Parallel: r.cfg.Parallel, Patience: r.timing.Case, Corpus: r.corpus, Coverage: &r.coverage, Health: &r.health,
		BlameCrashes: r.suite.Death != "", Reported: &r.reported, Independent: r.suite.Clients,
	}
	if r.cfg.Out != "" {
		cfg.Replays = r.cfg.Out + "/replays"
	}
	played := rounds{runner: r, unexplained: &unexplainedRounds{notes: map[int][]Note{}}}
	for _, g := range generators {
		in := r.cases.all[g.Case]
		played.generators = append(played.generators, in)
		cfg.Generators = append(cfg.Generators, campaign.Generator{
			Case: in.Case.ID, Version: in.Version, Alone: g.Alone, Endless: g.Endless, Idles: g.Idles, Opens: g.Opens,
		})
	}
	if err := campaign.Run(ctx, played, cfg); err != nil {
		r.player.faults = append(r.player.faults, err)
	}
}

func (r rounds) instance(round campaign.Round) Instance {
	in := r.generators[round.Generator]
	c := *in.Case
	c.ID, c.steps, c.until, c.end, c.Alone = round.Case, round.Steps, round.Until, round.End, round.Alone
	return Instance{&c, in.Version}
}

func (r rounds) Attempt(ctx context.Context, round campaign.Round, n int) (CaseResult, bool) {
	res, fault := r.player.attempt(ctx, attempt{in: r.instance(round), number: n})
	r.unexplained.add(round.Generator, res.Notes)
	if res.Unfinished && context.Cause(ctx) == errTimeLimit {
		r.health.Stop(fmt.Sprintf("%s had not ended %v after the time for the search", campaign.WithoutRound(res.ID), r.bound().Overtime))
	}
	return res, fault == nil
}

// confirm has the schedule confirm and explain the result of a round. It reports false if that has ended without a result.
func (r rounds) confirm(ctx context.Context, round campaign.Round, first CaseResult, alone bool) (res CaseResult, done bool) {
	in := r.instance(round)
	job := plan.Single(0, flagsOf(in), alone)
	if job.Once || !confirm.Suspicious(first) {
		return first, alone
	}
	d := &driver{runner: r.runner, instances: []Instance{in}, record: func(final CaseResult) { res, done = final, true }}
	d.drive(ctx, schedule.Confirm(r.scheduleRules(), r.scheduleCases(in)[0], job, first), d.perform)
	return res, done
}

func (r rounds) Confirm(ctx context.Context, round campaign.Round, first CaseResult) CaseResult {
	res, _ := r.confirm(ctx, round, first, true)
	return res
}

func (r rounds) ConfirmBeside(ctx context.Context, round campaign.Round, first CaseResult) (CaseResult, bool) {
	began := time.Now()
	res, done := r.confirm(ctx, round, first, false)
	// The search may have overloaded the target since the confirmation began.
	overloaded := confirm.Timed(res) && r.throttle.BehindSince(began)
	return res, done && !overloaded
}

// Kills has the schedule decide whether a round is to blame. A try of the shrinker differs from an attempt of a case in how long it may
// take and waits, and it is not explained.
func (r rounds) Kills(ctx context.Context, round campaign.Round, try *campaign.Try) (res CaseResult, killed bool) {
	in := r.instance(round)
	limited, cancel := context.WithDeadline(ctx, try.Until)
	defer cancel()
	d := &driver{runner: r.runner, instances: []Instance{in}, record: func(final CaseResult) { res, killed = final, true }}
	d.drive(limited, schedule.Accuse(r.scheduleRules(), r.scheduleCases(in)[0]), func(_ context.Context, task schedule.Task, _ func()) schedule.Event {
		switch a := task.Action.(type) {
		case schedule.Play:
			played, fault := r.player.attempt(limited, attempt{in: in, number: a.Number})
			return schedule.Played{Result: played, Faulted: fault != nil}
		case schedule.Check:
			if d := r.target.check(ctx, in.ID(), time.Now().Add(try.Wait)); d != nil {
				if try.DiedAfter(d.Details.(death).after); isSought(d, try.Key) {
					return schedule.Checked{Death: d}
				}
			}
			return schedule.Checked{}
		case schedule.Blame:
			details := a.Death.Details.(death)
			return schedule.Blamed{Result: r.Crashed(a.Result, details.why, details.report, round.Steps)}
		case schedule.Explain:
			return schedule.Explained{Result: a.Result}
		}
		return d.perform(ctx, task, nil)
	})
	return res, killed
}

func (r rounds) WithoutRepeat(res CaseResult) CaseResult { return r.withoutRepeat(res) }

var classes = map[Verdict]campaign.Class{
	Pass: campaign.Clean, Info: campaign.Clean, Fail: campaign.Deviates, Lax: campaign.Deviates,
	Inconclusive: campaign.Inconclusive, Blocked: campaign.Blocked, Unsupported: campaign.Unsupported,
}

func (r rounds) Describe(res CaseResult) campaign.Outcome {
	out := campaign.Outcome{
		ID: res.ID, Reason: res.Reason, Class: classes[res.Verdict], Steps: res.ReplaySteps, CrashSteps: func() json.RawMessage { return crashSteps(res) },
		Size: len(res.Transcript), Generated: res.Drew, Listed: r.allListed(res),
		NeedsIdleTarget: confirm.MissedPromise(res) || confirm.Timed(res) && r.throttle.BehindSince(time.Now().Add(-r.timing.Case)),
	}
	for _, f := range res.Findings {
		key := cmp.Or(f.Checked, f.Law) + f.Reason
		if f.Verdict == Info {
			key += res.Version // it may be a fail in another
		} else if f.Check == crash.Check || isEffectOfDeath(f) {
			key = cmp.Or(f.Crash, campaign.CrashKey(res.ID))
		}
		if f.Verdict != Info || f.Expected != "" {
			out.Findings = append(out.Findings, campaign.Finding{Key: key, Decisive: f.Verdict == res.Verdict || !res.Verdict.Decided()})
		}
	}
	return out
}

func (rounds) WornOut(res CaseResult) CaseResult {
	res.Verdict, res.Reason = Inconclusive, "sessions that worked at first can no longer be judged: "+res.Reason
	res.WornOut = !res.OutOfTime
	return res
}

func (r rounds) Crashed(res CaseResult, why string, report *crash.Report, steps json.RawMessage) CaseResult {
	res.Findings = nil
	r.target.blameForDeath(&res, why, report)
	res.ReplaySteps = steps
	return res
}

func (r rounds) Untraced(res CaseResult) CaseResult {
	addDoubt(&res.Findings[0], "Its trigger is not known; this round was running, and its replay may not crash the target")
	res.Origin = nil // an explanation would guess at the trigger
	return res
}

func (r rounds) Explain(ctx context.Context, res CaseResult) CaseResult {
	return r.explainer.explained(ctx, res)
}

func (r rounds) Record(res CaseResult) { r.recorder.record(res) }

func (r rounds) RecordSuspect(res CaseResult, reason string) {
	res.ReplaySteps, res.Findings, res.Suspect, res.Output = crashSteps(res), nil, true, r.target.keptOutput()
	res.Verdict, res.Reason, res.OutOfTime = Inconclusive, reason, false
	r.recorder.record(res)
}

func (r rounds) RecordRounds(generator int, last CaseResult, note string) {
	last.Notes = withUnexplained(last.Notes, r.unexplained.add(generator, nil))
	last.ID, last.Notes = r.generators[generator].ID(), append(last.Notes, Note{Key: "rounds", Value: note})
	r.recorder.record(last)
}

func (r rounds) NotRun(generator int, reason string) CaseResult {
	return blank(r.generators[generator], NotRun, reason)
}

func (r rounds) Progress(round int, last CaseResult) {
	if r.cfg.Progress != nil {
		r.cfg.Progress(Progress{Done: round, Counts: r.recorder.countsSoFar(), Last: last, Search: new(r.coverage.Summary())})
	}
}

func (r rounds) Enter(phase campaign.Phase) {
	if r.cfg.Phase != nil {
		r.cfg.Phase(phase, r.coverage.Summary())
	}
}

func (r rounds) CleanUp(ctx context.Context) { r.player.cleanUp(ctx, true) }
