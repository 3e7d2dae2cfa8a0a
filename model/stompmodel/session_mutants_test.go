package stompmodel

import (
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/model/stompmodel/stompcodec"
	"github.com/assay/assay/spec/testtier"
)

func mustSession(t testing.TB, cfg SessionConfig) *Session {
	t.Helper()
	m, err := NewSession(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestSessionScopesHold explores the scopes to their ends.
func TestSessionScopesHold(t *testing.T) {
	testtier.Long(t)
	for _, tc := range []struct {
		version       stompcodec.Version
		scope         string
		states, edges int64
	}{
		{stompcodec.V12, "small", 4332, 129960},
		{stompcodec.V12, "handshake, 1.2 only", 24, 880},
		{stompcodec.V12, "handshake, any version", 60, 2200},
		{stompcodec.V12, "records", 819, 32760},
		{stompcodec.V12, "settlement", 6041, 199353},
		{stompcodec.V11, "settlement", 6073, 200409},
		{stompcodec.V10, "settlement", 4437, 146421},
		{stompcodec.V12, "time", 127, 3063},
	} {
		t.Run(string(tc.version)+" "+tc.scope, func(t *testing.T) {
			machinetest.Holds(t, mustSession(t, machinetest.Named(t, SessionScopes(tc.version), tc.scope)), tc.states, tc.edges)
		})
	}
}

// A begunSession is a Session that is connected from the beginning, so that walks come to something.
type begunSession struct {
	*Session
	version string
}

func (m begunSession) Init() SessionState {
	s, _, _ := m.Do(m.Session.Init(), Sends(0, "CONNECT", "accept-version", m.version, "host", "h", "heart-beat", "2,2"))
	s, _, _ = m.Do(s, Delivers(0, NewFrame("CONNECTED", "version", m.version, "heart-beat", "2,2")))
	return s
}

// TestSessionWalks takes random walks through every scope, with limits that no walk reaches.
func TestSessionWalks(t *testing.T) {
	var machines []begunSession
	for _, v := range stompcodec.Versions() {
		for _, sc := range SessionScopes(v) {
			sc.Config.Limits = DefaultSessionLimits()
			machines = append(machines, begunSession{mustSession(t, sc.Config), string(v)})
		}
	}
	machinetest.Walks(t, machines, nil)
}

func sessionFaults() []mutanttest.Row[SessionConfig] {
	breaks := mutanttest.Breaks[SessionConfig]
	scope := func(more ...SessionAction) SessionConfig { return SessionConfig{Scope: begin(more...)} }
	in := func(version stompcodec.Version, more ...SessionAction) SessionConfig {
		v := string(version)
		return SessionConfig{MultiVersion: true, Scope: append([]SessionAction{
			Sends(0, "CONNECT", "accept-version", v, "host", "h", "heart-beat", "2,2"), Delivers(0, NewFrame("CONNECTED", "version", v, "heart-beat", "2,2")),
		}, more...)}
	}
	leave := func(kv ...string) SessionAction {
		return Sends(0, "UNSUBSCRIBE", append([]string{"id", "a"}, kv...)...)
	}
	sent := func(kv ...string) SessionAction {
		return Sends(0, "SEND", append([]string{"destination", "/q"}, kv...)...)
	}
	tx := func(command, id string) SessionAction { return Sends(0, command, "transaction", id) }
	bye := Sends(0, "DISCONNECT", "receipt", "s")
	ending := func(a SessionAction) SessionConfig { return scope(a) }
	open := opens("a", "client")
	one, two, three := Delivers(0, arrival("a", "1")), Delivers(0, arrival("a", "2")), Delivers(0, arrival("a", "3"))
	staged := scope(open, one, two, tx("BEGIN", "t"), tx("BEGIN", "u"), settles("ACK", "a", "1", "transaction", "t"), settles("ACK", "a", "2", "transaction", "u"),
		tx("COMMIT", "t"), tx("ABORT", "u"))
	individual := scope(opens("a", "client-individual"), one, two, settles("ACK", "a", "2"), tx("BEGIN", "t"), tx("BEGIN", "u"),
		settles("ACK", "a", "1", "transaction", "t"), settles("ACK", "a", "2", "transaction", "u"), tx("COMMIT", "t"), tx("ABORT", "u"))
	return []mutanttest.Row[SessionConfig]{
		breaks("subscriptions-unbounded", scope(open, opens("b", "auto"), opens("c", "auto")), "STOMP-LIMIT-014", "subscriptions", 5),
		breaks("transactions-unbounded", scope(tx("BEGIN", "t"), tx("BEGIN", "u"), tx("BEGIN", "v")), "STOMP-LIMIT-015", "transactions", 5),
		breaks("receipts-unbounded", scope(sent("receipt", "r"), sent("receipt", "s"), sent("receipt", "t")), "STOMP-LIMIT-016", "receipts", 5),
		breaks("deliveries-unbounded", scope(open, one, two, three, Delivers(0, arrival("a", "4"))), "STOMP-LIMIT-017", "at most 3", 7),
		breaks("subscribe-twice", scope(open), "STOMP-SUBSCRIBE-012", "no id twice", 4),
		breaks("reuse-unsettled", scope(open, opens("a", "client-individual"), one, leave()), "STOMP-SUBSCRIBE-013", "mode", 6),
		breaks("begin-twice", scope(tx("BEGIN", "t")), "STOMP-TX-006", "no id twice", 4),
		breaks("receipt-twice", scope(sent("receipt", "r")), "STOMP-RECEIPT-003", "no id twice", 4),
		breaks("delivery-twice", scope(open, one), "STOMP-ACK-010", "one key", 5),
		breaks("delivery-twice", in(stompcodec.V11, open, one), "STOMP-ACK-010", "one key", 5),
		breaks("delivery-twice", in(stompcodec.V10, open, one), "STOMP-ACK-010", "one key", 5),
		breaks("auto-recorded", scope(opens("a", "auto"), one), "STOMP-SUBSCRIBE-015", "never recorded", 4),
		breaks("finish-forgets", staged, "STOMP-TX-008", "in an open transaction", 7),
		breaks("finish-forgets", individual, "STOMP-TX-008", "COMMIT removes", 7),
		breaks("finish-all", individual, "STOMP-TX-008", "COMMIT removes", 8),
		breaks("receipt-keeps-subscription", scope(open, leave("receipt", "r"), Delivers(0, answer("r"))), "STOMP-UNSUBSCRIBE-006", "pending receipt", 5),
		breaks("receipt-keeps-subscription", scope(open, leave("receipt", "r"), Delivers(0, answer("r"))), "STOMP-UNSUBSCRIBE-006", "completes", 5),
		breaks("any-receipt-unsubscribes", scope(open, leave("receipt", "r"), sent("receipt", "s"), Delivers(0, answer("s"))), "STOMP-UNSUBSCRIBE-006", "completes", 6),
		breaks("any-receipt", scope(Delivers(0, answer("r"))), "STOMP-RECEIPT-005", "was pending", 3),
		breaks("oldest-receipt", scope(sent("receipt", "r"), sent("receipt", "s"), Delivers(0, answer("s"))), "STOMP-RECEIPT-004", "no other", 5),
		breaks("unsubscribe-at-once", scope(open, leave("receipt", "r")), "STOMP-UNSUBSCRIBE-007", "at once", 4),
		breaks("unsubscribe-twice", scope(open, leave("receipt", "r"), leave("receipt", "s")), "STOMP-UNSUBSCRIBE-005", "left alone", 5),
		breaks("unsubscribe-drops", scope(open, one, leave()), "STOMP-UNSUBSCRIBE-008", "deliveries", 5),
		breaks("unsubscribe-drops", scope(open, one, leave()), "STOMP-LIMIT-017", "deliveries come", 5),
		breaks("leaving-deaf", scope(open, one, leave("receipt", "r")), "STOMP-UNSUBSCRIBE-004", "is taken", 5),
		breaks("unknown-message", scope(one), "STOMP-SUBSCRIBE-014", "on record", 3),
		breaks("overlap", staged, "STOMP-ACK-009", "come first", 9),
		breaks("staged-twice", staged, "STOMP-ACK-006", "unstaged", 7),
		breaks("staging-settles", staged, "STOMP-ACK-008", "removes nothing", 6),
		breaks("individual-covers", individual, "STOMP-ACK-007", "what it covers", 6),
		breaks("cross-settles", scope(open, opens("b", "client"), Delivers(0, arrival("b", "1")), two, settles("ACK", "a", "2")), "STOMP-ACK-007", "what it covers", 7),
		breaks("unknown-transaction", scope(sent("transaction", "t")), "STOMP-TX-007", "open one", 3),
		breaks("no-destination", scope(Sends(0, "SEND")), "STOMP-SEND-005", "destination", 3),
		breaks("closed-sends", scope(sent(), finish()[1]), "STOMP-CLIENT-010", "final", 2),
		breaks("early-send", scope(sent()), "STOMP-CONNECT-016", "Connecting", 2),
		breaks("connect-active", scope(), "STOMP-CLIENT-001", "forward", 1),
		breaks("bye-forgotten", scope(bye), "STOMP-CLIENT-001", "waits for its receipt", 3),
		breaks("disconnect-stays", scope(Sends(0, "DISCONNECT")), "STOMP-DISCONNECT-006", "without receipt", 3),
		breaks("bye-stays", scope(bye, Delivers(0, answer("s"))), "STOMP-DISCONNECT-005", "ends with", 4),
		breaks("any-receipt-closes", scope(sent("receipt", "r"), bye, Delivers(0, answer("r"))), "STOMP-DISCONNECT-005", "ends with", 5),
		breaks("server-error-goes-on", ending(Delivers(0, failure())), "STOMP-ERROR-006", "closes", 2),
		breaks("frames-after-end", ending(Delivers(0, failure(), failure())), "STOMP-ERROR-007", "no frame", 2),
		breaks("fault-keeps-events", ending(Delivers(0, failure(), failure())), "STOMP-CLIENT-006", "returns nothing", 2),
		breaks("fresh-stays", scope(Delivers(0)), "STOMP-CLIENT-007", "Fresh", 1),
		breaks("fail-keeps-receipts", scope(sent("receipt", "r"), finish()[1]), "STOMP-CLIENT-005", "holds nothing", 4),
		breaks("end-stays", scope(finish()[0]), "STOMP-CLIENT-009", "end closes", 1),
		breaks("refusal-registers", scope(Sends(0, "SEND", "receipt", "r")), "STOMP-CLIENT-002", "nothing but the time", 3),
		breaks("refusal-stops-time", scope(Sends(1, "SEND")), "STOMP-CLOCK-005", "advances", 1),
		breaks("regression-counts", scope(Ticks(1), Sends(-1, "SEND")), "STOMP-CLOCK-002", "before the last time", 2),
		breaks("regression-tolerated", scope(Ticks(1), Ticks(-1)), "STOMP-CLOCK-003", "closes", 1),
		breaks("tick-keeps-time", scope(Ticks(1)), "STOMP-CLOCK-004", "advances", 1),
		breaks("any-version", scope(Delivers(0, NewFrame("CONNECTED", "version", "1.1"))), "STOMP-NEGOTIATE-007", "offered", 2),
		breaks("any-version", in(stompcodec.V12, Delivers(0, NewFrame("CONNECTED", "version", "1.1"))), "STOMP-NEGOTIATE-007", "offered", 2),
		breaks("beats-in-10", in(stompcodec.V10), "STOMP-HEARTBEAT-016", "1.0", 2),
		breaks("beat-disconnecting", in(stompcodec.V12, bye, Ticks(2)), "STOMP-HEARTBEAT-016", "only in Active", 4),
		breaks("late-beat", in(stompcodec.V12, Ticks(2)), "STOMP-HEARTBEAT-010", "due", 3),
		breaks("two-beats", in(stompcodec.V12, Ticks(4)), "STOMP-HEARTBEAT-013", "at most one", 3),
		breaks("timeout-beats", in(stompcodec.V12, Ticks(103)), "STOMP-HEARTBEAT-013", "at most one", 3),
		breaks("dead-at-bound", in(stompcodec.V12, Ticks(102)), "STOMP-HEARTBEAT-011", "dead", 3),
		breaks("send-keeps-timer", in(stompcodec.V12, Sends(1, "SEND", "destination", "/q")), "STOMP-HEARTBEAT-014", "restarts", 3),
		breaks("empty-refreshes", in(stompcodec.V12, Delivers(1)), "STOMP-HEARTBEAT-014", "restarts", 3),
	}
}

// TestEverySessionInvariantCanFail: each fault breaks a law, and each invariant is broken by a fault.
func TestEverySessionInvariantCanFail(t *testing.T) {
	mutanttest.Run(t, model.Bounds{}, func(cfg SessionConfig) *Session { return mustSession(t, cfg) }, sessionFaults())
}
