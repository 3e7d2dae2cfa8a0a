package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance/child"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/conformance/internal/service"
	"github.com/assay/assay/conformance/internal/shell"
)

// DefaultLaunchTimeout is how long a launched target may take to answer, unless [LaunchOptions] say otherwise.
const DefaultLaunchTimeout = 30 * time.Second

// How long a target gets between SIGTERM and SIGKILL: at the end, and when it has stopped answering and so may ignore the signal.
const stopGrace, reviveGrace = 10 * time.Second, 2 * time.Second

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
type Launched struct {
	command, address string
	timeout          time.Duration
	ask              func(context.Context) error
	masker           *mask.Masker
	service          *service.Service
}

// Launch starts the target of cfg and returns when it answers. It sets Revive, Kill, Pause and Output of cfg, so that a run with cfg
// can restart the target and report its output. ctx bounds only the start; the caller must call [Launched.Stop]. An error quotes the last
// lines of the output, masked.
func Launch(ctx context.Context, suite *Suite, cfg *Config, o LaunchOptions) (*Launched, error) {
	l := &Launched{command: o.Command, address: cmp.Or(o.Address, cfg.Target.Address), timeout: cmp.Or(o.Timeout, DefaultLaunchTimeout)}
	if l.address == "" {
		return nil, fmt.Errorf("%s has no address at which to wait for the command", Redact(cfg.Target.Spec))
	}
	launched := *cfg
	launched.launched = l
	r, err := prepare(suite, launched)
	if err != nil {
		return nil, err
	}
	if l.ask, err = readiness(suite, launched, l.address); err != nil {
		return nil, err
	}
	if l.listening(ctx) {
		return nil, fmt.Errorf("the target is not started at %s: %w", l.address, ErrAddressInUse)
	}
	l.masker = r.newMasker()
	l.service = service.New(service.Command{
		Start: func(variable string) (*child.Process, error) {
			return shell.StartServer(l.command, variable, stopGrace)
		},
		Ready: l.awaitAnswer,
	})
	if failed, ok := errors.AsType[*service.StartError](l.service.Start(ctx)); ok {
		return nil, quoting(l.masker.Text(failed.Error()), splitLines(l.masker.Text(failed.Output)))
	}
	cfg.launched, cfg.Revive, cfg.Output = l, l.revive, l.service.Output
	cfg.Kill, cfg.Pause = l.service.Kill, l.service.Pause
	return l, nil
}

// String returns the command, masked.
func (l *Launched) String() string { return l.masker.Text(Redact(l.command)) }

func (l *Launched) listening(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, l.address, time.Second)
	if err == nil {
		_ = c.Close()
	}
	return err == nil
}

func (l *Launched) awaitAnswer(ctx context.Context, proc *child.Process) error {
	limited, cancel := context.WithTimeout(ctx, l.timeout)
	defer cancel()
	_, err := service.Await(limited, proc, answerPatience, l.ask)
	switch exit := proc.Exit(); {
	case ctx.Err() != nil:
		return errors.New("interrupted while the target was starting")
	case exit != nil && exit.Status == "exit status 0":
		return fmt.Errorf("the command that starts the target ended with status 0; it must stay in the foreground and serve at %s", l.address)
	case exit != nil:
		return fmt.Errorf("the command that starts the target ended (%s) before it answered at %s", exit.Status, l.address)
	case err != nil && !l.listening(ctx):
		return fmt.Errorf("the started target does not listen at %s after %v; check the port, or raise --start-timeout", l.address, l.timeout)
	}
	// The probe says better what is wrong with a target that listens and does not answer.
	return nil
}

// quoting returns an error with the last lines of a process below it.
func quoting(reason string, output []string) error {
	return errors.New(strings.Join(append([]string{reason}, output...), "\n  | "))
}

func (l *Launched) revive(ctx context.Context) error {
	grace, cancel := context.WithTimeout(ctx, reviveGrace)
	defer cancel()
	_ = l.service.Stop(grace) // that it had to be killed is no news
	return l.startAgain(ctx)
}

// KillAndRestart kills the target with SIGKILL, starts it again, and returns when it answers.
func (l *Launched) KillAndRestart(ctx context.Context) error {
	l.service.Kill()
	return l.startAgain(ctx)
}

func (l *Launched) startAgain(ctx context.Context) error {
	if !l.awaitClosed(ctx) {
		return fmt.Errorf("%s still accepts connections after all processes of the command were killed", l.address)
	}
	return l.service.Start(ctx)
}

// awaitClosed waits for processes that were killed, and that Assay cannot reap, to give up the port.
func (l *Launched) awaitClosed(ctx context.Context) bool {
	for deadline := time.Now().Add(stopGrace / 2); l.listening(ctx); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

// Stop ends all processes of the command, with SIGTERM and after ten seconds with SIGKILL.
func (l *Launched) Stop() {
	_ = l.service.Stop(context.Background()) // nothing is judged any more
	l.awaitClosed(context.Background())
}
