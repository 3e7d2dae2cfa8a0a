// Package gofuzz lets Go's fuzzer choose the generator of a suite and each step of one session.
package gofuzz

import (
	"bytes"
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/fuzzdefect"
	"github.com/assay/assay/conformance/internal/gotest/goadvice"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// Inputs describes the fuzz inputs of a suite. An input is the tag or the id of a generator, a newline, and the bytes that choose the steps.
type Inputs struct {
	SeedBytes int                            // of the steps of a seed
	SeedCount func(conformance.Instance) int // seeds for a generator
	// Slow reports whether a generator waits for the clock. Its seeds are then mutated only if no other is selected.
	Slow func(conformance.Instance) bool
	// OnlyByID, if not nil, reports whether a generator is newer than the saved inputs that pick theirs by number.
	OnlyByID func(conformance.Instance) bool
	// MustDecide fails an input that is not judged, as when a call hangs. It is for targets that have no timing to excuse that.
	MustDecide bool
	// Network is where the target listens; nil: on that of the machine. The reference always listens in memory.
	Network network.Network
	// Server, if not nil, is the target. Network is used only if it runs in this process.
	Server *hosted.Target
	// Direct is [conformance.Fuzzer.Direct].
	Direct adapter.Opener
}

// Lockstep suits the generators of an adapter suite, which never wait.
var Lockstep = Inputs{
	SeedBytes: 150,
	SeedCount: func(conformance.Instance) int { return 8 },
	Slow:      func(conformance.Instance) bool { return false },
}

// Fuzz plays one session for each input. Only a violated MUST that the baseline does not list fails the test.
func (p Inputs) Fuzz(f *testing.F, suite *conformance.Suite, cfg conformance.Config) {
	if file := savedSeed(f.Name()); file != "" && p.Network == nil {
		// Go refuses a saved input of another type, and it must go on being a regression test.
		testlog.Of(f).Logf("%s is a seed for whole rounds, which coverage cannot guide; remove such files to fuzz single sessions", file)
		suitetest.Fuzz(f, suite, cfg)
		return
	}
	if cfg.Target.Reference() {
		p.Network = virtual.Network()
	}
	terms := goadvice.Of(suite)
	call := second.Enter(f)
	if call.Role() != second.First {
		p.serve(f, call, cfg)
	}
	defects := fuzzdefect.Open(f, call, cfg.Baseline, suitetest.Told)
	defer defects.Close(f)
	secrets := hosted.SecretsOf(suite, cfg)
	if p.Server != nil {
		p.Network, defects.Note = p.startServer(f, call, &cfg, secrets, defects.ListsCrash())
		defer defects.Note.Close()
	} else {
		hosted.UncacheIfElsewhere(cfg.Target)
	}
	whole := network.With(secrets.Collecting(f.Context()), p.Network)
	fuzzer, err := conformance.NewFuzzer(whole, suite.Campaign(), cfg)
	if err != nil {
		testlog.Of(f).Fatal(terms.Text(err.Error()))
	}
	defer func() {
		if err := fuzzer.Close(context.WithoutCancel(whole)); err != nil {
			testlog.Of(f).Error(err)
		}
	}()
	fuzzer.Known, fuzzer.Direct, fuzzer.Brief = defects.Knows, p.Direct, true
	generators := fuzzer.Generators()
	if len(generators) == 0 {
		f.Fatal("the target has the features for none of the selected generators")
	}
	wait := seedrun.Add(f, func() []seedrun.Seed { return p.marked(generators) })
	defer wait()
	// Coverage over sockets and pipes varies from run to run, so minimising would rarely succeed. A generator shrinks its own failures.
	seedrun.LimitMinimising("0x")
	played, decided := 0, 0
	selected, all := byName(generators), byName(conformance.Instances(suite.Campaign().Cases))
	isWorker, journal := seedrun.IsWorker(), openJournal(f, secrets)
	defer journal.close()
	f.Fuzz(func(t *testing.T, input []byte) {
		name, steps := cutName(input)
		if _, ok := selected[name]; !ok && isWorker {
			return // a mutation has damaged the name. If such an input were saved, its meaning would depend on the selection.
		}
		generator, named := all[name]
		if !named {
			generator, steps = p.Pick(generators, input)
			testlog.Of(t).Logf("this input names no generator, so it depends on Options.Only; to keep it, save it as []byte(%q)", generator.ID()+"\n"+string(steps))
		}
		defects.Note.Running(t.Name() + " (" + generator.ID() + ")")
		ctx, cancel := suitetest.InputContext(t)
		defer cancel()
		if deadline, limited := ctx.Deadline(); limited && p.MustDecide {
			// An adapter that hangs is waited for twice more, and its transcript must be printed before Go gives up.
			var stop context.CancelFunc
			ctx, stop = context.WithDeadline(ctx, deadline.Add(-2*adapter.DefaultGrace))
			defer stop()
		}
		ctx = network.With(journal.follow(ctx, generator), p.Network)
		res, err := fuzzer.Play(ctx, generator, steps)
		played++
		if isJudged(res) {
			decided++
		}
		if err == nil && res.Verdict == conformance.Fail {
			defects.Judge(t, res, func(res conformance.CaseResult) conformance.CaseResult { return terms.Result(fuzzer.Explain(ctx, res)) })
			if t.Failed() {
				return
			}
		}
		res = terms.Result(res)
		if err != nil {
			res.Findings = nil
			testlog.Of(t).Fatalf("%v\n%s was last: %s", err, res.ID, suitetest.Told(res))
		} else if p.MustDecide && !res.Verdict.Decided() && res.Verdict != conformance.Unsupported {
			testlog.Of(t).Fatalf("%s could not be judged (if its last request has no reply, that call hangs): %s", res.ID, suitetest.Told(res))
		} else if played-decided >= 50 && decided == 0 {
			testlog.Of(t).Fatalf("no session could be judged; the last was %s", suitetest.Told(res))
		} else if _, ok := selected[generator.ID()]; !ok && !res.Verdict.Decided() {
			testlog.Of(t).Skipf("%s could not be played: %s", res.ID, suitetest.Told(res))
		}
	})
	if played > 1 && decided == 0 {
		f.Error("no session could be judged")
	}
}

// isJudged is false for a known failure that rests on a deadline. It is not repeated, and a target that sends nothing would show it too.
func isJudged(res conformance.CaseResult) bool {
	return res.Verdict.Decided() && (res.Verdict != conformance.Fail || res.Attempts > 1 || !confirm.Timed(res))
}

// savedSeed returns a file of the test's corpus that holds a uint64, the input of earlier releases; empty if there is none.
func savedSeed(test string) string {
	files, _ := filepath.Glob(filepath.Join("testdata", "fuzz", test, "*")) // only a malformed pattern is an error
	for _, file := range files {
		data, _ := os.ReadFile(file) // Go reports a file that cannot be read
		if _, value, _ := bytes.Cut(data, []byte("\n")); bytes.HasPrefix(value, []byte("uint64(")) {
			return file
		}
	}
	return ""
}

// Quick returns the generators whose sessions do not wait for the clock, or all if there are none.
func (p Inputs) Quick(generators []conformance.Instance) []conformance.Instance {
	return without(generators, p.Slow)
}

// without leaves out the generators that match, unless all do.
func without(generators []conformance.Instance, match func(conformance.Instance) bool) []conformance.Instance {
	kept := slices.DeleteFunc(slices.Clone(generators), match)
	if len(kept) == 0 {
		return generators
	}
	return kept
}

// Pick reads the generator's name from the first line, so that a saved input keeps its meaning when others are selected.
// Earlier releases also saved inputs with any other first line. Such an input picks by its first byte.
func (p Inputs) Pick(generators []conformance.Instance, input []byte) (conformance.Instance, []byte) {
	name, steps := cutName(input)
	if in, named := byName(generators)[name]; named {
		return in, steps
	}
	if p.OnlyByID != nil {
		generators = without(generators, p.OnlyByID)
	}
	generators = p.Quick(generators)
	if len(input) == 0 {
		return generators[0], input
	}
	return generators[int(input[0])%len(generators)], input[1:]
}

// marked returns the seeds of all generators. The fuzzer starts from those of the quick ones.
func (p Inputs) marked(generators []conformance.Instance) (seeds []seedrun.Seed) {
	quick := byName(p.Quick(generators))
	for _, input := range p.Seeds(generators) {
		name, _ := cutName(input)
		_, isQuick := quick[name]
		seeds = append(seeds, seedrun.Seed{Values: []any{input}, Mutate: isQuick})
	}
	return seeds
}

// Seeds returns inputs for each generator.
func (p Inputs) Seeds(generators []conformance.Instance) (seeds [][]byte) {
	r := rand.NewChaCha8([32]byte{})
	for _, in := range generators {
		for range p.SeedCount(in) {
			steps := make([]byte, p.SeedBytes)
			_, _ = r.Read(steps) // it never fails
			seeds = append(seeds, append([]byte(tagOf(in)+"\n"), steps...))
		}
	}
	return seeds
}
