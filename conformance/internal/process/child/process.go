package child

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// Process is a started process. Its methods may be called from several goroutines.
type Process struct {
	name    string
	logPath string
	grace   time.Duration
	cmd     *exec.Cmd
	log     *capture
	began   time.Time
	ended   time.Time
	done    chan struct{}
	state   *os.ProcessState
	output  string // see ExitError

	stopGroup bool
	stopping  atomic.Bool
	killed    chan struct{} // closed by the first Kill
	killing   sync.Once
}

// ExitError says that a process ended by itself, or that its end was not the one expected.
type ExitError struct {
	// Name is the process as its Config calls it.
	Name string
	// Status is the exit status in words: "exit status 3", "signal: killed".
	Status string
	// After is how long the process ran.
	After time.Duration
	// At is when it ended.
	At time.Time
	// Code is the exit status, or -1 if Signal has ended the process.
	Code   int
	Signal syscall.Signal
	// Unlaunched says that no script or launcher stands before the program, so that any exit status is the program's own doing.
	Unlaunched bool
	// Output is what the process printed in its last three seconds, up to 4 MiB.
	Output string
}

// Error names the process, its status and how long it ran.
func (e *ExitError) Error() string {
	return fmt.Sprintf("%s ended (%s) after %v", e.Name, e.Status, e.After.Round(time.Millisecond))
}

// Start starts the process and its owner goroutine, which ends when the process has been reaped and its
// log closed. The process runs until it ends, is stopped or is killed: no context bounds its life.
func Start(cfg Config) (*Process, error) {
	defer func() {
		for _, f := range []*os.File{cfg.Stdin, cfg.Stdout} {
			if f != nil {
				_ = f.Close()
			}
		}
	}()
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	limit := cfg.LogLimit
	if limit == 0 {
		limit = DefaultLogLimit
	}
	grace := cfg.Grace
	if grace == 0 {
		grace = DefaultGrace
	}
	log, err := openCapture(cfg.LogPath, limit)
	if err != nil {
		return nil, fmt.Errorf("start %s: %w", cfg.Name, err)
	}
	r, w, err := os.Pipe()
	if err != nil {
		_ = log.Close()
		return nil, fmt.Errorf("start %s: output pipe: %w", cfg.Name, err)
	}
	if cfg.LargePipe {
		enlarge(r)
	}
	cmd := &exec.Cmd{
		Path:   cfg.Path,
		Args:   append([]string{cfg.Path}, cfg.Args...),
		Env:    append([]string{}, cfg.Env...),
		Dir:    cfg.Dir,
		Stdout: w,
		Stderr: w,
	}
	if cfg.Stdin != nil {
		cmd.Stdin = cfg.Stdin
	}
	if cfg.Stdout != nil {
		cmd.Stdout = cfg.Stdout
	}
	p := &Process{name: cfg.Name, logPath: cfg.LogPath, grace: grace, cmd: cmd, log: log, done: make(chan struct{})}
	p.stopGroup, p.killed = cfg.StopGroup, make(chan struct{})
	started := make(chan error)
	go p.own(r, w, started)
	if err := <-started; err != nil {
		return nil, fmt.Errorf("start %s: %w", cfg.Name, err)
	}
	return p, nil
}

// own starts the process, copies its output, waits for its end, sweeps its group and reaps it.
func (p *Process) own(r, w *os.File, started chan<- error) {
	// The parent-death signal belongs to the thread that started the child, not to the process.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	p.began = time.Now()
	copied := make(chan struct{})
	wait, err := startGroup(p.cmd, func() {
		// A launcher script ends at SIGTERM long before the server that it has started.
		if p.stopGroup && p.stopping.Load() {
			select {
			case <-copied:
			case <-p.killed:
			}
		}
	})
	_ = w.Close()
	if err != nil {
		_ = r.Close()
		_ = p.log.Close()
		started <- err
		return
	}
	started <- nil
	defer close(p.done)

	go func() {
		defer close(copied)
		_, _ = io.Copy(p.log, r)
	}()
	wait()
	p.state, p.ended = p.cmd.ProcessState, time.Now()
	// A grandchild that left the group may hold the pipe open for ever.
	t := time.NewTimer(2 * time.Second)
	select {
	case <-copied:
	case <-t.C:
	}
	t.Stop()
	_ = r.Close()
	<-copied
	p.output = p.log.recent.take(p.ended)
	_ = p.log.Close()
}

// Name returns the name from the Config.
func (p *Process) Name() string { return p.name }

// PID returns the process id, which is also the id of the process group.
func (p *Process) PID() int { return p.cmd.Process.Pid }

// LogPath returns the path of the log file.
func (p *Process) LogPath() string { return p.logPath }

// Tail returns at most the newest n bytes of output (n up to 32 KiB), also after the end.
func (p *Process) Tail(n int) string { return p.log.Tail(n) }

// Done is closed when the process has ended, has been reaped and its log is closed.
func (p *Process) Done() <-chan struct{} { return p.done }

// Alive reports whether the process has not ended yet.
func (p *Process) Alive() bool {
	select {
	case <-p.done:
		return false
	default:
		return true
	}
}

// ExitCode returns the exit status of the process, or -1 while it runs and if a signal has ended it.
func (p *Process) ExitCode() int {
	if p.Alive() {
		return -1
	}
	return p.state.ExitCode()
}

// Exit returns how the process ended, or nil while it runs. An exit with status 0 is returned too: whether it is a
// fault is the caller's to say.
func (p *Process) Exit() *ExitError {
	if p.Alive() {
		return nil
	}
	exit := &ExitError{Name: p.name, Status: p.state.String(), After: p.ended.Sub(p.began), At: p.ended, Code: p.state.ExitCode(), Output: p.output}
	if status, ok := p.state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		exit.Signal = status.Signal()
	}
	return exit
}

// Stop sends SIGTERM to the process, or with [Config.StopGroup] to its group, and after the grace kills the whole group. It returns
// when the process has been reaped; if ctx ends first, the kill comes at once. Stopping a process that has ended does
// nothing. The error is non-nil only if the kill was needed, and is then an *ExitError.
func (p *Process) Stop(ctx context.Context) error {
	if !p.Alive() {
		return nil
	}
	p.stopping.Store(true)
	_ = terminate(p.cmd.Process, p.stopGroup)
	t := time.NewTimer(p.grace)
	defer t.Stop()
	select {
	case <-p.done:
		return nil
	case <-t.C:
	case <-ctx.Done():
	}
	p.Kill()
	return fmt.Errorf("stop %s: no end within %v of SIGTERM: %w", p.name, p.grace, p.Exit())
}

// Kill sends SIGKILL to the process group and returns when the process has been reaped.
func (p *Process) Kill() {
	p.killing.Do(func() { close(p.killed) })
	if p.Alive() {
		// Through the handle, which cannot hit a reused number; the owner sweeps the rest of the group.
		_ = p.cmd.Process.Kill()
	}
	<-p.done
}

// RSS returns the resident memory of the process group in bytes; 0 once the process has ended. It needs Linux.
func (p *Process) RSS() (int64, error) { return p.memory(residentColumn) }

// Reserved is like [Process.RSS], and also counts the memory that is allocated and has not been touched.
func (p *Process) Reserved() (int64, error) { return p.memory(dataColumn) }

// Columns of /proc/PID/statm.
const residentColumn, dataColumn = 1, 5

func (p *Process) memory(column int) (int64, error) {
	if !p.Alive() {
		return 0, nil
	}
	return groupMemory(p.PID(), column)
}
