package substratemodel

import (
	"strings"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/internal/mutanttest"
	"github.com/assay/assay/model/machinetest"
	"github.com/assay/assay/spec/testtier"
)

func mustFeed(t testing.TB, cfg FeedConfig) *Feed {
	t.Helper()
	m, err := NewFeed(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// TestFeedScopesHold: the last frame of an object is not lost, for nothing would tell.
func TestFeedScopesHold(t *testing.T) {
	for i, n := range [][2]int64{{133182, 516746}, {3538, 11386}, {2645, 8813}, {342, 983}, {5408, 17977}} {
		sc := FeedScopes()[i]
		t.Run(sc.Name, func(t *testing.T) {
			if n[0] > 10_000 {
				testtier.Long(t)
			}
			machinetest.Holds(t, mustFeed(t, sc.Config), n[0], n[1])
		})
	}
}

func TestEveryFeedInvariantCanFail(t *testing.T) {
	in := func(scope string) FeedConfig { return machinetest.Named(t, FeedScopes(), scope) }
	breaks, stuck := mutanttest.Breaks[FeedConfig], mutanttest.Stuck[FeedConfig]
	mutanttest.Run(t, model.Bounds{States: testtier.Pick(500, 4000)}, func(cfg FeedConfig) *Feed { return mustFeed(t, cfg) },
		[]mutanttest.Row[FeedConfig]{
			breaks("jump-is-loss", in("sparse"), "SUBSTRATE-FEED-002", "triggers no resync", 6),
			stuck("jump-is-loss", in("sparse"), 0), // SUBSTRATE-FEED-003
			breaks("last-too-early", in("crash"), "SUBSTRATE-FEED-004", "up to last", 5),
			breaks("feed-full-moves", in("inbox"), "SUBSTRATE-FEED-004", "up to last", 8),
			breaks("resumes-all", in("inbox"), "SUBSTRATE-FEED-007", "", 4),
			breaks("loss-unseen", in("reconnects"), "SUBSTRATE-FEED-002", "delivered once", 7),
			breaks("takes-again", in("reconnects"), "SUBSTRATE-FEED-002", "delivered once", 16),
			breaks("asks-always", in("sparse"), "SUBSTRATE-FEED-004", "outstanding", 8),
			breaks("hides-trim", in("trimmed"), "SUBSTRATE-FEED-006", "", 4),
			stuck("no-repeat", in("reconnects"), 6),
		})
}

func TestFeedWalks(t *testing.T) {
	var machines []*Feed
	for _, sc := range FeedScopes() {
		machines = append(machines, mustFeed(t, sc.Config))
	}
	machinetest.Walks(t, machines, nil)
}

func TestFeedConfigNamesTheField(t *testing.T) {
	for _, tc := range []struct {
		cfg  FeedConfig
		want string
	}{
		{FeedConfig{Stream: make([]FeedEntry, 9)}, "Stream has 9"},
		{FeedConfig{Stream: []FeedEntry{{0, 2}, {1, 2}}}, "Stream[1]"},
		{FeedConfig{Trim: 4}, "Trim is 4"},
		{FeedConfig{Inbox: 4}, "Inbox is 4"},
	} {
		if _, err := NewFeed(tc.cfg); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("want %q, got %v", tc.want, err)
		}
	}
}
