package generator

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A habit changes a drawn session to do something that applications do all the time, and independent random draws almost never.
type habit func(application, []Step) []Step

var habits = []habit{application.usesWords, application.relatesValues, application.hasMany, application.hurries}

// An application is what the habits of one session draw from.
type application struct {
	*Generator
	r *rand.Rand
}

func (a application) oneIn(n int) bool { return a.r.IntN(n) == 0 }

// amend changes a step, unless the version or the target could not take the result.
func (a application) amend(st *Step, change func(*Step)) {
	if other := session.Edit([]Step{*st}, change)[0]; carries(a.Abilities, other) {
		*st = other
	}
}

func (a application) word(source grammar.WordSource) string {
	return source.From(a.Words)(a.r, a.Version)
}

// usesWords gives frames the headers, bodies and ids of the dictionary.
func (a application) usesWords(steps []Step) []Step {
	names := a.oneIn(3)
	return session.Edit(steps, func(st *Step) {
		if names && session.Opens(*st) {
			session.Rename(st, a.word(grammar.IDWord))
		}
		if names && mayAskReceipt(*st) && !st.Unordered && a.oneIn(3) {
			session.SetReceipt(st, a.word(grammar.IDWord))
		}
		if !st.Sends("SEND") {
			return
		}
		// With more headers, a refusal could be for their number.
		for n := a.r.IntN(6); n > len(session.UserHeaders(*st)); n-- {
			a.amend(st, func(st *Step) { session.SetUserHeaders(st, append(session.UserHeaders(*st), a.header())) })
		}
		if st.Again == 0 && st.Frame.Body == nil {
			a.amend(st, a.fillBody)
		}
	})
}

func (a application) header() scenario.Header {
	value := a.Words.Value(a.r)
	if name, ok := a.Words.UserWord(a.r); ok && grammar.IsShort(name) && words.RoleOf(name) == words.Opaque && !monitor.IsServerHeader(name) {
		return scenario.Header{Name: scenario.Text{{Name: scenario.NameOwn}, {Literal: name}}, Value: scenario.Literal(value)}
	}
	switch a.r.IntN(6) {
	case 0:
		return session.Header(a.word(grammar.NameWord), generate.OneOf(a.r, "1", value))
	case 1, 2:
		return session.Header("", value)
	}
	h := words.DrawHeader(a.r)
	return session.Header(h.Name, h.Value)
}

func (a application) fillBody(st *Step) {
	switch a.r.IntN(4) {
	case 0, 1:
		c := words.DrawContent(a.r)
		st.Frame.Set("content-type", scenario.Literal(c.Type))
		session.SetText(st, c.Body)
	case 2:
		session.SetText(st, a.Words.Value(a.r))
	}
	session.SetUncounted(st, session.Uncounted(*st) || a.oneIn(4))
}

// relatesValues derives ids, headers and destinations from earlier ones.
func (a application) relatesValues(steps []Step) []Step {
	series := map[string]*words.Series{}
	// A broker may keep the ids of different things in one table.
	oneSeries, inHeaders, inReceipts, nests := a.oneIn(4), a.oneIn(3), a.oneIn(3), a.oneIn(2)
	next := func(of, fresh string) string {
		if oneSeries && of != "name" {
			of = ""
		}
		if series[of] == nil {
			series[of] = &words.Series{}
		}
		return series[of].Next(a.r, fresh)
	}
	return session.Edit(steps, func(st *Step) {
		if nests && session.Destination(*st) == otherQueue {
			session.SetDestination(st, scenario.NameNested)
		}
		switch {
		case session.Opens(*st) && st.Sends("SUBSCRIBE"):
			session.Rename(st, next("id", generate.OneOf(a.r, "sub-1", "sub-10", "1", "orders")))
		case session.Opens(*st):
			session.Rename(st, next("transaction", generate.OneOf(a.r, "tx-1", "tx-10", "1")))
		case st.Sends("SEND") && inHeaders && session.UserHeaders(*st) == nil:
			var headers []scenario.Header
			for _, name := range []string{"correlation-id", next("name", "x-key"), next("name", "x-key")} {
				headers = append(headers, session.Header(name, next("value", "req-1")))
			}
			a.amend(st, func(st *Step) { session.SetUserHeaders(st, headers) })
		}
		if inReceipts && mayAskReceipt(*st) && !st.Unordered {
			session.SetReceipt(st, next("receipt", "receipt-1"))
		}
	})
}

// count returns one just above a likely limit.
func (a application) count() int { return generate.OneOf(a.r, 11, 17, 17, 33, 33, 65, 129) }

// hasMany gives a session a large number of one thing.
func (a application) hasMany(steps []Step) []Step {
	command := generate.OneOf(a.r, "SUBSCRIBE", "SUBSCRIBE", "SUBSCRIBE", "SEND", "BEGIN", "none")
	at := slices.IndexFunc(steps, session.Sends(command))
	if at < 0 || command == "SUBSCRIBE" && a.Version == "1.0" {
		return slices.Concat(a.cycles(), steps)
	}
	return session.EditAt(steps, at, func(st *Step) {
		switch {
		case command == "SEND" && a.oneIn(2):
			headers := slices.Repeat([]scenario.Header{session.Header("", session.PlainValue)}, min(a.count(), 65))
			a.amend(st, func(st *Step) { session.SetUserHeaders(st, headers) })
		case command == "SUBSCRIBE" && a.Topics && !a.oneIn(4):
			// Only a topic owes a message to every subscription.
			st.Again = a.count() - 1
			session.SetDestination(st, topic)
			st.Frame.Set("ack", scenario.Literal("auto"))
		default:
			st.Again = a.count() - 1
		}
	})
}

// cycles returns something that is opened and closed many times.
func (a application) cycles() []Step {
	reader := a.LeastPeers() - 1
	staged := session.Send(0, queue)
	staged.Frame.Set("transaction", scenario.Literal("t1"))
	cycle := generate.OneOf(a.r,
		[]Step{session.Subscribe(reader, "s0", queue, "auto"), session.Frame(reader, "UNSUBSCRIBE", "id", "s0")},
		[]Step{session.Frame(0, "BEGIN", "transaction", "t1"), staged, session.Frame(0, generate.OneOf(a.r, "COMMIT", "ABORT"), "transaction", "t1")},
		[]Step{generate.OneOf(a.r, session.Leave(0, scenario.ByReset), session.Frame(0, "DISCONNECT")), session.Frame(0, "CONNECT")},
	)
	return slices.Repeat(cycle, min(a.count(), 33))
}

// Up to ShortChurn subscriptions are made and ended without any gap.
const ShortChurn = 8

// Churn returns the step that makes and ends so many subscriptions on the connection and the destination of a SUBSCRIBE.
func Churn(subscribe Step, count int) Step {
	st := Step{Do: scenario.Churn, Of: subscribe.Of, Count: count}
	session.SetDestination(&st, session.Destination(subscribe))
	return st
}

// hurries ends subscriptions without asking for a receipt, as a page does that mounts and unmounts its parts.
func (a application) hurries(steps []Step) (hurried []Step) {
	churns := 1 + a.r.IntN(2)
	for _, st := range steps {
		switch {
		case st.Doubtful:
		case st.Sends("UNSUBSCRIBE") && session.ID(st) != "":
			st.Unordered = true
		case session.Sends("SUBSCRIBE")(st) && st.Again == 0 && churns > 0 && a.Version != "1.0":
			hurried = append(hurried, Churn(st, generate.OneOf(a.r, ShortChurn, mostChurn, mostChurn)))
			churns--
		}
		hurried = append(hurried, st)
	}
	return hurried
}

// repeatsSteps plays a few steps again with equal values: what a broker gets right once it may get wrong the second time, for the same
// message, transaction or subscription. Only the bodies differ, by which the model tells messages apart.
func (a application) repeatsSteps(steps []Step) []Step {
	if len(steps) == 0 {
		return steps
	}
	from := a.r.IntN(len(steps))
	to := min(len(steps), from+1+a.r.IntN(4))
	again := steps[from:to]
	if a.oneIn(2) {
		again = withOneReceipt(again)
	}
	again = slices.Concat(a.opposite(steps[from]), again)
	return slices.Concat(steps[:to], slices.Repeat(again, generate.OneOf(a.r, 1, 1, 2, 4)), steps[to:])
}

// opposite returns what has to come before a step that opens or closes something can come again.
func (a application) opposite(st Step) []Step {
	switch conn, label := session.Conn(st), session.Label(st); {
	case st.Sends("SUBSCRIBE"):
		return []Step{session.Frame(conn, "UNSUBSCRIBE", "id", label)}
	case st.Sends("BEGIN"):
		return []Step{session.Frame(conn, generate.OneOf(a.r, "COMMIT", "ABORT"), "transaction", label)}
	case st.Sends("COMMIT", "ABORT"):
		return []Step{session.Frame(conn, "BEGIN", "transaction", label)}
	case st.Do == scenario.Leave, st.Sends("DISCONNECT"):
		return []Step{session.Frame(conn, "CONNECT")}
	}
	return nil
}

func withOneReceipt(steps []Step) []Step {
	return session.EditIf(steps, mayAskReceipt, func(st *Step) { session.MarkReceipt(st, scenario.NameAgain, true) })
}

// hasVisitors has visitors come and go during a session, and some of its own connections refused.
func (a application) hasVisitors(steps []Step) []Step {
	invalid := func() uint8 { return uint8(a.r.IntN(len(session.InvalidFrames))) }
	steps = session.EditIf(steps, session.Does(scenario.Leave), func(st *Step) {
		if a.oneIn(2) {
			st.Argument, st.Packing.Position = scenario.ByRefusal, invalid()
		}
	})
	for range 1 + a.r.IntN(2) {
		comes := a.r.IntN(min(len(steps), Few) + 1)
		leave := visitorsLeave(generate.OneOf(a.r, quickLeaving...))
		leave.Unordered, leave.Packing.Position = !a.oneIn(3), invalid()
		steps = slices.Insert(steps, comes+a.r.IntN(len(steps)+1-comes), leave)
		steps = slices.Insert(steps, comes, session.Visit(min(generate.OneOf(a.r, 1, 2, 3, 12), a.Parallel)))
	}
	return steps
}
