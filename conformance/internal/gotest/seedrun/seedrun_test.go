package seedrun

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
	"time"
)

const modeVariable = "SEEDRUN_MODE"

// The fuzzer does not start from hidden, and cannot find it by mutation.
const hidden, alsoStarting = "a seed that only the player gets", "the second starting seed"

// FuzzHelper misbehaves on purpose, in the processes that the tests start.
func FuzzHelper(f *testing.F) {
	mode := os.Getenv(modeVariable)
	if mode == "" || mode == "skips in the player" && IsPlayer() {
		f.Skip("the tests of this package run it")
	}
	wait := Add(f, func() []Seed {
		return []Seed{{Values: []any{"first"}, Mutate: true}, {Values: []any{hidden}}, {Values: []any{alsoStarting}, Mutate: true}}
	})
	if mode == "minimises nothing" {
		LimitMinimising("0x")
	}
	if Fuzzing(f) && !IsWorker() {
		fmt.Println("minimising:", flagValue(minimisingFlag))
	}
	if mode != "fails, and leaves the wait to the cleanup" {
		defer wait()
	}
	f.Fuzz(func(t *testing.T, input string) {
		if mode == "fails a starting seed in a worker" && input == alsoStarting && IsWorker() {
			t.Fatal("wrong")
		}
		if input != hidden {
			return
		}
		switch mode {
		case "fails", "fails, and leaves the wait to the cleanup":
			t.Fatal("wrong")
		case "panics":
			panic("on purpose")
		case "exits":
			os.Exit(3)
		case "hangs":
			defer Watch(t, time.Millisecond)()
			time.Sleep(time.Hour)
		case "passes":
			fmt.Println("a remark of the player")
		}
	})
}

func FuzzOther(f *testing.F) {
	f.Add(0)
	f.Fuzz(func(*testing.T, int) {})
}

func TestVerdictUnderFuzz(t *testing.T) {
	const failed = "--- FAIL: FuzzHelper/seed#1"
	for _, c := range []struct {
		mode, flags, want string
		passes            bool
	}{
		{"passes", "-test.fuzztime=1x", "a remark of the player\nfuzz: all seeds pass", true},
		{"passes", "-test.fuzztime=1x -test.parallel=1 -test.v -- an argument", "fuzz: all seeds pass", true},
		{"passes", "-test.fuzztime=2x", "minimising: " + usualMinimising, true},
		{"minimises nothing", "-test.fuzztime=1x", "minimising: 0s", true},
		{"minimises nothing", "-test.fuzztime=1x -test.fuzzminimizetime=7x", "minimising: 7x", true},
		{"fails", "-test.fuzztime=1x", failed, false},
		{"fails", "-test.fuzztime=1ms", failed, false},
		{"fails", "-test.fuzztime=1x -test.parallel=1", failed, false},
		{"fails", "-test.fuzztime=1x -test.fuzz=Helper/seed|Nothing", failed, false},
		{"fails", "-test.fuzztime=1x -test.fuzz=FuzzOther -test.run=FuzzHelper", failed, false},
		{"fails", "", failed, false},
		{"fails, and leaves the wait to the cleanup", "-test.fuzztime=1x", failed, false},
		{"fails a starting seed in a worker", "-test.fuzztime=100x", "seed corpus entry: FuzzHelper/seed#2", false},
		{"panics", "-test.fuzztime=1x", "panic: on purpose", false},
		{"exits", "-test.fuzztime=1x", "The test fails on its seeds", false},
		{"hangs", "-test.fuzztime=1x", "FuzzHelper/seed#1 has not returned", false},
		{"skips in the player", "-test.fuzztime=1x", "The seeds were not played", false},
	} {
		t.Run(c.mode+" "+c.flags, func(t *testing.T) {
			if c.flags == "" && runtime.GOOS == "windows" {
				t.Skip("a process cannot interrupt itself, so the fuzzer would never stop")
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			cmd := exec.CommandContext(ctx, os.Args[0], "-test.run=^$", "-test.fuzz=FuzzHelper", "-test.parallel=2", "-test.fuzzcachedir="+t.TempDir())
			cmd.Args, cmd.Env = append(cmd.Args, strings.Fields(c.flags)...), append(os.Environ(), modeVariable+"="+c.mode)
			out, err := cmd.CombinedOutput()
			passes := strings.Count("\n"+string(out), "\nPASS\n")
			if (err == nil) != c.passes || (passes == 1) != c.passes || passes > 1 || !strings.Contains(string(out), c.want) {
				t.Errorf("want a pass: %t, and %q; got %v:\n%s", c.passes, c.want, err, out)
			}
		})
	}
}
