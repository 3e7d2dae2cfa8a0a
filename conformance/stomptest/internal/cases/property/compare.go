package property

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// A Difference is a shrunk session on which two brokers behave differently. A and B describe the behaviour of each.
type Difference struct {
	Steps []string
	A, B  string
	Moves json.RawMessage // the steps in the format of a replay

	features map[string]bool
}

// A comparison plays the same sessions on two brokers, within what both can do.
type comparison struct {
	sides     [2]*conformance.T
	abilities session.Abilities
	quiet     time.Duration

	mu       sync.Mutex
	found    []Difference
	compared int
}

func newComparison(a, b *conformance.T) *comparison {
	left, right := check.NewT(a), check.NewT(b)
	both, other := abilitiesOf(left, 2), abilitiesOf(right, 2)
	both.Acks, both.Individual, both.Nack = both.Acks && other.Acks, both.Individual && other.Individual, both.Nack && other.Nack
	both.Txs, both.Topics, both.Reorders = both.Txs && other.Txs, both.Topics && other.Topics, both.Reorders || other.Reorders
	both.NoLoopback = both.NoLoopback || other.NoLoopback
	maps.Copy(both.Mute, other.Mute)
	return &comparison{sides: [2]*conformance.T{a, b}, abilities: both, quiet: max(a.Timing().Quiet, b.Timing().Quiet)}
}

// Repeat plays the Moves of a [Difference] on two brokers, and returns it if it shows again.
func Repeat(a, b *conformance.T, raw json.RawMessage) ([]Difference, error) {
	c := newComparison(a, b)
	var steps stored.Session
	if err := json.Unmarshal(raw, &steps); err != nil {
		return nil, fmt.Errorf("the steps of the replay cannot be read: %w", err)
	}
	if len(steps) == 0 || !same(steps, generator.Determinate(c.abilities, steps)) {
		return nil, errors.New("the steps of the replay make no sense, or a broker cannot do one of them")
	}
	if !c.confirm(steps) {
		return nil, errors.New("a broker could not play the session, or played it differently from run to run")
	}
	return c.found, nil
}

// Compare plays generated sessions until end. It returns the differences and how many sessions ran on both brokers.
func Compare(a, b *conformance.T, end time.Time, progress func(compared, found int)) ([]Difference, int) {
	c := newComparison(a, b)
	var wg sync.WaitGroup
	for range min(12, a.Parallel()) {
		r := rand.New(rand.NewPCG(a.Rand().Uint64(), 0))
		wg.Go(func() {
			for first := true; (first || time.Now().Before(end)) && b.Context().Err() == nil; first = false {
				if !c.examine(c.draw(r)) {
					return
				}
				c.mu.Lock()
				c.compared++
				progress(c.compared, len(c.found))
				c.mu.Unlock()
			}
		})
	}
	wg.Wait()
	slices.SortStableFunc(c.found, func(x, y Difference) int { return len(x.Steps) - len(y.Steps) })
	return c.found, c.compared
}

// draw returns a session without the steps that would make it show a known difference again.
func (c *comparison) draw(r *rand.Rand) (steps []step) {
	for _, st := range generator.ForComparison(c.abilities, r) {
		if longer := generator.Determinate(c.abilities, append(steps, st)); !c.known(longer) {
			steps = longer
		}
	}
	return steps
}

// kindsOfStep returns those of a session. One that has all those of a known difference is taken to show that one.
func kindsOfStep(steps []step) map[string]bool {
	set := map[string]bool{}
	for _, st := range steps {
		kind := cmp.Or(st.Frame.Command, "leaving")
		if kind != "CONNECT" { // whether a connection is new or another one makes no difference
			set[kind] = true
		}
		if st.Frame.Value("transaction") != nil {
			set[kind+" in a transaction"] = true
		}
		if session.IsTopic(session.Destination(st)) {
			set["topic"] = true
		}
	}
	return set
}

func includes(set, part map[string]bool) bool {
	return !slices.ContainsFunc(slices.Collect(maps.Keys(part)), func(f string) bool { return !set[f] })
}

func (c *comparison) known(steps []step) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.found, func(d Difference) bool { return includes(kindsOfStep(steps), d.features) })
}

// play runs a session several times on each broker, all at once. A side is empty unless its runs agree.
func (c *comparison) play(steps []step, pause time.Duration, times int) (a, b string) {
	seen := make([]string, 2*times)
	var wg sync.WaitGroup
	for i := range seen {
		wg.Go(func() { seen[i] = c.outcome(c.sides[i/times], steps, pause) })
	}
	wg.Wait()
	steady := func(runs []string) string {
		if len(slices.Compact(runs)) > 1 {
			return ""
		}
		return runs[0]
	}
	return steady(seen[:times]), steady(seen[times:])
}

func differ(a, b string) bool { return a != b && a != "" && b != "" }

// examine compares one session, and shrinks and confirms a difference. It reports whether both brokers played it.
func (c *comparison) examine(steps []step) bool {
	quick := c.quiet / 10
	if a, b := c.play(steps, quick, 1); !differ(a, b) {
		return a != "" && b != ""
	}
	if !differ(c.play(steps, quick, 3)) {
		return true
	}
	s := reducer.Shrinker{
		Shrinker: &triage.Shrinker[*scenario.Scenario]{
			Least: session.Of(steps), Key: (*scenario.Scenario).Format, Deadline: time.Now().Add(2 * c.sides[0].Timing().Case),
			Play: func(sc *scenario.Scenario) triage.Outcome {
				return triage.If(len(sc.Steps) > 0 && !c.known(sc.Steps) && differ(c.play(sc.Steps, quick, 2)))
			},
		},
		Tidy: func(sc *scenario.Scenario) *scenario.Scenario {
			return session.Of(generator.Determinate(c.abilities, sc.Steps))
		},
	}
	reduce.Steps(s)
	steps = s.Least.Steps
	c.confirm(steps)
	return true
}

// confirm keeps the difference that a session shows, and reports whether each broker played it the same way every time.
func (c *comparison) confirm(steps []step) bool {
	// Ten times slower, so that a broker which is only late makes no difference.
	a, b := c.play(steps, c.quiet, 8)
	if differ(a, b) {
		d := Difference{A: a, B: b, features: kindsOfStep(steps)}
		for _, st := range steps {
			d.Steps = append(d.Steps, st.String())
		}
		d.Moves, _ = stored.Session(steps).MarshalJSON() // it is a string
		c.add(d)
	}
	return a != "" && b != ""
}

// add keeps d unless a simpler difference covers it, and drops those that d covers.
func (c *comparison) add(d Difference) {
	covers := func(x, y Difference) bool {
		return includes(y.features, x.features) && (len(x.features) < len(y.features) || len(x.Steps) <= len(y.Steps))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.ContainsFunc(c.found, func(old Difference) bool { return covers(old, d) }) {
		c.found = append(slices.DeleteFunc(c.found, func(old Difference) bool { return covers(d, old) }), d)
	}
}

// outcome plays a session with a pause after each step and says what came of it, without ids, order and timing. It is empty if the
// session could not be played.
func (c *comparison) outcome(t *conformance.T, steps []step, pause time.Duration) (seen string) {
	res := t.Try(check.Run(func(s *check.T) {
		p := guide.Begin(s, steps, guide.Options{Abilities: c.abilities, Lenient: true})
		if p.Cause != "" {
			return
		}
		var sentAt []int // the step of each message
		for i, st := range steps {
			for p.Take(st); len(sentAt) < p.Judge.Posted(); {
				sentAt = append(sentAt, i+1)
			}
			if p.Collect(pause); i == len(steps)-1 {
				p.Collect(5 * pause)
			}
			if p.Cause != "" {
				seen = fmt.Sprintf("step %d %s", i+1, p.Cause)
				return
			}
		}
		seen = describeDeliveries(p.Judge, sentAt)
	}))
	if !res.Verdict.Decided() || t.Context().Err() != nil {
		return ""
	}
	return seen
}

func describeDeliveries(j *oracle.Judge, sentAt []int) string {
	counts := map[string]int{}
	for _, h := range j.Deliveries() {
		id, _ := h.Subscription()
		what := "a message that was not sent"
		if n := j.NumberOf(h.Key()); n >= 0 {
			what = fmt.Sprint("the message of step ", sentAt[n])
		}
		counts[fmt.Sprintf("c%d %s gets %s", h.Conn(), id, what)]++
	}
	var parts []string
	for delivery, n := range counts {
		if n > 1 {
			delivery += fmt.Sprintf(" %d times", n)
		}
		parts = append(parts, delivery)
	}
	slices.Sort(parts)
	return cmp.Or(strings.Join(parts, "; "), "nothing is delivered")
}
