package reduce

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/spec/testtier"
)

// everything is what a target without limits can do.
func everything(version string) session.Abilities {
	late := version != "1.0"
	return session.Abilities{
		Peers: session.MaxPeers, Version: version, Acks: true, Individual: late, Nack: late, Txs: true, Topics: true, Stream: true, Binary: late,
		Beats: late, Floods: true,
	}
}

func reduced(steps []Step, fails func([]Step) bool) (least []Step, needs []Feature) {
	play := func(sc *scenario.Scenario) triage.Outcome { return triage.If(fails(sc.Steps)) }
	s := &triage.Shrinker[*scenario.Scenario]{Least: session.Of(steps), Play: play, Deadline: time.Now().Add(time.Hour)}
	needs = Session(everything("1.2"), s)
	return s.Least.Steps, needs
}

func TestSessionsHaveEveryFeatureAndLoseItWhenItIsRemoved(t *testing.T) {
	testtier.Slow(t)
	counts, r := map[string]int{}, rand.New(rand.NewPCG(1, 0))
	recipes := []generator.Recipe{generator.Whole, generator.Whole, generator.Related, generator.Hurried, generator.Repeats, generator.Bystanders, generator.Doubts}
	for _, version := range []string{"1.0", "1.2"} {
		g := generator.Generator{Abilities: everything(version), Unreceipted: map[string]bool{"ACK": true}, Parallel: 32}
		g.WebSocket = version == "1.0"
		sessions := append(g.Departures(), g.Overflow())
		for i := range 60 * len(recipes) {
			g.Recipe = recipes[i%len(recipes)]
			sessions = append(sessions, g.Next(r, nil))
		}
		for _, steps := range sessions {
			for _, f := range slices.Concat(Plain, FirstTraits(steps)) {
				if !f.In(steps) {
					continue
				}
				if counts[f.When]++; f.In(generator.Tidy(g.Abilities, f.Remove(steps))) {
					t.Fatalf("%s still holds after its removal from\n%s", f.When, session.Text(steps))
				}
			}
		}
	}
	for _, f := range Plain {
		if counts[f.When] == 0 {
			t.Errorf("in no session %s", f.When)
		}
	}
}

func TestShrinkingNamesWhatAFailureNeeds(t *testing.T) {
	// A target that loses a large SEND in a transaction with a colon in its name.
	fails := func(steps []Step) bool {
		return slices.ContainsFunc(steps, func(st Step) bool { return session.Size(st) > 5000 && strings.Contains(session.ID(st), ":") })
	}
	steps := session.Lines(
		"c1 > SUBSCRIBE id:07 destination:{queue} ack:client",
		`c2 > BEGIN transaction:"é:B"`,
		`c0 > SEND destination:{queue} "x" times 10`,
		"c1 > ACK",
		`c2 > SEND destination:{queue} a_b:1 transaction:"é:B" "b"*65537 framed eols`,
		`c2 > COMMIT transaction:"é:B"`,
	)
	least, needs := reduced(steps, fails)
	var named []string
	for _, n := range WorthNaming(needs, conformance.Finding{Law: "STOMP-TX-003"}) {
		named = append(named, n.When)
	}
	if want := []string{"a transaction id contains a colon", "the body has 5001 bytes or more"}; len(least) != 2 || !slices.Equal(named, want) {
		t.Errorf("%s needs %q, want %q", session.Text(least), named, want)
	}
	var known triage.Known[*scenario.Scenario, Feature]
	known.Claim(triage.Kind{}, session.Of(steps), "1.2")(needs, true)
	for seed := range uint64(20) {
		avoided := generator.Tidy(everything("1.2"), known.Avoid(session.Of(steps), "1.2", rand.New(rand.NewPCG(seed, 0))).Steps)
		if fails(avoided) || len(avoided) < 4 {
			t.Errorf("to avoid it, the session became\n%s", session.Text(avoided))
		}
	}
}

func TestATransactionThatOnlyCarriesAMessageIsNoCondition(t *testing.T) {
	// A target that mishandles any ACK in a transaction.
	fails := func(steps []Step) bool {
		staged, delivered := false, false
		return slices.ContainsFunc(steps, func(st Step) bool {
			staged = staged || st.Sends("SEND") && session.InTransaction(st)
			delivered = delivered || st.Sends("SEND") && !session.InTransaction(st) || st.Sends("COMMIT") && staged
			return delivered && st.Sends("ACK") && session.InTransaction(st)
		})
	}
	least, needs := reduced(session.Lines(
		"c0 > SUBSCRIBE id:s0 destination:{queue} ack:client",
		"c0 > BEGIN transaction:t1",
		"c0 > SEND destination:{queue} transaction:t1",
		"c0 > COMMIT transaction:t1",
		"c0 > BEGIN transaction:t1",
		"c0 > ACK transaction:t1",
	), fails)
	for _, n := range needs {
		if n.Family == "several transactions" {
			t.Errorf("%s needs that %s", session.Text(least), n.When)
		}
	}
}

func TestEqualHeadersAreShrunkByTheirPlace(t *testing.T) {
	steps := session.Lines("c0 > SEND destination:{queue} x:1 a:2 b:3 c:4 d:5 e:6 x:1 f:7")
	least, _ := reduced(steps, func(steps []Step) bool { return len(steps) > 0 && len(session.UserHeaders(steps[0])) >= 5 })
	if len(session.UserHeaders(least[0])) != 5 {
		t.Error(session.Text(least))
	}
}

func TestANameIsNotShortenedToOneThatSTOMPDefines(t *testing.T) {
	send := session.Send(0, session.Queue)
	session.SetUserHeaders(&send, []scenario.Header{session.Header("receipt-hint", "v")})
	hasPrefix := func(steps []Step) bool {
		_, has := session.FindHeader(steps, func(h scenario.Header) bool { return strings.HasPrefix(h.Name.String(), "receipt") })
		return has
	}
	if least, _ := reduced([]Step{send}, hasPrefix); !hasPrefix(least) {
		t.Error(session.Text(least))
	}
}
