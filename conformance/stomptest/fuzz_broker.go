package stomptest

import (
	"bytes"
	"context"
	"flag"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBroker runs generated sessions against a broker on loopback; url is as for [TestBroker]. The fuzz input selects the generator and
// each step of one short session, so fuzzing is coverage-guided if the broker runs in the same process. Only a violated MUST fails the
// test.
//
// [suitetest.Options.Only] selects generators; `assay fuzz stomp --list` lists them. Under -fuzz the heart-beat generator, which takes
// seconds, runs only if it is the only one selected.
func FuzzBroker(f *testing.F, url string, o suitetest.Options) {
	cfg := o.Config(suitetest.Target(f, url))
	if file := savedSeed(f.Name()); file != "" {
		// Go refuses a saved input of another type, and it must go on being a regression test.
		f.Logf("%s is a seed for whole rounds, which coverage cannot guide; remove such files to fuzz single sessions", file)
		suitetest.Fuzz(f, Server(), cfg)
		return
	}
	fuzzer, err := conformance.NewFuzzer(f.Context(), Server().Campaign(), cfg)
	if err != nil {
		f.Fatal(err)
	}
	defer func() {
		if err := fuzzer.Close(context.WithoutCancel(f.Context())); err != nil {
			f.Error(err)
		}
	}()
	generators := fuzzer.Generators()
	if len(generators) == 0 {
		f.Fatal("the broker has the features for none of the selected generators")
	}
	for _, seed := range sessionSeeds(generators) {
		f.Add(seed)
	}
	skipMinimising()
	played, decided := 0, 0
	f.Fuzz(func(t *testing.T, input []byte) {
		ctx, cancel := suitetest.InputContext(t)
		defer cancel()
		generator, steps := pickGenerator(generators, input)
		res, err := fuzzer.Play(ctx, generator, steps)
		played++
		if res.Verdict.Decided() {
			decided++
		}
		if err != nil {
			res.Findings = nil
			t.Fatalf("%v\n%s was last: %s", err, res.ID, suitetest.Told(res))
		} else if res.Verdict == conformance.Fail {
			t.Fatalf("%s: %s", res.ID, suitetest.Told(res))
		} else if played-decided >= 50 && decided == 0 {
			t.Fatalf("no session could be judged; the last was %s", suitetest.Told(res))
		}
	})
	if played > 1 && decided == 0 {
		f.Error("no session could be judged")
	}
}

// skipMinimising keeps Go from spending a minute on each input with new coverage, unless the user asked for that. Coverage over
// sockets varies from run to run, so it would rarely succeed, and a failing session is shrunk by its generator.
func skipMinimising() {
	const name = "test.fuzzminimizetime"
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == name })
	if !given {
		_ = flag.Set(name, "0x") // without such a flag there is nothing to skip
	}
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

// quick returns the generators whose sessions do not wait for the clock, or all if there are none.
func quick(generators []conformance.Instance) []conformance.Instance {
	kept := slices.DeleteFunc(slices.Clone(generators), func(in conformance.Instance) bool { return strings.Contains(in.ID(), "heart-beats") })
	if len(kept) == 0 {
		return generators
	}
	return kept
}

// pickGenerator reads the generator's id from the first line, so that a saved input keeps its meaning when others are selected.
// Any other first line is a mutation, and picks by its first byte.
func pickGenerator(generators []conformance.Instance, input []byte) (conformance.Instance, []byte) {
	id, steps, _ := bytes.Cut(input, []byte("\n"))
	if i := slices.IndexFunc(generators, func(in conformance.Instance) bool { return in.ID() == string(id) }); i >= 0 {
		return generators[i], steps
	}
	generators = quick(generators)
	if len(input) == 0 {
		return generators[0], input
	}
	return generators[int(input[0])%len(generators)], input[1:]
}

// sessionSeeds returns inputs for each generator: more for the model's sessions, which are quick and have the most to vary.
func sessionSeeds(generators []conformance.Instance) (seeds [][]byte) {
	if fuzz := flag.Lookup("test.fuzz"); fuzz != nil && fuzz.Value.String() != "" {
		generators = quick(generators)
	}
	r := rand.NewChaCha8([32]byte{})
	for _, in := range generators {
		n := 1
		if strings.Contains(in.ID(), "/property/") {
			n = 12
		}
		for range n {
			steps := make([]byte, 41)
			_, _ = r.Read(steps) // it never fails
			seeds = append(seeds, append([]byte(in.ID()+"\n"), steps...))
		}
	}
	return seeds
}
