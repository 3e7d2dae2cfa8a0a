package seedrun

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testinfo"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// playerVariable is set in the player, to the file that it creates once every seed has passed. An exit code of 0 would not show that,
// since a test can skip itself.
const playerVariable = "ASSAY_FUZZ_SEEDS_PASSED"

func confirmPlayed(f *testing.F) {
	if f.Failed() || f.Skipped() {
		return
	}
	if err := os.WriteFile(os.Getenv(playerVariable), nil, 0o600); err != nil {
		testlog.Of(f).Error(err)
	}
}

// startPlayer returns the function that waits for the player and reports its failure.
func startPlayer(f *testing.F) (wait func()) {
	f.Helper()
	folder := f.TempDir()
	// A user who asks for one worker may have a target that two processes cannot share.
	if given("test.parallel") && flagValue("test.parallel") == "1" {
		testlog.Printf("fuzz: playing all seeds first, since -parallel is 1\n")
		if failure := play(f.Context(), f.Name(), folder); failure != "" {
			testlog.Of(f).Fatal(failure)
		}
		return func() {}
	}

	// The player ends with the tear-down of TestMain, which may remove what the workers need.
	if testinfo.HasTestMain() {
		return playAfterFuzzing(f, folder)
	}

	testlog.Printf("fuzz: mutating a few seeds, while another process plays all of them\n")
	var failure string
	playing, stopPlaying := context.WithCancel(context.Background())
	played, fuzzed := make(chan struct{}), make(chan struct{})
	go func() {
		failure = play(playing, f.Name(), folder)
		close(played)
		if failure != "" {
			stopFuzzing(fuzzed)
		}
	}()
	wait = sync.OnceFunc(func() {
		close(fuzzed)
		defer stopPlaying()
		if f.Failed() || f.Skipped() {
			stopPlaying()
			<-played
			return
		}
		select {
		case <-played:
		default:
			testlog.Printf("fuzz: waiting for the rest of the seeds\n")
			<-played
		}
		if failure != "" {
			testlog.Fail(f, failure)
		}
	})
	f.Cleanup(wait)
	return wait
}

func playAfterFuzzing(f *testing.F, folder string) (wait func()) {
	testlog.Printf("fuzz: mutating a few seeds; all of them are played afterwards, since the package has a TestMain\n")
	wait = sync.OnceFunc(func() {
		if f.Failed() || f.Skipped() {
			return
		}
		testlog.Printf("fuzz: playing all seeds\n")
		if failure := play(context.Background(), f.Name(), folder); failure != "" {
			testlog.Fail(f, failure)
		}
	})
	f.Cleanup(wait)
	return wait
}

// stopFuzzing interrupts this process until fuzzed is closed. Nothing else ends f.Fuzz without blaming an input of the fuzzer, and Go
// listens for the signal only once it has begun.
func stopFuzzing(fuzzed <-chan struct{}) {
	for {
		select {
		case <-fuzzed:
			return
		case <-time.After(100 * time.Millisecond):
		}
		// It is never stopped: a signal that came after Go has ceased to listen would end the process before its report.
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
		self, err := os.FindProcess(os.Getpid())
		if err == nil {
			err = self.Signal(os.Interrupt)
		}
		if err != nil { // as on Windows
			testlog.Printf("fuzz: a seed has failed; press Ctrl-C, or wait for the end of -fuzztime, to see how\n")
			return
		}
	}
}

// play runs the player, and returns why the test fails; empty if all seeds pass.
func play(ctx context.Context, test, folder string) (failure string) {
	passed := filepath.Join(folder, "passed")
	// With a pipe, Run would also wait for any process that the target has left behind.
	out, err := os.Create(filepath.Join(folder, "output"))
	if err != nil {
		return "The seeds could not be played: " + err.Error()
	}
	defer out.Close()
	cmd := exec.CommandContext(ctx, os.Args[0], playerArguments(test)...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), playerVariable+"="+passed), out, out
	exit := cmd.Run()
	printed, _ := os.ReadFile(out.Name()) // the verdict does not depend on it
	_, unconfirmed := os.Stat(passed)

	switch {
	case exit == nil && unconfirmed == nil:
		testlog.Printf("%s", clip(strings.Replace(string(printed), endOfAPass, "", 1)))
		testlog.Printf("fuzz: all seeds pass\n")
		return ""
	case exit == nil:
		return "The seeds were not played: in a second process, the test was skipped or did not call its fuzz helper."
	case cmd.ProcessState == nil || !cmd.ProcessState.Exited():
		return fmt.Sprintf("Not all seeds were played, so there is no verdict: %v\n%s", exit, clip(string(printed)))
	}
	return fmt.Sprintf("The test fails on its seeds or saved inputs. This is the first failure; %s shows all.\n%s",
		second.Command(test), strings.TrimSuffix(clip(string(printed)), "\nFAIL\n"))
}

// endOfAPass is left out of the player's output, since the fuzzer may still fail.
const endOfAPass = "testing: warning: no fuzz tests to fuzz\nPASS\n"

// playerArguments keeps the flags of the user's own. -test.fuzz matches no test but stays set, for a test that runs only under -fuzz.
func playerArguments(test string) []string {
	return second.Arguments(
		"-test.run="+second.Pattern(test), "-test.fuzz=^$", "-test.bench=", "-test.count=1", "-test.cpu=", "-test.failfast", "-test.v=false",
	)
}

// shownLines is how many lines are kept at each end of the player's output.
const shownLines = 100

func clip(output string) string {
	lines := strings.SplitAfter(output, "\n")
	if left := len(lines) - 2*shownLines; left > 1 {
		lines = slices.Replace(lines, shownLines, shownLines+left, fmt.Sprintf("(%d lines left out)\n", left))
	}
	return strings.Join(lines, "")
}
