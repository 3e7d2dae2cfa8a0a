package conformance

import (
	"context"
	"net"
	"regexp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/runner/liveness"
)

// The methods in this file are the questions that a supervisor puts to the target.

var tooManyRequests = regexp.MustCompile(`^HTTP/[\d.]+ 429`)

// ping runs the suite's health check. The check with the longest deadlines also retries a refused connection.
func (s *supervisor) ping(ctx context.Context, scale float64, attempt int) (alive bool, why string) {
	in := Instance{Case: &Case{ID: s.suite.Name + "/alive", Run: s.suite.Alive, Reuses: true, healthCheck: true}}
	began := time.Now()
	for pause := 10 * time.Millisecond; ; pause *= 2 {
		end := s.health.Suspects.Begin("")
		res, fault := s.perform(ctx, in, s.timing.Scaled(scale), attempt)
		end(outcomeOf(res))
		alive = fault == nil && res.Verdict == Pass
		s.health.RateLimited.Store(slices.ContainsFunc(res.Transcript, func(line Record) bool { return tooManyRequests.MatchString(line.Text) }))
		if alive {
			s.health.Answered()
		}
		if alive || scale < liveness.Patience || ctx.Err() != nil {
			return alive, res.Reason
		}
		left := s.refusalPatience(res) - time.Since(began)
		if left <= 0 {
			s.awaitExit()
			s.keepOutput(res)
			return false, res.Reason
		}
		select {
		case <-time.After(min(pause, left)):
		case <-ctx.Done():
		}
	}
}

// refusalPatience returns for how long a health check that has failed in this way is repeated. A target at its limit of connections turns
// new ones away at once, until it has noticed that the last case has closed its own. A longer wait would let a supervisor hide a crash.
func (s *supervisor) refusalPatience(failed CaseResult) time.Duration {
	switch {
	case s.suite.Clients || len(failed.Transcript) == 0 || neterr.Refused(failed.DialError):
		return 0
	case failed.Unreached || slices.ContainsFunc(failed.Transcript, func(line Record) bool { return line.Dir == "<" }):
		return s.timing.Reply // it has said no, in the handshake of its transport or later
	}
	return s.timing.Quiet // a port forwarder also closes without a word, when nothing listens behind it
}

// unanswered is [liveness.Monitor.Unanswered].
func (s *supervisor) unanswered(ctx context.Context, scale float64) (silent bool, why string) {
	ask := s.suite.Responds
	if ask == nil {
		ask = s.suite.Alive
	}
	began := time.Now()
	res, fault := s.perform(ctx, Instance{Case: &Case{ID: s.suite.Name + "/responds", Run: ask, healthCheck: true}}, s.timing.Scaled(scale), 1)
	// The timers of a target that hangs may still run, and end a connection that has waited.
	waited := fault == nil && res.Verdict != Pass && time.Since(began) >= s.timing.Reply
	if !waited || s.health.Crashes.Unread() || res.Unreached && !s.isReachable(ctx) {
		return false, ""
	}
	s.keepOutput(res)
	if res.Verdict == Blocked {
		_, res.Reason = res.Blocker()
	}
	return true, res.Reason
}

// isReachable tells a target that accepts no more connections from a network that has failed.
func (s *supervisor) isReachable(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, s.cfg.Target.Address, s.timing.Reply)
	if err == nil {
		_ = c.Close()
		return true
	}
	host, _, _ := net.SplitHostPort(s.cfg.Target.Address)
	return !neterr.Refused(err) && (host == "localhost" || net.ParseIP(host).IsLoopback())
}

// refuses reports whether nothing listens at the target's address. The suite's health check cannot be used before a probe has passed.
func (s *supervisor) refuses(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, s.cfg.Target.Address, s.timing.Reply)
	if err == nil {
		_ = c.Close()
	}
	return neterr.Refused(err)
}

// refusesAfter is [liveness.Monitor.DiesWhenIdle] for a target that has passed no probe.
func (s *supervisor) refusesAfter(ctx context.Context, idle time.Duration) bool {
	return s.restartIdle(ctx, idle) == nil && s.refuses(ctx)
}
