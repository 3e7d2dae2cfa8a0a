package tab

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/databustest/internal/property"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/spec/testtier"
)

// unhurried is long enough for all histories of a case, on a machine that does much else.
const unhurried = conformance.Duration(10 * time.Minute)

// explored runs one of the generated cases, with steps to repeat, if not nil.
func explored(t *testing.T, serve adapter.Adapter, id string, steps json.RawMessage) conformance.CaseResult {
	t.Helper()
	cfg := conformance.Config{
		Target: suitetest.InGo(), Adapter: serve, Steps: steps,
		Profile: conformance.Profile{Deadlines: conformance.ProfileDeadlines{Case: unhurried}},
	}
	return suitetest.One(t, Suite(), cfg, "databus/tab/explore/"+id)
}

// stepsOfRace is the shortest way of DATABUS-RACE-001, which needs no fault but a frame that takes its time.
func stepsOfRace(moves ...property.Move) json.RawMessage {
	data, err := json.Marshal(property.Steps{Faults: true, Moves: append(moves,
		property.Move{Op: property.MoveWant, Tab: 1}, property.Move{Op: property.MoveWant, Tab: 1}, property.Move{Op: property.MoveWant, Tab: 0}, property.Move{Op: property.MoveFinish})})
	if err != nil {
		panic(err)
	}
	return data
}

// A replay plays exactly its moves.
func TestExploredReplay(t *testing.T) {
	t.Parallel()
	got := explored(t, bridge.ServeReference, "faults@fenced", stepsOfRace(
		property.Move{Op: property.MoveFreeze, Tab: 2}, property.Move{Op: property.MovePass, MS: 5}, property.Move{Op: property.MoveRefuse, Tab: 0, Pick: 1}, property.Move{Op: property.MoveServer},
	))
	if got.Verdict != conformance.Pass {
		t.Fatal(suitetest.Told(got))
	}
	want := []string{"freeze", "advance", "fail", "server", "subscribe", "unsubscribe", "subscribe", "thaw"}
	for _, op := range suitetest.Asked(got) {
		if len(want) > 0 && op == want[0] {
			want = want[1:]
		}
	}
	if len(want) > 0 {
		t.Errorf("%v: no %s at its turn", suitetest.Asked(got), want[0])
	}
	for _, steps := range []string{
		`[]`, `{"moves":[{"op":"finish"}]}`, `{"faults":true,"moves":[{"op":"dance"}]}`, `{"faults":true,"moves":[{"op":"want","tab":3}]}`,
		`{"faults":true,"moves":[{"op":"sync"}]}`, `{"faults":true,"lags":true,"moves":[{"op":"finish"}]}`,
		`{"faults":true,"moves":[{"op":"freeze"},{"op":"publish"}]}`, `{"faults":true,"moves":[{"op":"hide"},{"op":"break"}]}`,
	} {
		if got := explored(t, bridge.ServeReference, "faults@fenced", json.RawMessage(steps)); got.Verdict != conformance.Inconclusive {
			t.Errorf("%s: %s: %s", steps, got.Verdict, got.Reason)
		}
	}
}

// A view that is behind is that of the tab alone, until it is shown what others wrote, one write after the other.
func TestExploredLag(t *testing.T) {
	t.Parallel()
	steps := func(moves ...property.Move) json.RawMessage {
		data, err := json.Marshal(property.Steps{Faults: true, Lags: true, Moves: append(moves, property.Move{Op: property.MoveFinish})})
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	// A owns the topic of B, and is asked before it can know; then it is shown what B has written, and asked again.
	got := explored(t, bridge.ServeReference, "lagging@fenced", steps(
		property.Move{Op: property.MoveWant, Tab: 1}, property.Move{Op: property.MoveDeliver}, property.Move{Op: property.MoveSync, Pick: 1}, property.Move{Op: property.MoveSync},
		property.Move{Op: property.MovePass, MS: driver.Heartbeat}, property.Move{Op: property.MoveDeliver}, property.Move{Op: property.MoveServer},
	))
	if got.Verdict != conformance.Pass {
		t.Fatal(suitetest.Told(got))
	}
	if asked := suitetest.Asked(got); !slices.Contains(asked, "sync") {
		t.Errorf("%v: nobody is shown anything", asked)
	}
}

// exploreDeviants break what generated histories look for.
func exploreDeviants() []deviant {
	unfenced := ruled(func(r *cluster.Rules) { *r = cluster.Drifted() })
	return []deviant{
		{law: "DATABUS-LIVE-005", name: "what 0.1.0 does", only: "explore/faults@fenced", factory: unfenced},
		{law: "DATABUS-LIVE-005", name: "what 0.1.0 does", only: "explore/late@fenced", factory: unfenced},
		{law: "DATABUS-LIVE-005", name: "what 0.1.0 does", only: "explore/lagging@fenced", factory: unfenced},
		{law: "DATABUS-INV-001", name: "routes with a negative generation", only: "explore/lagging-raced@v010", hooks: storing("route", func(_ *bridge.Page, m map[string]any) map[string]any {
			m["generation"] = -1
			return m
		})},
		{law: "DATABUS-LIVE-004", name: "a server that goes on", only: "explore/prompt@v010", hooks: viewing(func(p *bridge.Page, v *driver.TabView) {
			if p == p.Bridge.Pages[0] && !slices.ContainsFunc(p.Bridge.Pages, func(p *bridge.Page) bool { return slices.Contains(p.Bus.View().Subscribed, property.TopicName(0)) }) {
				v.Server = append(v.Server, property.TopicName(0))
			}
		})},
		{law: "DATABUS-INV-004", name: "a server that sends to all", only: "explore/prompt@fenced", hooks: viewing(func(_ *bridge.Page, v *driver.TabView) {
			v.Server = []string{property.TopicName(0), property.TopicName(1)}
		})},
		{law: "DATABUS-INV-001", name: "routes with a negative generation", only: "explore/raced@v010", hooks: storing("route", func(_ *bridge.Page, m map[string]any) map[string]any {
			m["generation"] = -1
			return m
		})},
		{law: "DATABUS-INV-001", name: "a load of its own", only: "explore/faults@fenced", hooks: storing("worker", func(_ *bridge.Page, m map[string]any) map[string]any {
			m["load"] = 7
			return m
		})},
		{law: "DATABUS-INV-002", name: "a gate that is open", only: "explore/raced@v010", hooks: callsOthers},
		{law: "DATABUS-INV-003", name: "says everything twice", only: "explore/faults@fenced", hooks: receivesTwice},
		{law: "DATABUS-INV-006", name: "forgets while it is hidden", only: "explore/prompt@v010", hooks: viewing(func(_ *bridge.Page, v *driver.TabView) {
			if !v.Active {
				v.Subscribed = []string{}
			}
		})},
		{law: "DATABUS-KEY-003", name: "topics in clear", only: "explore/faults@fenced", hooks: storing("route", func(_ *bridge.Page, m map[string]any) map[string]any {
			m["topic"] = property.TopicName(0)
			return m
		})},
	}
}

// callsOthers has handlers of a topic that nobody wants called with each that is.
func callsOthers() bridge.Hooks {
	return bridge.Hooks{Did: func(_ *bridge.Bridge, ds driver.Effects) (out driver.Effects) {
		for _, d := range ds {
			out = append(out, d)
			if d.Kind == driver.DidDispatch {
				other := *d
				other.Topic = property.TopicName(9)
				out = append(out, &other)
			}
		}
		return out
	}}
}

// receivesTwice has each EVENT received twice.
func receivesTwice() bridge.Hooks {
	return bridge.Hooks{Receive: func(_ *bridge.Page, message json.RawMessage) []json.RawMessage {
		if driver.ParseFrame(message).Type == "EVENT" {
			return []json.RawMessage{message, message}
		}
		return []json.RawMessage{message}
	}}
}

// What breaks a law is found by histories too, and made small.
func TestExploredFindAndShrink(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for _, d := range exploreDeviants() {
		t.Run(d.only+" "+d.law, func(t *testing.T) {
			got := explored(t, d.adapter(), strings.TrimPrefix(d.only, "explore/"), nil)
			if !slices.Contains([]conformance.Verdict{conformance.Fail, conformance.Lax}, got.Verdict) || got.Findings[0].Law != d.law {
				t.Fatalf("%s: %s", got.Verdict, suitetest.Told(got))
			}
			moves := 0
			for _, n := range got.Notes {
				if strings.HasPrefix(n.Key, "move ") {
					moves++
				}
			}
			if moves == 0 || moves > 8 {
				t.Errorf("the smallest history has %d moves: %v", moves, got.Notes)
			}
			t.Log(moves, got.Notes)
		})
	}
}

// Its first route looks like that of a bus that counts from 0, which is legal.
func TestAGenerationThatStaysZeroIsFound(t *testing.T) {
	t.Parallel()
	d := deviant{hooks: storing("route", func(_ *bridge.Page, m map[string]any) map[string]any {
		m["generation"] = 0
		return m
	})}
	cfg := conformance.Config{Target: suitetest.InGo(), Adapter: d.adapter()}
	if got := suitetest.One(t, Suite(), cfg, "databus/tab/generation/follows-what-is-read@v010"); got.Verdict != conformance.Fail {
		t.Error(suitetest.Told(got))
	}
}
