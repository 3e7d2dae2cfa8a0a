// Package service keeps a server under test running: it starts its processes, waits until they are ready, restarts them and ends all
// that they have started. The lab and --start both use it.
package service

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// A Command is one process of a service.
type Command struct {
	// Start starts it with one more environment variable.
	Start func(variable string) (*child.Process, error)
	// Ready returns when the next command may start or, for the last one, when the server can be tested.
	Ready func(context.Context, *child.Process) error
}

// A Service is a server and the processes that it needs. Calls of Start, Stop and Kill must not overlap; the other methods are safe for
// concurrent use once it has been started.
type Service struct {
	commands []Command
	marker   string // a variable by which its processes are known if they leave their group
	// stopAdopting is set from a start until all processes are gone.
	stopAdopting func()

	mu    sync.Mutex
	procs []*child.Process
	asked bool // for their end
	// exits are those of earlier servers that Exits has not returned yet, and exitTaken says that the present server's is dealt with.
	exits     []child.ExitError
	exitTaken bool
	// failure is what the latest start has printed, if it has failed after an earlier one succeeded.
	failure string
}

// New returns a service that does not run yet. The last command is the server.
func New(commands ...Command) *Service {
	return &Service{commands: commands, marker: "ASSAY_SERVICE_" + rand.Text()[:12] + "=1"}
}

// A StartError says why a service did not get ready. Nothing of it runs any more.
type StartError struct {
	Err    error
	Output string // the last lines that it printed

	exited bool // by itself
}

func (e *StartError) Error() string { return e.Err.Error() }
func (e *StartError) Unwrap() error { return e.Err }

// Start starts the commands in order. ctx bounds only the start. An error is a [*StartError].
func (s *Service) Start(ctx context.Context) error {
	if s.Processes() == nil {
		return s.start(ctx)
	}
	err := s.start(ctx)
	// What a killed server has held, such as a lock file or shared memory, may look in use for a moment more.
	for try := 1; try < restartTries && exitedEarly(err); try++ {
		select {
		case <-time.After(time.Duration(try) * restartPause):
			err = s.start(ctx)
		case <-ctx.Done():
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failure = ""
	if failed, ok := errors.AsType[*StartError](err); ok {
		s.failure = strings.TrimSpace(failed.Output + "\n(it did not start again)")
	}
	return err
}

const restartTries, restartPause = 3, 300 * time.Millisecond

func exitedEarly(err error) bool {
	failed, ok := errors.AsType[*StartError](err)
	return ok && failed.exited
}

func (s *Service) start(ctx context.Context) error {
	if s.stopAdopting == nil {
		s.stopAdopting = adoptOrphans()
	}
	var procs []*child.Process
	for _, c := range s.commands {
		proc, err := c.Start(s.marker)
		if err == nil {
			procs = append(procs, proc)
			err = c.Ready(ctx, proc)
		}
		if err != nil {
			exited := proc != nil && !proc.Alive()
			s.kill(procs)
			return &StartError{err, lastLines(procs), exited}
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteExit()
	s.procs, s.asked, s.exitTaken = procs, false, false
	return nil
}

func lastLines(procs []*child.Process) string {
	for _, p := range slices.Backward(procs) {
		if lines := shell.LastLines(p); lines != "" {
			return lines
		}
	}
	return ""
}

// Processes returns those of the latest start that succeeded.
func (s *Service) Processes() []*child.Process {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.procs
}

// PIDs returns the ids of those processes and, on Linux, of all that they have started.
func (s *Service) PIDs() []int {
	procs := s.Processes()
	grouped, left := members(s.marker, procs)
	all := slices.Concat(grouped, left)
	for _, p := range procs {
		all = append(all, p.PID())
	}
	return all
}

// Server returns the process of the last command.
func (s *Service) Server() *child.Process {
	procs := s.Processes()
	return procs[len(procs)-1]
}

// Crash returns how the server ended if it did so unasked, otherwise nil.
func (s *Service) Crash() *child.ExitError {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.asked {
		return nil
	}
	return s.procs[len(s.procs)-1].Exit()
}

// Exits returns how the server has ended each time that it did so unasked, since the last call.
func (s *Service) Exits() []child.ExitError {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.noteExit()
	exits := s.exits
	s.exits = nil
	return exits
}

func (s *Service) noteExit() {
	if s.procs == nil || s.asked || s.exitTaken {
		return
	}
	if exit := s.procs[len(s.procs)-1].Exit(); exit != nil {
		s.exits, s.exitTaken = append(s.exits, *exit), true
	}
}

// exitPatience is how long a server that has closed its port is given to finish its stack trace and exit.
const exitPatience = 300 * time.Millisecond

// Output returns the last lines that the server has printed, and then whether it has ended. After a restart that failed, they are
// those of that start.
func (s *Service) Output() string {
	s.mu.Lock()
	failure := s.failure
	s.mu.Unlock()
	if failure != "" {
		return failure
	}
	server, state := s.Server(), "(the process is still running)"
	select {
	case <-server.Done():
		state = "(the process has ended: " + server.Exit().Status + ")"
	case <-time.After(exitPatience):
	}
	if lines := shell.LastLines(server); lines != "" {
		return lines + "\n" + state
	}
	return state
}

// ending notes that the end is asked for, unless the server has ended by itself, and returns the processes.
func (s *Service) ending() []*child.Process {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.procs[len(s.procs)-1].Alive() {
		s.asked = true
	}
	return s.procs
}

// Kill ends all processes with SIGKILL, and returns when they are gone.
func (s *Service) Kill() { s.kill(s.ending()) }

// mostSearches bounds the pursuit of processes that fork faster than they are found.
const mostSearches = 10

func (s *Service) kill(procs []*child.Process) {
	// A process may fork or leave its group between a search and the signal. So each gets a signal of its own, and the search is repeated.
	var killed []int
	wasKilled := func(pid int) bool { return slices.Contains(killed, pid) }
	for search := range mostSearches {
		grouped, left := members(s.marker, procs)
		found := slices.DeleteFunc(slices.Concat(grouped, left), wasKilled)
		if search > 0 && len(found) == 0 {
			break
		}
		mayLeave := handles(grouped)
		signalAll(handles(left), os.Kill)
		for _, p := range slices.Backward(procs) {
			p.Kill()
		}
		signalAll(mayLeave, os.Kill)
		awaitGone(found)
		killed = append(killed, found...)
	}
	if s.stopAdopting != nil {
		s.stopAdopting()
		s.stopAdopting = nil
	}
}

// Stop ends the processes with SIGTERM, and with SIGKILL after their grace or when ctx ends. The error says that the latter was needed.
func (s *Service) Stop(ctx context.Context) error {
	procs := s.ending()
	signalAll(strays(s.marker, procs), syscall.SIGTERM)
	var errs []error
	for _, p := range slices.Backward(procs) {
		errs = append(errs, p.Stop(ctx))
	}
	s.kill(procs)
	return errors.Join(errs...)
}

func signalAll(procs []*os.Process, signal os.Signal) {
	for _, p := range procs {
		_ = p.Signal(signal) // it may have ended meanwhile
		_ = p.Release()
	}
}

// Readiness is polled often at first, then less so.
const firstPause, lastPause = 20 * time.Millisecond, 250 * time.Millisecond

// Await calls try, each time with that limit, until it succeeds, the process ends or ctx ends. It returns the number of tries and the
// process's [*child.ExitError] or else the last error of try.
func Await(ctx context.Context, proc *child.Process, limit time.Duration, try func(context.Context) error) (tries int, last error) {
	for pause := firstPause; ; pause = min(pause*3/2, lastPause) {
		tries++
		limited, cancel := context.WithTimeout(ctx, limit)
		last = try(limited)
		cancel()
		if last == nil {
			return tries, nil
		}
		select {
		case <-time.After(pause):
		case <-proc.Done():
			return tries, proc.Exit()
		case <-ctx.Done():
			return tries, last
		}
	}
}
