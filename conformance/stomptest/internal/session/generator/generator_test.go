package generator

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// everything is what a target without limits can do.
func everything(version string, peers int) session.Abilities {
	late := version != "1.0"
	return session.Abilities{Peers: peers, Version: version, Acks: true, Individual: late, Nack: late, Txs: true, Topics: true, Stream: true, Binary: late}
}

// drawn returns sessions of each recipe as a campaign draws them, half of them mutations of the one before.
func drawn(a session.Abilities, each int) (sessions [][]Step) {
	r := rand.New(rand.NewPCG(1, 0))
	for _, recipe := range []Recipe{Whole, Messages, Acks, Words, Related, Many, Hurried, Repeats, Bystanders, Doubts} {
		g, last := Generator{Abilities: a, Recipe: recipe, Unreceipted: map[string]bool{"ACK": true}, Parallel: 32}, []Step(nil)
		for range each {
			last = g.Next(r, func() []Step { return last })
			sessions = append(sessions, last)
		}
	}
	return sessions
}

func TestDrawnSessionsMakeSenseAndSurviveTheirText(t *testing.T) {
	t.Parallel()
	for _, version := range traits.AllVersions {
		a := everything(version, session.MaxPeers)
		for _, steps := range drawn(a, 20) {
			text := session.Text(steps)
			back, err := session.Parse(text)
			if err != nil {
				t.Fatalf("%v in\n%s", err, text)
			}
			if diff := cmp.Diff(text, session.Text(Tidy(a, back))); diff != "" {
				t.Fatal(diff)
			}
		}
	}
}

func TestEachDoubtIsDrawnAndNamed(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, st := range slices.Concat(drawn(everything("1.2", 2), 100)...) {
		at := slices.IndexFunc(AllDoubts, func(d Doubt) bool { return d.Has(st) })
		if at >= 0 {
			seen[AllDoubts[at].Family] = true
		} else if st.Doubtful {
			t.Fatalf("no row of AllDoubts has %s", st)
		}
	}
	if len(seen) != len(AllDoubts) {
		t.Errorf("of %d doubts, only these were drawn: %v", len(AllDoubts), seen)
	}
}

func TestEachOperationWithAWeightIsDrawn(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for _, st := range slices.Concat(drawn(everything("1.2", 2), 100)...) {
		seen[kindOf(st).name] = true
	}
	for _, k := range kinds {
		if k.weight > 0 && !seen[k.name] {
			t.Errorf("no session has the operation %s; see its methods draw and allowed, and the headers in its row", k.name)
		}
	}
}

func TestSessionsKeepToWhatTheTargetCanDo(t *testing.T) {
	t.Parallel()
	for _, st := range slices.Concat(drawn(session.Abilities{Peers: 3, Version: "1.2"}, 20)...) {
		if st.Sends("ACK", "NACK") || st.Frame.Value("transaction") != nil || st.Sends("SUBSCRIBE") && session.Mode(st) != "auto" {
			t.Fatalf("%s for a target that has auto mode only", st)
		}
		if session.Destination(st) == topic {
			t.Fatalf("%s for a target without topics", st)
		}
	}
	for _, st := range slices.Concat(drawn(everything("1.0", 3), 20)...) {
		if st.Sends("NACK") || session.Mode(st) == "client-individual" || st.Doubtful {
			t.Fatalf("%s in 1.0", st)
		}
	}
}

func TestTheLastStepMakesNoSense(t *testing.T) {
	const subscribes, send = "c0 > SUBSCRIBE id:s0 destination:{queue} ack:client", "c0 > SEND destination:{queue}"
	for name, lines := range map[string][]string{
		"an open connection opens":                 {"c0 > CONNECT"},
		"a connection that there is not":           {"c2 > SEND destination:{queue}"},
		"a closed connection sends":                {"c0 reset", send},
		"UNSUBSCRIBE of nothing":                   {"c0 > UNSUBSCRIBE id:s0"},
		"UNSUBSCRIBE by destination in 1.2":        {subscribes, "c0 > UNSUBSCRIBE destination:{queue}"},
		"an id in use":                             {subscribes, subscribes},
		"an ack mode that there is not":            {"c0 > SUBSCRIBE id:s0 destination:{queue} ack:never"},
		"an ACK where nothing was sent":            {subscribes, "c0 > ACK"},
		"COMMIT of nothing":                        {"c0 > COMMIT transaction:t1"},
		"SEND in a transaction that was not begun": {send + " transaction:t1"},
		"BEGIN of an open one":                     {"c0 > BEGIN transaction:t2", "c0 > BEGIN transaction:t2"},
		"a transaction of an earlier connection":   {"c0 > BEGIN transaction:t1", "c0 > DISCONNECT", "c0 > CONNECT", "c0 > COMMIT transaction:t1"},
		"a subscription of an earlier connection":  {subscribes, "c0 close", "c0 > CONNECT", "c0 > UNSUBSCRIBE id:s0"},
		"a valid frame that is called doubtful":    {subscribes, "c0 > UNSUBSCRIBE id:s0 doubtful"},
		"a doubtful frame without a receipt":       {"c0 >> UNSUBSCRIBE id:s0 doubtful"},
		"a destination of the broker's users":      {"c0 > SEND destination:/queue/orders"},
		"a destination behind a prefix":            {"c0 > SEND destination:/queue/orders,{queue}"},
		"a header that lets a message expire":      {send + " expires:1"},
		"a header that the model does not know":    {subscribes + " selector:x"},
		"raw bytes that are no heart-beat":         {`c0 > raw "\n"`, `c0 > raw "DISCONNECT\n\n\0"`},
		"too many messages":                        {send + " times 1000", send + " times 101"},
	} {
		if at := FirstImpossible(everything("1.2", 2), session.Lines(lines...)); at != len(lines)-1 {
			t.Errorf("%s: the first step that makes no sense is %d of %d", name, at+1, len(lines))
		}
	}
}

func TestShortestPathsCanBePlayed(t *testing.T) {
	t.Parallel()
	a := everything("1.2", 2)
	for _, mode := range a.AckModes() {
		var played [][]string
		for _, p := range pathsIn(a, mode) {
			if FirstImpossible(a, p.steps) >= 0 {
				t.Errorf("the path to %+v has a step that makes no sense:\n%s", p.point, session.Text(p.steps))
			}
			var commands []string
			for _, st := range p.steps[1:] {
				commands = append(commands, st.Frame.Command)
			}
			played = append(played, slices.DeleteFunc(commands, func(command string) bool { return command == "" }))
		}
		for _, want := range [][]string{
			{"SEND", "NACK", "NACK", "NACK"},
			{"SEND", "SEND", "BEGIN", "ACK", "COMMIT", "ACK"},
			{"BEGIN", "SEND", "ABORT", "BEGIN", "SEND", "COMMIT"},
		} {
			if !slices.ContainsFunc(played, func(commands []string) bool { return slices.Equal(commands, want) }) {
				t.Errorf("%s mode has no path %v", mode, want)
			}
		}
	}
}
