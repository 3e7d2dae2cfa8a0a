package property

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// everything is what a target without limits can do.
func everything(version string, peers int) abilities {
	late := version != "1.0"
	return abilities{peers: peers, version: version, acks: true, individual: late, nack: late, txs: true, topics: true, stream: true, binary: late}
}

// sequence draws a session as a campaign does, mutates it, and checks that each move of both makes sense.
func sequence(t *testing.T, a abilities, seed int64) []move {
	t.Helper()
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	w := newSwarm(a, r)
	moves := withoutPrecautions(w.session(r), map[string]bool{"ACK": true}, r)
	for _, session := range [][]move{moves, w.mutate(moves, w.session(r), r)} {
		if possible := a.possible(session); !sameMoves(possible, session) {
			t.Fatalf("%s makes no sense; %s would", lines(session), lines(possible))
		}
	}
	return moves
}

func TestSessionsHaveEveryFeatureAndEndOnce(t *testing.T) {
	testtier.Slow(t)
	counts := map[string]int{}
	habits := append(slices.Clip(habits), application.repeatsSteps, application.hasVisitors)
	for seed := range int64(200) {
		for _, v := range traits.AllVersions {
			moves := sequence(t, everything(v, maxPeers), seed)
			app := application{abilities: everything(v, maxPeers), r: rand.New(rand.NewPCG(uint64(seed), 1)), parallel: 32}
			moves = app.possible(habits[int(seed)%len(habits)](app, moves))
			if at := slices.IndexFunc(moves, func(m move) bool { return m.Op == opEnd }); at != len(moves)-1 {
				t.Fatalf("the end is move %d of %d", at+1, len(moves))
			}
			for _, f := range plainFeatures {
				counts[f.When] += one(f.in(moves))
			}
		}
	}
	// These take seconds, so they are planned and never drawn.
	x := &search{abilities: everything("1.2", maxPeers)}
	x.beats, x.floods = true, true
	for _, f := range plainFeatures {
		if (f.Family == "overflow" || f.Family == "silence") && slices.ContainsFunc(slices.Concat(x.departures(), x.overflow()), f.in) {
			delete(counts, f.When)
		}
	}
	for when, n := range counts {
		// A swarm leaves each out of many sessions, and none out of all.
		if ofWebSocket := when == framings["fragments"].when || when == framings["ping"].when; !ofWebSocket && (n < 3 || n > 500) {
			t.Errorf("in %d of 600 sessions %s", n, when)
		}
	}
}

func TestGeneratorKeepsToWhatTheTargetCanDo(t *testing.T) {
	for seed := range int64(200) {
		for _, m := range sequence(t, abilities{peers: 2, version: "1.2"}, seed) {
			switch {
			case m.Op == opNack || m.Op == opAck || m.Op == opBegin || m.Tx != 0:
				t.Fatalf("%s for a target that has auto mode only", m)
			case m.Op == opSubscribe && m.Mode != "auto":
				t.Fatalf("%s for a target that has auto mode only", m)
			case m.Dest == topicDest:
				t.Fatalf("%s for a target without topics", m)
			}
		}
		for _, m := range sequence(t, everything("1.0", 3), seed) {
			if m.Op == opNack || m.Mode == "client-individual" {
				t.Fatalf("%s in 1.0", m)
			}
		}
	}
}

func TestScenesRefuseWhatMakesNoSense(t *testing.T) {
	start := newScene(everything("1.2", 2))
	subscribed := start.After(move{Op: opSubscribe, Mode: "client"})
	for name, tc := range map[string]struct {
		scene scene
		move  move
	}{
		"an open connection opens":                 {start, move{Op: opConnect}},
		"a connection that there is not":           {start, move{Op: opSend, Conn: 2}},
		"a closed connection sends":                {start.After(move{Op: opDrop}), move{Op: opSend}},
		"UNSUBSCRIBE of nothing":                   {start, move{Op: opUnsubscribe}},
		"UNSUBSCRIBE without a receipt":            {subscribed, move{Op: opUnsubscribe, Bare: true}},
		"UNSUBSCRIBE by destination in 1.2":        {subscribed, move{Op: opUnsubscribe, ByDestination: true}},
		"a subscription in a slot that is taken":   {subscribed, move{Op: opSubscribe, Mode: "auto"}},
		"an ack mode that there is not":            {start, move{Op: opSubscribe, Mode: "never"}},
		"an ACK where nothing was sent":            {subscribed, move{Op: opAck}},
		"COMMIT of nothing":                        {start, move{Op: opCommit, Tx: 1}},
		"SEND in a transaction that was not begun": {start, move{Op: opSend, Tx: 1}},
		"BEGIN of an open one":                     {start.After(move{Op: opBegin, Tx: 2}), move{Op: opBegin, Tx: 2}},
		"anything after the end":                   {start.After(move{Op: opEnd}), move{Op: opWatch}},
		"what is no move":                          {start, move{Op: "dance"}},
	} {
		if tc.scene.Allows(tc.move) {
			t.Errorf("%s: %s is allowed", name, tc.move)
		}
	}
	// A transaction, a subscription and an open connection end with the session.
	again := subscribed.After(move{Op: opBegin, Tx: 1}).After(move{Op: opDisconnect}).After(move{Op: opConnect})
	if again.Allows(move{Op: opCommit, Tx: 1}) || again.Allows(move{Op: opUnsubscribe}) || !again.Allows(move{Op: opSend}) {
		t.Error("a new session begins with something of the old one")
	}
}

func TestMovesSurviveJSON(t *testing.T) {
	for seed := range int64(50) {
		moves := sequence(t, everything("1.1", 3), seed)
		data, err := json.Marshal(moves)
		if err != nil {
			t.Fatal(err)
		}
		var back []move
		if err := json.Unmarshal(data, &back); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(moves, back); diff != "" {
			t.Errorf("%s: %s", data, diff)
		}
	}
}

func TestShrinkingNamesWhatAFailureNeeds(t *testing.T) {
	a := everything("1.2", 3)
	// A target that loses a large SEND in a transaction with a colon in its name.
	fails := func(moves []move) bool {
		names := map[[2]int]string{}
		return slices.ContainsFunc(moves, func(m move) bool {
			if m.Op == opBegin {
				names[[2]int{m.Conn, m.Tx}] = string(m.Name)
			}
			return m.Op == opSend && m.Size > 5000 && strings.Contains(names[[2]int{m.Conn, m.Tx}], ":")
		})
	}
	moves := []move{
		{Op: opSubscribe, Conn: 1, Mode: "client", Name: "07"},
		{Op: opBegin, Conn: 2, Tx: 2, Name: "é:B"},
		{Op: opSend, Body: "x", More: 9},
		{Op: opAck, Conn: 1},
		{Op: opSend, Conn: 2, Tx: 2, Size: 65537, Headers: []header{{Name: "a_b", Value: "1"}}, Framing: "eols"},
		{Op: opCommit, Conn: 2, Tx: 2},
		{Op: opEnd},
	}
	s := shrinkerOf(a, moves, fails)
	var named []string
	needs := s.reduce()
	for _, n := range worthNaming(needs, conformance.Finding{Law: "STOMP-TX-003"}) {
		named = append(named, n.When)
	}
	if want := []string{"a transaction id contains a colon", "the body has 5001 bytes or more"}; len(s.Least) != 3 || !slices.Equal(named, want) {
		t.Errorf("%s needs %q, want %q", lines(s.Least), named, want)
	}
	var known triggers
	known.Claim(triage.Kind{}, moves, a.version)(needs, true)
	for seed := range uint64(20) {
		if avoided := a.possible(known.Avoid(moves, a.version, rand.New(rand.NewPCG(seed, 0)))); fails(avoided) || len(avoided) < 5 {
			t.Errorf("to avoid it, the session became %s", lines(avoided))
		}
	}
}

func TestATransactionThatOnlyCarriesAMessageIsNoCondition(t *testing.T) {
	// A target that mishandles any ACK in a transaction.
	fails := func(moves []move) bool {
		staged, delivered := false, false
		return slices.ContainsFunc(moves, func(m move) bool {
			staged = staged || m.Op == opSend && m.Tx > 0
			delivered = delivered || m.Op == opSend && m.Tx == 0 || m.Op == opCommit && staged
			return delivered && m.Op == opAck && m.Tx > 0
		})
	}
	s := shrinkerOf(everything("1.2", 1), []move{
		{Op: opSubscribe, Mode: "client"},
		{Op: opBegin, Tx: 1},
		{Op: opSend, Tx: 1},
		{Op: opCommit, Tx: 1},
		{Op: opBegin, Tx: 1},
		{Op: opAck, Tx: 1},
		{Op: opEnd},
	}, fails)
	for _, n := range s.reduce() {
		if n.Family == "several transactions" {
			t.Errorf("%s needs that %s", lines(s.Least), n.When)
		}
	}
}

func TestStoredInputsBecomeSessions(t *testing.T) {
	for _, c := range []struct {
		migrate      func(json.RawMessage, abilities) ([][]move, error)
		stored, want string
	}{
		{
			migrating(storedConsumer.session), `[{"mode":"client","picks":[1,0,0],"nack_last":true}]`,
			"c1 subscribe s0 to queue 0, ack client; c0 send to queue 0; c0 send to queue 0; c0 send to queue 0; c1 ack of waiting delivery 1; c1 nack of waiting delivery 0; end",
		},
		{
			migrating(storedWorkload.session), `[{"topic":true,"subscribers":[{"ack":"client"}],"size":[{},{}],"transaction":true}]`,
			"c1 subscribe s0 to the topic, ack client; c0 begin t1; c0 send to the topic in t1, 256 bytes; c0 commit t1; c1 ack of waiting delivery 0; end",
		},
		{
			migrating(storedMessages.session), `[{"sends":[{"headers":[{"name":"ua","value":["a",":"]}],"framing":"crlf"}],"unfinished":1}]`,
			`c1 subscribe s0 to queue 0, ack auto; c0 send to queue 0, header "ua":"a:", no body, framing crlf; c0 drop, by a cut; end`,
		},
	} {
		a := everything("1.2", maxPeers)
		if sessions, err := c.migrate(json.RawMessage(c.stored), a); err != nil || lines(a.possible(sessions[0])) != c.want {
			t.Errorf("%s: %v, %v", c.stored, sessions, err)
		}
	}
}

// replayOn repeats steps on the reference.
func replayOn(t *testing.T, steps, id string) conformance.CaseResult {
	t.Helper()
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Cases: Cases(), Reference: reference.Start, Invariants: judge.Invariants}
	suite.Probe, suite.Diagnose = probe.Whole, diagnosis.Diagnose
	return suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), Steps: json.RawMessage(steps)}, id)
}

func lastReaderMissedItsFirstMarker(got conformance.CaseResult) bool {
	marker := ""
	for _, r := range got.Transcript {
		if r.Conn != "c0-2" {
			continue
		}
		if marker == "" && strings.HasPrefix(r.Text, "SEND") {
			_, marker, _ = strings.Cut(r.Text, `\n\n`)
		} else if marker != "" && r.Dir == "<" && strings.Contains(r.Text, marker) {
			return false
		}
	}
	return true
}

// On a real clock, the end of a session sends more markers the longer the first one takes.
func TestReplayPlaysExactlyItsSteps(t *testing.T) { virtual.Test(t, replayPlaysExactlyItsSteps) }

func replayPlaysExactlyItsSteps(t *testing.T) {
	moves := []move{
		{Op: opSubscribe, Conn: 1, Sub: 2, Mode: "client"},
		{Op: opBegin, Tx: 1, Bare: true},
		{Op: opSend, Tx: 1},
		{Op: opSend},
		{Op: opCommit, Tx: 1},
		{Op: opAck, Conn: 1, Pick: 1},
		{Op: opDrop, Conn: 1},
		{Op: opConnect, Conn: 1},
		{Op: opEnd},
	}
	data, err := json.Marshal(moves)
	if err != nil {
		t.Fatal(err)
	}
	got := replayOn(t, string(data), "stomp/server/property/two-connections@1.2")
	if got.Verdict != conformance.Pass {
		t.Fatalf("%s: %s", got.Verdict, got.Reason)
	}
	var sent []string
	for _, r := range got.Transcript {
		if command, _, _ := strings.Cut(r.Text, `\n`); r.Dir == ">" && command != "CONNECT" {
			sent = append(sent, r.Conn+" "+command)
		}
	}
	want := []string{
		"c1 SUBSCRIBE", "c0 BEGIN", "c0 SEND", "c0 SEND", "c0 COMMIT", "c1 ACK",
		// The end looks into the queue that was used, up to a marker.
		"c0 SUBSCRIBE", "c0 SEND", "c0-2 SUBSCRIBE", "c0-2 SEND",
	}
	// The broker may give the last marker to the reader that has just left. Only then does a second one follow.
	if lastReaderMissedItsFirstMarker(got) {
		want = append(want, "c0-2 SEND")
	}
	if diff := cmp.Diff(want, sent); diff != "" {
		t.Error(diff)
	}
}

func TestReplayOfNonsenseIsInconclusive(t *testing.T) {
	for _, steps := range []string{`{}`, `[{"op":"dance","conn":0}]`, `[{"op":"commit","conn":0,"tx":1}]`, `[{"op":"send","conn":1}]`} {
		if got := replayOn(t, steps, "stomp/server/property/one-connection@1.1"); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s: %s", steps, got.Verdict, got.Reason)
		}
	}
}

func shrinkerOf(a abilities, moves []move, fails func([]move) bool) shrinker {
	play := func(moves []move) triage.Outcome { return triage.If(fails(moves)) }
	return shrinker{&triage.Shrinker[[]move]{Least: moves, Play: play, Deadline: time.Now().Add(time.Hour)}, a}
}

func TestEqualHeadersAreShrunkByTheirPlace(t *testing.T) {
	same := header{Value: "1"}
	moves := []move{{Op: opSend, Headers: []header{same, {Name: "a", Value: "2"}, {Name: "b", Value: "3"}, {Name: "c", Value: "4"}, {Name: "d", Value: "5"}, {Name: "e", Value: "6"}, same, {Name: "f", Value: "7"}}}, {Op: opEnd}}
	s := shrinkerOf(abilities{peers: 1, version: "1.2"}, moves, func(moves []move) bool { return len(moves[0].Headers) >= 5 })
	if s.reduce(); len(s.Least[0].Headers) != 5 {
		t.Error(lines(s.Least))
	}
}
