// Package coverage says what a session has reached, so that a campaign can prefer those that reach something new.
//
// The target's code is out of sight, so coverage is that of the model: in which abstract state each step was taken, with which features,
// and how the target answered (Gulcan and others, "Model-Guided Fuzzing of Distributed Systems", OOPSLA 2025).
package coverage

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

// An Observer collects the points that one play reaches. A nil one collects none.
type Observer struct {
	Version string
	Points  []string

	answers []string          // to the step under way
	hits    map[[2]string]int // by event and subject
}

// A situation is one fact of the abstract state, as seen from a connection.
type situation struct {
	text     string
	possible func(session.Abilities) bool
	holds    func(v oracle.View) bool
}

func anywhere(session.Abilities) bool     { return true }
func withAcks(a session.Abilities) bool   { return len(a.AckModes()) > 0 }
func withTxs(a session.Abilities) bool    { return a.Txs }
func withBoth(a session.Abilities) bool   { return withAcks(a) && a.Txs }
func withTopics(a session.Abilities) bool { return a.Topics }
func since11(a session.Abilities) bool    { return a.Version != "1.0" }

var situations = []situation{
	{"its connection has several subscriptions", anywhere, func(v oracle.View) bool { return v.Subscriptions > 1 }},
	{"its connection holds an unacknowledged message", withAcks, func(v oracle.View) bool { return v.Unsettled > 0 }},
	{"its connection holds over 10 unacknowledged messages", withAcks, func(v oracle.View) bool { return v.Unsettled > 10 }},
	{"a SEND of its connection waits for COMMIT", withTxs, func(v oracle.View) bool { return v.StagedSends > 0 }},
	{"over 100 SENDs of its connection wait for COMMIT", withTxs, func(v oracle.View) bool { return v.StagedSends > 100 }},
	{"an ACK of its connection waits for COMMIT", withBoth, func(v oracle.View) bool { return v.StagedAcks > 0 }},
	{"its connection has two open transactions", withTxs, func(v oracle.View) bool { return v.Transactions > 1 }},
	{"two connections subscribe to one destination", anywhere, func(v oracle.View) bool { return v.Rivals > 0 }},
	{"a message that was sent has not come", anywhere, func(v oracle.View) bool { return v.Backlog > 0 }},
	{"a subscriber has left", anywhere, func(v oracle.View) bool { return v.Departed > 0 }},
	{"a message has come again", withAcks, func(v oracle.View) bool { return v.Redelivered > 0 }},
	{"over 100 messages were sent", anywhere, func(v oracle.View) bool { return v.Messages > 100 }},
}

var leavings = map[string]string{
	scenario.ByReset: "a reset", scenario.ByClosing: "a close", scenario.ByCutting: "a close inside a frame", scenario.ByRefusal: "a refusal",
}

// stepName says what a step does, without the names of what it does it to.
func stepName(st session.Step) string {
	name := st.Frame.Command
	switch {
	case session.IsVisit(st):
		return "a visit"
	case st.Of == scenario.Visitors:
		return "visitors leave " + st.Argument
	case st.Do == scenario.Leave:
		return leavings[st.Argument]
	case session.Connects(st):
		return ""
	case st.Doubtful:
		return "a doubtful " + name
	case st.Sends("SEND", "SUBSCRIBE") && session.IsTopic(session.Destination(st)):
		name += " to a topic"
	case st.Sends("SEND", "SUBSCRIBE"):
		name += " to a queue"
	}
	if st.Sends("SUBSCRIBE") {
		name += " in " + session.Mode(st) + " mode"
	}
	if session.InTransaction(st) {
		name += " in a transaction"
	}
	return name
}

func goal(step string, s situation) string { return step + " while " + s.text }

// Step notes the state before a step, and returns what notes the answers after it.
func (o *Observer) Step(st session.Step, before oracle.View) (done func()) {
	name, state := stepName(st), 0
	if name == "" {
		return func() {}
	}
	var facts []situation
	for i, s := range situations {
		if s.holds(before) {
			state, facts = state|1<<i, append(facts, s)
		}
	}
	o.answers = nil
	return func() {
		slices.Sort(o.answers)
		o.Points = append(o.Points, fmt.Sprint(o.Version, name, slices.Compact(o.answers)), fmt.Sprint(name, state))
		for _, s := range facts {
			o.Points = append(o.Points, goal(name, s))
		}
		for _, feature := range featuresOf(st) {
			o.Points = append(o.Points, o.Version+feature, name+feature)
			for _, s := range facts {
				o.Points = append(o.Points, feature+s.text)
			}
		}
	}
}

// Answered takes in a frame of the target.
func (o *Observer) Answered(f *codec.Frame, j *oracle.Judge) {
	if o == nil {
		return
	}
	o.answers = append(o.answers, f.Command+f.Get("redelivered"))
	if sent := j.SendOf(f); f.Command == "MESSAGE" && sent != nil && !j.IsTopic(sent.Get("destination")) {
		o.hit("a delivery of a message", string(f.Body))
	}
}

// Wrote counts a frame for each thing that it names. hand is the delivery of an ACK or NACK.
func (o *Observer) Wrote(conn int, f *codec.Frame, hand *oracle.Delivery) {
	if o == nil {
		return
	}
	if hand != nil {
		_, mode := hand.Subscription()
		o.hit(f.Command+" of a message in "+mode+" mode", hand.Key())
	} else if id := f.Get("id"); id != "" {
		o.hit(f.Command+" of a subscription", fmt.Sprint(conn, " ", id))
	}
	if tx := f.Get("transaction"); tx != "" {
		o.hit(f.Command+" of a transaction", fmt.Sprint(conn, " ", tx))
	}
}

// hit counts an event of a message, a transaction or a subscription. Once, twice and many times are a point each.
func (o *Observer) hit(event, subject string) {
	if o.hits == nil {
		o.hits = map[[2]string]int{}
	}
	key, counts := [2]string{event, subject}, []string{" once", " twice", " many times"}
	if n := o.hits[key]; n < len(counts) {
		o.hits[key], o.Points = n+1, append(o.Points, event+counts[n])
	}
}

// featuresOf names how a step differs from the plainest of its kind. Counts and sizes go by their number of digits in base 4.
func featuresOf(st session.Step) (names []string) {
	alone := []session.Step{st}
	for _, f := range reduce.Plain {
		if !f.OfSteps && f.In(alone) {
			names = append(names, f.Family)
		}
	}
	for what, n := range map[string]int{"count": st.Again, "size": session.Size(st), "headers": len(session.UserHeaders(st))} {
		if n > 0 {
			names = append(names, fmt.Sprint(what, bits.Len(uint(n))/2))
		}
	}
	for _, trait := range slices.Concat(reduce.Traits(alone)...) {
		names = append(names, trait.When)
	}
	return names
}

// Goals returns each step in each situation, as far as the target has both.
func Goals(a session.Abilities) (all []string) {
	var steps []session.Step
	for _, destination := range []string{session.Queue, session.Topic} {
		if destination == session.Topic && !a.Topics {
			continue
		}
		steps = append(steps, session.Send(0, destination))
		for _, mode := range append(a.AckModes(), "auto") {
			steps = append(steps, session.Subscribe(0, "s0", destination, mode))
		}
	}
	for command, has := range map[string]bool{
		"ACK": withAcks(a), "NACK": withAcks(a) && a.Nack, "BEGIN": a.Txs, "COMMIT": a.Txs, "ABORT": a.Txs, "UNSUBSCRIBE": true, "DISCONNECT": true,
	} {
		if has {
			steps = append(steps, session.Frame(0, command))
		}
	}
	if a.Txs {
		steps = append(steps, session.Edit(steps, func(st *session.Step) { st.Frame.Set("transaction", scenario.Literal("t1")) })...)
	}
	for _, st := range append(steps, session.Leave(0, scenario.ByReset)) {
		for _, s := range situations {
			if s.possible(a) {
				all = append(all, goal(stepName(st), s))
			}
		}
	}
	return all
}
