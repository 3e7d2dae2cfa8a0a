package schedule

import (
	"slices"

	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// A case is blamed for a death only if the target has died when that case ran alone. Where the target can be restarted, the case has to
// kill it again unless nothing else can have done so, and the target has to live as long without the case.

// blame is how far a job has come with the deaths of the target.
type blame struct {
	// sought says that the job is played only to see whether it kills the target.
	sought bool
	// twice says that one death is never enough.
	twice bool
	// deaths counts those in a row, each after an attempt of the job alone. latest is the last of them.
	deaths int
	latest Death

	// suspects are the cases of which one may kill the target, while the job narrows them down. group is being played.
	suspects, group []int
	jobs            []plan.Job // of all suspects
}

// Accuse returns the machine that finds out whether a round of a campaign kills the target. It ends without a result if not. The first
// death may be the late effect of an earlier try, so it takes a second, of a target that has just been started.
func Accuse(rules Rules, c Case) *Machine {
	m := New(rules, []Case{c}, nil)
	m.jobs = []job{accused(plan.Job{})}
	m.jobs[0].blame.twice = true
	return m
}

// Trace returns the machine that looks among some cases for the one that kills the target late, by playing half of them at a time. It
// ends without a result if it finds none.
func Trace(rules Rules, cases []Case, suspects []plan.Job) *Machine {
	m := New(rules, cases, nil)
	suspects = slices.DeleteFunc(slices.Clone(suspects), func(j plan.Job) bool { return j.Once })
	if len(suspects) == 0 {
		return m
	}
	j := accused(suspects[0])
	j.blame.jobs = suspects
	for _, s := range suspects {
		j.blame.suspects = append(j.blame.suspects, s.Case)
	}
	m.jobs = []job{j}
	return m
}

func accused(planned plan.Job) job {
	// Its case has had a first attempt.
	return job{Job: planned, company: alone, mayGiveUp: true, latest: attempt{number: 1}, blame: blame{sought: true}}
}

// died goes on with a job after whose attempt alone the target was found dead.
func (m *Machine) died(j *job, death Death) {
	j.blame.deaths++
	j.blame.latest = death
	repeated := j.blame.deaths > 1
	switch {
	case death.Wear != "":
		j.latest.result.Denied = true
		m.excuse(j, death.Wear)
	case j.blame.twice && !repeated:
		m.play(j, j.latest.patience, j.latest.number+1)
	case m.now.Dead != "":
		m.order(j, blaming, Blame{Result: j.latest.result, Death: death})
	// After a repeat the process has lived for one case only, so that the control is short.
	case !death.Others && (repeated || death.Early):
		m.order(j, idling, Idle{})
	default:
		m.play(j, j.latest.patience, j.latest.number+1)
	}
}

func (m *Machine) idled(j *job, died bool) {
	switch {
	case j.blame.suspects != nil && died:
		j.end()
	case j.blame.suspects != nil:
		m.narrowFurther(j)
	case died:
		m.excuse(j, m.now.Dead)
	case m.now.ended():
		j.void = true
		m.cutShort(j)
	default:
		m.order(j, blaming, Blame{Result: j.latest.result, Death: j.blame.latest})
	}
}

// excuse ends a job whose attempt has met a death that no case is to blame for.
func (m *Machine) excuse(j *job, reason string) {
	if j.blame.sought {
		j.end()
		return
	}
	res := j.latest.result
	res.Verdict, res.Reason, res.Findings = result.Inconclusive, reason, nil
	m.conclude(j, res)
}

// narrow plays a group of a job's suspects. A case that loads the target ends a batch.
func (m *Machine) narrow(j *job, group []int) {
	if m.now.over() || m.now.SearchOver {
		j.end()
		return
	}
	batches := [][]int{nil}
	for _, s := range j.blame.jobs {
		if last := len(batches) - 1; slices.Contains(group, s.Case) {
			if batches[last] = append(batches[last], s.Case); s.Exclusive {
				batches = append(batches, nil)
			}
		}
	}
	j.blame.group = group
	m.order(j, narrowing, PlayGroup{Batches: batches})
}

func (m *Machine) groupPlayed(j *job, killed bool) {
	b := &j.blame
	switch whole := len(b.group) == len(b.suspects); {
	case whole && killed:
		m.order(j, idling, Idle{})
	case whole:
		j.end()
	case killed:
		b.suspects = b.group
		m.narrowFurther(j)
	default:
		b.suspects = b.suspects[len(b.group):]
		m.narrowFurther(j)
	}
}

// narrowFurther plays the first half of the suspects, or the last one alone.
func (m *Machine) narrowFurther(j *job) {
	b := j.blame
	if len(b.suspects) > 1 || m.now.SearchOver {
		m.narrow(j, b.suspects[:len(b.suspects)/2])
		return
	}
	*j = accused(b.jobs[slices.IndexFunc(b.jobs, func(s plan.Job) bool { return s.Case == b.suspects[0] })])
	m.begin(j)
}
