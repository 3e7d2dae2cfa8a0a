package eventbusmodel

import (
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

func mustReducer(t testing.TB, cfg ReducerConfig) *Reducer {
	t.Helper()
	m, err := NewReducer(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestReducerScopesHold explores the scope of each dialect to its end.
func TestReducerScopesHold(t *testing.T) {
	testtier.Slow(t)
	for _, tc := range []struct {
		dialect       Dialect
		states, edges int64
	}{{Seed, 1080, 18768}, {Later, 1080, 17004}} {
		machinetest.Holds(t, mustReducer(t, ReducerScopes(tc.dialect)[0].Config), tc.states, tc.edges)
	}
}

// TestEveryReducerInvariantCanFail: each fault breaks a law, and each invariant is broken by a fault.
func TestEveryReducerInvariantCanFail(t *testing.T) {
	testtier.Slow(t)
	small := ReducerScopes(Later)[0].Config
	breaks := mutanttest.Breaks[ReducerConfig]
	mutanttest.Run(t, model.Bounds{}, func(cfg ReducerConfig) *Reducer { return mustReducer(t, cfg) }, []mutanttest.Row[ReducerConfig]{
		breaks("cursor-goes-back", small, "EVENTBUS-REDUCER-003", "largest", 2),
		breaks("counts-unknown", small, "EVENTBUS-REDUCER-008", "unknown type", 1),
		breaks("ignores-malformed", small, "EVENTBUS-REDUCER-008", "unknown type", 1),
		breaks("skip-forgets-cursor", small, "EVENTBUS-REDUCER-003", "largest", 2),
		breaks("terminals-wait", small, "EVENTBUS-REDUCER-005", "a terminal frame ends", 2),
		breaks("terminals-wait", small, "EVENTBUS-REDUCER-006", "the first", 3),
		breaks("warnings-pass", small, "EVENTBUS-REDUCER-002", "while", 2),
		breaks("resync-ends", small, "EVENTBUS-REDUCER-001", "noted", 1),
		breaks("resync-ends", small, "EVENTBUS-REDUCER-005", "who is not alive", 1),
		breaks("resync-toggles", small, "EVENTBUS-REDUCER-004", "no frame ends", 2),
		breaks("resync-toggles", small, "EVENTBUS-REDUCER-001", "exactly when", 2),
		breaks("resync-toggles", small, "EVENTBUS-REDUCER-001", "noted", 2),
		breaks("warning-ends", small, "EVENTBUS-REDUCER-007", "only counts", 1),
		breaks("terminal-keeps-pending", small, "EVENTBUS-REDUCER-005", "a terminal frame ends", 2),
		breaks("last-terminal", small, "EVENTBUS-REDUCER-006", "the first", 2),
		breaks("snapshot-clears", small, "EVENTBUS-REDUCER-004", "no frame ends", 2),
		breaks("replay-ends", small, "EVENTBUS-REDUCER-010", "does nothing", 1),
	})
}

// TestReducerWalks sees every law of the reducer put to the test.
func TestReducerWalks(t *testing.T) {
	var machines []*Reducer
	for _, d := range []Dialect{Seed, Later} {
		cfg := ReducerScopes(d)[0].Config
		cfg.Most = 0
		machines = append(machines, mustReducer(t, cfg))
	}
	machinetest.Walks(t, machines, (*Reducer).Reached)
}

// TestReducerTerminalPairs: all ordered pairs of the four terminal types. EVENTBUS-REDUCER-006
func TestReducerTerminalPairs(t *testing.T) {
	data := map[string]string{
		TypeEvicted: `{"reason":"r"}`, "stream_error": `{"error":"e"}`,
		"session_died": `{"sessionId":"s","reason":"r"}`, "session_closed": `{"sessionId":"s","reason":"r"}`,
	}
	m := mustReducer(t, ReducerConfig{Dialect: Later})
	for first := range data {
		for second := range data {
			v := m.Outcomes(m.Init(), ReducerFrame{Type: first, Data: data[first]})[0]
			v = m.Outcomes(v, ReducerFrame{Type: second, Data: data[second]})[0]
			want := first
			if !ofSession(first) && ofSession(second) {
				want = second
			}
			if v.Alive || v.Terminal != want {
				t.Errorf("%s, %s: %v, want %s", first, second, v, want)
			}
		}
	}
}

// TestJudge: EVENTBUS-REDUCER-008, EVENTBUS-REDUCER-009
func TestJudge(t *testing.T) {
	for _, tc := range []struct {
		kind, data string
		want       judgement
	}{
		{TypeResync, `{"reason":"new","lastDeliveredId":1,"earliestAvailableId":2,"more":{}}`, judgedGood},
		{TypeResync, `{"reason":"","lastDeliveredId":1,"earliestAvailableId":2}`, judgedMalformed},
		{TypeResync, `{"reason":1,"lastDeliveredId":1,"earliestAvailableId":2}`, judgedMalformed},
		{TypeResync, `{"reason":"r","lastDeliveredId":"1","earliestAvailableId":2}`, judgedMalformed},
		{TypeResync, `{"reason":"r","lastDeliveredId":1}`, judgedMalformed},
		{TypeResync, `{"reason":"r","lastDeliveredId":1e999,"earliestAvailableId":2}`, judgedMalformed},
		{TypeResync, `{"reason":"r","lastDeliveredId":null,"earliestAvailableId":2}`, judgedMalformed},
		{TypeResync, ``, judgedMalformed},
		{TypeResync, `[]`, judgedMalformed},
		{TypeEvicted, `{"reason":"new"}`, judgedGood},
		{TypeEvicted, `{"reason":"new","queueSize":1.5,"droppedAfter":-1}`, judgedGood},
		{TypeEvicted, `{"reason":"new","queueSize":null}`, judgedMalformed},
		{TypeEvicted, `{"reason":"new","eventBytes":"1"}`, judgedMalformed},
		{TypeEvicted, `{}`, judgedMalformed},
		{TypeWarning, `{"queueSize":1,"maxQueued":2,"lastEventId":3}`, judgedGood},
		{TypeWarning, `{"queueSize":1,"maxQueued":2,"lastEventId":3,"threshold":"frames_and_bytes","queuedBytes":1}`, judgedGood},
		{TypeWarning, `{"queueSize":1,"maxQueued":2,"lastEventId":3,"threshold":"both"}`, judgedMalformed},
		{TypeWarning, `{"queueSize":1,"maxQueued":2,"lastEventId":3,"threshold":null}`, judgedMalformed},
		{TypeWarning, `{"queueSize":1,"maxQueued":2}`, judgedMalformed},
		{"stream_error", `{"error":""}`, judgedMalformed},
		{"session_closed", `{"sessionId":"s","reason":"r","cause":1}`, judgedMalformed},
		{"session_died", `{"sessionId":"s","reason":"r","exitCode":null,"signalCode":"x"}`, judgedGood},
		{"permission_request", `{"requestId":"p","sessionId":"s","toolCall":{},"options":[{"optionId":"o"}]}`, judgedGood},
		{"permission_request", `{"requestId":"p","sessionId":"s","toolCall":{},"options":[{"optionId":""}]}`, judgedMalformed},
		{"permission_resolved", `{"requestId":"p","outcome":{"outcome":"selected","optionId":"o"}}`, judgedGood},
		{"permission_resolved", `{"requestId":"p","outcome":{"outcome":"selected"}}`, judgedMalformed},
		{TypeReplayComplete, `{}`, judgedOpen},
		{"totally_unknown", `{}`, judgedUnknown},
		{"", ``, judgedUnknown},
	} {
		if got := judge(Later, ReducerFrame{Type: tc.kind, Data: tc.data}); got != tc.want {
			t.Errorf("%s %s: %d, want %d", tc.kind, tc.data, got, tc.want)
		}
	}
	if n := len(KnownTypes()); n != 58 {
		t.Errorf("EVENTBUS-REDUCER-010: %d known types, want 58", n)
	}
}
