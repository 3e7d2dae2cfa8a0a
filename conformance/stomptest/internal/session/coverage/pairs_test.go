package coverage

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

func TestFeaturesOfASendMeetOnlyInOneFrame(t *testing.T) {
	got := PairsOf(session.Lines("c0 > SEND destination:{queue} transaction:t1", `c0 > SEND destination:{queue} ""`, "c0 > ABORT transaction:t1")).Names()
	if want := []string{"a SEND in a transaction together with an ABORT", "an empty body together with an ABORT"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestGuidanceReachesPairsSooner(t *testing.T) {
	a := session.Abilities{Peers: session.MaxPeers, Version: "1.2", Acks: true, Individual: true, Nack: true, Txs: true, Topics: true, Binary: true, Stream: true}
	g, r := &generator.Generator{Abilities: a, Recipe: generator.Whole}, rand.New(rand.NewPCG(1, 1))
	draw := func() []session.Step { return g.Next(r, nil) }
	var guided, blind Met
	for range 100 {
		guided.Add(PairsOf(guided.MostNovel(draw)))
		blind.Add(PairsOf(draw()))
	}
	if with, without := guided.countNew(PossiblePairs(a)), blind.countNew(PossiblePairs(a)); with >= without {
		t.Errorf("of %d pairs, %d are left with guidance and %d without", len(PossiblePairs(a).Names()), with, without)
	}
}
