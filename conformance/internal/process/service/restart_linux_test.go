package service

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// Like PostgreSQL, the server refuses to start while a process has the number in its lock file, a zombie too.
func TestAKilledServerIsGoneBeforeItStartsAgain(t *testing.T) {
	dir := t.TempDir()
	script := `cd ` + shell.Join([]string{dir}) + `; echo >>starts; [ -e broken ] && { echo "no disk"; exit 1; }
		[ -e lock ] && kill -0 $(cat lock) && exit 1; echo "the old log"; setsid sleep 60 & echo $! >lock; touch up; wait`
	s := New(Command{
		Start: func(variable string) (*child.Process, error) { return shell.StartServer(script, variable, time.Second) },
		Ready: func(ctx context.Context, p *child.Process) error {
			_, err := Await(ctx, p, time.Second, func(context.Context) error { return os.Remove(filepath.Join(dir, "up")) })
			return err
		},
	})
	for range 3 {
		if err := s.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.Kill()
	}
	if starts, _ := os.ReadFile(filepath.Join(dir, "starts")); len(starts) != 3 {
		t.Errorf("three starts took %d tries", len(starts))
	}
	if err := os.WriteFile(filepath.Join(dir, "broken"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := s.Start(t.Context()); err == nil || !strings.Contains(s.Output(), "no disk") {
		t.Errorf("%v, with the output %q", err, s.Output())
	}
}

func TestKillEndsWorkersThatStartMeanwhile(t *testing.T) {
	dir := t.TempDir()
	script := `cd ` + shell.Join([]string{dir}) + `; for n in $(seq 300); do setsid sleep 60 >/dev/null 2>&1 & echo $! >>workers; done; wait`
	s := New(Command{
		Start: func(variable string) (*child.Process, error) { return shell.StartServer(script, variable, time.Second) },
		Ready: func(ctx context.Context, p *child.Process) error {
			_, err := Await(ctx, p, time.Second, func(context.Context) error {
				_, err := os.Stat(filepath.Join(dir, "workers"))
				return err
			})
			return err
		},
	})
	if err := s.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.Kill()
	workers, _ := os.ReadFile(filepath.Join(dir, "workers"))
	for number := range strings.FieldsSeq(string(workers)) {
		pid, _ := strconv.Atoi(number)
		if p, exists := readProcess(pid); exists && !p.zombie {
			t.Errorf("worker %d still runs", pid)
		}
	}
}
