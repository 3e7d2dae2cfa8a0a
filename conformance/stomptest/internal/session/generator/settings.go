package generator

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A session may begin with settings that should change nothing. The model does not know of them, so the session is made to keep them
// neutral. In the planned sessions c0 sends, and c1 subscribes.

// A Script returns a planned session for an ack mode.
type Script func(mode string) []Step

// QuickScripts are those of a plain run, and AllScripts those of a campaign.
var (
	QuickScripts = []Script{burst, returning("c1 > DISCONNECT")}
	AllScripts   = []Script{
		burst, subscribingOften, returning("c1 > DISCONNECT"), transactions, returning("c1 reset"), returning("c1 close"), returning("c1 leave refused"),
	}
)

const (
	toQueue = "c1 > SUBSCRIBE id:s0 destination:{queue} ack:"
	toTopic = "c1 > SUBSCRIBE id:s2 destination:{topic} ack:"
	sends   = "c0 > SEND destination:{queue}"
	posts   = "c0 > SEND destination:{topic}"
)

// burst sends more messages than a small window holds, and some before the queue has a subscriber.
func burst(string) []Step {
	return session.Lines(sends+" times 2", toQueue+"auto", toTopic+"auto", sends+" times 20", posts+" times 20")
}

// returning has a subscriber acknowledge a message, leave with others, and come back.
func returning(leaves string) Script {
	return func(mode string) []Step {
		both := session.Lines(toQueue+mode, toTopic+mode, sends+" times 2", posts)
		if mode == "auto" {
			return slices.Concat(both, session.Lines(leaves, "c1 > CONNECT"), both)
		}
		return slices.Concat(both, session.Lines("c1 awaits 3", "c1 > ACK", leaves, "c1 > CONNECT"), both)
	}
}

// subscribingOften ends each subscription and makes it again at once, several times.
func subscribingOften(string) []Step {
	often := func(subscribes, send, id string) []Step {
		again := session.Lines(send, "c1 > UNSUBSCRIBE id:"+id, subscribes)
		return slices.Concat(session.Lines(subscribes), slices.Repeat(again, 4), session.Lines(send+" times 2"))
	}
	return append(often(toQueue+"auto", sends, "s0"), often(toTopic+"auto", posts, "s2")...)
}

// transactions aborts some messages, commits others, and turns one down.
func transactions(mode string) []Step {
	steps := session.Lines(toQueue+mode, toTopic+"auto")
	for _, end := range []string{"ABORT", "COMMIT"} {
		const staged = " transaction:t1"
		steps = append(steps, session.Lines("c0 > BEGIN"+staged, sends+staged+" times 2", posts+staged+" times 2", "c0 > "+end+staged)...)
	}
	return append(steps, session.Lines("c1 awaits 2", "c1 > NACK")...)
}

// WithSetting returns a planned session with one setting.
func (g *Generator) WithSetting(script Script, setting scenario.Setting) []Step {
	mode := "auto"
	if modes := g.AckModes(); len(modes) > 0 && !setting.Needs(scenario.AutoAck) {
		mode = modes[0]
	}
	return Fitted(g.Abilities, script(mode), []scenario.Setting{setting})
}

// ForSettings draws one setting, two, or now and then more, and a session that is yet to be [Fitted] to them. Each of kinds has the
// settings that are about one thing.
func (g *Generator) ForSettings(kinds [][]scenario.Setting, r *rand.Rand) (steps []Step, settings []scenario.Setting) {
	for range generate.OneOf(r, 1, 2, 2, 2, 3, 5) {
		setting := generate.OneOf(r, generate.OneOf(r, kinds...)...)
		if !slices.ContainsFunc(settings, func(other scenario.Setting) bool { return !setting.Meets(other) }) {
			settings = append(settings, setting)
		}
	}
	a := g.Abilities
	a.NoLoopback = a.NoLoopback || session.AnyNeeds(settings, scenario.OthersSend)
	w := g.swarm(a, r)
	w.suffixed, w.length, w.mostCount, w.largest = 0, min(w.length, Long), min(w.mostCount, usualCount), min(w.largest, largeBodies[1])
	w.subscribesFirst = r.IntN(2) == 0
	switch {
	case session.AnyNeeds(settings, scenario.Queues):
		w.destinations = []string{queue}
	case session.AnyNeeds(settings, scenario.Topics):
		w.destinations = []string{topic}
	}
	if session.AnyNeeds(settings, scenario.AutoAck) {
		w.modes = append(w.modes, "auto", "auto")
	}
	if steps = w.session(r); r.IntN(2) == 0 {
		steps = subscribingAgain(steps, r)
	}
	return Tidy(g.Abilities, steps), settings
}

// subscribingAgain has some subscriptions end and be made again, at once or after the next few steps.
func subscribingAgain(steps []Step, r *rand.Rand) []Step {
	for at := len(steps) - 1; at >= 0; at-- {
		if st := steps[at]; st.Sends("SUBSCRIBE") && r.IntN(2) == 0 {
			st.Again = 0
			later := min(at+1+r.IntN(4), len(steps))
			steps = slices.Insert(slices.Clone(steps), later, session.Frame(session.Conn(st), "UNSUBSCRIBE", "id", session.Label(st)), st)
		}
	}
	return steps
}

// Fitted returns a session with settings, and without the steps that would break their conditions.
func Fitted(a session.Abilities, steps []Step, settings []scenario.Setting) (kept []Step) {
	needs := func(c scenario.Condition) bool { return session.AnyNeeds(settings, c) }
	for _, setting := range settings {
		kept = append(kept, Step{Do: scenario.With, Argument: setting.Text})
	}
	a.Peers = session.MaxPeers
	s, had := newScene(a, kept...), map[string]bool{}
	for _, st := range session.Edit(steps, func(st *Step) { fit(st, needs) }) {
		destination, subscribes := session.Destination(st), st.Sends("SUBSCRIBE")
		switch ofTopic := session.IsTopic(destination); {
		case destination != "" && (ofTopic && needs(scenario.Queues) || !ofTopic && needs(scenario.Topics)):
		case subscribes && s.subscribed(destination) && needs(scenario.OneSubscriber):
		case st.Sends("SEND") && !s.subscribed(destination) && had[destination] && needs(scenario.Emptied):
		case st.Do == scenario.Await && !slices.ContainsFunc(s.conns[session.Conn(st)].subs, subscription.needsAcks):
		case s.tryTake(st):
			kept, had[destination] = append(kept, st), had[destination] || subscribes
		}
	}
	// The subscriber that empties a queue at the end of a session has to be the only one.
	for conn, c := range s.conns {
		if needs(scenario.OneSubscriber) && slices.ContainsFunc(c.subs, subscription.needsAcks) {
			kept = append(kept, session.Frame(conn, "DISCONNECT"))
		}
	}
	return session.Spell(kept)
}

func fit(st *Step, needs func(scenario.Condition) bool) {
	if session.LeavesBy(scenario.ByCutting)(*st) {
		st.Argument = scenario.ByClosing // half a frame cannot get the headers
	}
	if needs(scenario.Emptied) {
		st.Unordered = false
		st.Frame.Remove("transaction")
	}
	if !st.Sends("SUBSCRIBE") {
		return
	}
	if needs(scenario.Emptied) {
		st.Frame.Set("ack", scenario.Literal("auto"))
	}
	if needs(scenario.OneSubscriber) {
		st.Again = 0
	}
	if needs(scenario.DistinctIDs) {
		session.Rename(st, "")
	}
}
