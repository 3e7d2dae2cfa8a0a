package main

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/fuzz/mutants"
	"github.com/assay/assay/spec"
)

var (
	blackBox = flag.String("black-box", "", "run only what these suites, separated by commas, run on any target by default: "+
		"list every case that reports one of the laws or, without laws, stop at the first that reports any")
	without = flag.String("without", "", "with -black-box: ids of cases to leave out in every version, separated by commas")
)

// judgeBlackBox lists the cases that would report the same fault in somebody else's software.
func judgeBlackBox(ctx context.Context, laws []string) (mutants.Verdict, error) {
	v := mutants.Verdict{Cases: map[string]string{}}
	leftOut := strings.Split(*without, ",")
	for names := strings.Split(*blackBox, ","); len(names) > 0; {
		found, err := runBlackBox(ctx, names[0], laws, *patience, func(c conformance.Case) bool {
			return !slices.Contains(leftOut, c.ID) && (len(laws) == 0 || cites(c.Laws, laws))
		})
		if err != nil {
			return v, err
		}
		// On a busy machine the short deadlines can fail a case by themselves, so it has to fail with long ones too.
		confirmed, err := runBlackBox(ctx, names[0], laws, 5*(*patience), func(c conformance.Case) bool { return found[c.ID] != "" })
		if err != nil {
			return v, err
		}
		maps.Copy(v.Cases, confirmed)
		switch {
		case len(laws) > 0 || len(found) == 0:
			names = names[1:]
		case len(confirmed) > 0:
			return v, nil
		default:
			leftOut = slices.AppendSeq(leftOut, maps.Keys(found)) // the run has stopped too early
		}
	}
	// What was not run has decided nothing.
	return v, ctx.Err()
}

// runBlackBox returns what [mutants.Verdict.Cases] does, for the chosen cases of a suite. Without laws it stops at the first.
func runBlackBox(ctx context.Context, name string, laws []string, patience int, chosen func(conformance.Case) bool) (map[string]string, error) {
	s, ok := suites.Named(name)
	if !ok {
		return nil, fmt.Errorf("no suite %q", name)
	}
	s.Reference = hasty(patience, s.Reference)
	s.Cases = slices.DeleteFunc(s.Cases, func(c conformance.Case) bool { return c.Explores || c.Needs.Reference || !chosen(c) })
	target, err := conformance.ParseTarget("ref")
	if err != nil || len(s.Cases) == 0 {
		return nil, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	res, err := conformance.Run(ctx, s, conformance.Config{Target: target, Sessions: 32, Progress: func(p conformance.Progress) {
		if _, found := reported(p.Last, laws); found && len(laws) == 0 {
			stop()
		}
	}})
	if err != nil {
		return nil, err
	}
	found := map[string]string{}
	for _, c := range res.Cases {
		id, _, _ := strings.Cut(c.ID, "@")
		if f, ok := reported(c, laws); ok {
			found[id] = f.Law + ": " + f.Headline
		}
	}
	return found, nil
}

// reported returns a confirmed finding of a case that binds any implementation, and is of one of the laws if there are any.
func reported(c conformance.CaseResult, laws []string) (conformance.Finding, bool) {
	if c.Verdict != conformance.Fail && c.Verdict != conformance.Lax {
		return conformance.Finding{}, false
	}
	for _, f := range c.Findings {
		binds := f.Level == string(spec.Must) || f.Level == string(spec.Should)
		if binds && f.Verdict.Deviation() && (len(laws) == 0 || slices.Contains(laws, f.Law)) {
			return f, true
		}
	}
	return conformance.Finding{}, false
}
