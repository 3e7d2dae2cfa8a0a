package conformance

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"time"

	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/pool"
)

// rounds plays the rounds of a campaign; it is a [campaign.Runner].
type rounds struct {
	*run
	generators []Instance
}

func (r *run) campaign(ctx context.Context, generators []Instance) {
	cfg := campaign.Config{
		For: r.cfg.For, Parallel: r.cfg.Parallel, Patience: r.timing.Case, Corpus: r.corpus, Coverage: &r.coverage, Health: &r.health,
		BlameCrashes: r.suite.Death != "", Reported: &r.reported, Independent: r.suite.Clients,
	}
	if r.cfg.Out != "" {
		cfg.Replays = r.cfg.Out + "/replays"
	}
	for _, in := range generators {
		cfg.Generators = append(cfg.Generators, campaign.Generator{
			Case: in.Case.ID, Version: in.Version, Alone: in.Case.Alone, Endless: in.Case.Endless, Idles: in.Case.Idles && !in.Case.Alone,
			Opens: in.Case.Opens,
		})
	}
	if err := campaign.Run(ctx, rounds{r, generators}, cfg); err != nil {
		r.faults = append(r.faults, err)
	}
}

func (r rounds) instance(round campaign.Round) Instance {
	in := r.generators[round.Generator]
	c := *in.Case
	c.ID, c.steps, c.until, c.end, c.Alone = round.Case, round.Steps, round.Until, round.End, round.Alone
	return Instance{&c, in.Version}
}

func (r rounds) Attempt(ctx context.Context, round campaign.Round, n int) (CaseResult, bool) {
	res, fault := r.attempt(ctx, attempt{in: r.instance(round), number: n})
	return res, fault == nil
}

func (r rounds) Confirm(ctx context.Context, round campaign.Round, first CaseResult) CaseResult {
	if in := r.instance(round); in.Case.Lasts == 0 {
		return r.settle(ctx, in, first)
	}
	return first
}

func (r rounds) ConfirmBeside(ctx context.Context, round campaign.Round, first CaseResult) (CaseResult, bool) {
	in := r.instance(round)
	if in.Case.Lasts > 0 {
		return first, false
	}
	began := time.Now()
	res, done := r.judgeBeside(ctx, &job{in: in, seen: first}, func() {}, make(pool.Slots, 1))
	// The search may have overloaded the target since the confirmation began.
	overloaded := confirm.Timed(res) && r.throttle.BehindSince(began)
	return res, done && !overloaded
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
	r.blameForDeath(&res, why, report)
	res.ReplaySteps = steps
	return res
}

func (r rounds) Untraced(res CaseResult) CaseResult {
	addDoubt(&res.Findings[0], "Its trigger is not known; this round was running, and its replay may not crash the target")
	res.Origin = nil // an explanation would guess at the trigger
	return res
}

func (r rounds) Explain(ctx context.Context, res CaseResult) CaseResult { return r.explained(ctx, res) }

func (r rounds) Record(res CaseResult) { r.record(res) }

func (r rounds) RecordSuspect(res CaseResult, reason string) {
	res.ReplaySteps, res.Findings, res.Suspect, res.Output = crashSteps(res), nil, true, r.keptOutput()
	res.Verdict, res.Reason, res.OutOfTime = Inconclusive, reason, false
	r.record(res)
}

func (r rounds) RecordRounds(generator int, last CaseResult, note string) {
	last.ID, last.Notes = r.generators[generator].ID(), append(last.Notes, Note{Key: "rounds", Value: note})
	r.record(last)
}

func (r rounds) NotRun(generator int, reason string) CaseResult {
	return blank(r.generators[generator], NotRun, reason)
}

func (r rounds) Progress(round int, last CaseResult) {
	if r.cfg.Progress != nil {
		r.mu.Lock()
		counts := maps.Clone(r.counts)
		r.mu.Unlock()
		r.cfg.Progress(Progress{Done: round, Counts: counts, Last: last, Search: new(r.coverage.Summary())})
	}
}

func (r rounds) CleanUp(ctx context.Context) { r.cleanUp(ctx, true) }
