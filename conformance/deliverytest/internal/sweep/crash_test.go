package sweep

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
)

func TestRepeatsOfACrashIncludeAScheduleThatRacesNothing(t *testing.T) {
	shownBy := func(link string, c play.Crash) *play.Outcome {
		return &play.Outcome{Schedule: crashing(c, link, exchange)}
	}
	bad := tally{
		shownBy(play.Sender, play.Crash{}), shownBy(play.Sender, play.Crash{At: 1}), shownBy(play.Receiver, play.Crash{At: 2}),
		shownBy("", play.Crash{}), shownBy(play.Receiver, play.Crash{Offline: true}),
	}
	if got, want := crashCandidates(bad, 3), (tally{bad[0], bad[4], bad[2]}); !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}
