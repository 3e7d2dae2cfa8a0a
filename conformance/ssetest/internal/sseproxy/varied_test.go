package sseproxy

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// playVaried plays one round of so many varied cases on virtual time.
func playVaried(t *testing.T, y relay, path string, seed uint64, cases int) (*conformance.Result, []string) {
	t.Helper()
	return judge(t, y, path, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.For, cfg.Seed, cfg.Sessions = time.Nanosecond, seed, cases
		cfg.Selection = conformance.Selection{Only: []string{"sse/proxy/varied/*"}}
		return s.Campaign()
	})
}

func TestVariedCasesAreQuietOnALegalRelay(t *testing.T) {
	t.Parallel()
	for seed := range testtier.Pick[uint64](1, 12) {
		res, headlines := playVaried(t, relay{}, []string{"/", chat, messages}[seed%3], seed+1, testtier.Pick(4, 30))
		if res.Footer.Counts[conformance.Pass] != 1 {
			t.Errorf("seed %d: %v, %q", seed+1, res.Footer.Counts, headlines)
		}
	}
}

func TestVariedCasesFindAndNameAFault(t *testing.T) {
	t.Parallel()
	testtier.Long(t)
	_, headlines := playVaried(t, relay{pass: replacing(`^data: ?earlier 17\n\n`, "")}, "/", 1, 40)
	if want := "fail Loses events when the stream has had 17 events or more before"; !slices.Equal(headlines, []string{want}) {
		t.Errorf("got %q, want %q", headlines, want)
	}
}
