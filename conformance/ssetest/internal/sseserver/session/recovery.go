package session

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

const recoveriesID = "fuzz/recoveries"

// OnlyByID reports whether a generator must not be picked by its number, which would change the meaning of saved inputs.
func OnlyByID(in conformance.Instance) bool { return in.Case.ID == "sse/server/"+recoveriesID }

// incidents are what a reader can meet, each with the steps that recover from it. They happen to the second of three readers.
var incidents = [][]step{
	{{Do: stepStall, Reader: 1}, {Do: stepPublish, Count: 12}, {Do: stepRead, Reader: 1}},
	{{Do: stepLeave, Reader: 1}, {Do: stepPublish, Count: 2}, {Do: stepResume, Reader: 1, Count: 2}},
	{{Do: stepResume, Reader: 1, Count: 3, Reset: true}, {Do: stepRetry, Reader: 1}},
	{{Do: stepCut, Reader: 1}},
	{{Do: stepCut, Reader: 1, Count: 3, Reset: true}},
	{{Do: stepCrowd, Count: basic.CrowdSize}},
	{{Do: stepCrowd, Count: 1, Reset: true}},
	{{Do: stepOverflow, Reader: 1, Full: true}, {Do: stepOpen, Reader: 1}},
	{{Do: stepOverflow, Reader: 1, Full: true, Others: 1}, {Do: stepResume, Reader: 1, Count: 2}, {Do: stepOpen, Reader: 2}},
	{{Do: stepOverflow, Reader: 1, Reset: true}, {Do: stepOpen, Reader: 1}},
	{{Do: stepRestart}, {Do: stepPublish, Count: 1}, {Do: stepResume, Reader: 1, Count: 1}},
}

var threeReaders = []step{{Do: stepOpen}, {Do: stepOpen, Reader: 1}, {Do: stepOpen, Reader: 2}, {Do: stepPublish, Count: 3}, {Do: stepRead}}

// howOften names the classes of counts in the coverage. A session that reaches the last has passed through the others.
var howOften = []string{"once", "twice", "many times"}

// reached counts what has happened to one reader, or to the server if the name is empty.
func (t *session) reached(name, what string) {
	t.counts[name+what]++
	t.points = append(t.points, fmt.Sprint(what, " ", howOften[min(t.counts[name+what], len(howOften))-1]))
}

func takesLong(st step) bool { return st.Do == stepOverflow || st.Do == stepRestart }

// drawRecoveries joins incidents and single steps, any of which may come again with equal values.
func drawRecoveries(r *rand.Rand, long bool) []step {
	steps := slices.Clone(threeReaders)
	for range 5 {
		part := slices.Clone(generate.OneOf(r, incidents...))
		if r.IntN(3) == 0 || takesLong(part[0]) && !long {
			part = drawSteps(r, 2)[1:]
		}
		long = long && !takesLong(part[0])
		shift, factor := uint8(r.IntN(len(readerNames))), generate.OneOf[uint16](r, 1, 1, 5)
		for i := range part {
			part[i].Reader += shift
			part[i].Count *= factor
		}
		steps = append(steps, slices.Repeat(part, generate.OneOf(r, 1, 1, 2, 3))...)
	}
	return steps
}

type incidentKey struct{}

// recoveriesGenerator first plays each incident by itself, as often as the coverage counts, so that no short history needs luck.
func recoveriesGenerator() conformance.Case {
	c := check.NewCase(recoveriesID, "nobody loses events when a reader overflows, leaves or is cut, also repeatedly", judge.LawDelivery, nil, feed.HasPublish)
	c = sessionGenerator(c, func(t *conformance.T, r *rand.Rand) []step {
		return drawRecoveries(r, t.Input() == nil && r.IntN(6) == 0)
	})
	drawn := c.Run
	c.Run = func(ctx context.Context, t *conformance.T) {
		played := casecontext.Shared[atomic.Int64](ctx, incidentKey{})
		for t.Replaying() == nil && t.Input() == nil && int(played.Load()) < len(incidents) && !t.TimeUp() {
			incident := incidents[played.Add(1)-1]
			if incident[0].impossible(t) != "" {
				continue
			}
			steps := possible(t, slices.Concat(threeReaders, slices.Repeat(incident, len(howOften))))
			t.Played([][]step{steps})
			trial := t.Try(check.GeneratedCheck(playSession, steps))
			isNew := func(f conformance.Finding) bool { return f.Verdict.Deviation() && !t.Reported(f.Law, f.Reason) }
			if slices.ContainsFunc(trial.Findings, isNew) || trial.Verdict == conformance.Inconclusive || trial.Verdict == conformance.Blocked {
				// As a drawn input it is shrunk, and a death of the target is traced to it.
				sessionGenerator(c, func(*conformance.T, *rand.Rand) []step { return steps }).Run(ctx, t)
				return
			}
		}
		drawn(ctx, t)
	}
	return c
}
