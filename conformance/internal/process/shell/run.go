package shell

import (
	"bytes"
	"context"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"time"
)

// Run runs a command line to its end, with a standard input and more environment variables. It returns the end of what the command has
// written to standard error. Unlike [Start] it needs no folder and no supervision, so that it can be called thousands of times.
func Run(ctx context.Context, command, input string, env ...string) (stderr string, err error) {
	return run(ctx, command, input, nil, env)
}

// Output is [Run] without input. It also returns the end of the standard output.
func Output(ctx context.Context, command string, env ...string) (stdout, stderr string, err error) {
	var output lastBytes
	stderr, err = run(ctx, command, "", &output, env)
	return strings.TrimSpace(string(output)), stderr, err
}

func run(ctx context.Context, command, input string, stdout io.Writer, env []string) (stderr string, err error) {
	path, args := "/bin/sh", []string{"-c", command}
	if runtime.GOOS == "windows" {
		if path, args, err = lookUpCommand(command); err != nil {
			return "", err
		}
	}
	var output lastBytes
	cmd := exec.CommandContext(ctx, path, args...)
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = append(os.Environ(), env...), strings.NewReader(input), stdout, &output
	cmd.WaitDelay = time.Second // a process in the background may hold the pipes open
	killWithChildren(cmd)
	if err = cmd.Run(); cmd.ProcessState != nil && cmd.ProcessState.Success() {
		err = nil
	}
	return strings.TrimSpace(string(output)), err
}

// lastBytes keeps the last whole lines that are written to it. A part of a line could hold a part of a secret, which cannot be masked.
type lastBytes []byte

func (b *lastBytes) Write(p []byte) (int, error) {
	*b = append(*b, p...)
	for len(*b) > shownOutput {
		_, *b, _ = bytes.Cut(*b, []byte("\n"))
	}
	return len(p), nil
}
