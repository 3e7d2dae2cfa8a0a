package reduce

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// A count is a kind of frame of which a failure may need several.
type count struct {
	when, family string // when takes the number
	has          match
}

var (
	messages  = count{"%d messages are sent", "several messages", session.Sends("SEND")}
	settlings = count{"%d messages are acknowledged", "several ACKs", session.Sends("ACK", "NACK")}
	counts    = []count{
		messages,
		{"%d subscriptions are made", "several subscriptions", session.Sends("SUBSCRIBE")},
		{"%d other connections subscribe", "several visitors", session.IsVisit},
		{"%d transactions are begun", "several transactions", session.Sends("BEGIN")},
		settlings,
	}
)

// Count returns how many frames the steps that match send.
func Count(steps []Step, has match) (n int) {
	for _, st := range steps {
		if has(st) {
			n += st.Again + 1
		}
	}
	return n
}

func (c count) atLeast(n int) Feature {
	return Feature{
		Need: triage.Need{When: fmt.Sprintf(c.when, n), Family: c.family}, Weak: n <= generator.Few,
		In: func(steps []Step) bool { return Count(steps, c.has) >= n },
		Remove: func(steps []Step) []Step {
			left := n - 1
			if n > 2*endFrames {
				left = n / 2 // the end of a session adds subscriptions and messages of its own
			}
			return session.EditIf(steps, c.has, func(st *Step) {
				if left == 0 {
					session.Drop(st)
					return
				}
				st.Again = min(st.Again, left-1)
				left -= st.Again + 1
			})
		},
	}
}

// LargestBody returns the largest size to which a session pads a message.
func LargestBody(steps []Step) (n int) {
	for _, st := range steps {
		n = max(n, session.Size(st))
	}
	return n
}

func bodyOfAtLeast(n int) Feature {
	return Feature{
		Need: triage.Need{When: fmt.Sprintf("the body has %d bytes or more", n), Family: "size of body"}, Weak: n <= generator.Few,
		In: func(steps []Step) bool { return LargestBody(steps) >= n },
		Remove: func(steps []Step) []Step {
			// A limit may be on the whole frame, whose ids differ in length from one play to the next.
			return session.Edit(steps, func(st *Step) { session.SetSize(st, min(session.Size(*st), n/2)) })
		},
	}
}

func manyHeaders(n int) Feature {
	has := func(st Step) bool { return len(session.UserHeaders(st)) >= n }
	f := ofFrames(fmt.Sprintf("a frame has %d user headers or more", n), "size of header list", "LIMIT", has, func(st *Step) {
		session.SetUserHeaders(st, session.UserHeaders(*st)[:n-1])
	})
	f.Weak = n <= generator.Few
	return f
}

// Any session may write a frame of usualBytes, and send usualSends messages.
const usualBytes, usualSends = 1 << 10, 16

// Amounts returns those of a failing session, whose largest write had so many bytes.
func Amounts(a session.Abilities, steps []Step, largestWrite int) []triage.Amount[*scenario.Scenario, Feature] {
	oneLargeMessage := func(size int) *scenario.Scenario {
		send := session.Send(0, session.Queue)
		session.SetSize(&send, size)
		return session.Of(generator.Tidy(a, []Step{session.Subscribe(1, "s0", session.Queue, "auto"), send}))
	}
	// The queue gets its subscriber only at the end of the session.
	waitingMessages := func(n int) *scenario.Scenario {
		send := session.Send(0, session.Queue)
		send.Again = n - 1
		return session.Of(generator.Tidy(a, []Step{send}))
	}
	return []triage.Amount[*scenario.Scenario, Feature]{
		{Has: largestWrite, Usual: usualBytes, Plain: oneLargeMessage, AtLeast: bodyOfAtLeast},
		{Has: Count(steps, messages.has), Usual: usualSends, Plain: waitingMessages, AtLeast: messages.atLeast},
	}
}

func (r run) reduceNumbers() (needs []Feature) {
	least := func(at, from int, set func(st *Step, n int)) {
		fails := func(n int) bool { return r.editAt(at, func(st *Step) { set(st, n) }) }
		if from > 0 && !fails(0) {
			fails(shrink.Least(0, from, fails))
		}
	}
	most := 0
	for i := 0; i < len(r.steps()); i++ {
		st := r.steps()[i]
		least(i, session.Size(st), session.SetSize)
		least(i, st.Again, func(st *Step, n int) { st.Again = n })
		most = max(most, len(session.UserHeaders(st)))
	}
	if most > 1 {
		needs = append(needs, manyHeaders(most))
	}
	return needs
}

// amounts returns the sizes and counts that the least session has.
func (r run) amounts() (needs []Feature) {
	if n := LargestBody(r.steps()); n > 1 {
		// A size may fail where a larger one does not.
		f := bodyOfAtLeast(n)
		f.When = grammar.BodyText.Length(n, func(larger int) bool {
			steps := session.EditIf(r.steps(), func(st Step) bool { return session.Size(st) == n }, func(st *Step) { session.SetSize(st, larger) })
			return r.Test(session.Of(steps)) == triage.Fails
		}).When
		needs = append(needs, f)
	}
	for _, c := range counts {
		if c.family == settlings.family && slices.ContainsFunc(r.steps(), session.Sends("NACK")) {
			c.when = "%d ACK or NACK frames are sent" // they may all be about one message
		}
		if n := Count(r.steps(), c.has); n > 1 {
			needs = append(needs, c.atLeast(n))
		}
	}
	return needs
}
