// Command judge tells which of the laws named on its command line the reference breaks, by running the
// corpus vectors and the suites' cases that cite them. It is built once for each mutant, with the
// mutant's edit laid over the reference, and prints one JSON object.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/fuzz/mutants"
	"github.com/assay/assay/spec"
)

var patience = flag.Int("patience", 1, "multiplies the deadlines of the suites")

var first = flag.String("first", "", "ids of cases, separated by commas, to run before any other that cites the laws")

var whole = flag.String("suite", "", "run the fixed cases of this suite instead, and write result.jsonl")

var fuzzFor = flag.Duration("fuzz", 0, "with -suite: run its generators instead, up to the first confirmed finding or this time of search")

// runCampaign fuzzes the reference over its socket, as somebody else's server: nothing is demanded beyond the specification.
func runCampaign(ctx context.Context, s *conformance.Suite) error {
	ref, err := s.Reference(ctx)
	if err != nil {
		return err
	}
	address := "tcp://" + ref.Address
	if *overWebSocket {
		address = ref.WebSocket
	}
	target, err := conformance.ParseTarget(address)
	if err != nil {
		return err
	}
	// As in assay fuzz, the time is that of the search. Confirming that an answer stays away takes ten reply deadlines on top.
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s.Cleanup = nil
	_, err = conformance.Run(ctx, s.Campaign(), conformance.Config{Target: target, Profile: ref.Profile, Out: ".", For: *fuzzFor, Progress: func(p conformance.Progress) {
		if p.Counts[conformance.Fail]+p.Counts[conformance.Lax] > 0 {
			stop()
		}
	}})
	return err
}

var overWebSocket = flag.Bool("ws", false, "with -fuzz: connect over WebSocket")

// runWhole is for tests of reports, which need all that one fault causes.
func runWhole(ctx context.Context, name string) error {
	s, ok := suites.Named(name)
	if !ok {
		return fmt.Errorf("no suite %q", name)
	}
	if *fuzzFor > 0 {
		return runCampaign(ctx, s)
	}
	s.Reference = hasty(*patience, s.Reference)
	s.Cases = slices.DeleteFunc(s.Cases, func(c conformance.Case) bool { return c.Explores })
	target, err := conformance.ParseTarget("ref")
	if err != nil {
		return err
	}
	_, err = conformance.Run(ctx, s, conformance.Config{Target: target, Out: "."})
	return err
}

func main() {
	flag.Parse()
	limit := 4 * time.Minute
	if *blackBox != "" {
		limit *= 4 // two whole suites, perhaps more than once
	}
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	v, err := judge(ctx, flag.Args())
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(v)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func judge(ctx context.Context, laws []string) (mutants.Verdict, error) {
	if *whole != "" {
		return mutants.Verdict{}, runWhole(ctx, *whole)
	}
	if *blackBox != "" {
		return judgeBlackBox(ctx, laws)
	}
	v, err := mutants.ByVectors(laws)
	if err != nil {
		return v, err
	}
	catalogue, err := spec.Load()
	if err != nil {
		return v, err
	}
	anyCase := func(conformance.Case) bool { return true }
	for _, chosen := range []func(conformance.Case) bool{isFirst, anyCase} {
		// Generated dialogues take long, and longer when they shrink what they found.
		for _, explores := range []bool{false, true} {
			for _, s := range suites.All() {
				if err := suite(ctx, s, chosen, catalogue, laws, v.Caught, explores); err != nil {
					return v, err
				}
			}
			if !slices.ContainsFunc(laws, func(law string) bool { return v.Caught[law] == "" }) {
				return v, nil
			}
		}
	}
	return v, nil
}

// isFirst reports whether -first names c, in any version.
func isFirst(c conformance.Case) bool {
	return slices.ContainsFunc(strings.Split(*first, ","), func(id string) bool {
		id, _, _ = strings.Cut(id, "@")
		return id == c.ID
	})
}

// suite runs the chosen cases of s, exploring ones or the others, that cite a law which nothing has decided yet.
func suite(ctx context.Context, s *conformance.Suite, chosen func(conformance.Case) bool, catalogue *spec.Catalogue, laws []string,
	caught map[string]string, explores bool,
) error {
	undecided := slices.DeleteFunc(slices.Clone(laws), func(law string) bool { return caught[law] != "" })
	s.Reference = hasty(*patience, s.Reference)
	// The generators of a campaign judge only what no case does.
	uncited := slices.DeleteFunc(slices.Clone(undecided), func(law string) bool { return citedBy(s.Cases, law) })
	for _, g := range s.Generators {
		if explores && cites(g.Laws, uncited) {
			s.Cases = append(s.Cases, g)
		}
	}
	s.Cases = slices.DeleteFunc(s.Cases, func(c conformance.Case) bool {
		return c.Explores != explores || !chosen(c) || !cites(c.Laws, undecided)
	})
	if _, delivery := s.Section.(deliverytest.Section); !delivery {
		return run(ctx, s, catalogue, undecided, caught, explores)
	}
	// Those that run alone take long, one after the other, so they run only for what the others have not caught.
	cases := s.Cases
	for _, alone := range []bool{false, true} {
		undecided = slices.DeleteFunc(undecided, func(law string) bool { return caught[law] != "" })
		s.Cases = slices.DeleteFunc(slices.Clone(cases), func(c conformance.Case) bool { return c.Alone != alone || !cites(c.Laws, undecided) })
		if err := run(ctx, s, catalogue, undecided, caught, explores); err != nil {
			return err
		}
	}
	return nil
}

// run runs all cases of s, and notes the first that sees each of the undecided laws broken.
func run(ctx context.Context, s *conformance.Suite, catalogue *spec.Catalogue, undecided []string, caught map[string]string, explores bool) error {
	if len(s.Cases) == 0 {
		return nil
	}
	target, err := conformance.ParseTarget("ref")
	if err != nil {
		return err
	}
	cfg := conformance.Config{Target: target}
	if !explores {
		cfg.Sessions = 32 // of each sweep
	}
	if _, delivery := s.Section.(deliverytest.Section); delivery {
		wait := conformance.Duration(*patience) * conformance.Duration(3*time.Second)
		cfg.Profile.Sections = []conformance.Section{deliverytest.Section{Delivery: deliverytest.Settings{Patience: wait}}}
	}
	res, err := conformance.Run(ctx, s, cfg)
	if err != nil {
		return err
	}
	if ctx.Err() != nil {
		// What was not run has decided nothing.
		return ctx.Err()
	}
	// Cases end in any order; the record should name the same one every time.
	slices.SortFunc(res.Cases, func(a, b conformance.CaseResult) int { return strings.Compare(a.ID, b.ID) })
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			if slices.Contains(undecided, f.Law) && caught[f.Law] == "" && broken(catalogue, f) && c.Verdict == f.Verdict {
				caught[f.Law] = "case " + c.ID
			}
		}
	}
	return nil
}

// hasty gives the reference the deadlines of somebody in a hurry: it answers within a millisecond, and most
// of what a judge waits for is what a mutant never sends.
func hasty(patience int, start func(context.Context) (*conformance.Reference, error)) func(context.Context) (*conformance.Reference, error) {
	return func(ctx context.Context) (*conformance.Reference, error) {
		ref, err := start(ctx)
		if err == nil {
			ref.Profile.Deadlines = conformance.ProfileDeadlines{
				Reply: conformance.Duration(patience) * conformance.Duration(700*time.Millisecond),
				Close: conformance.Duration(patience) * conformance.Duration(time.Second),
				Quiet: conformance.Duration(patience) * conformance.Duration(150*time.Millisecond),
			}
		}
		return ref, err
	}
}

// broken reports whether a finding says that its law is broken, to the verdict that a break comes to on
// the reference. A choice that a law leaves open is recorded too, with nothing expected, and is no break.
func broken(catalogue *spec.Catalogue, f conformance.Finding) bool {
	law, _ := catalogue.Law(f.Law)
	want := conformance.Fail
	switch law.Level {
	case spec.Should:
		want = conformance.Lax
	case spec.May:
		want = conformance.Info
	}
	return f.Verdict == want && f.Expected != ""
}

func citedBy(cases []conformance.Case, law string) bool {
	return slices.ContainsFunc(cases, func(c conformance.Case) bool { return slices.Contains(c.Laws, law) })
}

func cites(have, want []string) bool {
	return slices.ContainsFunc(have, func(law string) bool { return slices.Contains(want, law) })
}
