package conformance

import (
	"context"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// server is the [casecontext.Server] of one attempt.
type server struct {
	env *environment
	ctx context.Context

	// expendable is set while a finding is explained on a target that can be restarted. The other fields are about that finding.
	expendable   bool
	diesAfter    time.Duration
	soughtCrash  string // its key
	triggerKnown bool
}

func (s *server) Target() casecontext.Target { return s.env.cfg.targetProcess() }

func (s *server) Meter() *gauge.Meter { return s.env.meter }

func (s *server) Restarts() int { return s.env.health.Restarts() }

func (s *server) Overdue() { s.env.health.Overdue() }

func (s *server) Restart() bool { return s.env.restart != nil && s.env.restart() }

func (s *server) MaskOutput(hide func(string) string) { s.env.maskOutput = hide }

func (s *server) AskAgain() { s.env.health.AskAgain() }

func (s *server) Abandon(reason string, symptom Symptom) { s.env.health.Abandon(reason, symptom) }

func (s *server) Survival() (survived func() bool) {
	if !s.canRevive() || s.env.suite.Death == "" {
		return func() bool { return true }
	}
	health := &s.env.health
	restarts, denied := health.Restarts(), health.Denied()
	return func() bool { return health.Denied() == denied && health.Outlived(s.ctx, restarts, time.Now()) }
}

func (s *server) canRevive() bool {
	return s.expendable && s.env.health.Dead() == "" && (s.triggerKnown || s.env.health.Triggers.Left(s.soughtCrash) > 0)
}

func (s *server) killed() bool {
	health := &s.env.health
	// A busy process may still answer one check between the fatal frame and its end.
	alive, why := health.Survives(s.ctx, time.Now().Add(max(s.diesAfter, s.env.timing.Quiet/10)))
	if !alive {
		health.MarkDead(s.ctx, why)
	}
	return !alive && (s.soughtCrash == "" || s.soughtCrash == s.env.masker.Text(crash.KeyOf(health.LastCrash())))
}
