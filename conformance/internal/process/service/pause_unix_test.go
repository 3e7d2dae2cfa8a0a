//go:build unix

package service

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/shell"
)

func TestPauseReachesAChildAndStopEndsAPausedService(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ticks")
	growsWithin := func(limit time.Duration) bool {
		before, _ := os.ReadFile(file)
		for end := time.Now().Add(limit); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
			if now, _ := os.ReadFile(file); len(now) > len(before) {
				return true
			}
		}
		return false
	}
	s := New(Command{
		Start: func(variable string) (*child.Process, error) {
			return shell.StartServer("(while :; do echo >>"+shell.Join([]string{file})+"; sleep 0.02; done) & wait", variable, 100*time.Millisecond)
		},
		Ready: func(context.Context, *child.Process) error { return nil },
	})
	if err := s.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	defer s.Kill()
	if !growsWithin(time.Minute) {
		t.Fatal("the service does not run")
	}
	resume, err := s.Pause()
	if err != nil {
		t.Fatal(err)
	}
	growsWithin(100 * time.Millisecond) // a write may have been under way
	if growsWithin(300 * time.Millisecond) {
		t.Error("it runs while it is paused")
	}
	resume()
	if !growsWithin(time.Minute) {
		t.Error("it does not resume")
	}
	if _, err := s.Pause(); err != nil {
		t.Fatal(err)
	}
	_ = s.Stop(t.Context()) // it may say that SIGKILL was needed
	if s.Server().Alive() {
		t.Error("it outlives Stop")
	}
}
