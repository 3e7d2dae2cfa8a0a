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
	// Each experiment on a testee is a trial, which may have to start a process.
	in.Case.Explores, in.Case.Reuses = r.suite.Testees, r.suite.Testees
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
		return Capabilities{}, errors.New(failed.Reason)
	}
	r.cleanUp(ctx, true)
	if r.health.CheckAtEnd(ctx); r.health.Dead() != "" {
		return Capabilities{}, errors.New(r.health.Dead())
	}
	return r.caps, nil
}

// Capabilities are the features of a target that the probe detected.
type Capabilities struct {
	Versions []string // protocol versions it negotiated
	// Transports are the values of [Needs.Transports] over which a client connected; nil for a target that is dialled.
	Transports []string
	Software   string // the name and version that it reports
	// Missing maps options that the target should support, but that did not work, to the reason and the case that tests them. A case that
	// needs one is blocked, unless the profile lists the option as unsupported.
	Missing map[string]string
	// Absent maps options that the target lacks, as the specification allows, to the reason. A case that needs one is unsupported.
	Absent   map[string]string
	Settings map[string]string // values that the probe chose, such as the host header
	RTT      time.Duration     // round trip of one request
	// Behaviour lists, for the report, the target's choices where the specification leaves one.
	Behaviour []Note
	// State is suite-specific data, shared by all cases of the run.
	State any
}
