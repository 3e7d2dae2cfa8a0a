package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/process/launch"
)

// DefaultLaunchTimeout is how long a launched target may take to answer, unless [LaunchOptions] say otherwise.
const DefaultLaunchTimeout = 30 * time.Second

// ErrAddressInUse is wrapped by the error of [Launch] if something listens at the target's address already.
var ErrAddressInUse = errors.New("something already listens there")

// LaunchOptions say how to start a target.
type LaunchOptions struct {
	// Command is a shell command line. It must stay in the foreground for as long as the target serves.
	Command string
	// Address is the HOST:PORT at which it will listen; empty: that of the target.
	Address string
	// Timeout bounds the wait for its first answer; 0: DefaultLaunchTimeout.
	Timeout time.Duration
}

// A Launched is a target that [Launch] has started. Calls of its methods must not overlap.
type Launched struct{ target *launch.Target }

// Launch starts the target of cfg and returns when it answers. It sets Revive, Kill, Pause, Output, Exits and Processes of cfg, so that a run
// with cfg can restart the target and report its output. ctx bounds only the start; the caller must call [Launched.Stop]. An error quotes the last
// lines of the output, masked.
//
// On Linux the calling process is a child subreaper (PR_SET_CHILD_SUBREAPER) while a launched target runs: all its orphaned descendants
// become its children, and Assay reaps each child that was not started through os or os/exec. The earlier setting is restored when the
// last target has stopped.
func Launch(ctx context.Context, suite *Suite, cfg *Config, o LaunchOptions) (*Launched, error) {
	l := &launch.Target{Command: o.Command, Address: cmp.Or(o.Address, cfg.Target.Address), Timeout: cmp.Or(o.Timeout, DefaultLaunchTimeout)}
	if l.Address == "" {
		return nil, fmt.Errorf("%s has no address at which to wait for the command", Redact(cfg.Target.Spec))
	}
	launched := *cfg
	launched.launched = l
	e, err := newEnvironment(suite, launched)
	if err != nil {
		return nil, err
	}
	var greeting func() []byte
	if suite.Greeting != nil {
		greeting = func() []byte { return suite.Greeting(launched) }
	}
	asked := cfg.Target
	asked.Address = l.Address
	if l.Ask, err = launch.Readiness(asked, cfg.Profile, suite.Proxies, greeting); err != nil {
		return nil, err
	}
	if l.Listening(ctx) {
		return nil, fmt.Errorf("the target is not started at %s: %w", l.Address, ErrAddressInUse)
	}
	l.Masker = e.newMasker()
	if suite.Refusal != nil {
		l.Ask = launch.Admission(l.Ask, e.askForSession)
	}
	if err := l.Start(ctx); err != nil {
		return nil, err
	}
	cfg.launched, cfg.Revive, cfg.Output = l, l.Revive, l.Service.Output
	cfg.Kill, cfg.Pause, cfg.Exits = l.Service.Kill, l.Service.Pause, l.Service.Exits
	cfg.Processes = l.Service.PIDs
	return &Launched{l}, nil
}

// askForSession plays [Suite.Refusal] on a run that is only prepared.
func (e *environment) askForSession(ctx context.Context) (granted bool, refusal string) {
	stop, err := e.connect(ctx)
	if err != nil {
		return false, "" // the run reports it
	}
	defer stop()
	ask := func(ctx context.Context, t *T) { refusal = e.suite.Refusal(ctx, t) }
	res, _ := e.perform(ctx, Instance{Case: &Case{ID: e.suite.Name + "/ready", Run: ask}}, e.timing, 1)
	return res.Verdict == Pass && refusal == "", refusal
}

// String returns the command, masked.
func (l *Launched) String() string { return l.target.String() }

// KillAndRestart kills the target with SIGKILL, starts it again, and returns when it answers.
func (l *Launched) KillAndRestart(ctx context.Context) error { return l.target.KillAndRestart(ctx) }

// Stop ends all processes of the command, with SIGTERM and after ten seconds with SIGKILL.
func (l *Launched) Stop() { l.target.Stop() }
