package session

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// AgeCase repeats the basic exchanges at the end of a run.
func AgeCase() conformance.Case {
	c := check.NewCase("age/basic-laws", "what held at the start of the run holds at its end", judge.LawDelivery, inSteps(basicsAgain), feed.HasPublish)
	c.Last, c.Before = true, check.Run(inSteps(func(t *session) {
		if !t.CanAfford(check.LeastCosts["age/basic-laws"]) {
			return
		}
		casecontext.PaceOf(t.Context()).Hurry() // only a pass is of use
		basic.Learn(t.T, basic.Delivery, basic.FanOut)
		// The probe takes a promised replay on trust, and a crash at the first one belongs to a case about replay.
		if t.HTTP().Ring == 0 {
			basic.Learn(t.T, basic.Replay)
		}
	}))
	return c
}

// An oldServer is the steps of a finding of age, whichever case has met it.
type oldServer struct {
	Age int64 `json:"age"`
}

// ReplayingAge gives each case that meets a failure of age a replay that first makes a new server as old.
func ReplayingAge(cases []conformance.Case) []conformance.Case {
	cases = slices.Clone(cases)
	for i := range cases {
		run := cases[i].Run
		cases[i].Run = func(ctx context.Context, t *conformance.T) {
			var recorded oldServer
			if json.Unmarshal(t.Replaying(), &recorded) == nil && recorded.Age > 0 {
				t.Steps(recorded)
				check.Run(inSteps(func(t *session) {
					t.regainAge(int(recorded.Age))
					basicsAgain(t)
				}))(ctx, t)
				return
			}
			met := &basic.Remembered(ctx).FailedAt
			met.Store(0)
			defer func() {
				if age := met.Load(); age > 0 && t.Verdict() == conformance.Fail {
					t.Steps(oldServer{age})
				}
			}()
			run(ctx, t)
		}
	}
	return cases
}

func basicsAgain(t *session) {
	t.Resumes = true
	defer casecontext.PaceOf(t.Context()).ListenAfterTrials()()
	trials := basic.SuspectAge(t.T)
	// A run of a few cases has not made the server old enough, or a pause has kept the exchanges from holding at its start.
	tooRecent := len(trials) == 0 && (t.currentAge() < 2*basic.LeastAge || basic.HasHeld(t.T, basic.Delivery))
	if tooRecent && t.CanAfford(feed.Cost{Events: 2 * basic.LeastAge}) {
		t.grow(basic.LeastAge, time.Now().Add(t.Timing().Case/2))
		trials = basic.SuspectAge(t.T)
	}
	if len(trials) == 0 {
		t.CannotTest("no plain exchange has held %d or more events ago", basic.LeastAge)
	}
	for _, trial := range trials {
		switch trial.Verdict {
		case conformance.Pass:
			t.Step()
		case conformance.Fail:
			t.AdoptShared(trial)
		case conformance.Unsupported:
			t.Unsupported("%s", trial.Reason)
		default:
			t.Case().Inconclusive("an exchange that held earlier can no longer be judged: %s", trial.Reason)
		}
	}
	t.Note("age", "%d events", t.Memory().Published.Load())
}
