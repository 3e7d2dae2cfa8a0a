// Package plan turns the cases of a run into phases. It is the only reader of the flags that say when a case is played and beside which
// others. It has no state.
package plan

import (
	"cmp"
	"path"
	"slices"
)

// A Case is one case under one version, as far as its place in a run depends on it. The flags are those of conformance.Case.
type Case struct {
	Name, Version string
	Selected      bool
	// Unmet says that the target lacks what the case needs, so that it has its result without being played.
	Unmet bool
	// SideBySide says that the probe has found that this Alone case disturbs no other.
	SideBySide bool

	Alone, Idles, Explores, Long, Last, Final bool
	Endless, Opens                            bool
	Lasts, HasBefore, NeedsReference          bool
}

// Options are those of the run.
type Options struct {
	Reference bool // the target is the reference
	Named     bool // the selection names cases
	Campaign  bool
	Limited   bool // the run has a time limit
	Replay    bool // of a generator's steps
	OneByOne  bool // no two cases may run at the same time
	// VersionsTogether lets the versions of an Alone case run beside each other.
	VersionsTogether bool
}

// A Phase ends when each of its jobs has. A case that has its result is left out of later phases.
type Phase struct {
	Jobs []Job
	// Generators, in a phase without jobs, are played by a campaign.
	Generators []Generator
}

// A Job is a case in one phase.
type Job struct {
	Case int // its index
	Role Role
	// Alone says that no other case runs meanwhile. Any other job begins beside the rest of its phase.
	Alone bool
	// Exclusive marks a case that loads the target or measures time, wherever it is played.
	Exclusive bool
	// Once marks a load test, whose record is its proof, so that it is not repeated.
	Once bool
	// Last marks a sample of generated input. It is told what the other cases have found, and is confirmed by its steps.
	Last bool
}

// A Role says what is wanted of a job.
type Role int

const (
	// Judged jobs get a result.
	Judged Role = iota
	// A Trial gets a result only if it passes. A later phase has the case again.
	Trial
	// A Prelude plays the Before function of its case. It gets a result only if it kills the target for good.
	Prelude
)

// A Generator is a case of a campaign.
type Generator struct {
	Case                         int
	Alone, Endless, Idles, Opens bool
}

// LeftOut returns why a case is not run at all; empty if it is, or if it is judged without running.
func LeftOut(c Case, o Options) string {
	switch {
	case !c.Selected:
		return "not selected"
	case c.Explores && !o.Campaign && !o.Reference && !o.Named:
		return "explores: runs on this target when --only names it"
	case c.Final && o.Reference && !o.Named:
		return "measures the process that the reference shares with Assay: runs when --only names it"
	case c.NeedsReference && !o.Reference:
		return "about the interface of the reference, which this target is not"
	}
	return ""
}

// Phases returns those of a run, in their order. They have each case that is neither left out nor unmet.
func Phases(cases []Case, o Options) []Phase {
	p := planner{cases, o}
	var together, alone, last []int
	for i, c := range cases {
		switch {
		case LeftOut(c, o) != "" || c.Unmet:
		case c.Last:
			last = append(last, i)
		case c.Alone:
			alone = append(alone, i)
		case c.Explores || c.Long: // the longest go first
			together = slices.Insert(together, 0, i)
		default:
			together = append(together, i)
		}
	}
	phases := []Phase{p.preludes(last)}
	if o.Campaign {
		phases = append(phases, p.campaign(slices.Concat(together, alone)))
	} else {
		phases = append(phases, p.judged(together, alone)...)
	}
	return append(phases, p.last(last)...)
}

// Single returns the job of a case that is judged outside the phases.
func Single(index int, c Case, alone bool) Job {
	return Job{Case: index, Alone: alone, Exclusive: c.Alone, Once: c.Lasts, Last: c.Last}
}

type planner struct {
	cases []Case
	Options
}

func (p planner) jobs(indexes []int, role Role, alone bool) (jobs []Job) {
	for _, i := range indexes {
		j := Single(i, p.cases[i], alone)
		j.Role = role
		jobs = append(jobs, j)
	}
	return jobs
}

func (p planner) those(indexes []int, are func(Case) bool) []int {
	return slices.DeleteFunc(slices.Clone(indexes), func(i int) bool { return !are(p.cases[i]) })
}

// preludes come first, since they look at the target while it is young. A replay has its steps, and needs nothing of that.
func (p planner) preludes(last []int) Phase {
	return Phase{Jobs: p.jobs(p.those(last, func(c Case) bool { return c.HasBefore && !p.Replay }), Prelude, true)}
}

func (p planner) campaign(indexes []int) Phase {
	generators := []Generator{}
	for _, i := range indexes {
		c := p.cases[i]
		generators = append(generators, Generator{Case: i, Alone: c.Alone, Endless: c.Endless, Idles: c.Idles && !c.Alone, Opens: c.Opens})
	}
	return Phase{Generators: generators}
}

// judged returns the phases of a run that is no campaign. The cases that load the target or measure time come after the others, and
// each is settled before the next begins, so that no case is blamed for what an earlier one did.
func (p planner) judged(together, alone []int) []Phase {
	if p.Limited {
		p.basicFirst(together)
	}
	if p.OneByOne {
		return []Phase{{Jobs: p.jobs(slices.Concat(together, alone), Judged, true)}}
	}
	startsFirst := func(c Case) bool { return c.Idles && c.Long && !p.Limited }
	early := p.those(alone, startsFirst)
	slices.Reverse(early)
	late := p.those(alone, func(c Case) bool { return (c.Idles || c.SideBySide) && !startsFirst(c) })
	phases := []Phase{{Jobs: slices.Concat(p.jobs(early, Trial, false), p.jobs(together, Judged, false), p.jobs(late, Trial, false))}}
	for len(alone) > 0 {
		versions := 1
		for p.VersionsTogether && versions < len(alone) && p.cases[alone[versions]].Name == p.cases[alone[0]].Name {
			versions++
		}
		phases, alone = append(phases, Phase{Jobs: p.jobs(alone[:versions], Judged, versions == 1)}), alone[versions:]
	}
	return phases
}

// last returns the phases of the cases that come last. They mostly wait, so they are tried side by side. One that does not pass there
// runs alone, and then knows what those before it have found.
func (p planner) last(last []int) (phases []Phase) {
	samples, final := p.those(last, func(c Case) bool { return !c.Final }), p.those(last, func(c Case) bool { return c.Final })
	if len(samples) > 1 && !p.OneByOne {
		phases = append(phases, Phase{Jobs: p.jobs(samples, Trial, false)})
	}
	return append(phases, Phase{Jobs: p.jobs(slices.Concat(samples, final), Judged, true)})
}

// basicFirst orders cases so that a run which ends early has touched every group of cases. A suite lists the plainest case of a group
// first. Older versions and the long cases come last.
func (p planner) basicFirst(indexes []int) {
	places, sizes, newest := map[string]int{}, map[string]int{}, map[string]string{}
	for _, c := range p.cases {
		if _, placed := places[c.Name]; !placed {
			places[c.Name] = sizes[path.Dir(c.Name)]
			sizes[path.Dir(c.Name)]++
		}
	}
	for _, i := range indexes {
		c := p.cases[i]
		newest[c.Name] = max(newest[c.Name], c.Version)
	}
	tier := func(c Case) int {
		switch {
		case c.Long || c.Explores:
			return 2
		case c.Version != newest[c.Name]:
			return 1
		}
		return 0
	}
	slices.SortStableFunc(indexes, func(i, j int) int {
		a, b := p.cases[i], p.cases[j]
		return cmp.Or(tier(a)-tier(b), places[a.Name]-places[b.Name])
	})
}
