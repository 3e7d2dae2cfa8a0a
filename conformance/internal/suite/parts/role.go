package parts

import (
	"cmp"
	"errors"
	"iter"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// A Role is one kind of part.
type Role struct {
	Name  string
	Title string
	Laws  []string

	checks    []Check
	newPlayer func(*session) player
	// draw returns a few steps that belong together. opening and closing stand around all that are drawn.
	draw             func(Contract, *source) []Step
	opening, closing []Step
	// traffic returns a sequence of about n plain calls, by which the speed of a part is measured.
	traffic func(c Contract, n int) []Step
	bound   func(Contract) bound
	// quantities lists what a contract measures. One of size 0 is not stated.
	quantities func(Contract) []quantity
}

// Roles returns the four roles.
func Roles() []*Role { return []*Role{ReplayBuffer, Queues, Sequencer, DedupeTable} }

// A player turns steps into calls. It skips a step that makes no sense in the present state.
type player interface{ play(Step) }

// A Step stands for one call or many. Each role says what its steps mean. Numbers shrink towards zero.
type Step struct {
	Op    string `json:"op"`
	N     int    `json:"n,omitempty"`
	At    int64  `json:"at,omitempty"`
	Scope string `json:"scope,omitempty"`
	ID    string `json:"id,omitempty"`
}

// The steps that roles share.
const (
	stepAdvance  = "advance"  // by At milliseconds
	stepTopic    = "topic"    // go on with the topic ID
	stepOutlast  = "outlast"  // see whether an entry is forgotten in N ever longer pauses, of which the first has At milliseconds
	stepFlood    = "flood"    // see whether the part grows under traffic of the kind At, in rounds of N
	stepTogether = "together" // about N calls in each thread, in the variant At
)

// The ID of a step that adds events may name their data. Otherwise each event has data of its own.
const (
	emptyData = "empty"
	equalData = "equal"
)

func (s Step) with(data string) Step {
	s.ID = data
	return s
}

// data returns the data that a step names, if it does.
func (s Step) data() (Text, bool) {
	if s.ID == equalData {
		return literal("same"), true
	}
	return literal(""), s.ID == emptyData
}

// dataJudge returns the judge for the events of a step, of which empty ones may be refused.
func (s *session) dataJudge(step Step, judge judge) judge {
	switch step.ID {
	case emptyData:
		return s.unlessRefused("empty data", judge)
	case equalData:
		s.reached[markPayloads] = true
	}
	return judge
}

func advance(d time.Duration) Step { return Step{Op: stepAdvance, At: d.Milliseconds()} }

// A Check is a group of sequences: a subtest in Go, and a case of the suite.
type Check struct {
	Name  string
	Title string
	// Laws are those that it aims at. It passes only if it reaches the first.
	Laws []string
	// Needs returns the field that the contract would have to state, or "". It is nil if the check always applies.
	Needs func(Contract) string
	// Unreached says why the first law may not have been reached.
	Unreached string
	// Timed says that it lets time pass.
	Timed bool

	mark     string                // has to be reached besides the first law
	excludes func(Contract) string // what the contract rules out although Needs is met, or ""
	skips    func(Contract) string // why it cannot be played although it applies, or ""
	// provokes reports whether its scripts do all that could reach the first law, so that a part which does not get there lacks it.
	provokes func(Contract) bool
	scripts  func(Contract) [][]Step
	drawn    func(Contract, *rand.Rand) []Step // after the scripts, if there are any
	// anyVolume says that its scripts show what its title promises however small the volume is.
	anyVolume bool
}

// Checks returns the checks of the role, simplest first.
func (r *Role) Checks() []Check {
	concurrent := Check{
		Name: "concurrent", Title: "concurrent calls", Laws: []string{partlaw.CallLinearizable},
		Needs:     func(c Contract) string { return unless(c.Concurrent, "Concurrent") },
		Unreached: "no two calls overlapped, which takes a second processor or calls that wait", drawn: concurrentSteps,
	}
	return append(slices.Clone(r.checks), r.edges(), r.Generated(), r.bounded(), concurrent)
}

// Generated returns the check that plays random sequences.
func (r *Role) Generated() Check {
	return Check{
		Name: "generated", Title: "generated sequences of calls", Laws: append([]string{partlaw.CallReturns}, r.Laws...),
		drawn: func(c Contract, random *rand.Rand) []Step {
			return Decode(c, RandomInput(random, 8+random.IntN(maxInput)))
		},
	}
}

func unless(stated bool, field string) string {
	if stated {
		return ""
	}
	return field
}

func when(condition bool, text string) string { return unless(!condition, text) }

// RuledOut says why the contract leaves nothing for the check to test, or returns "".
func (k Check) RuledOut(c Contract) string {
	switch {
	case k.Needs != nil && k.Needs(c) != "":
		return "the contract does not state " + c.Spell(k.Needs(c))
	case k.excludes != nil:
		return k.excludes(c)
	}
	return ""
}

// Inapplicable says why the check is ruled out or cannot be played, or returns "".
func (k Check) Inapplicable(c Contract) string {
	switch {
	case k.RuledOut(c) != "":
		return k.RuledOut(c)
	case k.WaitsForExpiry(c) && c.Clock == NoClock:
		return c.ClockAdvice()
	case k.skips != nil:
		return k.skips(c)
	}
	return ""
}

// WaitsForExpiry reports whether the check can be decided only if time passes for the part.
func (k Check) WaitsForExpiry(c Contract) bool {
	return k.Timed || k.Laws[0] == partlaw.Bounded && c.Role.bound(c).byTime
}

// Sleeps returns the real time that the check's scripts wait for.
func (k Check) Sleeps(c Contract) time.Duration {
	if c.Clock != RealClock {
		return 0
	}
	return c.Sleeps(slices.Concat(k.allScripts(c)...))
}

// ShowsAbsence reports whether a check has missed its law because the part has refused, or has been seen to lack, what that takes.
func (k Check) ShowsAbsence(c Contract, out Outcome) bool {
	return !(k.Timed && c.Unfollowed) && (out.unreached != "" || k.provokes != nil && k.provokes(c))
}

func onAnyPart(Contract) bool { return true }

// Missed says why an outcome without a failure is no pass, or returns "".
func (k Check) Missed(c Contract, out Outcome) string {
	switch {
	case k.Timed && c.Unfollowed:
		return c.ClockAdvice()
	case k.Late(c, out):
		return "no call came in the second half of the stated time"
	case !out.Reached[k.Laws[0]] || k.mark != "" && !out.Reached[k.mark]:
		return cmp.Or(out.unreached, k.Unreached, k.Laws[0])
	}
	return ""
}

// Late reports whether a check in real time has missed its moment, which another try may meet.
func (k Check) Late(c Contract, out Outcome) bool {
	return k.Timed && c.Clock == RealClock && k.Laws[0] != partlaw.DedupeExpiry && !out.Reached[markAged] &&
		c.Replay.Count != 1 // such a buffer promises no replay at any age
}

// Marks are situations that no law stands for. They are kept among the reached laws.
const (
	markTopics   = "two topics"
	markPayloads = "equal payloads"
	markWoken    = "woken reader"
	markWrapped  = "wrap-around"
	markAged     = "half of the stated time"
	markReused   = "reused result"
	markExpired  = "expiry"
)

// Concurrent reports whether the check makes concurrent calls.
func (k Check) Concurrent() bool { return k.Laws[0] == partlaw.CallLinearizable }

// Drawn reports whether the check has random sequences, so that there is no end to them.
func (k Check) Drawn() bool { return k.drawn != nil }

// WithoutScripts returns the check with only its random sequences.
func (k Check) WithoutScripts() Check {
	k.scripts = nil
	return k
}

// Sequences yields the check's scripts, and then at most n random sequences.
func (k Check) Sequences(c Contract, random *rand.Rand, n int) iter.Seq[[]Step] {
	return func(yield func([]Step) bool) {
		for _, script := range k.allScripts(c) {
			if !yield(script) {
				return
			}
		}
		for i := 0; i < n && k.Drawn(); i++ {
			if !yield(k.drawn(c, random)) {
				return
			}
		}
	}
}

// Search plays sequences of the check until one fails or cannot be played. Random ones also end when they have reached the first
// law and made the volume of calls.
func (k Check) Search(c Contract, sequences iter.Seq[[]Step], play func([]Step) Outcome) Outcome {
	total := Outcome{Reached: partlaw.Reached{}}
	// mayEnd reports whether only random sequences are left. A pass needs all scripts, and at least one sequence.
	mayEnd := func() bool { return false }
	if k.Drawn() {
		needed := max(1, len(k.allScripts(c)))
		mayEnd = func() bool { return total.Sequences >= needed }
	}
	for steps := range sequences {
		out := play(steps)
		for law, reached := range out.Reached {
			total.Reached[law] = total.Reached[law] || reached
		}
		total.Calls += out.Calls
		total.unreached = cmp.Or(out.unreached, total.unreached)
		if mayEnd() && errors.Is(out.Undecided, ErrTooSlow) {
			break
		}
		total.Sequences++
		switch earlier := total.Doubt(); {
		// The search goes on, since a later sequence may prove a fault. A doubt about the contract must not hide one about the part.
		case out.Doubt() != nil:
			if earlier == nil || earlier.OfContract {
				total.Undecided = out.Undecided
			}
		// "Out of time" alone says that all calls were right, which is untrue after a doubt.
		case earlier != nil && errors.Is(out.Undecided, ErrTooSlow):
			total.Undecided = &Doubt{Seen: earlier.Seen + "; the rest of the check ran out of time"}
			return total
		case out.Failure != nil || out.Undecided != nil:
			total.Failure, total.Undecided = out.Failure, out.Undecided
			return total
		}
		if mayEnd() && total.Calls > c.Volume() && total.Reached[k.Laws[0]] {
			break
		}
	}
	return total
}

func concurrentSteps(c Contract, random *rand.Rand) []Step {
	together := Step{Op: stepTogether, N: 2 << random.IntN(7), At: random.Int64N(4)}
	c.Topics = false // the publisher of another topic might be waiting
	return append(Decode(c, RandomInput(random, random.IntN(12))), together)
}

// milestones are the counts at which numbers get another digit or bit, and at which programs tend to clean up.
var milestones = []int{10, 100, 128, 256, 500, 512, 1000, 1024, 2048, 4096, 5000, 8192, 10_000, 16_384, 20_000, 32_768, 50_000, 65_536}

// milestones returns those that the part is fast enough for, and the volume itself.
func (c Contract) milestones() []int {
	const probed = 10 // entries that a script may add around a milestone
	n, _ := slices.BinarySearch(milestones, c.Volume()-probed)
	return append(milestones[:n:n], c.Volume())
}

// pastMilestones adds things up to each milestone and a little beyond, and probes there.
func pastMilestones(c Contract, add func(n int) Step, probes ...Step) (steps []Step) {
	count := 0
	for _, milestone := range c.milestones() {
		steps = append(append(steps, add(milestone+1-count)), probes...)
		count = milestone + 1
	}
	return steps
}
