package property

import (
	"cmp"
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// A session may begin with settings that should change nothing. The model does not know of them. The session is drawn so that they stay
// neutral, and its connections check that they do.

// SettingCases returns one for each kind of setting, which plays a few short sessions with each setting of that kind.
func SettingCases(all []scenario.Setting) (cases []conformance.Case) {
	for _, ofKind := range setting.ByKind(all) {
		kind := ofKind[0].Kind
		p := preset{
			id: "stomp/server/settings/" + kind, title: "a setting of the kind " + kind + " changes nothing where it cannot matter",
			peers: 2, sample: true, plainFrames: true, anyVersion: true, settings: ofKind,
			plan: func(x *search) [][]move { return x.withEachSetting(burstSession, returnSession) },
		}
		// A finding rests on its own control, and not on what other cases have found. So it can be confirmed while they run.
		c := p.asCase()
		c.Last, c.Apart, c.Long, c.Laws, c.Run = false, true, true, []string{SettingLaw}, p.runOrRepeat
		cases = append(cases, c)
	}
	return cases
}

// SettingGenerator returns the generator of sessions with settings.
func SettingGenerator(all []scenario.Setting) conformance.Case {
	c := preset{
		id: "stomp/server/fuzz/settings", title: "sessions do what the model allows with settings that should change nothing",
		peers: 3, plainFrames: true, anyVersion: true, settings: all,
		plan: func(x *search) [][]move {
			return x.withEachSetting(burstSession, againSession, returnSession, transactionSession, dropSession(""), dropSession(byClosing), dropSession(byRefusal))
		},
	}.asCase()
	c.Endless, c.Opens, c.Laws = true, true, []string{SettingLaw}
	return c
}

type leastSessionKey struct{ id string }

// runOrRepeat spares the attempt that confirms a finding the search and the shrinking, which its long deadlines would draw out.
func (p preset) runOrRepeat(ctx context.Context, t *conformance.T) {
	least := casecontext.Shared[json.RawMessage](ctx, leastSessionKey{p.id})
	x := newSearch(t, p)
	x.onReport = func(c counterexample) { *least, _ = json.Marshal(c) } // plain fields
	if *least != nil {
		x.replay(*least)
		return
	}
	x.run()
}

// findUsableSettings ends the case if the target accepts none.
func (x *search) findUsableSettings() {
	s := check.NewT(x.t)
	usable, unused := probe.Usable(s.Client, x.version, x.settings)
	if !x.sample {
		AimAtSettings(s, x.settings)
		cleanup.SoFar(s.Client)
	}
	for _, setting := range x.settings {
		if unused[setting.Name()] == probe.BrokerDown {
			x.t.Inconclusive("%s: %s", setting.Label, probe.BrokerDown)
		}
		if why := unused[setting.Name()]; why != "" {
			x.t.Note("not used", "%s: %s", setting.Label, why)
		}
		switch why := unused[setting.Name()]; {
		case why == probe.Unanswered:
			x.silentSetting = cmp.Or(x.silentSetting, "with "+setting.Label+", "+why)
		// The broker confirms each frame, so it works, and has understood the header otherwise than Assay does.
		case why == probe.Undelivered && x.sample:
			x.t.Chose(SettingLaw, "a broker may give a header any meaning", "with "+setting.Label+", "+why)
		}
	}
	if usable == nil {
		x.doubtSilences()
		x.t.Unsupported("no setting can be used; of %s: %s", x.settings[0].Label, unused[x.settings[0].Name()])
	}
	x.settings = usable
}

// settingsOf returns those that a session begins with, and of those the ones whose headers are sent.
func settingsOf(moves []move) (all, sent []scenario.Setting) {
	for _, m := range moves {
		if m.Op != opSetting {
			continue
		}
		setting, _ := scenario.ParseSetting(m.Setting) // the scene has allowed it
		if all = append(all, setting); !m.Omitted {
			sent = append(sent, setting)
		}
	}
	return all, sent
}

func anyNeeds(settings []scenario.Setting, c scenario.Condition) bool {
	return slices.ContainsFunc(settings, func(s scenario.Setting) bool { return s.Needs(c) })
}

func sendsSettings(moves []move) bool {
	return slices.ContainsFunc(moves, func(m move) bool { return m.Op == opSetting && !m.Omitted })
}

func omitSettings(m *move) { m.Omitted = m.Op == opSetting }

// settingFeatures returns one for each setting of a session. Its control differs in nothing but those headers.
func settingFeatures(moves []move) (features []feature) {
	_, sent := settingsOf(moves)
	for _, setting := range sent {
		f := ofMoves("", "", nil, func(m *move) { m.Omitted = m.Omitted || m.Setting == setting.Text })
		f.Need = NeedOf(setting)
		features = append(features, f)
	}
	return features
}

func isOfSetting(f feature) bool { return IsOfSetting(f.Need) }

// The planned sessions. Connection 0 sends, and connection 1 subscribes.

func subscribes(dest int, mode string) move {
	return move{Op: opSubscribe, Conn: 1, Sub: dest, Dest: dest, Mode: mode}
}

func sends(dest, n int) move { return move{Op: opSend, Dest: dest, More: n - 1} }

// burstSession sends more messages than a small window holds, and some before the queue has a subscriber.
func burstSession(string) []move {
	return []move{sends(0, 2), subscribes(0, "auto"), subscribes(topicDest, "auto"), sends(0, 20), sends(topicDest, 20)}
}

// returnSession has a subscriber acknowledge a message, leave with others, and come back.
func returnSession(mode string) []move {
	both := []move{subscribes(0, mode), subscribes(topicDest, mode), sends(0, 2), sends(topicDest, 1)}
	return slices.Concat(both, []move{{Op: opAck, Conn: 1, Awaits: 3}, {Op: opDisconnect, Conn: 1}, {Op: opConnect, Conn: 1}}, both)
}

// dropSession is returnSession with another way of leaving.
func dropSession(way string) func(mode string) []move {
	return func(mode string) []move {
		return changed(returnSession(mode), func(m *move) {
			if m.Op == opDisconnect {
				m.Op, m.Leaves = opDrop, way
			}
		})
	}
}

// againSession ends each subscription and makes it again at once, several times.
func againSession(string) (moves []move) {
	for _, dest := range []int{0, topicDest} {
		again := []move{sends(dest, 1), {Op: opUnsubscribe, Conn: 1, Sub: dest}, subscribes(dest, "auto")}
		moves = slices.Concat(moves, []move{subscribes(dest, "auto")}, slices.Repeat(again, 4), []move{sends(dest, 2)})
	}
	return moves
}

// transactionSession aborts some messages, commits others, and turns one down.
func transactionSession(mode string) []move {
	moves := []move{subscribes(0, mode), subscribes(topicDest, "auto")}
	for _, end := range []string{opAbort, opCommit} {
		moves = append(moves, move{Op: opBegin, Tx: 1}, move{Op: opSend, Tx: 1, More: 1}, move{Op: opSend, Dest: topicDest, Tx: 1, More: 1}, move{Op: end, Tx: 1})
	}
	return append(moves, move{Op: opNack, Conn: 1, Awaits: 2})
}

// withEachSetting returns each of the sessions with each setting alone.
func (x *search) withEachSetting(sessions ...func(mode string) []move) (all [][]move) {
	for _, session := range sessions {
		for _, setting := range x.settings {
			mode := "auto"
			if modes := x.ackModes(); len(modes) > 0 && !setting.Needs(scenario.AutoAck) {
				mode = modes[0]
			}
			moves := session(mode)
			// What a broker does when such a destination loses its subscriber is a race, and a plain run has to give the same result every time.
			if !x.sample || !setting.Needs(scenario.Emptied) || !slices.ContainsFunc(moves, isOp(opDisconnect)) {
				all = append(all, x.fitted(append(moves, move{Op: opEnd}), []scenario.Setting{setting}))
			}
		}
	}
	return all
}

// drawWithSettings returns a session with one setting, with two, or now and then with more.
func (x *search) drawWithSettings(r *rand.Rand) []move {
	var settings []scenario.Setting
	kinds := setting.ByKind(x.settings)
	for range generate.OneOf(r, 1, 2, 2, 2, 3, 5) {
		setting := generate.OneOf(r, generate.OneOf(r, kinds...)...)
		if !slices.ContainsFunc(settings, func(other scenario.Setting) bool { return !setting.Meets(other) }) {
			settings = append(settings, setting)
		}
	}
	a := x.abilities
	a.noLoopback = a.noLoopback || anyNeeds(settings, scenario.OthersSend)
	w := x.swarm(a, r)
	w.suffixed, w.length, w.mostCount, w.largest = 0, min(w.length, longSession), min(w.mostCount, 129), min(w.largest, largeBodies[1])
	w.subscribesFirst = r.IntN(2) == 0
	switch {
	case anyNeeds(settings, scenario.Queues):
		w.dests = []int{0}
	case anyNeeds(settings, scenario.Topics):
		w.dests = []int{topicDest}
	}
	if anyNeeds(settings, scenario.AutoAck) {
		w.modes = append(w.modes, "auto", "auto")
	}
	moves := w.session(r)
	if r.IntN(2) == 0 {
		moves = subscribingAgain(moves, r)
	}
	return x.fitted(x.possible(x.others.Avoid(moves, x.version, r)), settings)
}

// subscribingAgain has some subscriptions end and be made again, at once or after the next few moves.
func subscribingAgain(moves []move, r *rand.Rand) []move {
	for at := len(moves) - 2; at >= 0; at-- {
		if m := moves[at]; m.Op == opSubscribe && r.IntN(2) == 0 {
			m.More = 0
			later := min(at+1+r.IntN(4), len(moves)-1)
			moves = slices.Insert(slices.Clone(moves), later, move{Op: opUnsubscribe, Conn: m.Conn, Sub: m.Sub}, m)
		}
	}
	return moves
}

// fitted returns a session with settings, and without the moves that would break their conditions.
func (a abilities) fitted(moves []move, settings []scenario.Setting) (kept []move) {
	needs := func(c scenario.Condition) bool { return anyNeeds(settings, c) }
	for _, setting := range settings {
		kept = append(kept, move{Op: opSetting, Setting: setting.Text})
	}
	a.peers, a.noLoopback = maxPeers, a.noLoopback || needs(scenario.OthersSend)
	s, had := newScene(a), map[int]bool{}
	for _, m := range moves {
		if m.Leaves == byCutting {
			m.Leaves = byClosing // half a frame cannot get the headers
		}
		if needs(scenario.Emptied) {
			m.Bare, m.Tx = false, 0
			if m.Op == opSubscribe {
				m.Mode = "auto"
			}
		}
		if m.Op == opSubscribe && needs(scenario.OneSubscriber) {
			m.More = 0
		}
		if m.Op == opSubscribe && needs(scenario.DistinctIDs) {
			m.Name = ""
		}
		subscribed := slices.ContainsFunc(s.conns[:], func(c sceneConn) bool { return c.subscribed(m.Dest) })
		switch {
		case m.hasDestination() && (m.Dest == topicDest && needs(scenario.Queues) || m.Dest != topicDest && needs(scenario.Topics)):
		case m.Op == opSubscribe && subscribed && needs(scenario.OneSubscriber):
		case m.Op == opSend && !subscribed && had[m.Dest] && needs(scenario.Emptied):
		case m.Op == opEnd && needs(scenario.OneSubscriber):
			kept = append(append(kept, s.endingAckedSubscriptions()...), m)
		case s.Allows(m):
			s, kept = s.After(m), append(kept, m)
			had[m.Dest] = had[m.Dest] || m.Op == opSubscribe
		}
	}
	return kept
}

// endingAckedSubscriptions makes room for the subscriber that empties a queue at the end of a session.
func (s scene) endingAckedSubscriptions() (moves []move) {
	for conn, c := range s.conns {
		if slices.ContainsFunc(c.subs[:], func(sub sceneSub) bool { return sub.open && sub.mode != "auto" }) {
			moves = append(moves, move{Op: opDisconnect, Conn: conn})
		}
	}
	return moves
}

// A race counts as one of a setting if at least leastRaces of racePlays plays show it, and none of twice as many controls. Chance alone
// does that in less than one of a thousand cases.
const racePlays, leastRaces = 2 * triage.RacyPlays, 6

// settingsNeeded returns the settings of a least session without each of which its failure does not show.
func (x *search) settingsNeeded(f *failure, learnt triage.Result[feature]) (needed []triage.Condition) {
	switch learnt.Shows {
	case triage.Always:
		if !slices.ContainsFunc(learnt.Needs, isOfSetting) {
			return nil
		}
		// One whose control was not decided stays unnamed, so that the headline does not blame the others for more than they do.
		return triage.Select(learnt.Conditions, worthNaming(settingFeatures(f.Input), f.Evidence.found[0]))
	case triage.Never:
		return nil
	}
	if f.Count(racePlays, f.Input, false) < leastRaces {
		return nil
	}
	for _, need := range settingFeatures(f.Input) {
		control := *f
		without := triage.If(control.Count(2*racePlays, need.remove(f.Input), false) > 0)
		if need.When += " (not every time)"; !x.shared.TooLateFor(f.Evidence.found[0]) {
			needed = append(needed, triage.Compare(triage.Fails, without, need.Need)...)
		}
	}
	return needed
}

// besideSettings returns the other needs of a session, without those that the conditions of its settings imply.
func besideSettings(conditions []triage.Condition, moves []move) []triage.Condition {
	_, sent := settingsOf(moves)
	return slices.DeleteFunc(conditions, func(c triage.Condition) bool {
		n := c.Need()
		return IsOfSetting(n) || n.When == "" || n.Family == "topic" && anyNeeds(sent, scenario.Topics)
	})
}

// withoutNeedlessSettings returns the outcome of the same session without its settings, if that has the failure too.
func (x *search) withoutNeedlessSettings(o outcome) outcome {
	if !sendsSettings(o.moves) {
		return o
	}
	plain := x.play(changed(o.moves, omitSettings), false)
	plain.found = slices.DeleteFunc(plain.found, func(f conformance.Finding) bool { return !sameFailure(o.found[0], f) })
	if len(plain.found) == 0 {
		return o
	}
	return plain
}
