package shell

import (
	"errors"
	"os"
	"path/filepath"

	"github.com/assay/assay/conformance/internal/process/child"
)

const (
	logLimit    = 256 << 10 // bytes kept of a process's output
	shownOutput = 2 << 10
)

// A Process is a running command whose output is logged to a temporary folder.
type Process struct {
	*child.Process
	dir string
}

// Start starts a command with more environment variables.
func Start(command string, env ...string) (*Process, error) {
	return start(command, child.Config{Env: append(os.Environ(), env...)})
}

// StartPiped is like [Start], and returns the standard input and output, which the caller closes. Only standard error is logged.
func StartPiped(command string, env ...string) (p *Process, stdin, stdout *os.File, err error) {
	in, stdin, err := os.Pipe()
	if err != nil {
		return nil, nil, nil, err
	}
	stdout, out, err := os.Pipe()
	if err != nil {
		return nil, nil, nil, errors.Join(err, in.Close(), stdin.Close())
	}
	if p, err = start(command, child.Config{Env: append(os.Environ(), env...), Stdin: in, Stdout: out}); err != nil {
		return nil, nil, nil, errors.Join(err, stdin.Close(), stdout.Close())
	}
	return p, stdin, stdout, nil
}

func start(command string, cfg child.Config) (*Process, error) {
	dir, err := os.MkdirTemp("", "assay-target-")
	if err != nil {
		_, _ = cfg.Stdin.Close(), cfg.Stdout.Close()
		return nil, err
	}
	cfg.LogPath, cfg.LogLimit = filepath.Join(dir, "output"), logLimit
	proc, err := startCommand(command, cfg)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	return &Process{proc, dir}, nil
}

// Output returns the last 2 KiB of the log.
func (p *Process) Output() string { return p.Tail(shownOutput) }

// Close kills the process and removes its log. What it has printed last can still be asked for.
func (p *Process) Close() error {
	p.Kill()
	return os.RemoveAll(p.dir)
}
