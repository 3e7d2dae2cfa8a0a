package conformance

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/transport"
)

// probe finds out what the target can do. alive is false when it cannot be judged.
func (r *run) probe(ctx context.Context) (failed *CaseResult, alive bool) {
	in := Instance{Case: &Case{ID: r.suite.Name + "/probe", Title: "find out what the target can do"}}
	in.Case.Run = func(ctx context.Context, t *T) { r.caps = r.suite.Probe(ctx, t) }
	res, fault := r.performAside(ctx, in)
	if fault != nil || res.Verdict != Pass {
		if h := transport.Hint(r.cfg.Target.address(), res.Reason); h != "" {
			res.Reason += "; " + h
		}
		r.health.Stop(res.Reason)
		return &res, false
	}
	r.caps.Software, r.caps.Behaviour = r.masker.Text(r.caps.Software), CaseResult{Notes: r.caps.Behaviour}.masked(r.masker).Notes
	r.timing = r.timing.Measured(r.caps.RTT)
	r.health.Suspects.Settling = r.settlingTime()
	return nil, true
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
	res.Transcript = probe.Transcript
	if probe.Verdict == Fail {
		res.Verdict, res.Findings, res.Laws = Fail, probe.Findings, probe.Laws
	}
	return res
}

// Probe finds out what a target can do and runs no case. The texts that it returns hold no secret. The target is not the reference.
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
		return Capabilities{}, errors.New(failed.Reason)
	}
	r.cleanUp(ctx, true)
	if r.health.CheckAtEnd(ctx); r.health.Dead() != "" {
		return Capabilities{}, errors.New(r.health.Dead())
	}
	return r.caps, nil
}

// Capabilities are what the probe found out about a target.
type Capabilities struct {
	Versions []string // protocol versions it negotiated
	Software string   // what it says it is
	// Missing are options that a case may need and that the target was found not to manage, with
	// the case that says so and the reason. They block; only a profile can excuse.
	Missing map[string]string
	// Absent are options that the target was found to do without, as the specification allows, with
	// the reason. They make a case unsupported.
	Absent   map[string]string
	Settings map[string]string // what the probe had to choose, such as the host header
	RTT      time.Duration     // round trip of one request
	// Behaviour is what the target was seen to do where the specification leaves it open, for the report.
	Behaviour []Note
	// State is the suite's own, shared by all cases of the run.
	State any
}
