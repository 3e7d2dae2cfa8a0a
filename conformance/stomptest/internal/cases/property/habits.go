package property

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A habit changes a drawn session to do something that applications do all the time, and independent random draws almost never.
type habit func(application, []move) []move

var habits = []habit{application.usesWords, application.relatesValues, application.hasMany, application.hurries}

// An application is what the habits of one session draw from.
type application struct {
	abilities
	dictionary *words.Dictionary
	r          *rand.Rand
	parallel   int // a user who lowers it may do so for a limit on connections
}

func (a application) oneIn(n int) bool { return a.r.IntN(n) == 0 }

// amend changes a move, unless the version or the target could not take the result.
func (a application) amend(m *move, change func(*move)) {
	other := *m
	other.Headers = slices.Clone(m.Headers)
	change(&other)
	if a.carries(other) {
		*m = other
	}
}

func (a application) word(source grammar.WordSource) string {
	return source.From(a.dictionary)(a.r, a.version)
}

// usesWords gives frames the headers, bodies and ids of the dictionary.
func (a application) usesWords(moves []move) []move {
	names := a.oneIn(3)
	return changed(moves, func(m *move) {
		if names && (m.Op == opSubscribe || m.Op == opBegin) {
			m.Name = vary.Text(a.word(grammar.IDWord))
		}
		if names && m.command() != "" && !m.Bare && a.oneIn(3) {
			m.Receipt = vary.Text(a.word(grammar.IDWord))
		}
		if m.Op != opSend {
			return
		}
		// With more headers, a refusal could be for their number.
		for n := a.r.IntN(6); n > len(m.Headers); n-- {
			a.amend(m, func(m *move) { m.Headers = append(m.Headers, a.header()) })
		}
		if m.Size == 0 && m.More == 0 && !m.Empty && m.Body == "" {
			a.amend(m, a.fillBody)
		}
	})
}

func (a application) header() header {
	value := vary.Text(a.dictionary.Value(a.r))
	if name, ok := a.dictionary.UserWord(a.r); ok && grammar.IsShort(name) && words.RoleOf(name) == words.Opaque && !monitor.IsServerHeader(name) {
		return header{Name: vary.Text(name), Value: value, Custom: true}
	}
	switch a.r.IntN(6) {
	case 0:
		return header{Name: vary.Text(a.word(grammar.NameWord)), Value: generate.OneOf(a.r, "1", value)}
	case 1, 2:
		return header{Value: value}
	}
	h := words.DrawHeader(a.r)
	return header{Name: vary.Text(h.Name), Value: vary.Text(h.Value)}
}

func (a application) fillBody(m *move) {
	switch a.r.IntN(4) {
	case 0, 1:
		c := words.DrawContent(a.r)
		m.Type, m.Body = c.Type, vary.Text(c.Body)
	case 2:
		m.Body = vary.Text(a.dictionary.Value(a.r))
	}
	m.Uncounted = m.Uncounted || a.oneIn(4)
}

// relatesValues derives ids, headers and destinations from earlier ones.
func (a application) relatesValues(moves []move) []move {
	series := map[string]*words.Series{}
	// A broker may keep the ids of different things in one table.
	oneSeries, inHeaders, inReceipts, nests := a.oneIn(4), a.oneIn(3), a.oneIn(3), a.oneIn(2)
	next := func(of, fresh string) vary.Text {
		if oneSeries && of != "name" {
			of = ""
		}
		if series[of] == nil {
			series[of] = &words.Series{}
		}
		return vary.Text(series[of].Next(a.r, fresh))
	}
	return changed(moves, func(m *move) {
		m.Nested = nests && m.hasDestination() && m.Dest == 1
		switch {
		case m.Op == opSubscribe:
			m.Name = next(m.Op, generate.OneOf(a.r, "sub-1", "sub-10", "1", "orders"))
		case m.Op == opBegin:
			m.Name = next(m.Op, generate.OneOf(a.r, "tx-1", "tx-10", "1"))
		case m.Op == opSend && inHeaders && m.Headers == nil:
			a.amend(m, func(m *move) {
				for _, name := range []vary.Text{"correlation-id", next("name", "x-key"), next("name", "x-key")} {
					m.Headers = append(m.Headers, header{Name: name, Value: next("value", "req-1")})
				}
			})
		}
		if inReceipts && m.command() != "" && !m.Bare {
			m.Receipt = next("receipt", "receipt-1")
		}
	})
}

// count returns one just above a likely limit.
func (a application) count() int { return generate.OneOf(a.r, 11, 17, 17, 33, 33, 65, 129) }

// hasMany gives a session a large number of one thing.
func (a application) hasMany(moves []move) []move {
	moves = changed(moves, func(*move) {})
	op := generate.OneOf(a.r, opSubscribe, opSubscribe, opSubscribe, opSend, opBegin, "")
	at := slices.IndexFunc(moves, func(m move) bool { return m.Op == op })
	if at < 0 || op == opSubscribe && a.version == "1.0" {
		return slices.Concat(a.cycles(), moves)
	}
	switch m := &moves[at]; {
	case op == opSend && a.oneIn(2):
		a.amend(m, func(m *move) { m.Headers = slices.Repeat([]header{{Value: "b"}}, min(a.count(), 65)) })
	case op == opSubscribe && a.topics && !a.oneIn(4):
		// Only a topic owes a message to every subscription.
		m.More, m.Dest, m.Mode = a.count()-1, topicDest, "auto"
	default:
		m.More = a.count() - 1
	}
	return moves
}

// cycles returns something that is opened and closed many times.
func (a application) cycles() []move {
	reader := a.leastPeers() - 1
	cycle := generate.OneOf(a.r,
		[]move{{Op: opSubscribe, Conn: reader, Mode: "auto"}, {Op: opUnsubscribe, Conn: reader}},
		[]move{{Op: opBegin, Tx: 1}, {Op: opSend, Tx: 1}, {Op: generate.OneOf(a.r, opCommit, opAbort), Tx: 1}},
		[]move{{Op: generate.OneOf(a.r, opDrop, opDisconnect)}, {Op: opConnect}},
	)
	return slices.Repeat(cycle, min(a.count(), 33))
}

// hurries ends subscriptions without asking for a receipt, as a page does that mounts and unmounts its parts.
func (a application) hurries(moves []move) []move {
	churns := 1 + a.r.IntN(2)
	return changed(moves, func(m *move) {
		switch {
		case m.Op == opUnsubscribe && !m.ByDestination:
			m.Unconfirmed = true
		case m.Op == opSubscribe && m.More == 0 && churns > 0 && a.version != "1.0":
			m.Churn = generate.OneOf(a.r, shortChurn, mostChurn, mostChurn)
			churns--
		}
	})
}

// withHabits gives a session the habits of its preset. A third of the sessions of the whole protocol get any.
func (x *search) withHabits(moves []move, r *rand.Rand) []move {
	a, chosen := application{x.abilities, x.shared.Words, r, x.shared.Parallel}, x.habits
	if x.whole && x.t.Input() == nil && a.oneIn(3) {
		chosen = append(generate.UpTo(r, 1, habits...), generate.OneOf(r, application.usesWords, application.usesWords, application.relatesValues))
	}
	// Such a broker is otherwise never sent an UNSUBSCRIBE.
	if x.mutesUnsubscribe && x.whole && x.t.Input() == nil && a.oneIn(2) {
		chosen = append(slices.Clip(chosen), application.hurries)
	}
	if chosen == nil {
		return moves
	}
	for _, h := range chosen {
		moves = h(a, moves)
	}
	return x.possible(x.known.Avoid(x.possible(moves), x.version, r))
}
