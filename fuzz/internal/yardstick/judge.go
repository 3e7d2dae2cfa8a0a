package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// An outcome is what a build of assay has made of a mutant.
type outcome string

const (
	caughtByTest outcome = "caught by test"
	caughtByFuzz outcome = "caught by fuzz"
	undecided    outcome = "red without a finding" // as with a broker that does not start
	survived     outcome = "survived"
)

const profile = "name: yardstick\nlogin: assay\npasscode: passcode\nhost: assay.test\n"

// patience bounds a run on a mutant that answers slowly or never.
const patience = 3 * time.Minute

// judge runs test, and fuzz if that is green.
func judge(ctx context.Context, assay, broker string) (outcome, error) {
	o, err := run(ctx, assay, broker, caughtByTest, "test")
	if o != survived || err != nil {
		return o, err
	}
	return run(ctx, assay, broker, caughtByFuzz, "fuzz", "--for", fuzzFor.String())
}

// run ends a command at its first confirmed finding.
func run(ctx context.Context, assay, broker string, caught outcome, command ...string) (outcome, error) {
	dir, err := os.MkdirTemp(filepath.Dir(broker), "run")
	if err != nil {
		return "", err
	}
	profileFile, out := filepath.Join(dir, "profile.yaml"), filepath.Join(dir, "out")
	if err := os.WriteFile(profileFile, []byte(profile), 0o600); err != nil {
		return "", err
	}
	address, err := freeAddress()
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	args := append(command, "stomp", "tcp://"+address, "--profile", profileFile, "--out", out, "--start", fmt.Sprintf("exec '%s' %s", broker, address))
	cmd := exec.CommandContext(ctx, assay, args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // so that it stops the broker
	printed, err := os.Create(filepath.Join(dir, "printed.txt"))
	if err != nil {
		return "", err
	}
	defer printed.Close()
	cmd.Stdout, cmd.Stderr = printed, printed
	if err := cmd.Start(); err != nil {
		return "", err
	}
	go func() {
		for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
			if hasFinding(out) {
				cancel()
			}
		}
	}()
	switch failure := cmd.Wait(); {
	case hasFinding(out):
		return caught, nil
	case failure != nil:
		return undecided, nil
	}
	return survived, nil
}

// hasFinding reads a result that may still be growing.
func hasFinding(out string) bool {
	data, _ := os.ReadFile(filepath.Join(out, "result.jsonl")) // there is none at first
	for line := range bytes.Lines(data) {
		var c struct{ Verdict string }
		if !bytes.Contains(line, []byte(`"findings"`)) || json.Unmarshal(line, &c) != nil {
			continue
		}
		if c.Verdict == "fail" || c.Verdict == "lax" {
			return true
		}
	}
	return false
}

func freeAddress() (string, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}
