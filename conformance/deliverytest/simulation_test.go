package deliverytest_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A variant is a toy, what is expected of it, and the faults that are worth playing on it.
type variant struct {
	toy
	expect string
	faults []string
}

var (
	everyFault = []string{"cut", "swallow", "reset", "half-open", "held-handshake", "long-outage", "second-cut", "backlog"}
	correct    = []variant{
		{toy{}, sound + ",answered", everyFault},
		{toy{noDedupe: true}, "at-least-once,ordered", everyFault},
		{toy{ackOnWrite: true}, "at-most-once,ordered", everyFault},
	}
	faulty = []variant{
		{toy{noDedupe: true}, sound, []string{"cut", "swallow", "second-cut"}},
		{toy{alwaysTwice: true}, sound, everyFault},
		{toy{dropThirdSilently: true}, sound, everyFault},
		{toy{ackOnWrite: true}, sound, everyFault},
		{toy{forgetsAnswers: true}, "answered", everyFault},
		{toy{newestFirst: true}, sound, everyFault},
		{toy{deafAfterReconnect: true}, sound, everyFault},
		{toy{halfLines: true}, sound, []string{"cut", "swallow"}},
		{toy{giveUpOnHalfAck: true}, sound, []string{"cut", "swallow"}},
		{toy{window: 20}, sound, []string{"backlog"}},
		{toy{noDedupe: true, ackOnWrite: true, repeatsAfter: 400 * time.Millisecond}, "at-most-once", []string{"cut", "reset"}},
	}
)

// A scenario is a few schedules of one or two cases for one library.
type scenario struct {
	library deliverytest.Library
	cfg     conformance.Config
	correct bool
	// timed says that a timer of the library decides what it shows. Its own pause may rightly change that, and one of Assay may not.
	timed bool
}

func oneOf[V any](r *rand.Rand, all []V) V { return all[r.IntN(len(all))] }

func drawScenario(t *testing.T, r *rand.Rand) scenario {
	s := scenario{cfg: conformance.Config{Target: suitetest.InGo()}}
	var settings deliverytest.Settings
	switch r.IntN(10) {
	case 0:
		s.library, s.correct = limited{echoing: echoing{"guest", new(sync.Map)}}, true
		settings = deliverytest.Settings{Expect: []string{"at-least-once"}, Broker: startBroker(t).address, Backlog: 2 * limitOfABurst}
		s.cfg.Selection.Only, s.cfg.Sessions = []string{"delivery/receiver-link/backlog"}, 8
	case 1:
		// It repeats a message only if the link stands still, and no schedule of this case has it do so.
		s.library, s.correct, s.timed = toy{noDedupe: true, resendsAfter: time.Second}, true, true
		settings = deliverytest.Settings{Expect: strings.Split(sound, ",")}
		s.cfg.Selection.Only, s.cfg.Sessions = []string{"delivery/no-fault/bursts"}, 2+r.IntN(7)
	default:
		v := oneOf(r, faulty)
		if s.correct = r.IntN(4) == 0; s.correct {
			v = oneOf(r, correct)
		}
		v.pause = oneOf(r, []time.Duration{20 * time.Millisecond, 100 * time.Millisecond})
		s.library, s.timed = v.toy, v.repeatsAfter > 0
		settings = deliverytest.Settings{Expect: strings.Split(v.expect, ","), Backlog: 24}
		s.cfg.Selection.Only, s.cfg.Sessions = []string{"delivery/sender-link/" + oneOf(r, v.faults)}, 2+r.IntN(7)
		if r.IntN(4) == 0 {
			s.cfg.Selection.Only = append(s.cfg.Selection.Only, "delivery/no-fault/bursts")
		}
	}
	s.cfg.Profile.Sections = []conformance.Section{deliverytest.Section{Delivery: settings}}
	return s
}

func (s scenario) String() string {
	return fmt.Sprintf("%+v in %d schedules of %q", s.library, s.cfg.Sessions, s.cfg.Selection.Only)
}

// points returns the outcome of each schedule that a run has planned.
func points(res *conformance.Result) map[string]string {
	outcomes := map[string]string{}
	for _, c := range res.Cases {
		for _, strip := range c.Sweeps {
			for _, p := range strip.Points {
				outcomes[fmt.Sprint(strip.Name, " at ", p.At)] = p.Outcome
			}
		}
	}
	return outcomes
}

// playedAgain reports whether a run has played a schedule at which an earlier one found a defect. A pause in the probe changes the
// exchange that it measures, and so which offsets come first.
func playedAgain(earlier, res *conformance.Result) bool {
	now := points(res)
	harmless := []string{conformance.SweepSkipped, conformance.SweepUndecided, conformance.SweepAllowed, conformance.SweepClean}
	for point, outcome := range points(earlier) {
		if !slices.Contains(harmless, outcome) && now[point] != "" && now[point] != conformance.SweepSkipped {
			return true
		}
	}
	return false
}

// TestSimulation plays a scenario at the usual deadlines, first undisturbed and then with pauses.
func TestSimulation(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Simulate(t, testtier.Seeds(24, 2000), func(t *testing.T, r *rand.Rand) {
		s := drawScenario(t, r)
		calm, want := run(t, deliverytest.SuiteFor(s.library), s.cfg)
		// Most connections of a run that finds something belong to its repeats.
		pauses := virtual.Draw(r, min(virtual.Connections(t), 4+4*s.cfg.Sessions*len(s.cfg.Selection.Only)))
		for i := range pauses {
			if s.timed {
				pauses[i].Of = virtual.Assay
			}
		}
		virtual.Inject(t, pauses...)
		res, got := run(t, deliverytest.SuiteFor(s.library), s.cfg)

		var wrong string
		switch {
		case s.correct && (want != nil || got != nil):
			wrong = "a correct library is accused"
		case s.correct && calm.Footer.Exit != conformance.ExitHeld:
			wrong = "a correct library does not pass without pauses"
		case want != nil && res.Footer.Exit == conformance.ExitHeld && playedAgain(calm, res):
			wrong = "a faulty library passes"
		case want != nil && slices.ContainsFunc(got, func(headline string) bool { return !slices.Contains(want, headline) }):
			wrong = "a headline has changed"
		default:
			return
		}
		t.Errorf("%s: %q, without pauses %q\n%v\npauses: %q\n%s", wrong, got, want, s, pauses, told(res))
	})
}
