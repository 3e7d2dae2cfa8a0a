package conformance

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/schedule"
)

// A supervisor owns the target's process and its health. It sets up the run's [liveness.Monitor], and is the one that asks the target.
type supervisor struct {
	*environment

	mu         sync.Mutex
	lastOutput []string // of the process whose failure was noticed last
}

// maxRevivals bounds the restarts of one target in one run. A campaign is bounded by its time instead.
const maxRevivals = 300

func newSupervisor(e *environment) *supervisor {
	s, health, cfg := &supervisor{environment: e}, &e.health, e.cfg
	health.Restart, health.Crashes.Exits = cfg.Revive, cfg.Exits
	health.NamesSuspects, health.RestartsAhead = e.suite.Death != "", cfg.For == 0
	health.Started()
	if cfg.Revive != nil {
		health.RestartIdle = s.restartIdle
	}
	if cfg.For == 0 {
		health.MaxRestarts = maxRevivals
	}
	if e.suite.Alive != nil {
		health.Ping = s.ping
	}
	// The run of one case is how a user asks for the trigger.
	if e.cases.chosen > 1 || cfg.For > 0 {
		health.Triggers.Began, health.Triggers.Planned = e.started, cfg.For
	}
	return s
}

// probed completes the health checks with the deadlines that the probe has measured.
func (s *supervisor) probed() {
	s.health.Suspects.Settling, s.health.Reply = s.settlingTime(), s.timing.Reply
	s.health.Answered()
	if s.suite.Death != "" && s.settlingTime() > 0 {
		s.health.Unanswered = s.unanswered
	}
}

// settlingTime is how long after its last frame a target may still die of it. What runs inside this process, or anew for each
// case, has none.
func (s *supervisor) settlingTime() time.Duration {
	if s.suite.Alive == nil || s.suite.Clients || s.cfg.Target.Reference() || s.cfg.Target.Address == "" || s.cfg.Adapter != nil {
		return 0
	}
	return s.timing.Close / 2
}

// observe learns about the target from an attempt that began then. watched says that a check follows in any case.
func (s *supervisor) observe(ctx context.Context, res CaseResult, began time.Time, watched bool) {
	if (res.OutOfTime || res.CutShort) && !s.health.WearsOut() {
		s.throttle.FellBehind(began)
	}
	if s.suite.Responds != nil && confirm.Silent(res) && hasUnansweredConnection(res) {
		s.health.Doubt()
	}
	switch {
	case confirm.Silent(res) && !watched:
		s.health.Silent(ctx)
	case res.Verdict == Pass:
		s.health.Passed()
	}
}

// hasUnansweredConnection reports whether a case has opened a connection on which it has read nothing.
func hasUnansweredConnection(res CaseResult) bool {
	answered := map[string]bool{}
	for _, r := range res.Transcript {
		answered[r.Conn] = answered[r.Conn] || r.Dir == "<"
	}
	return slices.Contains(slices.Collect(maps.Values(answered)), false)
}

// A death is what a finding needs to know of one. It is the Details of a [schedule.Death].
type death struct {
	why    string
	report *crash.Report // nil unless the process has crashed
	others []string      // the further suspects, latest first
	after  time.Duration // how long after the check began it was noticed
}

// check finds out whether the target is alive at some time after the case with that id has run alone, and restarts it if not. It
// returns nil for a live one.
func (s *supervisor) check(ctx context.Context, id string, until time.Time) *schedule.Death {
	began := time.Now()
	alive, why := s.health.Survives(ctx, until)
	if alive {
		return nil
	}
	others := slices.DeleteFunc(s.health.Suspects.IDs(), func(other string) bool { return other == id })
	details, ofWear := death{why: why, others: others, after: s.health.DiedAfter(began)}, s.health.DeathsOfWear()
	s.health.MarkDead(ctx, why)
	details.report = s.health.LastCrash()
	d := &schedule.Death{Others: len(others) > 0, Early: s.health.OutlivedWhenIdle(), Details: details}
	if s.health.DeathsOfWear() > ofWear {
		d.Wear = s.health.Wear()
	}
	return d
}

// isSought reports whether a death is the crash with that key. Without a key any death is.
func isSought(d *schedule.Death, key string) bool {
	return d != nil && (key == "" || key == crash.KeyOf(d.Details.(death).report))
}

// restartIdle restarts the target and leaves it without any connection for so long.
func (s *supervisor) restartIdle(ctx context.Context, idle time.Duration) error {
	if s.cfg.launched != nil {
		return s.cfg.launched.ReviveIdle(ctx, idle)
	}
	if err := s.cfg.Revive(ctx); err != nil {
		return err
	}
	select {
	case <-time.After(idle):
	case <-ctx.Done():
	}
	return nil
}

// restartAfresh goes past the health monitor, for which a restart is a death. It leaves a target that has died as it is, so that
// the end of the run reports that.
func (s *supervisor) restartAfresh(ctx context.Context) bool {
	if !s.health.Going(ctx) {
		return false
	}
	if alive, _ := s.health.Survives(ctx, s.health.Suspects.Settled()); !alive || ctx.Err() != nil {
		return false
	}
	if err := s.cfg.Revive(ctx); err != nil {
		cause, _, _ := strings.Cut(err.Error(), "\n")
		s.health.Stop("Assay stopped the target to try the scripts on a fresh one, and it did not start again: " + cause)
		return false
	}
	s.health.Started()
	return true
}

// awaitExit gives a process that has closed its port the time to print its error and exit. The signal of a restart would hide both.
func (s *supervisor) awaitExit() {
	if s.cfg.Exits == nil {
		return
	}
	for end := time.Now().Add(s.timing.Reply / 2); !s.health.Crashes.Unread() && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
}

// keepOutput remembers what the process printed that made a probe or a health check fail, before a restart replaces it.
func (s *supervisor) keepOutput(failed CaseResult) {
	output := failed.Output
	if output == nil && s.cfg.Output != nil {
		output = s.maskedOutput(s.cfg.Output())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lastOutput = output
}

func (s *supervisor) keptOutput() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.lastOutput)
}
