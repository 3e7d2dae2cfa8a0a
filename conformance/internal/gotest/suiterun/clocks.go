package suiterun

import (
	"fmt"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
)

// A server is first tested on virtual time and a network in memory, where waiting costs nothing. That rehearsal can only spare a case its
// play on real time. Whatever would turn the test red is played again on real sockets, so a bubble never accuses a server.

func (s Server) playOnBothClocks(r *run, cfg conformance.Config) (outcome, error) {
	if why := s.whyNoRehearsal(r); why != "" {
		r.remark("Played on real time: %s.", why)
		return r.play(cfg)
	}
	var (
		early      rehearsal
		rehearsing sync.WaitGroup
	)
	rehearsing.Go(func() { early = s.rehearse(r) })
	races, err := r.playRaces(cfg)
	if rehearsing.Wait(); err != nil {
		return outcome{}, err
	}
	cfg.Settled = slices.Concat(races, early.settled)
	out, err := r.play(cfg)
	if err != nil || out.Footer.Stopped != "" {
		return out, err
	}
	played := slices.DeleteFunc(slices.Clone(out.Cases), func(c conformance.CaseResult) bool { return find(early.settled, c.ID) != nil })
	switch difference := differenceOf(early.cases, played); {
	case difference != "":
		// The bubble may also have hidden something, or the case may need those that were played before it.
		r.remark("Played on real time, since on virtual time %s.", difference)
		cfg.Settled = slices.DeleteFunc(played, func(c conformance.CaseResult) bool { return !accuses(c) })
		r.renew(cfg)
		return r.play(cfg)
	case early.whyNot != "" && len(early.settled) > 0:
		r.remark("Played partly on real time: %s.", early.whyNot)
	case early.whyNot != "":
		r.remark("Played on real time: %s.", early.whyNot)
	default:
		r.print("Played on virtual time. The cases about races, and those that did not hold there, were played on real time.")
	}
	return out, nil
}

// playRaces returns the results of the selected cases that look for races.
func (r *run) playRaces(cfg conformance.Config) ([]conformance.CaseResult, error) {
	var ids []string
	for _, in := range selectedOf(r.suite, cfg.Selection) {
		if in.Case.Races {
			ids = append(ids, in.ID())
		}
	}
	if ids == nil {
		return nil, nil
	}
	defer r.renew(cfg)
	cfg.Selection = conformance.Selection{Only: ids}
	out, err := r.play(cfg)
	if err != nil {
		return nil, err
	}
	// What is undecided gets another try among the other cases, which may tell why.
	return slices.DeleteFunc(out.Cases, func(c conformance.CaseResult) bool {
		return !c.Verdict.Decided() && c.Unconfirmed == "" && (c.Verdict != conformance.Unsupported || c.Attempts == 0)
	}), nil
}

// renew restarts the server between two runs, since each expects a young one.
func (r *run) renew(cfg conformance.Config) {
	_ = cfg.Revive(r.ctx) // the probe reports a server that is not there
}

func selectedOf(suite *conformance.Suite, selection conformance.Selection) (instances []conformance.Instance) {
	all := conformance.Instances(suite.Cases)
	selected, _ := selection.Select(all) // the configuration is valid
	for i, in := range all {
		if selected[i] {
			instances = append(instances, in)
		}
	}
	return instances
}

func accuses(c conformance.CaseResult) bool {
	return c.Verdict == conformance.Fail || c.Verdict == conformance.Lax
}

// differenceOf describes a case that has shown a defect on only one of the clocks; empty if there is none.
func differenceOf(virtual, real []conformance.CaseResult) string {
	for _, early := range virtual {
		c := find(real, early.ID)
		if c == nil || !early.Verdict.Decided() || accuses(early) == accuses(*c) {
			continue
		}
		text := fmt.Sprintf("%s is %s, and not %s", c.ID, early.Verdict, c.Verdict)
		if accuses(early) {
			text += " (" + early.Findings[0].Headline + ")"
		}
		return text
	}
	return ""
}

func find(cases []conformance.CaseResult, id string) *conformance.CaseResult {
	if i := slices.IndexFunc(cases, func(c conformance.CaseResult) bool { return c.ID == id }); i >= 0 {
		return &cases[i]
	}
	return nil
}
