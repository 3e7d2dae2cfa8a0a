// Package launch starts, restarts and stops a target that is a server.
package launch

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/service"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// How long a target gets between SIGTERM and SIGKILL: at the end, and when it has stopped answering and so may ignore the signal.
const stopGrace, reviveGrace = 10 * time.Second, 2 * time.Second

// A Target is a server that Assay runs. Calls of its methods must not overlap.
type Target struct {
	Command string                      // for a shell
	Address string                      // HOST:PORT
	Timeout time.Duration               // for its first answer
	Ask     func(context.Context) error // see [Readiness]
	Masker  *mask.Masker

	Service *service.Service // set by Start
	// RefusedFor is how long the first start has waited in vain for the target to grant a session; 0 if it has not.
	RefusedFor time.Duration

	served  bool          // it has been ready once, so that Assay's login is right
	idle    time.Duration // see ReviveIdle
	startup time.Duration // the longest that it has taken to answer
}

// Start returns when the target answers. An error quotes the last lines of its output, masked.
func (l *Target) Start(ctx context.Context) error {
	l.Service = service.New(service.Command{
		Start: func(variable string) (*child.Process, error) {
			return shell.StartServer(l.Command, variable, stopGrace)
		},
		Ready: l.awaitAnswer,
	})
	return l.quoted(l.Service.Start(ctx))
}

// quoted returns the error of a start with what that start has printed.
func (l *Target) quoted(err error) error {
	if failed, ok := errors.AsType[*service.StartError](err); ok {
		lines := strings.FieldsFunc(l.Masker.Text(failed.Output), func(r rune) bool { return r == '\n' })
		return Quoting(l.Masker.Text(failed.Error()), lines)
	}
	return err
}

// String returns the command, masked.
func (l *Target) String() string { return l.Masker.With(mask.Command, l.Command) }

// Startup returns the longest time that the target has taken to answer.
func (l *Target) Startup() time.Duration { return l.startup }

// Listening reports whether anything accepts connections at the address.
func (l *Target) Listening(ctx context.Context) bool {
	c, err := network.DialWithin(ctx, l.Address, time.Second)
	if err == nil {
		_ = c.Close()
	}
	return err == nil
}

func (l *Target) awaitAnswer(ctx context.Context, proc *child.Process) error {
	if l.idle > 0 {
		select {
		case <-proc.Done():
			return nil // a death, and no failed start
		case <-time.After(l.idle + l.startup):
		case <-ctx.Done():
		}
	}
	began := time.Now()
	defer func() { l.startup = max(l.startup, time.Since(began)) }()
	limited, cancel := context.WithTimeout(ctx, l.Timeout)
	defer cancel()
	var refused refusals
	_, err := service.Await(limited, proc, answerPatience, func(ctx context.Context) error {
		err := l.Ask(ctx)
		if refused.note(err); !l.served && refused.ofLoginFor() > l.Timeout/loginShare {
			cancel()
		}
		return err
	})
	switch exit := proc.Exit(); {
	case ctx.Err() != nil:
		return errors.New("interrupted while the target was starting")
	case proc.ExitCode() == 0:
		return fmt.Errorf("the command that starts the target ended with status 0; it must stay in the foreground and serve at %s", l.Address)
	case exit != nil:
		return fmt.Errorf("the command that starts the target ended (%s) before it answered at %s", exit.Status, l.Address)
	case err != nil && !l.Listening(ctx):
		return fmt.Errorf("the started target does not listen at %s after %v; check the port, or raise --start-timeout", l.Address, l.Timeout)
	case err != nil && refused.latest != "" && l.served:
		return fmt.Errorf("the restarted target still refuses every session after %v (%s); if it is still loading, raise --start-timeout", l.Timeout, refused.latest)
	case err != nil && refused.latest != "":
		l.RefusedFor = time.Since(began).Round(100 * time.Millisecond)
	}
	l.served = l.served || err == nil
	// The probe says better what is wrong with a target that listens and does not answer.
	return nil
}

// Quoting returns an error with the last lines of a process below it.
func Quoting(reason string, output []string) error {
	return errors.New(strings.Join(append([]string{reason}, output...), "\n  | "))
}

// Revive stops the target, starts it again, and returns when it answers.
func (l *Target) Revive(ctx context.Context) error {
	grace, cancel := context.WithTimeout(ctx, reviveGrace)
	defer cancel()
	_ = l.Service.Stop(grace) // that it had to be killed is no news
	return l.startAgain(ctx)
}

// ReviveIdle is Revive, but the new process gets no connection for so long, not even one that asks whether it is ready.
func (l *Target) ReviveIdle(ctx context.Context, idle time.Duration) error {
	l.idle = idle
	defer func() { l.idle = 0 }()
	return l.Revive(ctx)
}

// KillAndRestart kills the target with SIGKILL, starts it again, and returns when it answers.
func (l *Target) KillAndRestart(ctx context.Context) error {
	l.Service.Kill()
	return l.startAgain(ctx)
}

func (l *Target) startAgain(ctx context.Context) error {
	if !l.awaitClosed(ctx) {
		return fmt.Errorf("%s still accepts connections after all processes of the command were killed", l.Address)
	}
	return l.quoted(l.Service.Start(ctx))
}

// awaitClosed waits for processes that were killed, and that Assay cannot reap, to give up the port.
func (l *Target) awaitClosed(ctx context.Context) bool {
	for deadline := time.Now().Add(stopGrace / 2); l.Listening(ctx); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

// Stop ends all processes of the command, with SIGTERM and after ten seconds with SIGKILL.
func (l *Target) Stop() {
	_ = l.Service.Stop(context.Background()) // nothing is judged any more
	l.awaitClosed(context.Background())
}
