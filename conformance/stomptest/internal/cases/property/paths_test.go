package property

import (
	"slices"
	"testing"
)

func TestShortestPathsCanBePlayed(t *testing.T) {
	t.Parallel()
	a := abilities{peers: 2, version: "1.2", acks: true, individual: true, nack: true, txs: true}
	for _, mode := range a.ackModes() {
		var played [][]string
		for _, p := range a.pathsIn(mode) {
			if a.ifPossible(p.moves) == nil {
				t.Errorf("the path to %+v has a move that makes no sense: %s", p.point, lines(p.moves))
			}
			var steps []string
			for _, m := range p.moves[1:] {
				steps = append(steps, m.Op)
			}
			played = append(played, steps)
		}
		t.Log(mode, len(played))
		for _, want := range [][]string{
			{opSend, opNack, opNack, opNack},
			{opSend, opSend, opBegin, opAck, opCommit, opAck},
			{opBegin, opSend, opAbort, opBegin, opSend, opCommit},
		} {
			if !slices.ContainsFunc(played, func(steps []string) bool { return slices.Equal(steps, want) }) {
				t.Errorf("%s mode has no path %v", mode, want)
			}
		}
	}
}
