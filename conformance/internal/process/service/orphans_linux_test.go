package service

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// crashed returns a service whose server has ended by itself and left a worker behind. Like PostgreSQL, it refuses to start while a
// process has the worker's number.
func crashed(t *testing.T) (s *Service, worker int) {
	t.Helper()
	dir := t.TempDir()
	script := `cd ` + shell.Join([]string{dir}) + `; [ -e lock ] && kill -0 $(cat lock) && exit 1
		setsid sh -c 'echo $$ >lock; touch up; exec sleep 60' >/dev/null 2>&1 & wait`
	s = New(Command{
		Start: func(variable string) (*child.Process, error) { return shell.StartServer(script, variable, time.Second) },
		Ready: func(ctx context.Context, p *child.Process) error {
			_, err := Await(ctx, p, time.Second, func(context.Context) error { return os.Remove(filepath.Join(dir, "up")) })
			return err
		},
	})
	if err := s.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Kill)
	lock, _ := os.ReadFile(filepath.Join(dir, "lock"))
	worker, err := strconv.Atoi(strings.TrimSpace(string(lock)))
	if err != nil {
		t.Fatal(err)
	}
	s.Server().Kill()
	return s, worker
}

func killAndAwaitReaping(t *testing.T, pid int) {
	t.Helper()
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(10 * time.Second); syscall.Kill(pid, 0) == nil; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the worker stays a zombie")
		}
	}
}

func TestWorkersOfACrashedServerAreAdoptedAndReaped(t *testing.T) {
	s, worker := crashed(t)
	// Kill has waited for the outer shell only. The worker changes hands when the inner one has died too.
	for deadline := time.Now().Add(10 * time.Second); ; time.Sleep(time.Millisecond) {
		p, _ := readProcess(worker)
		if p.parent == os.Getpid() {
			break
		}
		if time.Now().After(deadline) {
			t.Fatalf("the worker is left to pid %d, which may never reap it", p.parent)
		}
	}
	killAndAwaitReaping(t, worker)
	if err := s.Start(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestOtherChildrenKeepTheirExitStatus(t *testing.T) {
	for _, attr := range []*syscall.SysProcAttr{{}, {Setpgid: true}} {
		cmd := exec.Command("sh", "-c", "exit 7")
		cmd.SysProcAttr = attr
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		_ = unix.Waitid(unix.P_PID, cmd.Process.Pid, nil, unix.WEXITED|unix.WNOWAIT, nil) // Wait reports a failure
		_, worker := crashed(t)
		killAndAwaitReaping(t, worker)
		if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 7 {
			t.Errorf("%+v: %v", attr, err)
		}
	}
}

func TestTheSubreaperFlagIsRestored(t *testing.T) {
	for _, before := range []uintptr{1, 0} {
		if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, before, 0, 0, 0); err != nil {
			t.Skip(err)
		}
		stopFirst, stopSecond := adoptOrphans(), adoptOrphans()
		stopFirst()
		if !isSubreaper() {
			t.Error("the flag is cleared while a service runs")
		}
		stopSecond()
		if after := isSubreaper(); after != (before == 1) {
			t.Errorf("the flag was %d, and is %v", before, after)
		}
	}
}
