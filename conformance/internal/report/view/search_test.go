package view

import (
	"testing"

	"github.com/assay/assay/conformance"
)

func TestASearchAccountsForAllOfItsTime(t *testing.T) {
	for want, search := range map[string]conformance.Search{
		"Searched for 30 s: 2 rounds.":                                                   {Seconds: 30, Confirming: 0.4, Rounds: 2},
		"Searched for 12 s, with confirming: 1 round.":                                   {Seconds: 0.3, Confirming: 11.4, Rounds: 1},
		"Searched for 30 s: 2 rounds. Finishing sessions and confirming took 12 s more.": {Seconds: 30, Confirming: 12, Rounds: 2},
	} {
		if got := SearchLine(search); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
