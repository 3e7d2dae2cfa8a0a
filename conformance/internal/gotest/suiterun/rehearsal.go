package suiterun

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/bubble"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/testinfo"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// A rehearsal is what the runs on virtual time have shown.
type rehearsal struct {
	cases   []conformance.CaseResult
	settled []conformance.CaseResult // those that need no play on real time
	whyNot  string                   // why a run has no result; empty if all have one
}

// whyNoRehearsal returns what rules virtual time out from the start; empty if nothing does. It looks at a server on real time, since
// one that stops the virtual clock has to be ended without its cleanups.
func (s Server) whyNoRehearsal(r *run) (string, error) {
	switch {
	case s.NeedsSockets != "":
		return s.Advised(s.NeedsSockets), nil
	case s.Made && bubble.TestFunction(r.t) == nil:
		return s.Advised("a subtest has made the server"), nil
	case s.Made && testinfo.IsParallel(r.t):
		return s.Advised("a parallel test has made the server"), nil
	}
	trial, err := s.Host(r.ctx, r.starter, new(r.cfg))
	if err != nil {
		return "", err
	}
	defer trial.Close()
	if trial.DialsOut {
		return "the server has a connection to another process", nil
	}
	return "", nil
}

// rehearse plays the parts of a run, each in a process of its own. What keeps one from its result would do so with the next.
func (s Server) rehearse(r *run, parts []conformance.Selection) (early rehearsal) {
	for _, part := range parts {
		res, whyNot := s.rehearsePart(r, part)
		if res == nil {
			early.whyNot = whyNot
			break
		}
		early.cases, early.settled = append(early.cases, res.Cases...), append(early.settled, settledBy(res, r.suite)...)
	}
	return early
}

// partsOf returns the parts of the cases that may take long. It gives each load test a new server: one that keeps its history is slow
// after the floods of other cases, and on virtual time no deadline would cut a load test short. The cases that compare an old server
// with its youth follow each part whose load has aged one.
func partsOf(suite *conformance.Suite, cfg conformance.Config) (parts []conformance.Selection) {
	var (
		loads       []conformance.Instance
		rest, ofAge []string
	)
	for _, in := range selectedOf(suite, cfg.Selection) {
		switch c := in.Case; {
		case c.Explores && len(cfg.Selection.Only) == 0: // a generator runs only if it is asked for
		case !mayTakeLong(in, cfg.Baseline) && c.Before != nil:
			ofAge = append(ofAge, in.ID())
		case !mayTakeLong(in, cfg.Baseline):
		case c.Lasts > 0 && !c.Explores:
			loads = append(loads, in)
		default:
			rest = append(rest, in.ID())
		}
	}
	if rest != nil {
		parts = append(parts, conformance.Selection{Only: slices.Concat(rest, ofAge)})
	}
	for _, in := range loads {
		ids := []string{in.ID()}
		if !in.Case.Final {
			ids = append(ids, ofAge...)
		}
		parts = append(parts, conformance.Selection{Only: ids})
	}
	return parts
}

// mayTakeLong reports whether a case is worth a rehearsal. One that runs alone is quick, unless it says otherwise, or has a known
// defect, for which it may wait until a deadline.
func mayTakeLong(in conformance.Instance, known *conformance.Baseline) bool {
	isListed := known != nil && slices.ContainsFunc(known.Entries, func(e conformance.BaselineEntry) bool { return e.Case == in.ID() })
	c := in.Case
	// A case that idles measures the timers of the target, and waits beside the others.
	return !c.Races && !c.Idles && (!c.Alone || c.Long || c.Waits > 0 || isListed)
}

// rehearsePart returns the result of a whole run, or why there is none. The beginning of a run is of no use, since a case that has passed
// may have caused what ended it.
func (s Server) rehearsePart(r *run, selection conformance.Selection) (res *conformance.Result, whyNot string) {
	// The output is no evidence of anything, and may have tokens that only the rehearsal has learnt.
	process := child.Config{LogPath: os.DevNull}
	if s.Made {
		// A data race may come from making the server twice, so it only ends the rehearsal. The run on real time reports its own.
		process.Env = []string{"GORACE=" + os.Getenv("GORACE")}
	}
	a, err := r.delegate(orders{Selection: selection}, process)
	switch {
	case err != nil:
		return nil, err.Error()
	case a.Outcome != nil && a.Outcome.Footer.Stopped != "":
		return nil, "the run on virtual time has ended early"
	case a.Outcome != nil:
		return a.Outcome.Result, ""
	case a.Abandoned != "":
		return nil, a.Abandoned
	}
	whyNot = "the test has ended its process in a bubble of testing/synctest"
	if crashed := crash.Of(*a.proc.Exit()); crashed != nil {
		_, message, _ := strings.Cut(crashed.Output[0], ": ")
		whyNot += " (" + oneline.Clean(message, 200) + ")"
	}
	return nil, s.Advised(whyNot)
}

// leastWait is how long a case must have waited on virtual time to be spared its play on real time.
const leastWait = time.Second

// settledBy returns the results that leave the test green, of the cases that would take long on real time.
func settledBy(res *conformance.Result, suite *conformance.Suite) (settled []conformance.CaseResult) {
	isLong := map[string]bool{}
	for _, in := range conformance.Instances(suite.Cases) {
		isLong[in.ID()] = in.Case.Long
	}
	delta := cmp.Or(res.Footer.Baseline, &conformance.BaselineDelta{})
	for _, c := range res.Cases {
		excused := slices.ContainsFunc(delta.Excused, func(e conformance.Excuse) bool { return e.Case == c.ID })
		differs := slices.Contains(delta.Changed, c.ID) || slices.Contains(delta.Fixed, c.ID)
		takesLong := isLong[c.ID] || c.Millis >= float64(leastWait.Milliseconds())
		// A case without an attempt has its verdict from the probe, and the run on real time has a probe of its own.
		if takesLong && c.Attempts > 0 && !differs && (excused || !c.Verdict.Deviation()) {
			settled = append(settled, c)
		}
	}
	return settled
}

// playOnVirtualTime is the second process's side of rehearsePart.
func (s Server) playOnVirtualTime(r *run, o orders) {
	j := r.openJournal(o)
	play := func(t *testing.T) {
		r.t, r.ctx = t, network.With(t.Context(), virtual.Network())
		cfg := hosted.At(r.cfg, s.Start(network.ForTarget(r.ctx), t, o.Argument))
		cfg.InProcess, cfg.Accept = true, false // only what real time has confirmed may enter a baseline
		out, err := r.play(cfg)
		if t.Failed() {
			j.write(event{Abandoned: "the test fails on virtual time"})
			return
		}
		j.end(out, err)
	}
	if bubble.Entered() {
		play(r.t)
		return
	}
	if s.Made {
		play = bubble.TestFunction(r.t) // it gets here again, with a server that belongs to the bubble
	}
	bubble.Run(r.t, play, func(why bubble.Stall) {
		j.write(event{Abandoned: string(why)})
		os.Exit(1)
	})
}
