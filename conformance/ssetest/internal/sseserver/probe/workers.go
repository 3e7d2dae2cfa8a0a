package probe

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// DetectSplit reports whether the server's workers keep their events to themselves. Every case would fail on that, and slowly.
func DetectSplit(f *feed.Feed, lone *feed.Reader) bool {
	if f.Has(feed.HasFanOut) && !f.HTTP().Lossy && Skips(lone) {
		if seen := FindSplit(f.Another(), 3); seen != "" {
			f.Memory().Split.Store(&seen)
		}
	}
	return f.Memory().Split.Load() != nil
}

func probeWorkers(f *feed.Feed, lone *feed.Reader, caps *conformance.Capabilities) bool {
	split := DetectSplit(f, lone)
	if split {
		caps.Missing[feed.HasPublish] = "sse/server/" + judge.WorkersID + ": " + judge.SplitReason
	}
	return split
}

// Skips reports whether a stream lacks any of a few dozen events.
func Skips(s *feed.Reader) bool {
	s.Settle()
	s.Feed.Fill(32, s.Feed.Timing().Quiet)
	s.Reaches(s.Feed.Last, s.Feed.Timing().Quiet)
	want, got := s.Compare()
	return len(got) < len(want)
}

// FindSplit looks for groups of streams that get the same events, and none of another group's. It describes two; empty if it finds none.
func FindSplit(f *feed.Feed, rounds int) string {
	for range rounds {
		var streams []*feed.Reader
		for i := range 8 {
			s := f.Request(fmt.Sprint("stream-", i+1), "", "identity")
			s.Until(f.Timing().Quiet/20, s.Answered) // one worker would accept all that come at once
			streams = append(streams, s)
		}
		f.Fill(48, f.Timing().Reply/2)
		arrived := time.Now().Add(f.Known.Delay)
		var tallies []feed.Tally
		for _, s := range streams {
			s.Reaches(f.Last, max(f.Timing().Quiet/10, time.Until(arrived)))
			tallies = append(tallies, s.Tally)
		}
		seen := judge.Split(tallies)
		// A stream that has stood still says nothing about its worker.
		if i := slices.IndexFunc(streams, func(s *feed.Reader) bool { return s.Newest < f.Last && s.Resp.Status == http.StatusOK }); seen == "" && i >= 0 {
			streams[i].Sync()
		}
		for _, s := range streams {
			s.Close()
		}
		if seen != "" {
			return seen
		}
	}
	return ""
}
