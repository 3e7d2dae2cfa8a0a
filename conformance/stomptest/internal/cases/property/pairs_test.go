package property

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestFeaturesOfASendMeetOnlyInOneFrame(t *testing.T) {
	got := pairsOf([]move{{Op: opSend, Tx: 1}, {Op: opSend, Empty: true}, {Op: opAbort, Tx: 1}}).names()
	if want := []string{"a SEND in a transaction together with an ABORT", "an empty body together with an ABORT"}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestGuidanceReachesPairsSooner(t *testing.T) {
	a := abilities{peers: maxPeers, version: "1.2", acks: true, individual: true, nack: true, txs: true, topics: true, binary: true, stream: true}
	r := rand.New(rand.NewPCG(1, 1))
	draw := func() []move {
		moves := newSwarm(a, r).session(r)
		if r.IntN(4) == 0 {
			moves = application{abilities: a, r: r}.usesWords(moves)
		}
		return moves
	}
	var guided, blind metPairs
	for range 100 {
		guided.add(pairsOf(guided.mostNovel(draw)))
		blind.add(pairsOf(draw()))
	}
	with, without := guided.countNew(a.possiblePairs()), blind.countNew(a.possiblePairs())
	t.Logf("of %d pairs, %d are left with guidance and %d without", len(a.possiblePairs().names()), with, without)
	if with >= without {
		t.Fail()
	}
}
