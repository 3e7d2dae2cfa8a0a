package cases

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A departure is the steps of a feature, cut at a point where a client leaves.
type departure struct {
	before, after []scenario.Step
	client        string
	// heir is the connection that takes up the client's subscription afterwards; empty if there is none.
	heir string
}

// A leaver says which client of a feature leaves.
type leaver string

const (
	// The owner is the client that disconnects in the feature's own steps, as from a durable subscription.
	owner leaver = "owner"
	// A predecessor has had the part of the first subscriber before the steps begin, as the consumer of a message group.
	predecessor leaver = "predecessor"
	// A companion subscribes like another client, which stays, as in a shared subscription.
	companion leaver = "companion"
	// A producer leaves behind the first message that uses the feature, as one with a delay.
	producer leaver = "producer"
)

var leavers = map[leaver]struct {
	phrase string // in a headline
	find   func(steps []scenario.Step, usesFeature func(scenario.Step) bool) (departure, bool)
}{
	owner:       {"", ownersDeparture},
	predecessor: {"before the next subscriber comes", predecessorsDeparture},
	companion:   {"while another subscriber stays", companionsDeparture},
	producer:    {"after its SEND", producersDeparture},
}

// departureOf reports false if the feature has no such client.
func (f spelledFeature) departureOf(who leaver) (departure, bool) {
	// The spellings of a feature without a control only name a queue or a topic, and other generators have clients leave those.
	usesFeature := func(st scenario.Step) bool { return !f.Uncontrolled && f.spelling.Headers(st.Frame) != nil }
	return leavers[who].find(scenario.Spelled(f.Steps, f.spelling), usesFeature)
}

// firstDeparture returns the index of the first DISCONNECT behind which a feature expects something; -1 if there is none.
func firstDeparture(steps []scenario.Step) int {
	at := slices.IndexFunc(steps, sending("DISCONNECT"))
	if at < 0 || !slices.ContainsFunc(steps[at:], func(st scenario.Step) bool { return st.Do == scenario.Expect && st.Of != steps[at].Of }) {
		return -1
	}
	return at
}

func ownersDeparture(steps []scenario.Step, _ func(scenario.Step) bool) (departure, bool) {
	at := firstDeparture(steps)
	if at < 0 {
		return departure{}, false
	}
	d := departure{before: steps[:at], after: steps[at+1:], client: steps[at].Of}
	if d.after[0].Do == scenario.Close && d.after[0].Of == d.client {
		d.after = d.after[1:]
	}
	if i := slices.IndexFunc(d.after, sending("SUBSCRIBE")); i >= 0 && !slices.ContainsFunc(d.before, stepOf(d.after[i].Of)) {
		d.heir = d.after[i].Of
	}
	return d, true
}

// predecessorsDeparture plays the steps up to the second subscriber, and then all of them from the beginning.
func predecessorsDeparture(steps []scenario.Step, usesFeature func(scenario.Step) bool) (departure, bool) {
	first, second, compete := competingSubscribers(steps)
	if !compete {
		return departure{}, false
	}
	before := steps[:slices.IndexFunc(steps, stepOf(second))]
	d := departure{before: before, after: steps, client: first, heir: first}
	return d, d.sent("SUBSCRIBE") != nil && slices.ContainsFunc(before, usesFeature)
}

// companionsDeparture repeats a SUBSCRIBE on a new connection. That has left before the first SEND, and so takes no message away.
func companionsDeparture(steps []scenario.Step, usesFeature func(scenario.Step) bool) (departure, bool) {
	_, _, compete := competingSubscribers(steps)
	at := slices.IndexFunc(steps, sending("SEND"))
	if !compete || at < 0 {
		return departure{}, false
	}
	for _, st := range slices.Backward(steps[:at]) {
		if st.Sends("SUBSCRIBE") && st.Frame.Slot == 1 && usesFeature(st) {
			st.Of = "leaving subscriber" // no name in a file has a space
			return departure{before: append(steps[:at:at], st), after: steps[at:], client: st.Of}, true
		}
	}
	return departure{}, false
}

// producersDeparture is for a client that only sends, since a new connection can send the rest in its place.
func producersDeparture(steps []scenario.Step, usesFeature func(scenario.Step) bool) (departure, bool) {
	at := slices.IndexFunc(steps, func(st scenario.Step) bool { return st.Sends("SEND") && usesFeature(st) })
	if at < 0 {
		return departure{}, false
	}
	client, end := steps[at].Of, endOfSend(steps, at)
	doesMore := func(st scenario.Step) bool { return st.Of == client && !st.Sends("SEND") && !awaitsAcceptance(st) }
	return departure{before: steps[:end], after: steps[end:], client: client}, !slices.ContainsFunc(steps, doesMore)
}

// competingSubscribers returns the first two connections that are subscribed at the same time.
func competingSubscribers(steps []scenario.Step) (first, second string, found bool) {
	for _, st := range steps {
		switch {
		case st.Of == first && (st.Sends("DISCONNECT", "UNSUBSCRIBE") || st.Ends()):
			return "", "", false
		case st.Sends("SUBSCRIBE") && first == "":
			first = st.Of
		case st.Sends("SUBSCRIBE") && st.Of != first:
			return first, st.Of, true
		}
	}
	return "", "", false
}

// endOfSend returns the index behind a SEND and the wait for its acceptance.
func endOfSend(steps []scenario.Step, at int) int {
	if at+1 < len(steps) && steps[at+1].Of == steps[at].Of && awaitsAcceptance(steps[at+1]) {
		return at + 2
	}
	return at + 1
}

func awaitsAcceptance(st scenario.Step) bool {
	return len(st.Outcomes) == 1 && st.Outcomes[0].Event == scenario.Accepted
}

func sending(commands ...string) func(scenario.Step) bool {
	return func(st scenario.Step) bool { return st.Sends(commands...) }
}

func stepOf(conn string) func(scenario.Step) bool {
	return func(st scenario.Step) bool { return st.Of == conn }
}

// step returns a new step of the client.
func (d departure) step(do scenario.Action) scenario.Step {
	st := scenario.Step{Source: d.client + " leaves", Of: d.client, Do: do}
	if len(d.before) > 0 {
		st.Line = d.before[len(d.before)-1].Line
	}
	return st
}

func (d departure) send(command string) scenario.Step {
	st := d.step(scenario.Send)
	st.Frame.Command = command
	return st
}

// sent returns the steps in which the client has sent one of those commands.
func (d departure) sent(commands ...string) (steps []scenario.Step) {
	for _, st := range d.before {
		if st.Of == d.client && st.Sends(commands...) {
			steps = append(steps, st)
		}
	}
	return steps
}

// subscriptionIDs returns the ids that the client has subscribed with, each once.
func (d departure) subscriptionIDs() (ids []scenario.Text) {
	for _, st := range d.sent("SUBSCRIBE") {
		if id := st.Frame.Value("id"); !slices.ContainsFunc(ids, func(other scenario.Text) bool { return slices.Equal(id, other) }) {
			ids = append(ids, id)
		}
	}
	return ids
}

// withHeader returns the departure of a client whose frames with one of those commands have had a further header.
func (d departure) withHeader(name, value string, commands ...string) departure {
	d.before = (&scenario.Scenario{Steps: d.before}).Edited(func(st *scenario.Step) {
		if st.Of == d.client && st.Sends(commands...) {
			st.Frame.Set(name, scenario.Literal(value))
		}
	}).Steps
	return d
}

// longestSilence is five of the intervals that a client promises. Brokers give up after two or three.
const longestSilence = 5 * time.Second

// promisingBeats returns the departure of a client that has promised a heart-beat every second.
func (d departure) promisingBeats() departure {
	if d.sent("CONNECT", "STOMP") == nil {
		d.before = slices.Insert(slices.Clone(d.before), slices.IndexFunc(d.before, stepOf(d.client)), d.send("CONNECT"))
	}
	return d.withHeader("heart-beat", "1000,0", "CONNECT", "STOMP")
}

// onOneConnection returns the departure of a client that is its own heir.
func (d departure) onOneConnection() departure {
	var after []scenario.Step
	for _, st := range d.after {
		if d.heir != "" && st.Of == d.heir {
			if st.Sends("CONNECT", "STOMP") {
				continue
			}
			st.Of = d.client
		}
		after = append(after, st)
	}
	d.after = after
	return d
}
