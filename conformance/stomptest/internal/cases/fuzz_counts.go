package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	syncatomic "sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// The broker model follows only a few connections and destinations, and tells messages apart by their bodies. The sessions of this file
// go beyond that, and are plain enough to be judged by counting.

const lawDelivered = "STOMP-SEND-004"

// A counted is what a session has many of.
type counted string

const (
	equalMessages    counted = "equal messages"
	manySenders      counted = "senders"
	manySubscribers  counted = "subscribers"
	manyDestinations counted = "destinations"
)

var countConditions = map[counted]string{
	equalMessages:    "%d equal messages are sent",
	manySenders:      "%d connections send to one destination",
	manySubscribers:  "%d connections subscribe to one topic",
	manyDestinations: "%d destinations are in use",
}

// mostCounted bounds a session, also one from a replay file. A control may take the square of it in deliveries.
const mostCounted = 65

// A countedSession subscribes, sends, and waits for every message.
type countedSession struct {
	Of    counted `json:"of"`
	Count int     `json:"count"`
	Topic bool    `json:"topic,omitempty"`
	// Headline is that of the finding that a replay looks for, without its condition.
	Headline string `json:"headline,omitempty"`

	// A control has as many SUBSCRIBEs and SENDs, with distinct bodies, on two connections and one destination.
	control bool
}

// many is the feature of having that many of something.
type many struct {
	of    counted
	count int
}

// Needs describes the feature.
func (m many) Needs() []triage.Need {
	return []triage.Need{{When: fmt.Sprintf(countConditions[m.of], m.count), Family: string(m.of)}}
}

// Without returns the control of a session.
func (many) Without(c countedSession) (countedSession, bool) {
	c.control, c.Topic = true, c.Topic || c.Of == manyDestinations
	return c, true
}

func (c countedSession) has(what counted) bool { return c.Of == what && !c.control }

func (c countedSession) play(s *check.T) {
	subscriptions, messages := c.Count, c.Count
	switch c.Of {
	case equalMessages, manySenders:
		subscriptions = 1
	case manySubscribers:
		messages = 1
	}
	newPlace := s.Place
	if c.Topic {
		newPlace = s.Topic
	}
	readers, places := make([]*check.Conn, subscriptions), make([]string, subscriptions)
	for i := range subscriptions {
		readers[i], places[i] = readers[0], places[0]
		if i == 0 || c.has(manySubscribers) {
			readers[i] = s.Connect(fmt.Sprint("subscriber ", i+1))
		}
		if i == 0 || c.has(manyDestinations) {
			places[i] = newPlace()
		}
		readers[i].Subscribe(fmt.Sprint("s", i+1), places[i], "auto")
	}
	if !s.Receipts("SUBSCRIBE") {
		time.Sleep(s.Timing().Quiet) // or a SEND could overtake the last SUBSCRIBE
	}

	var sender *check.Conn
	sent := map[string][]string{}
	for i, body := range wire.NumberedBodies("m", messages) {
		if i == 0 || c.has(manySenders) {
			sender = s.Connect(fmt.Sprint("sender ", i+1))
		}
		if c.has(equalMessages) {
			body = "m"
		}
		place := places[i%subscriptions]
		sender.Confirmed(wire.NewFrame("SEND", "destination", place).Carrying(body))
		sent[place] = append(sent[place], body)
	}
	for i, reader := range readers {
		awaitBodies(reader, sent[places[i]])
	}
	readers[subscriptions-1].Pull(time.Now().Add(s.Timing().Quiet / 10)) // so that the monitor sees a surplus MESSAGE
}

func awaitBodies(reader *check.Conn, bodies []string) {
	s := reader.T
	for i, body := range bodies {
		s.Step()
		switch reply := reader.Await(wire.HasBody(body), s.Patience()); {
		case reply.Frame != nil:
		case reply.Timed:
			s.Stopped(conformance.Break{
				Law: lawDelivered, Reason: "each SEND makes a MESSAGE for each subscriber", Symptom: monitor.Lost, Timed: true,
				Expected: fmt.Sprintf("MESSAGE %d of %d on %s, with the body %q", i+1, len(bodies), reader.Name, body), Seen: reply.String(),
			})
		default:
			s.Unsupported("the broker ends the session, as it may at a limit: %s", reply)
		}
	}
}

// try returns the result of a session with only the deviations that no limit of the broker explains, and whether every message came.
func (c countedSession) try(t *conformance.T, hasty bool) (res conformance.CaseResult, ended bool) {
	res = t.Try(func(ctx context.Context, t *conformance.T) {
		if hasty {
			casecontext.PaceOf(ctx).Hurry()
		}
		check.Run(func(s *check.T) {
			s.Generated = true
			c.play(s)
			ended = true
		})(ctx, t)
	})
	res.Findings = slices.DeleteFunc(triage.Deviations(res), func(f conformance.Finding) bool {
		return f.Law == judge.RefusalLaw || c.Headline != "" && f.Base() != c.Headline
	})
	return res, ended
}

func drawCounted(t *conformance.T) (sessions []countedSession) {
	s, r := check.NewT(t), t.Rand()
	// A user who lowers --parallel may do so for a limit on connections.
	connections := min(generate.OneOf(r, 17, 33, 33), casecontext.SearchOf(t.Context()).Parallel+1)
	add := func(of counted, count int) {
		topic := s.Has(traits.Topics) && (of == manySubscribers || r.IntN(2) == 0)
		sessions = append(sessions, countedSession{Of: of, Count: count, Topic: topic})
	}
	add(equalMessages, generate.OneOf(r, 3, 17))
	add(manySenders, connections)
	if s.Has(traits.Topics) {
		add(manySubscribers, connections)
		if s.MakesUpNames() {
			add(manyDestinations, generate.OneOf(r, 17, 33, 33, mostCounted))
		}
	}
	return sessions
}

type countsFoundKey struct{ of counted }

func fuzzCounts(ctx context.Context, t *conformance.T) {
	if t.Replaying() != nil {
		replayCounted(t)
		return
	}
	sessions, decided := drawCounted(t), 0
	for i, c := range sessions {
		if i > 0 && t.TimeUp() {
			break
		}
		t.Played(sessions[:i+1])
		// One defect is enough for each thing that is counted, and waiting for a lost message again would hold up every round.
		found := casecontext.Shared[syncatomic.Bool](ctx, countsFoundKey{c.Of})
		if found.Load() {
			continue
		}
		res, ended := c.try(t, false)
		casecontext.SearchOf(ctx).Coverage.Played(fmt.Sprint(c.Count, " ", c.Of, " ", c.Topic))
		for _, f := range res.Findings {
			if c.pursue(t, f, res) {
				found.Store(t.Input() == nil)
				return
			}
		}
		if ended {
			decided++
		}
	}
	t.Step()
	t.Note("sessions", "%d of %d came to their end", decided, len(sessions))
	if decided == 0 {
		t.Untested(lawDelivered) // a limit of the broker, or a defect that other generators report
	}
}

// pursue reports a finding if it needs what the session has many of. Other generators name the rest better.
func (c countedSession) pursue(t *conformance.T, f conformance.Finding, res conformance.CaseResult) (reported bool) {
	search := casecontext.SearchOf(t.Context())
	play := func(c countedSession, hasty bool) (triage.Outcome, conformance.CaseResult) {
		if search.TooLateFor(f) {
			return triage.Undecided, conformance.CaseResult{}
		}
		res, ended := c.try(t, hasty)
		if !ended && len(res.Findings) == 0 {
			return triage.Undecided, res
		}
		return triage.If(len(res.Findings) > 0), res
	}
	c.Headline = f.Base()
	single := c
	single.Count = 1
	if outcome, _ := play(single, true); outcome != triage.Passes {
		return false
	}
	failure := triage.Failure[countedSession, many, conformance.CaseResult]{
		Input: c, Evidence: res, Play: play, Plays: 2, Timed: f.Timed, Confirmed: true,
		Budget: time.Until(search.ShrinkUntil(f, 4*t.Timing().Reply)),
		Shrink: func(s *triage.Shrinker[countedSession]) []many {
			shrink.Least(1, c.Count, func(n int) bool {
				fewer := c
				fewer.Count = n
				return s.Keep(fewer)
			})
			return []many{{c.Of, s.Least.Count}}
		},
	}
	conditions := failure.Triage().Conditions
	if conditions == nil {
		return false
	}
	failure.Input.report(t, failure.Evidence, conditions)
	return true
}

func (c countedSession) report(t *conformance.T, res conformance.CaseResult, conditions []triage.Condition) {
	t.Steps([]countedSession{c})
	t.Adopt(res, triage.Conditioned(res.Findings[0], conditions))
}

func replayCounted(t *conformance.T) {
	var sessions []countedSession
	if err := json.Unmarshal(t.Replaying(), &sessions); err != nil {
		t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	anyEnded := false
	for _, c := range sessions {
		if countConditions[c.Of] == "" || c.Count < 1 || c.Count > mostCounted {
			t.Inconclusive("the steps of the replay ask for %d of %q, which this generator never draws", c.Count, c.Of)
		}
		res, ended := c.try(t, false)
		if c.Headline != "" && len(res.Findings) > 0 {
			c.report(t, res, c.conditionsAgain(t))
			return
		}
		t.Adopt(res)
		if c.Headline != "" && !ended {
			t.Inconclusive("%s", res.Reason)
		}
		anyEnded = anyEnded || ended
	}
	if !anyEnded {
		t.Skipped("the end of every session")
	}
}

// conditionsAgain plays the control of a session that has failed in a replay.
func (c countedSession) conditionsAgain(t *conformance.T) []triage.Condition {
	feature := many{c.Of, c.Count}
	control, _ := feature.Without(c)
	res, ended := control.try(t, false)
	return triage.Compare(triage.Fails, triage.If(!ended || len(res.Findings) > 0), feature.Needs()...)
}
