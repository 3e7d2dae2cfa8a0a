package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/service"

	"github.com/assay/assay/conformance"
)

// Running is a broker that was started. Its exported fields do not change. Its methods may be called from
// several goroutines; Stop, Kill and Restart wait for one another.
type Running struct {
	// Name and Title are the broker's; Version is the one found on this machine.
	Name, Title, Version string
	// Suite is the one that judges it.
	Suite string
	// Targets are the endpoints, in the order of the broker's transports. A restart keeps them.
	Targets []Endpoint
	// Profile is what to judge the broker with.
	Profile conformance.Profile
	// Dir is the broker's throw-away folder; LogPath the file in it that has its output.
	Dir, LogPath string

	options Options
	plan    *plan
	ports   *ports

	service *service.Service

	life    sync.Mutex // held by what changes the broker's life
	stopped bool
	ready   atomic.Int64 // a time.Duration
}

// newService returns the plan's commands. Each waits for the address that it names, and the last one for the endpoints.
func (r *Running) newService() *service.Service {
	limit := cmp.Or(r.options.ReadyTimeout, DefaultReadyTimeout)
	var commands []service.Command
	for i, c := range r.plan.commands {
		log, ready := r.plan.path(c.name+".log"), c.awaitListener
		if i == len(r.plan.commands)-1 {
			log, ready = r.LogPath, r.await
		}
		commands = append(commands, service.Command{
			Start: func(variable string) (*child.Process, error) {
				return child.Start(child.Config{
					Name: c.name, Path: c.path, Args: c.args, Env: append(r.plan.env(c.env), variable), Dir: r.plan.dir, LargePipe: true,
					LogPath: log, LogLimit: r.options.LogLimit, Grace: c.grace,
				})
			},
			Ready: func(ctx context.Context, proc *child.Process) error { return ready(ctx, proc, limit) },
		})
	}
	return service.New(commands...)
}

// up starts the broker. On failure nothing runs, and the folder is kept.
func (r *Running) up(ctx context.Context) error {
	began := time.Now()
	if failed, ok := errors.AsType[*service.StartError](r.service.Start(ctx)); ok {
		return &StartError{Broker: r.Name, Version: r.Version, LogPath: r.LogPath, Tail: failed.Output, Err: failed.Err}
	}
	r.ready.Store(int64(time.Since(began)))
	return nil
}

// ReadyAfter is how long the latest start took until every endpoint had answered.
func (r *Running) ReadyAfter() time.Duration { return time.Duration(r.ready.Load()) }

// PID is the process id of the broker itself.
func (r *Running) PID() int { return r.service.Server().PID() }

// PIDs returns the ids of all of the broker's processes.
func (r *Running) PIDs() []int { return r.service.PIDs() }

// Alive reports whether the broker's process runs. A broker that hangs is alive; see Ready.
func (r *Running) Alive() bool { return r.service.Server().Alive() }

// Done is closed when the broker's current process has ended. After a Restart it has to be asked for again.
func (r *Running) Done() <-chan struct{} { return r.service.Server().Done() }

// Crash returns how the broker ended if it did so unasked, otherwise nil.
func (r *Running) Crash() *child.ExitError { return r.service.Crash() }

// Exits returns each such end once, also after a restart, for [conformance.Config].
func (r *Running) Exits() []child.ExitError { return r.service.Exits() }

// Output returns the last lines of the broker's output, and whether it has ended, for [conformance.Config].
func (r *Running) Output() string { return r.service.Output() }

// Ready asks every endpoint once, as [Probe] does.
func (r *Running) Ready(ctx context.Context) error {
	for _, e := range r.Targets {
		if _, err := Probe(ctx, r.Suite, e, r.Profile); err != nil {
			return err
		}
	}
	return nil
}

// RSS returns the resident memory of all of the broker's processes in bytes.
func (r *Running) RSS() (int64, error) {
	var sum int64
	for _, p := range r.service.Processes() {
		n, err := p.RSS()
		if err != nil {
			return 0, fmt.Errorf("%s: %w", r.Name, err)
		}
		sum += n
	}
	return sum, nil
}

// LogTail returns at most the newest n bytes of the broker's output, n up to 32 KiB.
func (r *Running) LogTail(n int) string { return r.service.Server().Tail(n) }

// Kill ends the broker at once with SIGKILL. Its folder, its ports and with them Restart remain.
func (r *Running) Kill() {
	r.life.Lock()
	defer r.life.Unlock()
	r.service.Kill()
}

// Pause stops the broker with SIGSTOP, until resume.
func (r *Running) Pause() (resume func(), err error) { return r.service.Pause() }

// Restart ends the broker with SIGTERM if it still runs and starts it again on the same ports with
// the same data folder, and returns when it is ready. If that fails the broker is down, Restart may be
// tried again, and Stop is still due. What Crash returned before is forgotten.
func (r *Running) Restart(ctx context.Context) error {
	r.life.Lock()
	defer r.life.Unlock()
	if r.stopped {
		return fmt.Errorf("restart %s: it was stopped", r.Name)
	}
	// A broker that ignores SIGTERM has been killed, which is good enough here.
	_ = r.service.Stop(ctx)
	return r.up(ctx)
}

// Stop ends the broker with SIGTERM and, after a grace, SIGKILL, gives its ports back and removes its folder, which
// it keeps, without the data, if Options.KeepLogs is set or anything went wrong. The error says that the broker had
// ended by itself, that it had to be killed, or that the folder could not be removed. A second Stop does nothing.
func (r *Running) Stop(ctx context.Context) error {
	r.life.Lock()
	defer r.life.Unlock()
	if r.stopped {
		return nil
	}
	r.stopped = true
	var errs []error
	if crash := r.Crash(); crash != nil {
		errs = append(errs, fmt.Errorf("%s ended unasked; log %s: %w", r.Name, r.LogPath, crash))
	}
	errs = append(errs, r.service.Stop(ctx))
	r.ports.release()
	if err := errors.Join(errs...); err != nil || r.options.KeepLogs {
		return errors.Join(err, os.RemoveAll(r.plan.path("data")), os.RemoveAll(r.plan.path("tmp")))
	}
	return os.RemoveAll(r.Dir)
}
