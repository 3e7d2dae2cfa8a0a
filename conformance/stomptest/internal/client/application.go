package client

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// applicationGenerators vary what the application does with its library, while the broker stays correct.
func applicationGenerators() []conformance.Case {
	return []conformance.Case{
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/callbacks", Title: "a callback that throws, blocks or calls the library costs no message",
			Laws: []string{callbackLaw}, Needs: conformance.Needs{Options: []string{driver.Reactions}},
		}, 8, drawCallback),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/habits", Title: "what the application does with each message of a burst costs no message and no frame",
			Laws: []string{callbackLaw}, Needs: conformance.Needs{Options: []string{driver.Habits}},
		}, 4, drawRoutine),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/reuse", Title: "a client object works again each time that it is connected anew",
			Laws: []string{reuseLaw}, Needs: conformance.Needs{Options: []string{driver.Reconnects, driver.ClosedEvents}},
		}, 3, drawReuse),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/reuse-with-heart-beats", Title: "a client object that is connected anew sends its heart-beats again",
			Laws: []string{sendsBeatsLaw, reuseLaw}, Needs: conformance.Needs{Options: []string{driver.Reconnects, driver.ClosedEvents, traits.HeartBeats}},
		}, 1, drawBeatingReuse),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/retry", Title: "an attempt to connect that has failed does no harm to the next",
			Laws: []string{reuseLaw}, Needs: conformance.Needs{Options: []string{driver.Retries}},
		}, 1, drawRetry),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/restored", Title: "a subscription that the library restores by itself works as before",
			Laws: []string{reuseLaw}, Needs: conformance.Needs{Options: []string{driver.ChoiceOfAck}},
		}, 1, drawRestoration),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/ended", Title: "calls after the end of the connection neither crash nor hang", Laws: []string{driver.EndLaw},
		}, 4, drawEnded),
		scenarios(conformance.Case{
			ID: "stomp/client/fuzz/heart-beats", Title: "a client sends its heart-beats whatever the broker sends meanwhile",
			Laws: []string{sendsBeatsLaw}, Needs: conformance.Needs{Options: []string{traits.HeartBeats}},
		}, 1, drawBusyBroker),
	}
}

// A scenario opens a session of its own and judges it. Its zero value is the simplest, since it is shrunk as JSON.
type scenario interface {
	play(c *driver.T)
	features() []string
}

// scenarios completes a generator. One input has several scenarios, because starting a testee costs more than playing one.
func scenarios[S scenario](generator conformance.Case, perInput int, draw func(*driver.T, *rand.Rand) S) conformance.Case {
	generator.Explores = true
	generator.Run = func(_ context.Context, t *conformance.T) {
		generate.Inputs[[]S]{
			Runs: 4, AtOnce: 2,
			Draw: func(r *rand.Rand) (input []S) {
				for range perInput {
					input = append(input, draw(driver.Of(t), r))
				}
				return input
			},
			Features: func(input []S) (all []string) {
				for _, s := range input {
					all = append(all, s.features()...)
				}
				return all
			},
			Check: playScenarios[S],
		}.Judge(t)
	}
	return generator
}

func playScenarios[S scenario](input []S) driver.CaseFunc {
	return driver.Run(func(c *driver.T) {
		for i, s := range input {
			if i > 0 && (c.Verdict() != conformance.Pass || c.Process.Ended() != "" || !c.StartsAgain()) {
				return
			}
			c.Rewind()
			s.play(c)
		}
	})
}

// awaited are events that may come in any order, since a library may run its callbacks in several threads. A message is named by its
// body, and any other event by its kind.
type awaited struct {
	missing []string
	last    driver.Event // it has ended the wait, if any are missing
	refusal string       // the error of the call that a callback has made
}

// await takes events until all the named ones have come, the session is over, or none of them comes within the reply deadline.
func await(c *driver.T, names ...string) awaited {
	a := awaited{missing: slices.Clone(names)}
	for deadline := time.Now().Add(c.Timing().Reply); len(a.missing) > 0; {
		a.last = c.Next(max(time.Until(deadline), time.Millisecond))
		name := a.last.Kind
		switch name {
		case "message":
			name = a.last.Body
		case reacted:
			a.refusal = a.last.Reason
		}
		if i := slices.Index(a.missing, name); i >= 0 {
			a.missing, deadline = slices.Delete(a.missing, i, i+1), time.Now().Add(c.Timing().Reply)
		} else if a.last.Kind == "none" || a.last.Hangs || a.last.Over() || time.Now().After(deadline) {
			break
		}
	}
	return a
}

// reacted is the event with which a testee says that its callback has done what it was ordered to.
const reacted = "reacted"
