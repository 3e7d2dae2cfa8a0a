package suiterun

import (
	"fmt"
	"slices"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
)

// The cases that take long are first played on virtual time and a network in memory, where waiting costs nothing. Work costs nothing there
// either, so that no timeout of the server ever cuts it short: all other cases are played on real time. So is whatever would turn the
// test red, and a bubble never accuses a server.
//
// One process ends before the next begins, since each has a server of its own, and those may share a folder or a database.

func (s Server) playOnBothClocks(r *run) (outcome, error) {
	parts := partsOf(r.suite, r.cfg)
	if parts == nil {
		return s.playHosted(r, nil)
	}
	why, err := s.whyNoRehearsal(r)
	if err != nil {
		return outcome{}, err
	}
	early := rehearsal{whyNot: why}
	if why == "" {
		early = s.rehearse(r, parts)
	}
	out, err := s.playHosted(r, early.settled)
	if err != nil || out.Footer.Stopped != "" {
		return out, err
	}
	played := slices.DeleteFunc(slices.Clone(out.Cases), func(c conformance.CaseResult) bool { return find(early.settled, c.ID) != nil })
	switch difference := differenceOf(early.cases, played); {
	case difference != "":
		// The bubble may also have hidden something, or the case may need those that were played before it.
		r.remark("Played on real time, since on virtual time %s.", difference)
		return s.playHosted(r, slices.DeleteFunc(played, func(c conformance.CaseResult) bool { return !accuses(c) }))
	case early.whyNot != "" && len(early.settled) > 0:
		r.remark("Played partly on real time: %s.", early.whyNot)
	case early.whyNot != "":
		r.remark("Played on real time: %s.", early.whyNot)
	case len(early.settled) > 0:
		r.print("Played on virtual time: " + english.Plural(len(early.settled), "long case", "") + ".")
	}
	return out, nil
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
