package hosted

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/descriptors"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/process/service"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// How long a process gets for the test's cleanups: at the end, and when its server has stopped answering and may hang in them.
const stopGrace, reviveGrace = 10 * time.Second, time.Second

// answerTime is long enough for collecting a large heap on a busy machine.
const answerTime = 20 * time.Second

// A Server is the first process's handle of a server in a second one.
type Server struct {
	// Greeting is that of the first start. The server keeps that address for whoever dials through package network.
	Greeting

	starter  *second.Starter
	service  *service.Service
	listener *net.UnixListener
	undoMove func()

	mu      sync.Mutex
	conn    net.Conn
	answers *json.Decoder
}

// start returns when a second process serves. argument is that of the [Target].
func start(ctx context.Context, starter *second.Starter, argument string) (*Server, error) {
	socket, within := filepath.Join(starter.Folder(), "socket"), second.StartTime()
	l, err := net.ListenUnix("unix", &net.UnixAddr{Name: socket})
	if err != nil {
		return nil, err
	}
	s := &Server{starter: starter, listener: l, undoMove: func() {}}
	s.service = service.New(service.Command{
		Start: func(variable string) (*child.Process, error) {
			orders := Orders{Folder: starter.Folder(), Socket: socket, Argument: argument}
			return starter.Start(orders, child.Config{Env: []string{variable}, LargePipe: true})
		},
		Ready: func(ctx context.Context, proc *child.Process) error {
			ctx, cancel := context.WithTimeout(ctx, within)
			defer cancel()
			return s.awaitGreeting(ctx, proc)
		},
	})
	if err := s.service.Start(ctx); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	return s, nil
}

func (s *Server) awaitGreeting(ctx context.Context, proc *child.Process) error {
	const glance = 20 * time.Millisecond
	var conn net.Conn
	for conn == nil {
		switch {
		case !proc.Alive():
			return fmt.Errorf("the test ends before it gets to the helper (%s)", proc.Exit().Status)
		case ctx.Err() != nil:
			return errors.New("the test does not get to the helper in time")
		}
		_ = s.listener.SetDeadline(time.Now().Add(glance)) // it is open
		conn, _ = s.listener.Accept()                      // the next turn tells why not
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conn != nil {
		_ = s.conn.Close()
	}
	s.conn, s.answers = conn, json.NewDecoder(conn)
	_ = conn.SetDeadline(time.Now().Add(answerTime)) // the read fails too
	var g Greeting
	if err := s.answers.Decode(&g); err != nil {
		return fmt.Errorf("the test ends as soon as its server has started: %w", err)
	}
	if s.Greeting == (Greeting{}) {
		s.Greeting = g
	}
	descriptors.NoteTarget(g.Address)
	s.undoMove = network.Move(s.Address, g.Address)
	return nil
}

func (s *Server) ask(question string, answer any) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	_ = s.conn.SetDeadline(time.Now().Add(answerTime)) // the write fails too
	if err := json.NewEncoder(s.conn).Encode(question); err != nil {
		return err
	}
	return s.answers.Decode(answer)
}

// supervise lets a run with cfg restart the server, and read its gauges. The run cannot kill it on purpose, as one with --start does:
// those cases need a server that comes back on the same data, and a new process of a test has new temporary folders.
func (s *Server) supervise(cfg *conformance.Config) {
	cfg.Revive, cfg.Exits, cfg.Output, cfg.Gauges = s.revive, s.exits, s.output, s.gauges
	cfg.InProcess = false
}

func (s *Server) revive(ctx context.Context) error {
	grace, cancel := context.WithTimeout(ctx, reviveGrace)
	defer cancel()
	_ = s.service.Stop(grace) // that it had to be killed is no news
	return s.service.Start(ctx)
}

// exits marks each one so that log.Fatal and os.Exit count as crashes, which a baseline knows in whichever case they come.
func (s *Server) exits() []child.ExitError {
	exits := s.service.Exits()
	for i := range exits {
		exits[i].Unlaunched = true
	}
	return exits
}

func (s *Server) gauges(context.Context) (reading gauge.Reading, err error) {
	if err := s.ask(askGauges, &reading); err != nil {
		return nil, gauge.ErrEnded
	}
	return reading, nil
}

// output returns where a server that no longer answers is stuck, or else the last words of its process.
func (s *Server) output() string {
	var stacks string
	if err := s.ask(askStacks, &stacks); err != nil || stacks == "" {
		return s.service.Output()
	}
	return stacks + "(the process is still running)"
}

// Close ends the server, and fails the test if that has failed in the last process.
func (s *Server) Close() {
	if failure := s.stop(); failure != "" {
		s.starter.Fail(failure)
	}
}

// stop returns what the test has printed, if it has failed.
func (s *Server) stop() (failure string) {
	defer s.undoMove()
	proc := s.service.Server()
	wasAlive := proc.Alive()
	_, _ = s.conn.Close(), s.listener.Close()
	select {
	case <-proc.Done():
	case <-time.After(stopGrace):
	}
	s.service.Kill()
	if !wasAlive || proc.ExitCode() <= 0 {
		return ""
	}
	return shell.LastLines(proc)
}
