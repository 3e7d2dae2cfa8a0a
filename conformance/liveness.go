package conformance

import (
	"context"
	"maps"
	"net"
	"regexp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/conformance/internal/neterr"
	"github.com/assay/assay/conformance/internal/network"
)

// settlingTime is how long after its last frame a target may still die of it. What runs inside this process, or anew for each
// case, has none.
func (r *run) settlingTime() time.Duration {
	if r.suite.Alive == nil || r.suite.Clients || r.cfg.Target.Reference() || r.cfg.Target.Address == "" || r.cfg.Adapter != nil {
		return 0
	}
	return r.timing.Close / 2
}

// recoveryReplies is for how many reply deadlines a target that has worn out or hangs may recover: by default a little over a minute, which
// covers the window of a rate limit and two of the usual keep-alives.
const recoveryReplies = 32

// restartIdle restarts the target and leaves it without any connection for so long.
func (r *run) restartIdle(ctx context.Context, idle time.Duration) error {
	if r.cfg.launched != nil {
		return r.cfg.launched.ReviveIdle(ctx, idle)
	}
	if err := r.cfg.Revive(ctx); err != nil {
		return err
	}
	select {
	case <-time.After(idle):
	case <-ctx.Done():
	}
	return nil
}

var tooManyRequests = regexp.MustCompile(`^HTTP/[\d.]+ 429`)

// ping runs the suite's health check. The check with the longest deadlines also retries a refused connection.
func (r *run) ping(ctx context.Context, scale float64, attempt int) (alive bool, why string) {
	in := Instance{Case: &Case{ID: r.suite.Name + "/alive", Run: r.suite.Alive, Reuses: true, healthCheck: true}}
	began := time.Now()
	for pause := 10 * time.Millisecond; ; pause *= 2 {
		end := r.health.Suspects.Begin("")
		res, fault := r.perform(ctx, in, r.timing.Scaled(scale), attempt)
		end(outcomeOf(res))
		alive = fault == nil && res.Verdict == Pass
		r.health.RateLimited.Store(slices.ContainsFunc(res.Transcript, func(r Record) bool { return tooManyRequests.MatchString(r.Text) }))
		if alive {
			r.health.Answered()
		}
		if alive || scale < liveness.Patience || ctx.Err() != nil {
			return alive, res.Reason
		}
		left := r.refusalPatience(res) - time.Since(began)
		if left <= 0 {
			r.awaitExit()
			r.keepOutput(res)
			return false, res.Reason
		}
		select {
		case <-time.After(min(pause, left)):
		case <-ctx.Done():
		}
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

// unanswered is [liveness.Monitor.Unanswered].
func (r *run) unanswered(ctx context.Context, scale float64) (silent bool, why string) {
	ask := r.suite.Responds
	if ask == nil {
		ask = r.suite.Alive
	}
	began := time.Now()
	res, fault := r.perform(ctx, Instance{Case: &Case{ID: r.suite.Name + "/responds", Run: ask, healthCheck: true}}, r.timing.Scaled(scale), 1)
	// The timers of a target that hangs may still run, and end a connection that has waited.
	waited := fault == nil && res.Verdict != Pass && time.Since(began) >= r.timing.Reply
	if !waited || r.health.Crashes.Unread() || res.Unreached && !r.isReachable(ctx) {
		return false, ""
	}
	r.keepOutput(res)
	if res.Verdict == Blocked {
		_, res.Reason = res.Blocker()
	}
	return true, res.Reason
}

// isReachable tells a target that accepts no more connections from a network that has failed.
func (r *run) isReachable(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, r.cfg.Target.Address, r.timing.Reply)
	if err == nil {
		_ = c.Close()
		return true
	}
	host, _, _ := net.SplitHostPort(r.cfg.Target.Address)
	return !neterr.Refused(err) && (host == "localhost" || net.ParseIP(host).IsLoopback())
}

// refusalPatience returns for how long a health check that has failed in this way is repeated. A target at its limit of connections turns
// new ones away at once, until it has noticed that the last case has closed its own. A longer wait would let a supervisor hide a crash.
func (r *run) refusalPatience(failed CaseResult) time.Duration {
	switch {
	case r.suite.Clients || len(failed.Transcript) == 0 || neterr.Refused(failed.DialError):
		return 0
	case failed.Unreached || slices.ContainsFunc(failed.Transcript, func(r Record) bool { return r.Dir == "<" }):
		return r.timing.Reply // it has said no, in the handshake of its transport or later
	}
	return r.timing.Quiet // a port forwarder also closes without a word, when nothing listens behind it
}

// keepOutput remembers what the process printed that made a probe or a health check fail, before a restart replaces it.
func (r *run) keepOutput(failed CaseResult) {
	output := failed.Output
	if output == nil && r.cfg.Output != nil {
		output = r.maskedOutput(r.cfg.Output())
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastOutput = output
}

func (r *run) maskedOutput(text string) []string {
	if r.maskOutput != nil {
		text = r.maskOutput(text)
	}
	return splitLines(r.masker.NewExchange().Text(text))
}

func (r *run) keptOutput() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.lastOutput)
}

func outcomeOf(c CaseResult) liveness.Outcome {
	switch {
	case c.Verdict == Pass:
		return liveness.Passed
	case c.Unreached:
		return liveness.NotConnected
	}
	return liveness.Unknown
}

// performAside runs the probe or the cleanup. They pass whatever they meet, so their pass does not prove the target alive.
func (r *run) performAside(ctx context.Context, in Instance, timing Timing) (CaseResult, *FaultError) {
	defer r.health.Use(ctx)()
	end := r.health.Suspects.Begin(in.ID())
	res, fault := r.perform(ctx, in, timing, 1)
	r.noteFault(fault)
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

func (r *run) noteFault(fault *FaultError) {
	if fault != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.faults = append(r.faults, fault)
	}
}
