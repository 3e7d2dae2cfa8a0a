package suiterun

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/bubble"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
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

// whyNoRehearsal returns what rules virtual time out from the start; empty if nothing does.
func (s Server) whyNoRehearsal(r *run) string {
	switch {
	case s.NeedsSockets != "":
		return s.Advised(s.NeedsSockets)
	case s.Made && bubble.TestFunction(r.t) == nil:
		return s.Advised("a subtest has made the server")
	}
	return ""
}

// rehearse plays the parts of a run side by side, each in a process of its own.
func (s Server) rehearse(r *run) (early rehearsal) {
	parts := partsOf(r.suite, r.cfg.Selection)
	results, whyNot := make([]*conformance.Result, len(parts)), make([]string, len(parts))
	var playing sync.WaitGroup
	for i, part := range parts {
		playing.Go(func() { results[i], whyNot[i] = s.rehearsePart(r, part.selection) })
	}
	playing.Wait()

	var open []string
	for i, res := range results {
		var settled []conformance.CaseResult
		if res != nil {
			settled, early.cases = settledBy(res), append(early.cases, res.Cases...)
		}
		early.settled = append(early.settled, settled...)
		open = append(open, slices.DeleteFunc(parts[i].ids, func(id string) bool { return find(settled, id) != nil })...)
	}
	early.settled = slices.DeleteFunc(early.settled, func(c conformance.CaseResult) bool { return slices.Contains(open, c.ID) })
	early.whyNot = cmp.Or(whyNot...)
	return early
}

// A part is some cases that are rehearsed on one server.
type part struct {
	selection conformance.Selection
	ids       []string
}

// partsOf gives each load test a new server, together with the cases that compare an old server with its youth. A server that keeps its
// history is slow after the floods of other cases, and on virtual time no deadline would cut a load test short.
func partsOf(suite *conformance.Suite, selection conformance.Selection) (parts []part) {
	rest := part{selection: selection}
	var (
		loads []conformance.Instance
		ofAge []string
	)
	for _, in := range selectedOf(suite, selection) {
		switch c := in.Case; {
		case c.Races:
			rest.selection.Skip = append(slices.Clip(rest.selection.Skip), in.ID())
		case c.Lasts > 0 && !c.Explores:
			rest.selection.Skip, loads = append(slices.Clip(rest.selection.Skip), in.ID()), append(loads, in)
		case c.Before != nil:
			ofAge = append(ofAge, in.ID())
			fallthrough
		default:
			rest.ids = append(rest.ids, in.ID())
		}
	}
	if rest.ids != nil {
		parts = append(parts, rest)
	}
	for _, in := range loads {
		ids := []string{in.ID()}
		if !in.Case.Final {
			ids = append(ids, ofAge...)
		}
		parts = append(parts, part{conformance.Selection{Only: slices.Clone(ids)}, ids})
	}
	return parts
}

// rehearsePart returns the result of a whole run, or why there is none. The beginning of a run is of no use, since a case that has passed
// may have caused what ended it.
func (s Server) rehearsePart(r *run, selection conformance.Selection) (res *conformance.Result, whyNot string) {
	var env []string
	if s.Made {
		// A data race may come from making the server twice, so it only ends the rehearsal. The run on real time reports its own.
		env = []string{"GORACE=" + os.Getenv("GORACE")}
	}
	a, err := r.delegate(orders{Selection: selection}, env...)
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

// settledBy returns the results that leave the test green.
func settledBy(res *conformance.Result) (settled []conformance.CaseResult) {
	delta := cmp.Or(res.Footer.Baseline, &conformance.BaselineDelta{})
	for _, c := range res.Cases {
		excused := slices.ContainsFunc(delta.Excused, func(e conformance.Excuse) bool { return e.Case == c.ID })
		differs := slices.Contains(delta.Changed, c.ID) || slices.Contains(delta.Fixed, c.ID)
		// A case without an attempt has its verdict from the probe, and the run on real time has a probe of its own.
		if c.Attempts > 0 && !differs && (excused || !c.Verdict.Deviation()) {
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
