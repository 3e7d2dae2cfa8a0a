package main

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

// campaignState is what the progress of a campaign shows.
type campaignState struct {
	planned time.Duration
	phase   conformance.Phase // empty before the first
	search  conformance.Search
	counts  conformance.Counts
	running string // the case that has been running longest
}

// String names the running case wherever the clock of the search stands still.
func (s campaignState) String() string {
	text := fmt.Sprintf("%.0fs of %v, %s", s.search.Seconds, s.planned, cmp.Or(s.phase, "before the search"))
	switch {
	case s.phase == conformance.Searching:
		text += ": " + report.Explored(s.search)
	case s.running != "":
		text += ": " + s.running
	}
	return fmt.Sprintf("%s; fail %d, lax %d", text, s.counts[conformance.Fail], s.counts[conformance.Lax])
}

// followCampaign has a campaign call show with each new line of progress.
func followCampaign(cfg *conformance.Config, show func(string)) {
	var mu sync.Mutex
	state := campaignState{planned: cfg.For}
	update := func(change func()) {
		mu.Lock()
		defer mu.Unlock()
		before := state.String()
		change()
		if now := state.String(); now != before {
			show(now)
		}
	}
	cfg.Phase = func(phase conformance.Phase, search conformance.Search) {
		update(func() { state.phase, state.search = phase, search })
	}
	cfg.Progress = func(p conformance.Progress) {
		update(func() { state.counts, state.search = p.Counts, *cmp.Or(p.Search, &state.search) })
	}
	cfg.Running = func(ids []string) {
		update(func() { state.running = cmp.Or(ids...) })
	}
}
